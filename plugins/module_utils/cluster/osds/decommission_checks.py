"""Asks Ceph whether an OSD may be destroyed, and whether the daemons of a host may stop.

Each check returns a text that says why the action is not safe. The text is empty only if Ceph
clearly confirms that the action is safe.

In this file, a "request" is a config-key entry that asks for such an action:

- A key that starts with `osd/` is about one OSD. The value has its `id` and `uuid`, and `force` if
  the removal may reduce redundancy.
- A key that starts with `host/` is about one host. If its `goal` is `maintenance`, the value has
  the ids of the host's daemons (`osds`, `mons`, `mds`), its CRUSH `bucket`, and the `epoch` of the
  OSD map when the maintenance began.
"""

from __future__ import annotations

import errno
from functools import cached_property
from typing import TYPE_CHECKING, Any

from ...ceph.ceph_client import CephError
from .. import stored_requests
from . import spare_osds, stoppable

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ...ceph.ceph_client import CephClient
    from ...shared.gate_facts import PgCount, PgMap, RequestFacts

    Request = Mapping[str, Any]

_INCOMPLETE_STATE_PARTS = ("degraded", "recover", "stale", "unfound")


class Checks:
    """Checks whether it is safe to destroy OSDs or to stop hosts.

    All checks use the OSD map that is passed as `dump`. Ceph's answers about destroying OSDs are
    cached.
    """

    def __init__(
        self, client: CephClient, requests: Mapping[str, Request], dump: Mapping[str, Any]
    ) -> None:
        self._client = client
        self.requests = requests
        self.dump = dump
        self.osds = {osd["osd"]: osd for osd in dump["osds"]}

    def old_osd(self, request: Request) -> Mapping[str, Any] | None:
        """Return the OSD map entry of the OSD that `request` wants to remove or replace.

        Return None if this OSD is already destroyed or purged. A new OSD with the same id does
        not count.
        """
        osd: Mapping[str, Any] | None = self.osds.get(request.get("id"))
        if not osd or osd["uuid"] != request.get("uuid") or "destroyed" in osd["state"]:
            return None
        return osd

    def has_noout(self, bucket: str) -> bool:
        return "noout" in (self.dump.get("crush_node_flags") or {}).get(bucket, ())

    def why_not_destroy(self, request: Request) -> str:
        """Return why the request's OSD must not be destroyed now, or "" if that is safe."""
        if self.osds[request["id"]]["in"]:
            return "it is not out"
        safe = request["id"] in self._safe_to_destroy
        if safe and not self._incomplete_states:
            return ""
        if request.get("force"):
            return self._forced_removal_blocker or self._blocker_during_recovery(request)
        if safe:
            return f"placement groups are {self._incomplete_states[0]}, and may need its replicas"
        pgs_left = self._pg_count_by_osd.get(request["id"])
        if pgs_left:
            return f"{pgs_left} placement group{'' if pgs_left == 1 else 's'} left"
        return "not safe to destroy until all placement groups are active and clean"

    @cached_property
    def _removal_requests(self) -> list[Request]:
        osd_requests = (request for key, request in self.requests.items() if key.startswith("osd/"))
        return [request for request in osd_requests if self.old_osd(request)]

    @cached_property
    def _safe_to_destroy(self) -> list[int]:
        osd_ids = [request["id"] for request in self._removal_requests]
        return spare_osds.safe_to_destroy(self._client, osd_ids) or []

    @cached_property
    def _incomplete_states(self) -> list[str]:
        """The states of all placement groups (PGs) that may lack a copy, such as `degraded`.

        We check these states in addition to `osd safe-to-destroy`. That command accepts an `out`
        OSD as soon as no PG is mapped to it. But PGs may still need this OSD for recovery.
        """
        return [
            state
            for state in stoppable.pg_counts(self._client)
            if _is_inactive(state) or any(part in state for part in _INCOMPLETE_STATE_PARTS)
        ]

    def _blocker_during_recovery(self, request: Request) -> str:
        """Return why a running OSD must not stop now, or "" if it may stop.

        The OSD must not stop while placement groups are recovering or inactive, because it may
        have the last copy of an object. Ceph would report that object as unfound only after the
        OSD stops.
        """
        if not self.osds[request["id"]]["up"]:
            return ""
        for state in self._incomplete_states:
            if "recover" in state or _is_inactive(state):
                return f"placement groups are {state}, and it may have their last replica"
        return ""

    @cached_property
    def _pg_count_by_osd(self) -> dict[int, int]:
        nodes = self._client.command("osd df", target="mgr")["nodes"]
        return {osd["id"]: osd.get("pgs", 0) for osd in nodes}

    @cached_property
    def _forced_removal_blocker(self) -> str:
        """Return why a forced removal of OSDs could lose data, or "" if it is safe.

        `force` may reduce redundancy, but must never lose data. So each placement group must stay
        active without the OSDs. Also, the cluster must have no unfound objects, and no inactive or
        stale placement groups.
        """
        pgmap: PgMap = self._client.command("status")["pgmap"]
        counts: list[PgCount] = pgmap.get("pgs_by_state") or []
        unfound: int = pgmap.get("unfound_objects", 0)
        for state in (count["state_name"] for count in counts):
            if _is_inactive(state) or "stale" in state or "unfound" in state:
                return f"placement groups are {state}, and it may have their last replica"
        if unfound:
            return "objects are unfound, and it may have their last replica"
        forced = [request["id"] for request in self._removal_requests if request.get("force")]
        return stoppable.check_osds(self._client, sorted(forced)).reason

    @property
    def maintenances(self) -> list[Request]:
        return stored_requests.maintenances(self.requests)

    def reasons_not_to_stop(self, request: Request) -> Iterator[str]:
        """Yield the reasons why the OSDs, mons or MDS daemons of a host must not stop.

        The check includes the daemons of all hosts in maintenance, because those hosts may stop at
        any moment. Raise CephError if Ceph does not answer, so that a missing answer is not
        reported as a refusal.
        """
        stopping_hosts = (request, *self.maintenances)
        for kind, field in (("osd", "osds"), ("mon", "mons"), ("mds", "mds")):
            ids = sorted({name for host in stopping_hosts for name in host.get(field, ())})
            reason = self._why_not_stop(kind, ids) if request.get(field) else ""
            if reason:
                yield f"{', '.join(f'{kind}.{name}' for name in ids)} may not stop: {reason}"

    def _why_not_stop(self, kind: str, ids: list[Any]) -> str:
        if kind == "osd":
            answer = stoppable.check_osds(self._client, ids)
            if not answer.answered:
                text = f"it is not known whether the OSDs may stop: {answer.reason}. Try again"
                raise CephError(errno.ETIMEDOUT, text)
            return answer.reason
        try:
            self._client.command(f"{kind} ok-to-stop", ids=ids)
        except CephError as error:
            if error.errno != errno.EBUSY:
                raise
            return error.message
        return ""

    def maintenance_state(self, request: Request) -> RequestFacts:
        """Return two flags about a host in maintenance.

        - `lacks_noout`: the host has OSDs, but its CRUSH bucket does not have `noout`
        - `restarted`: every running OSD of the host was started after the maintenance began

        `restarted` ignores OSDs that are down. It is false if no OSD is running, and as long as the
        restarts may be those of a run (`beside_run`).
        """
        bucket = request.get("bucket", "")
        osds = [self.osds[osd_id] for osd_id in request.get("osds", ()) if osd_id in self.osds]
        restarted = [osd["up_from"] > request.get("epoch", 0) for osd in osds if osd["up"]]
        return {
            "lacks_noout": bool(bucket and osds) and not self.has_noout(bucket),
            "restarted": bool(restarted) and all(restarted) and not request.get("beside_run"),
        }


