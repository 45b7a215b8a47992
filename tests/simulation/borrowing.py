"""The promise that the orchestrator borrows nothing from Ceph without need, judged from the model.

A flag, an option or an upmap is set only if the step that needs it follows in the same command,
unless that command is killed or meets a fault. None is left at rest without its operation.

To borrow is to set a flag, an option or an upmap that must be unset later. `ceph` is the simulated
cluster, and an act is one change that the orchestrator makes to it. The cluster is at rest after a
run that has converged. An operation, such as a maintenance, is open while its request is stored;
`move/current` is the request of a throttled backfill.
"""

_INITIAL_WEIGHT, _BALANCER = "osd_crush_initial_weight", "mgr/balancer/active"
_UPMAPS, _NOOUT = "an upmap", "noout on "


def _upgraded(ceph):
    """Return the type, id and version of each running mon, mgr and OSD."""
    units = (pair for kind in ("mon", "mgr", "osd") for pair in ceph.units(kind))
    return {(unit.type, unit.id, unit.version) for _, unit in units if unit.version}


def _sent_upmaps(ceph):
    """Return the positions of the acts that send an upmap. The mons may drop one silently."""
    return {number for number, act in enumerate(ceph.acts) if "pg-upmap" in act}


_RESULTS = {
    "noautoscale": _upgraded,
    "norebalance": lambda ceph: {
        (osd.uuid, osd.weight, osd.reweight) for osd in ceph.data.osds.values()
    },
    _INITIAL_WEIGHT: lambda ceph: {osd.uuid for osd in ceph.data.osds.values()},
    _BALANCER: _sent_upmaps,
}
"""What is set ahead of a step, each with a set that gets a new item by that step."""


def borrowed(ceph):
    """Return the names of the flags and options that are set now, and of upmaps and `noout`."""
    values = {(_INITIAL_WEIGHT, "0.000000"), (_BALANCER, "false")}
    options = (name for (_, name), value in ceph.config.items() if (name, value) in values)
    upmaps = [_UPMAPS] if ceph.data.upmaps else []
    return {*ceph.data.flags, *options, *upmaps, *(_NOOUT + host for host in ceph.data.noout)}


def _has_operation(ceph, name):
    """Return whether an operation is open that may keep this between two runs."""
    if "shutdown/current" in ceph.requests():
        return True
    if name.startswith(_NOOUT):
        return ceph.is_away_on_purpose(name.removeprefix(_NOOUT))
    if name == "noautoscale":
        hosts = ceph.machines.values()
        units = ((host, unit) for host in hosts for unit in host.units.values())
        return any(unit.version != host.programs for host, unit in units)
    return name in {_INITIAL_WEIGHT, _BALANCER, _UPMAPS} and "move/current" in ceph.requests()


class Ledger:
    """Follows what the acts of one cluster borrow.

    `_unused` maps each setting that still awaits its step to its set from `_RESULTS` at the time
    when it was set. `_foreign` has the settings that the orchestrator did not make.
    """

    def __init__(self, ceph):
        self._ceph, self._borrowed, self._unused = ceph, set(), {}
        self._foreign = set()

    def begin(self):
        """Look at the cluster before an event. What was set without an act is somebody else's."""
        present = borrowed(self._ceph)
        self._foreign = present & (self._foreign | (present - self._borrowed))
        self._borrowed = present

    def note(self):
        """After an act, drop the settings whose step has come, and check or note the new ones."""
        ceph, before = self._ceph, self._borrowed
        self._borrowed = borrowed(ceph)
        self._drop_used()
        for name in self._borrowed - before:
            if name in _RESULTS:
                self._unused[name] = _RESULTS[name](ceph)
            else:
                assert _has_operation(ceph, name), f"{name} is set without need"

    def _drop_used(self):
        self._unused = {
            name: earlier_items
            for name, earlier_items in self._unused.items()
            if _RESULTS[name](self._ceph) <= earlier_items
        }

    def excuse(self):
        """Expect no step for what is set now, because the command was killed or met a fault."""
        self._unused = {}

    def check_used(self):
        """Assert that each setting was followed by the step that needs it."""
        self._drop_used()  # a restarted daemon shows its version only after the act has ended
        assert not self._unused, f"{min(self._unused)} is set without need: no step has used it"

    def check_rest(self):
        """Assert that each of our settings that is still set belongs to an open operation."""
        ours = borrowed(self._ceph) - self._foreign
        left = sorted(name for name in ours if not _has_operation(self._ceph, name))
        assert not left, f"{left[0]} is left at rest"
