"""The steps of `orchestrator recover` on simulated hosts. Stores are never rebuilt from OSDs.

`given` has the host's recovery variables and those of the play. A mon's `store` is the reason why
its store cannot be opened, so "" means that it is intact.
"""

from functools import partial


def play(ceph, variables):
    """Return the answer of each host."""
    step, answers = variables.extra["recovery_step"], {}
    for host in variables.targets:
        machine, given = ceph.machines[host], variables.hosts[host]["recovery"]
        if step != "look":
            ceph.act(
                f"{step} on {host}", partial(_ACTS[step], ceph, machine, given | variables.extra)
            )
        answers[host] = _look(machine) | {"unserved": not ceph.data.active()}
    return answers


def _look(machine):
    """All stores that are left were in the last quorum."""
    mons = (unit for unit in machine.units.values() if unit.type == "mon" and not unit.store)
    osds = (disk.osd for disk in machine.disks if disk.osd)
    return {
        "begun": machine.recovering,
        "mons": [{"name": mon.id, "version": 1, "epoch": 9} for mon in mons],
        "osds": [{"id": osd["id"], "uuid": osd["uuid"], "epoch": 9} for osd in osds],
    }


def _put_aside(_ceph, machine, given):
    """Move the stores of these mons away."""
    for name in given["mons"]:
        machine.forget(f"mon.{name}", "aside")


def _reduce(ceph, machine, given):
    """Give the surviving mon a monmap with only itself, and start it."""
    assert not ceph.quorum(), "a monmap is replaced under a quorum"
    mon = machine.units[f"mon.{given['recovery_mon']}"]
    assert not mon.store and mon.id in ceph.members_in_map  # noqa: PT018 - one condition
    machine.recovering = True
    ceph.members_in_map = {mon.id: given["recovery_addrs"]}
    mon.monmap, mon.epoch, mon.active = ceph.monmap(), mon.epoch + 1000, "active"


def _start(_ceph, machine, _given):
    """Start the enabled daemons that are stopped."""
    for unit in machine.units.values():
        if unit.enabled and unit.active == "inactive":
            unit.active = "active"


def _end(_ceph, machine, _given):
    machine.recovering = False


def _nothing(*_given):
    """The model has no networks, and its PGs are active at once."""


_ACTS = {
    "aside": _put_aside,
    "reduce": _reduce,
    "networks": _nothing,
    "start": _start,
    "serve": _nothing,
    "end": _end,
}
