"""Chooses OSDs that may stop together, and checks OSDs right before they stop.

Two checks must pass: our own count of the copies of each placement group (PG), and `ceph osd
ok-to-stop` for exactly these OSDs. Ceph's check alone is not enough: it ignores stretch mode, and
in 20.2.4 it checks a PG only if the last of its OSDs stops.

We also do not let Ceph choose the batch (`--max`). That would block the mgr while it scans all PGs
once for each candidate.
"""

from __future__ import annotations

import errno
import time
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from ...ceph.ceph_client import CephError, decode_output
from .. import stored_requests
from . import failure_domains
from .pg_copies import PgCopies, StopRisk, boot_epochs

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from ...ceph.ceph_client import CephClient
    from ...shared.gate_facts import OkToStopFacts

_MAX_PGS_SHOWN = 5
_MAX_UNDERSIZED_PGS = 5000
"""How many undersized PGs we list at once. Each takes 2.5 kB, and the mgr is blocked meanwhile."""

_NO_ANSWER_ERRORS = (CephError, AttributeError, KeyError, TypeError, ValueError)
_RISK_BY_CEPH_FIELD = {
    "unknown_pgs": StopRisk.UNKNOWN,
    "bad_no_pool_pgs": StopRisk.NO_POOL,
    "bad_already_inactive": StopRisk.INACTIVE,
    "bad_become_inactive": StopRisk.TOO_FEW_COPIES,
}


@dataclass(frozen=True)
class OkToStopResult:
    """Whether an OSD may stop.

    - `osds`: all OSDs that may stop together, including `osd`
    - `answered`: false if Ceph gave no usable answer. That is neither a yes nor a refusal.
    """

    osd: int
    ok: bool
    osds: tuple[int, ...] = ()
    reason: str = ""
    answered: bool = True

    def result(self) -> OkToStopFacts:
        return {
            "osd": self.osd,
            "ok": self.ok,
            "osds": list(self.osds),
            "reason": self.reason,
            "answered": self.answered,
        }


def check_until_ok(
    client: CephClient,
    osds: Sequence[int],
    max_osds: int,
    timeout: float,
    osd_map: Mapping[str, Any] | None = None,
) -> list[OkToStopFacts]:
    """Search `osds`, in their order, for a batch inside one failure domain that may stop.

    Return one result for each OSD that was checked. If a batch was found, it is in the last result.
    The search ends early after the timeout, or if Ceph does not answer.
    """
    answers: dict[int, OkToStopResult] = {}
    deadline = time.monotonic() + timeout
    if not osds:
        return []
    try:
        for answer in _Check(client, osd_map).search(osds, max_osds, deadline):
            answers[answer.osd] = answer
    except _NO_ANSWER_ERRORS as error:
        unanswered_osd = next((osd for osd in osds if osd not in answers), osds[-1])
        answers[unanswered_osd] = _unanswered(unanswered_osd, error)
    return [answer.result() for answer in answers.values()]


def check_osds(client: CephClient, osds: Sequence[int]) -> OkToStopResult:
    """Check whether exactly these OSDs may stop together.

    Running OSDs on a host in maintenance count as stopping too, because that host may be shut down
    at any moment.
    """
    try:
        check = _Check(client)
        in_maintenance = [
            osd for osd in _osds_in_maintenance(client) if osd not in osds and check.is_up(osd)
        ]
        answer = check.check_copies_and_ask_ceph([*osds, *in_maintenance])
    except _NO_ANSWER_ERRORS as error:
        return _unanswered(osds[0], error)
    if in_maintenance and not answer.ok:
        return replace(answer, reason=f"{answer.reason} (a host in maintenance counts as off)")
    return answer


