"""Decides which OSDs of a host the role `osd` runs, restarts and waits for."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    Entries = Sequence[Mapping[str, Any]]


def osd_work(  # noqa: PLR0913 - the options of a filter
    osds: Entries,
    *,
    ignored: Sequence[str] = (),
    restarts: Sequence[int] = (),
    rekeyed: Entries = (),
    renewed: Sequence[int] = (),
    unknown: Entries = (),
    kept: Entries = (),
) -> dict[str, list[Any]]:
    """Sort a host's OSDs into lists, one for each step of the role `osd`.

    The role checks whether the `stopped` OSDs are still in the OSD map, and passes those that are
    not as `unknown`. The `told` OSDs receive their new key at runtime.

    The `run` OSDs go to the supervisor (systemd or Kubernetes), which may restart only those in
    `restarts`. The role passes the supervisor's result as `kept`. The `forced` OSDs restart after
    that, although their configuration is unchanged.

    The `restarted` OSDs count as up only after they have booted again.
    """
    purged = {osd["uuid"] for osd in unknown} - set(ignored)
    excluded = purged.union(ignored)
    run = [{**osd, "restart": osd["id"] in restarts} for osd in osds if osd["uuid"] not in excluded]
    run.sort(key=lambda osd: not osd["restart"])
    running = {osd["id"] for osd in osds if osd["running"]}
    locked_out = {osd["id"] for osd in rekeyed if osd.get("restart")}
    reachable = {osd["id"] for osd in rekeyed if not osd.get("restart")}
    restarted = [daemon["name"] for daemon in kept if daemon.get("restarted")]
    to_redeploy = [int(number) for number in renewed if f"osd.{number}" not in restarted]
    return {
        "stopped": [osd for osd in osds if not osd["new"] and not osd["running"]],
        "unknown": [osd for osd in osds if osd["uuid"] in purged],
        "rekeyed": [osd for osd in osds if osd["id"] in locked_out | reachable],
        "told": [f"osd.{number}" for number in sorted(running & reachable)],
        "weighted": [osd for osd in run if osd["initial_weight"] or osd["primary_affinity"]],
        "run": run,
        "forced": [
            osd
            for osd in run
            if osd["id"] in to_redeploy or (osd["running"] and osd["id"] in locked_out)
        ],
        "restarted": [*restarted, *(f"osd.{number}" for number in to_redeploy)],
    }


def osd_outcome(  # noqa: PLR0913 - the options of a filter
    work: Mapping[str, Entries],
    *,
    mapped: Entries = (),
    missing: Sequence[str] = (),
    why: str = "",
    refused: Entries = (),
    class_update: bool = False,
) -> dict[str, list[Any]]:
    """Return the OSDs that are down, the OSDs whose device class to set, and all problems.

    An existing OSD keeps its class unless `class_update` is set, because a change can move data.
    """
    classes = {osd["id"]: osd["device_class"] for osd in mapped}
    classed = [osd for osd in work["run"] if osd["device_class"] and (class_update or osd["new"])]
    differs = any(osd["device_class"] != classes.get(osd["id"]) for osd in classed)
    problems = [f"not up: {', '.join(missing)}. {why}"] if missing else []
    problems += [f"{device['path']}: {device['reason']}" for device in refused]
    if work["unknown"]:
        paths, uuids = (", ".join(osd[key] for osd in work["unknown"]) for key in ("path", "uuid"))
        problems.append(
            f"{paths}: the cluster does not have this OSD (any more). Clear the disk, or list "
            f"the uuid in osd_ignored_uuids: {uuids}"
        )
    return {
        "down": [osd for osd in work["run"] if f"osd.{osd['id']}" in missing],
        "reclassed": classed if differs else [],
        "problems": problems,
    }
