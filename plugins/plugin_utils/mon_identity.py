"""Chooses the fsid and keys (the "identity") for the role `mon`, and checks that this is safe."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence

    Report = Mapping[str, Any]


def mon_identity(
    answers: Iterable[tuple[str, Report]],
    mons: Sequence[Report],
    given: Mapping[str, str],
    *,
    new: bool | None = None,
    despite: Sequence[str] | None = None,
) -> dict[str, Any]:
    """Return the fsid and keys to use, and the problems that must stop the role.

    `answers` has a report for each host that was asked; one without the key `mons` counts as no
    answer. A report's `formed` says that a mon there has been in a quorum. `mons` are the wanted
    mons. `new` says whether to create a new cluster; with None, the reports decide.

    A value comes from the user (`given`) or from the hosts. If neither has it, use the value that
    the first host has generated (its `offer`).

    A cluster is new if none of its mons was ever in quorum. `despite` lists the fsids of other
    clusters that may exist on the hosts. It is None if the orchestrator has already asked the user
    about other clusters.

    `seed` in the result is a host whose mon has been in a quorum, or "".
    """
    by_host = {host: report for host, report in answers if "mons" in report}
    reports = list(by_host.values())
    formed_host = next((host for host, report in by_host.items() if report["formed"]), "")
    new = not formed_host if new is None else new
    offer = reports[0].get("offer", {}) if reports else {}
    existing_fsid = _first(reports, "fsid")
    fsid = _first([given, *reports, offer], "fsid").lower()
    key_sources = [*(report for report in reports if report["fsid"] == fsid), given]
    found_keys = {name: _first(key_sources, name) for name in ("mon_key", "admin_key")}
    keys = {name: key for name, key in found_keys.items() if key}

    unreachable = sorted({str(mon["host"]) for mon in mons} - set(by_host))
    osd_fsids = _all(reports, "osd_fsids")
    other_fsids = _all(reports, "other_clusters")
    if not existing_fsid:  # then all OSDs on the hosts are of other clusters
        other_fsids |= osd_fsids
    unlisted = [] if despite is None else sorted(other_fsids - set(despite))
    problems = [] if mons else ["no mons are named: fill the group mons, or set ceph_mons"]
    if new and formed_host:
        problems.append(
            "refused to make a new cluster: a mon here has been in the quorum of the cluster "
            f"{existing_fsid}"
        )
    if new and unreachable:
        problems.append(
            "cluster state unknown: a new cluster needs an answer from all its mon hosts, and "
            f"these gave none: {', '.join(unreachable)}"
        )
    if new and "mon_key" not in keys and fsid in osd_fsids:
        problems.append(
            f"OSDs of the cluster {fsid} are on these hosts, but not its mons: refused to make "
            "new keys for it"
        )
    if new and unlisted:
        problems.append(
            f"another Ceph cluster is on these hosts: {', '.join(unlisted)}. To make a new one "
            "anyway, list it in mon_new_cluster_despite"
        )
    if not new and set(keys) != {"mon_key", "admin_key"}:
        problems.append(f"no reachable mon host has the keys of the cluster {fsid}")
    # Omit unknown values, so that no task writes an empty fsid or key.
    identity = {**offer, **keys, **({"fsid": fsid} if fsid else {})}
    return {**identity, "new": new, "seed": formed_host, "problems": problems}


def _first(reports: Iterable[Report], field: str) -> str:
    return next((str(report[field]) for report in reports if report.get(field)), "")


def _all(reports: Iterable[Report], field: str) -> set[str]:
    return {fsid for report in reports for fsid in report.get(field, ())}