def check_restart(client: CephClient, osds: Sequence[int]) -> OkToStopResult:
    """Check whether these OSDs may restart together.

    Their host's maintenance may have begun after the restart was planned. The restart would then
    count as the host's return, and end the maintenance.
    """
    answer = check_osds(client, osds)
    if not answer.ok:
        return answer
    try:
        host = _host_that_is_not_back(client, osds)
    except _NO_ANSWER_ERRORS as error:
        return _unanswered(osds[0], error)
    return OkToStopResult(osds[0], ok=False, reason=f"{host} is in maintenance") if host else answer


def read_pg_reports(client: CephClient, osd: int) -> list[dict[str, Any]]:
    """Return the last report of each PG that this OSD serves. The OSD must be up."""
    return _reports(client.command("pg ls-by-osd", target="mgr", osd=osd))


def pg_counts(client: CephClient) -> dict[str, int]:
    """Return the number of PGs in each state. The mgr has newer states than the mons."""
    answer = client.command("pg stat", target="mgr")
    states = answer.get("pg_summary", answer)["num_pg_by_state"]
    return {state["name"]: state["num"] for state in states}


class _Check:
    """Checks OSDs against one snapshot of the cluster maps. PGs are read only on demand."""

    def __init__(self, client: CephClient, osd_map: Mapping[str, Any] | None = None) -> None:
        self._client = client
        osd_map = osd_map or client.command("osd dump")
        tree = client.command("osd tree")
        rules = client.command("osd crush rule dump")
        # `PgCopies` tracks which OSDs have a copy of each PG. `up_since` has the OSDs that are up.
        self._copies = PgCopies(osd_map, failure_domains.Crush(tree, rules))
        self._osds_with_unread_pgs = set(self._copies.up_since)

    def is_up(self, osd: int) -> bool:
        return osd in self._copies.up_since

    def check_copies_and_ask_ceph(self, osds: Sequence[int]) -> OkToStopResult:
        risks: dict[str, StopRisk] = {}
        for osd in osds:
            self._read_pgs_of(osd)
            risks.update(self._copies.stop_risks(osd, osds))
        return _negative_answer(osds[0], risks) if risks else _ask_ceph(self._client, osds)

    def search(
        self, waiting: Sequence[int], max_osds: int, deadline: float
    ) -> Iterator[OkToStopResult]:
        """Yield an answer for each OSD in `waiting`, until a batch may stop or the time is up."""
        self._read_undersized()
        for index, osd in enumerate(waiting):
            if risks := self._stop_risks(osd, stopping=()):
                answer = _negative_answer(osd, risks)
            else:
                answer = self._ask_ceph_for_batch_or_first(
                    self._batch(osd, waiting[index + 1 :], max_osds, deadline)
                )
            yield answer
            if answer.ok or time.monotonic() > deadline:
                return

    def _batch(
        self, first: int, others: Sequence[int], max_osds: int, deadline: float
    ) -> list[int]:
        """Return a batch of OSDs that begins with `first` and may stop together.

        A failure domain is a set of OSDs here, and depends on the pools that an OSD serves. The
        batch stays inside the failure domain of each of its members.
        """
        batch = [first]
        domain = self._copies.failure_domain(first)
        for osd in others:
            if len(batch) >= max_osds or time.monotonic() > deadline:
                break
            if osd in domain and not self._stop_risks(osd, batch):
                common_domain = domain & self._copies.failure_domain(osd)
                if common_domain.issuperset(batch):
                    batch.append(osd)
                    domain = common_domain
        return batch

    def _ask_ceph_for_batch_or_first(self, batch: Sequence[int]) -> OkToStopResult:
        """Run `osd ok-to-stop` for the batch. If Ceph says no, try its first OSD alone."""
        answer = _ask_ceph(self._client, batch)
        return answer if answer.ok or len(batch) == 1 else _ask_ceph(self._client, batch[:1])

    def _stop_risks(self, osd: int, stopping: Sequence[int]) -> dict[str, StopRisk]:
        """Return the PGs that make it unsafe to stop `osd` together with `stopping`.

        Skip reading the OSD's PGs if a PG that was read earlier already blocks the stop.
        """
        if not self._copies.stop_risks(osd, stopping):
            self._read_pgs_of(osd)
        return self._copies.stop_risks(osd, stopping)

    def _read_pgs_of(self, osd: int) -> None:
        if osd in self._osds_with_unread_pgs:
            self._copies.add(read_pg_reports(self._client, osd))
            self._osds_with_unread_pgs.remove(osd)

    def _read_undersized(self) -> None:
        """Read all undersized PGs with one command.

        One OSD that is down can block hundreds of others. This saves a command for each of them.
        """
        counts = pg_counts(self._client)
        undersized_count = sum(counts[state] for state in counts if "undersized" in state)
        if 0 < undersized_count <= _MAX_UNDERSIZED_PGS:
            listing = self._client.command("pg ls", target="mgr", states=["undersized"])
            self._copies.add(_reports(listing))


