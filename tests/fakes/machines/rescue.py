"""The steps of `orchestrator recover` on simulated hosts. Stores are never rebuilt from OSDs.

A mon's `store` is the reason why its store cannot be opened, so "" means that it is intact.
"""

from functools import partial


def play(ceph, variables):
    """Return the answer of each host."""
    step = variables.extra["recovery_step"]
    answers = {}
    for host in variables.targets:
        machine, step_vars = ceph.machines[host], variables.hosts[host]["recovery"]
        if step != "look":
            action = partial(_ACTION_BY_STEP[step], ceph, machine, step_vars | variables.extra)
            ceph.act(f"{step} on {host}", action)
        answers[host] = _report_stores(machine) | {"unserved": not ceph.data.active()}
    return answers


def _report_stores(machine):
    """Report the host's OSDs and intact mon stores, all as members of the last quorum."""
    mons = (unit for unit in machine.units.values() if unit.type == "mon" and not unit.store)
    osds = (disk.osd for disk in machine.disks if disk.osd)
    return {
        "begun": machine.recovering,
        "mons": [{"name": mon.id, "version": 1, "epoch": 9} for mon in mons],
        "osds": [{"id": osd["id"], "uuid": osd["uuid"], "epoch": 9} for osd in osds],
    }


def _put_aside(_ceph, machine, step_vars):
    """Move the stores of these mons away."""
    for name in step_vars["mons"]:
        machine.forget(f"mon.{name}", "aside")


def _reduce_monmap(ceph, machine, step_vars):
    """Give the surviving mon a monmap with only itself, and start it."""
    assert not ceph.quorum(), "a monmap is replaced under a quorum"
    mon = machine.units[f"mon.{step_vars['recovery_mon']}"]
    assert not mon.store
    assert mon.id in ceph.members_in_map
    machine.recovering = True
    ceph.members_in_map = {mon.id: step_vars["recovery_addrs"]}
    mon.monmap = ceph.monmap()
    mon.epoch = mon.epoch + 1000
    mon.active = "active"


def _start(_ceph, machine, _step_vars):
    """Start the enabled daemons that are stopped."""
    for unit in machine.units.values():
        if unit.enabled and unit.active == "inactive":
            unit.active = "active"


def _end(_ceph, machine, _step_vars):
    machine.recovering = False


def _nothing(*_step_vars):
    """Do nothing, because the model has no networks, and its PGs are active at once."""


_ACTION_BY_STEP = {
    "aside": _put_aside,
    "reduce": _reduce_monmap,
    "networks": _nothing,
    "start": _start,
    "serve": _nothing,
    "end": _end,
}