def _is_inactive(state: str) -> bool:
    return "active" not in state.split("+")


def request_states(client: CephClient, stored: Any, dump: Any, mgrs: Any) -> dict[str, Any]:  # noqa: ANN401 - JSON
    """Return the state of each stored request, by the request's name.

    A request is a config-key entry. It asks, for example, to remove an OSD or to put a host into
    maintenance. `stored` is the dump of these entries, `dump` is the OSD map, and `mgrs` is the mgr
    map.

    Ceph is queried only if there are requests. Return {} if the data cannot be parsed.
    """
    try:
        checks = Checks(client, stored_requests.parse(stored), dump)
        return dict(_states(checks, has_mgr=bool(mgrs and mgrs.get("available"))))
    except (ArithmeticError, AttributeError, LookupError, TypeError, ValueError):
        return {}  # this is safe: the planner does not act on a request whose state is unknown


def _states(checks: Checks, *, has_mgr: bool) -> Iterator[tuple[str, RequestFacts]]:
    for key, request in checks.requests.items():
        if key.startswith("host/") and request.get("goal") == "maintenance":
            yield key, checks.maintenance_state(request)
        elif key.startswith("osd/") and checks.old_osd(request):
            reason = checks.why_not_destroy(request) if has_mgr else "no mgr is active"
            yield key, {"objection": reason}
