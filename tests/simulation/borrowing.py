"""The promise that the orchestrator borrows nothing from Ceph without need, judged from the model.

A flag, an option or an upmap is set only if the step that needs it follows in the same command,
unless that command is killed or meets a fault. None is left at rest without its operation.
"""

_INITIAL_WEIGHT, _BALANCER = "osd_crush_initial_weight", "mgr/balancer/active"
_UPMAPS, _NOOUT = "an upmap", "noout on "


def _upgraded(ceph):
    units = (pair for kind in ("mon", "mgr", "osd") for pair in ceph.units(kind))
    return {(unit.type, unit.id, unit.version) for _, unit in units if unit.version}


_RESULTS = {
    "noautoscale": _upgraded,
    "norebalance": lambda ceph: {(x.uuid, x.weight, x.reweight) for x in ceph.data.osds.values()},
    _INITIAL_WEIGHT: lambda ceph: {osd.uuid for osd in ceph.data.osds.values()},
    _BALANCER: lambda ceph: {frozenset(ceph.data.upmaps.items())},
}
"""What is set ahead of a step, each with a set that gets a new item by that step."""


def borrowed(ceph):
    values = {(_INITIAL_WEIGHT, "0.000000"), (_BALANCER, "false")}
    options = (name for (_, name), value in ceph.config.items() if (name, value) in values)
    upmaps = [_UPMAPS] if ceph.data.upmaps else []
    return {*ceph.data.flags, *options, *upmaps, *(_NOOUT + host for host in ceph.data.noout)}


def _has_operation(ceph, name):
    """Return whether an operation is open that may keep this between two runs."""
    if name.startswith(_NOOUT):
        return ceph.is_away_on_purpose(name.removeprefix(_NOOUT))
    if name == "noautoscale":
        hosts = ceph.machines.values()
        units = ((host, unit) for host in hosts for unit in host.units.values())
        return any(unit.version != host.programs for host, unit in units)
    return name in {_INITIAL_WEIGHT, _BALANCER, _UPMAPS} and "move/current" in ceph.requests()


class Ledger:
    """Follows the acts of one cluster. `_unused` has what is set and still awaits its step."""

    def __init__(self, ceph):
        self._ceph, self._borrowed, self._unused = ceph, set(), {}
        self._foreign = set()

    def begin(self):
        """Look at the cluster before an event. What was set without an act is somebody else's."""
        present = borrowed(self._ceph)
        self._foreign = present & (self._foreign | (present - self._borrowed))
        self._borrowed = present

    def note(self):
        """Look at the cluster after an act."""
        ceph, before = self._ceph, self._borrowed
        self._borrowed = borrowed(ceph)
        self._unused = {x: was for x, was in self._unused.items() if _RESULTS[x](ceph) <= was}
        for name in self._borrowed - before:
            if name in _RESULTS:
                self._unused[name] = _RESULTS[name](ceph)
            else:
                assert _has_operation(ceph, name), f"{name} is set without need"

    def excuse(self):
        """Expect no step for what is set now, because the command was killed or met a fault."""
        self._unused = {}

    def check_used(self):
        assert not self._unused, f"{min(self._unused)} is set without need: no step has used it"

    def check_rest(self):
        ours = borrowed(self._ceph) - self._foreign
        left = sorted(name for name in ours if not _has_operation(self._ceph, name))
        assert not left, f"{left[0]} is left at rest"