def _reports(listing: Mapping[str, Any]) -> list[dict[str, Any]]:
    if not listing["pg_ready"]:
        raise CephError(errno.EAGAIN, "the mgr has just started, and not all OSDs have reported")
    return list(listing.get("pg_stats", ()))


def _maintenances(client: CephClient) -> list[Mapping[str, Any]]:
    return stored_requests.maintenances(stored_requests.read_all(client))


def _osds_in_maintenance(client: CephClient) -> list[int]:
    return sorted({osd for host in _maintenances(client) for osd in host.get("osds", ())})


def _host_that_is_not_back(client: CephClient, osds: Sequence[int]) -> str:
    """Return the host on which one of `osds` has run since before its maintenance, or ""."""
    for request in _maintenances(client):
        if own_osds := set(osds) & set(request.get("osds", ())):
            up_since = boot_epochs(client.command("osd dump"))
            if any(up_since[osd] <= request.get("epoch", 0) for osd in own_osds & up_since.keys()):
                return str(request["host"])
    return ""


def _ask_ceph(client: CephClient, osds: Sequence[int]) -> OkToStopResult:
    """Run `osd ok-to-stop`. If Ceph refuses, the answer names the PGs that are in danger."""
    try:
        report = client.command("osd ok-to-stop", target="mgr", ids=[str(osd) for osd in osds])
    except CephError as error:
        if error.errno not in (errno.EBUSY, errno.EAGAIN):
            raise
        report = decode_output(error.output.encode())
        if not isinstance(report, dict):
            return OkToStopResult(osds[0], ok=False, reason=error.message)
    else:
        if report["ok_to_stop"] is True and set(osds) <= set(report["osds"]):
            return OkToStopResult(osds[0], ok=True, osds=tuple(osds))
    # A PG can be in two of Ceph's lists. In reverse order, the earlier and more telling one wins.
    risks = {}
    for field, risk in reversed(_RISK_BY_CEPH_FIELD.items()):
        for pg in report.get(field, ()):
            risks[pg] = risk
    return _negative_answer(osds[0], risks)


def _negative_answer(osd: int, risks: Mapping[str, StopRisk]) -> OkToStopResult:
    for risk in StopRisk:
        if pgs := [pg for pg in risks if risks[pg] is risk]:
            more = f" and {len(pgs) - _MAX_PGS_SHOWN} more" if len(pgs) > _MAX_PGS_SHOWN else ""
            reason = f"pg {', '.join(pgs[:_MAX_PGS_SHOWN])}{more} {risk.value}"
            return OkToStopResult(osd, ok=False, reason=reason)
    return OkToStopResult(osd, ok=False, reason="Ceph says that it is not ok to stop")


def _unanswered(osd: int, error: Exception) -> OkToStopResult:
    malformed = f"Ceph's answer is not understood ({type(error).__name__}: {error})"
    reason = error.message if isinstance(error, CephError) else malformed
    return OkToStopResult(osd, ok=False, reason=reason, answered=False)
