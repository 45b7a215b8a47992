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

    The role calls this again whenever it has learned more. The arguments:

    - `ignored`: the uuids of OSDs to leave alone
    - `restarts`: the ids of the OSDs that may restart
    - `rekeyed`: the OSDs with a new key. One with the flag `restart` cannot receive the key at
      runtime, and must restart for it.
    - `renewed`: the ids of the OSDs to redeploy
    - `unknown`: the stopped OSDs that are no longer in the OSD map
    - `kept`: the daemons that systemd or Kubernetes has set up so far. The flag `restarted` of each
      says whether that restarted it.

    The lists in the result:

    - `stopped`: the OSDs for which the role checks whether they are still in the OSD map
    - `unknown` and `rekeyed`: the host's OSDs that these arguments name
    - `told`: the running OSDs that receive their new key at runtime
    - `weighted`: the OSDs with an initial weight or a primary affinity
    - `run`: the OSDs to pass to systemd or Kubernetes
    - `forced`: the OSDs that restart after that, although their configuration is unchanged
    - `restarted`: the OSDs that count as up only after they have booted again
    """
    purged = {osd["uuid"] for osd in unknown} - set(ignored)
    excluded = purged.union(ignored)
    run = [{**osd, "restart": osd["id"] in restarts} for osd in osds if osd["uuid"] not in excluded]
    run.sort(key=lambda osd: not osd["restart"])
    running = {osd["id"] for osd in osds if osd["running"]}
    need_restart_for_key = {osd["id"] for osd in rekeyed if osd.get("restart")}
    take_key_at_runtime = {osd["id"] for osd in rekeyed if not osd.get("restart")}
    restarted = [daemon["name"] for daemon in kept if daemon.get("restarted")]
    to_redeploy = [int(osd_id) for osd_id in renewed if f"osd.{osd_id}" not in restarted]
    return {
        "stopped": [osd for osd in osds if not osd["new"] and not osd["running"]],
        "unknown": [osd for osd in osds if osd["uuid"] in purged],
        "rekeyed": [osd for osd in osds if osd["id"] in need_restart_for_key | take_key_at_runtime],
        "told": [f"osd.{osd_id}" for osd_id in sorted(running & take_key_at_runtime)],
        "weighted": [osd for osd in run if osd["initial_weight"] or osd["primary_affinity"]],
        "run": run,
        "forced": [
            osd
            for osd in run
            if osd["id"] in to_redeploy or (osd["running"] and osd["id"] in need_restart_for_key)
        ],
        "restarted": [*restarted, *(f"osd.{osd_id}" for osd_id in to_redeploy)],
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

    `work` is the result of `osd_work`. `mapped` has the OSDs in the OSD map. `missing` has the
    names of those that did not come up, and `why` the explanation. `refused` has the devices that
    could not be prepared.
    """
    current_classes = {osd["id"]: osd["device_class"] for osd in mapped}
    with_wanted_class = [
        osd for osd in work["run"] if osd["device_class"] and (class_update or osd["new"])
    ]
    differs = any(
        osd["device_class"] != current_classes.get(osd["id"]) for osd in with_wanted_class
    )
    problems = [f"not up: {', '.join(missing)}. {why}"] if missing else []
    problems += [f"{device['path']}: {device['reason']}" for device in refused]
    if work["unknown"]:
        paths = ", ".join(osd["path"] for osd in work["unknown"])
        uuids = ", ".join(osd["uuid"] for osd in work["unknown"])
        problems.append(
            f"{paths}: the cluster does not have this OSD (any more). Clear the disk, or list "
            f"the uuid in osd_ignored_uuids: {uuids}"
        )
    return {
        "down": [osd for osd in work["run"] if f"osd.{osd['id']}" in missing],
        "reclassed": with_wanted_class if differs else [],
        "problems": problems,
    }
