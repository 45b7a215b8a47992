"""Throttles rebalancing by using upmaps, so that only a few PGs backfill at a time.

A new OSD gets its full weight at once, but upmaps pin the PGs to their old OSDs until it is their
turn to move. An OSD that is being removed remains `in` until upmaps have moved all its PGs away.

This does not delay recovery. Ceph ignores an upmap as soon as one of its OSDs is out, so it
restores lost replicas even between our runs.
"""

from __future__ import annotations

import errno
from copy import deepcopy
from dataclasses import asdict
from datetime import datetime, timezone
from typing import TYPE_CHECKING, Any

from ..ceph import config_dump
from ..ceph.ceph_client import CephError
from ..cluster import commands, stored_requests
from ..shared.stored import MOVE_REQUEST, MOVE_STATE_KEY
from . import maps, move_state, upmaps
from .crush_map import WEIGHT_ONE
from .future import SimulatedMaps
from .move_state import MoveState, from_bitmap, to_bitmap
from .pacing import Pacing, pinning_upmaps

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..ceph.ceph_client import CephClient
    from .pacing import PgRemap

    Json = Mapping[str, Any]

# Ceph stores weights as multiples of 1/WEIGHT_ONE. The mons round this down to 1/WEIGHT_ONE, the
# smallest reweight above 0. It keeps a replaced OSD empty. A reweight of 0 would not: the new OSD
# would then come in with a reweight of 1.
_MIN_REWEIGHT = 1.5 / WEIGHT_ONE
_INITIAL_WEIGHT = "osd/osd_crush_initial_weight"
_BALANCER = "mgr/mgr/balancer/active"
_NOREBALANCE = "norebalance"
# The values that we give these options (keys are "section/name") while we need them.
_OUR_VALUES = {_INITIAL_WEIGHT: "0.000000", _BALANCER: "false"}


class Move:
    """Runs one step of throttled rebalancing, which is called a "move".

    With `check`, the commands are only listed in `change_log`, and not sent.

    `state` is the move's state in the config-key store. Its main fields are:

    - `known`: the OSDs that are not new, or whose target weight is stored
    - `weights`, `replaced`: the target weights of new OSDs, and the ids of replaced OSDs
    - `entering`, `entered`: the OSDs that are getting, or have got, their weight, each with the
      kind of weight, as in `{"7": "weight", "3": "reweight"}`
    - `sent`, `refused`: by pool, the PGs that have our upmap, or whose upmap the mons rejected
    - `has_flag`: whether we have set `norebalance`
    - `share`, `hours`: the largest fraction of misplaced objects, and the daily time window

    Sets of OSD ids and of PG numbers ("seeds") are stored as bitmaps; `to_bitmap` encodes them.

    `requested_state` is what the user has asked for, such as `pause` or `undo`. An "edit" is a
    change of one OSD's `weight` or `reweight`.
    """

    def __init__(self, client: CephClient, *, check: bool) -> None:
        self._client = client
        self._check = check
        self.maps = maps.read(client)
        # These entries have the move's state, the user's request for the move (MOVE_REQUEST), and
        # the requests for OSDs and hosts.
        stored = stored_requests.read_all(client)
        self._saved = stored.get(MOVE_STATE_KEY)
        self.state = (
            MoveState(**deepcopy(self._saved))
            if self._saved
            else MoveState(known=to_bitmap(self.maps.osds))
        )
        self.requested_state = stored.get(MOVE_REQUEST, {}).get("wish", "") if self._saved else ""
        self._has_requested_state = MOVE_REQUEST in stored
        # The requests to drain, remove or replace an OSD. The goal `keep` cancels a request. The
        # uuid is compared because Ceph reuses the ids of OSDs.
        self._osd_requests = {
            request["id"]: request
            for key, request in stored.items()
            if key.startswith("osd/") and request["goal"] != "keep"
            if self.maps.osds.get(request["id"], {}).get("uuid") == request["uuid"]
        }
        self._hosts_about_to_stop = [
            request["host"]
            for request in stored_requests.maintenances(stored)
            if any(self.maps.osds.get(osd, {}).get("up") for osd in request.get("osds", ()))
        ]
        options = (option for option in config_dump.read_options(client) if not option.get("mask"))
        self._options = {
            f"{option['section']}/{option['name']}": option["value"] for option in options
        }
        self.change_log: list[str] = []
        self._pending_osds = self._record_new_osds()

    def _record_new_osds(self) -> set[int]:
        """Store the target weights of new OSDs. Return the OSDs that cannot receive data yet."""
        state, weights, osds = self.state, self.maps.crush.weights, self.maps.osds
        removed = {
            osd for osd, request in self._osd_requests.items() if request["goal"] == "remove"
        }
        known = from_bitmap(state.known) & osds.keys()
        known -= {osd for osd in removed if not osds[osd]["in"]}  # their ids will be reused
        new = osds.keys() - known - self._osd_requests.keys()
        for osd in new & self.maps.sizes.keys() & weights.keys():
            known.add(osd)
            # Use the size in TiB, as an OSD does for its own initial weight.
            state.weights[str(osd)] = round(self.maps.sizes[osd] / 2**40, 4)
        state.known = to_bitmap(known)
        # Forget what is no longer pending. A target weight is kept only while the OSD is in the
        # CRUSH map with next to no weight; `weights` counts in units of 1/WEIGHT_ONE.
        state.weights = {
            osd: weight
            for osd, weight in state.weights.items()
            if weights.get(int(osd), WEIGHT_ONE) <= 1
        }
        state.replaced = [
            osd for osd in state.replaced if osd in osds and self._is_kept_empty(osds[osd])
        ]
        marked_out = {str(osd) for osd in self._osd_requests if not osds[osd]["in"]}
        for weight_kinds in (state.entering, state.entered):
            for osd_id in list(weight_kinds):
                if int(osd_id) not in weights or osd_id in marked_out:
                    del weight_kinds[osd_id]
        awaiting_weight = {*map(int, state.weights), *state.replaced} - self._osd_requests.keys()
        out = {osd for osd in awaiting_weight if not osds[osd]["in"]}
        return (new - known) | out | {osd for osd in state.replaced if not osds[osd]["up"]}

    def _is_kept_empty(self, osd: Json) -> bool:
        """Return whether a replaced OSD still awaits its new disk, or its full reweight."""
        if "destroyed" in osd["state"] or "new" in osd["state"]:
            return True
        return bool(osd["weight"] < _MIN_REWEIGHT and osd["osd"] not in self._osd_requests)

    @property
    def edits(self) -> list[Json]:
        """The edits of the CRUSH map and the OSD map that are still pending."""
        return [*self._addition_edits, *self._removal_edits]

    @property
    def _addition_edits(self) -> list[Json]:
        target_weights = {int(osd): weight for osd, weight in self.state.weights.items()}
        ready = (
            {*target_weights, *self.state.replaced} - self._osd_requests.keys() - self._pending_osds
        )
        return [
            {"osd": osd, "weight": target_weights[osd]}
            if osd in target_weights
            else {"osd": osd, "reweight": 1}
            for osd in sorted(ready)
        ]

    @property
    def _removal_edits(self) -> list[Json]:
        """The edits that take out the OSDs to be drained gradually: up, in, and not forced."""
        osds = self.maps.osds
        return [
            {"osd": osd, "reweight": 0, **({"weight": 0} if request["goal"] == "remove" else {})}
            for osd, request in self._osd_requests.items()
            if osds[osd]["up"] and osds[osd]["in"] and not request["force"]
        ]

    @property
    def _allowed_removal_edits(self) -> list[Json]:
        """The edits that take OSDs out now. After `undo`, only newly added OSDs are taken out."""
        added_osds = {*self.state.weights, *self.state.entered}
        return [
            edit
            for edit in self._removal_edits
            if self.requested_state != "undo" or str(edit["osd"]) in added_osds
        ]

    @property
    def sent(self) -> dict[int, set[int]]:
        return _seeds_by_pool(self.state.sent)

    def hold(self, replaced: Sequence[int]) -> None:
        """Make OSDs that are created from now on start with no weight, so that they get no data.

        `replaced` lists the ids that replacement OSDs will reuse, or else running OSDs that return
        after a drain. For those, no OSD is created.
        """
        self._require_upmaps()
        only_return = bool(replaced) and all(self.maps.osds[osd]["up"] for osd in replaced)
        is_set = any(name.endswith("/osd_crush_initial_weight") for name in self._options)
        if not (is_set or only_return):
            self._override_option(_INITIAL_WEIGHT)
        for osd in replaced:
            is_destroyed = "destroyed" in self.maps.osds[osd]["state"]
            if is_destroyed or not self.maps.osds[osd]["in"]:
                self.state.replaced = sorted({*self.state.replaced, osd})
                self._send("osd reweight", id=osd, weight=_MIN_REWEIGHT)
            if is_destroyed:  # a new OSD inherits the reweight that its id had when marked out
                self._send("osd out", ids=[str(osd)])
        self._save()

    def advance(self) -> dict[str, Any]:
        """Take the next step of the rebalancing, and return the progress.

        The step is the first of these that applies: give new OSDs their weights; remap the next
        PGs; or, if no PG waits or moves, mark the drained OSDs out and clean up.

        In the result, `unborn` lists the OSDs that cannot receive data yet, `stuck_pgs` counts the
        PGs whose target OSD is down, and `due` says whether the step has anything to write.
        """
        self._require_upmaps()
        additions, removals = self._addition_edits, self._allowed_removal_edits
        # `entering` and `has_flag` are still set if an earlier `_add_osds` was interrupted.
        is_entering = bool(additions or self.state.entering or self.state.has_flag)
        target_edits = (
            _zero_weight_edits(self.state.entered) if self.requested_state == "undo" else additions
        )
        present = SimulatedMaps(self.maps)
        final = (
            SimulatedMaps(self.maps, [*target_edits, *removals])
            if target_edits or removals
            else present
        )
        # `Pacing` lists the remaps that lead from the present mapping of PGs to the final one.
        pacing = Pacing(present, final, self.sent, _seeds_by_pool(self.state.refused))
        is_in_time_window = move_state.is_in_time_window(
            self.state.hours, datetime.now(timezone.utc)
        )
        self.state.most_bytes = max(self.state.most_bytes, pacing.bytes)
        # A remapped PG may have fewer replicas for a while. So pause if a host is about to stop for
        # maintenance, because the PG could not lose another replica.
        is_paused = (
            not is_in_time_window or self.requested_state == "pause" or self._hosts_about_to_stop
        )
        remaps = pacing.next_remaps(0 if is_paused else self.state.share)
        added_osds = map(int, (*self.state.entering, *self.state.entered))
        progress = {
            "osds": sorted({*(edit["osd"] for edit in self.edits), *added_osds}),
            "unborn": sorted(self._pending_osds),
            "waiting_pgs": len(pacing.waiting),
            "stuck_pgs": sum(not remap.possible for remap in pacing.waiting),
            "moving_pgs": pacing.moving,
            "next_pgs": 0 if is_entering else len(remaps),
            "bytes_left": pacing.bytes,
            "most_bytes": self.state.most_bytes,
            "recovered_bytes": pacing.recovered_bytes,
            "is_time": is_in_time_window,
            "maintenances": self._hosts_about_to_stop,
        }
        has_pgs_left = bool(pacing.waiting or pacing.moving)
        sends_remaps = bool(remaps) and not is_entering
        if sends_remaps or (self.state.sent and has_pgs_left):
            self._override_option(_BALANCER)  # the balancer would undo our upmaps
        if is_entering:
            self._add_osds(additions)
        elif remaps:
            self._dispatch(remaps)
        elif not has_pgs_left:
            self._apply(removals, SimulatedMaps(self.maps, removals) if target_edits else final)
            self._finish()
        elif not self._check:
            self._save()
        return {**progress, "due": bool(self.change_log)}

    def _require_upmaps(self) -> None:
        if why := upmap_blocker(self.maps.dump):
            raise CephError(errno.EPERM, why)

    def _add_osds(self, additions: Sequence[Json]) -> None:
        """Give new OSDs their weights, and pin the PGs to their present OSDs with upmaps.

        The mons drop an upmap that changes nothing, so the weights must be set first. In between,
        `norebalance` keeps data from moving. That flag does not block the recovery of degraded PGs.
        """
        state = self.state
        addition_ids = {str(edit["osd"]) for edit in additions}
        # An interrupted run may have set weights without pinning the PGs. To find the OSDs on which
        # the data still is, simulate the map with those weights reset to 0.
        already_weighted = {
            osd: field for osd, field in state.entering.items() if osd not in addition_ids
        }
        after = SimulatedMaps(self.maps, additions)
        pins = list(
            pinning_upmaps(SimulatedMaps(self.maps, _zero_weight_edits(already_weighted)), after)
        )
        for edit in additions:
            state.entering[str(edit["osd"])] = "weight" if "weight" in edit else "reweight"
        # The state is complete before the first command. So it need not be written again while
        # the flag is set, and a write that fails cannot leave the flag behind.
        sets_flag = bool(pins) and _NOREBALANCE not in self.maps.dump["flags_set"]
        state.has_flag = state.has_flag or sets_flag
        _add_pgs(state.sent, pins)
        if pins:
            self._override_option(_BALANCER)
        if sets_flag:
            self._send("osd set", key=_NOREBALANCE)
        self._apply(additions, after)
        self._send_upmaps(pins)
        if state.has_flag:
            self._send("osd unset", key=_NOREBALANCE)
        self._note_refused_upmaps(pins)
        state.entered.update(state.entering)
        state.entering = {}
        state.has_flag = False
        self._save()

    def _dispatch(self, remaps: Sequence[PgRemap]) -> None:
        _add_pgs(self.state.sent, remaps)
        self._send_upmaps(remaps)
        self._note_refused_upmaps(remaps)

    def _send_upmaps(self, remaps: Sequence[PgRemap]) -> None:
        """Set or remove each PG's `pg-upmap`. Replace its `pg-upmap-items` if `swaps` is given."""
        self._send_all([_upmap_command("pg-upmap", remap.name, remap.osds) for remap in remaps])
        # The command takes the pairs as one flat list of OSDs.
        swaps = {remap.name: sum(remap.swaps, ()) for remap in remaps if remap.swaps is not None}
        self._send_all(
            [_upmap_command("pg-upmap-items", name, osds) for name, osds in swaps.items()]
        )

    def _note_refused_upmaps(self, remaps: Sequence[PgRemap]) -> None:
        if not self._check:
            accepted = {entry["pgid"] for entry in self._client.command("osd dump")["pg_upmap"]}
            _add_pgs(
                self.state.refused,
                [remap for remap in remaps if remap.osds and remap.name not in accepted],
            )
            self._save()

    def _apply(self, edits: Sequence[Json], after: SimulatedMaps) -> None:
        """Make the edits in the cluster. `after` is their simulation, with the new CRUSH map."""
        if after.crush.compiled != self.maps.crush.compiled:  # all weights in one epoch
            version = self.maps.dump["crush_version"]
            self._send("osd setcrushmap", after.crush.compiled, prior_version=version)
        if out := [str(edit["osd"]) for edit in edits if edit.get("reweight") == 0]:
            self._send("osd out", ids=out)
        reweighted_osds = (edit["osd"] for edit in edits if edit.get("reweight"))
        self._send_all([("osd reweight", {"id": osd, "weight": 1.0}) for osd in reweighted_osds])

    def _finish(self) -> None:
        """Remove our upmaps, restore the options, and delete the stored state.

        A step is skipped while it is still needed, for example for OSDs that are not ready yet.
        """
        if self.requested_state == "undo" and self.state.entered:
            # The upmaps must stay, because they keep these OSDs empty.
            self._save()
            return
        our_upmaps = (
            maps.pg_name(pool, seed)
            for pool, seeds in self.sent.items()
            for seed in seeds & upmaps.pg_upmaps(self.maps.dump, pool).keys()
        )
        self._send_all([_upmap_command("pg-upmap", name, osds=None) for name in our_upmaps])
        self.state.sent = {}
        self.state.refused = {}
        self.state.most_bytes = 0
        self.state.entered = {}
        self._restore_option(_BALANCER)
        if not self._pending_osds:
            self._restore_option(_INITIAL_WEIGHT)
        if self._pending_osds or (self.requested_state == "undo" and self.edits):
            self._save()
        elif self._saved:
            self._delete_stored(MOVE_REQUEST)
            self._delete_stored(MOVE_STATE_KEY)

    def _override_option(self, option: str) -> None:
        if self._options.get(option) != _OUR_VALUES[option]:
            self.state.options[option] = self._options.get(option)
            self._set_option(option, _OUR_VALUES[option])

    def _restore_option(self, option: str) -> None:
        # "true" counts as our value too, because a killed run may already have sent `balancer on`
        # below.
        is_ours = self._options.get(option) in (_OUR_VALUES[option], "true")
        if option in self.state.options and is_ours:
            if option == _BALANCER:
                # A running mgr does not notice when an option is removed, so use commands. Send
                # `off` first: `on` has no effect if the balancer was asleep and never saw that it
                # was disabled.
                self._send("balancer off", target="mgr")
                self._send("balancer on", target="mgr")
            self._set_option(option, self.state.options[option])
        self.state.options.pop(option, None)

    def _set_option(self, option: str, value: str | None) -> None:
        who, __, name = option.partition("/")
        if value is None:
            self._send("config rm", who=who, name=name)
        else:
            self._send("config set", who=who, name=name, value=value, force=True)

    def _save(self) -> None:
        if self._has_requested_state and not self._saved:  # left over from an earlier move
            self._delete_stored(MOVE_REQUEST)
        if asdict(self.state) != self._saved:
            self._saved = asdict(self.state)
            self.change_log.append(f"config-key set {stored_requests.PREFIX}{MOVE_STATE_KEY}")
            if not self._check:
                stored_requests.put(self._client, MOVE_STATE_KEY, self._saved)

    def _delete_stored(self, key: str) -> None:
        self.change_log.append(f"config-key rm {stored_requests.PREFIX}{key}")
        if not self._check:
            stored_requests.remove(self._client, key)

    def _send(self, prefix: str, content: bytes = b"", **arguments: Any) -> None:  # noqa: ANN401 - JSON
        self._save()
        self.change_log.append(commands.Command(prefix, arguments).command_line)
        if not self._check:
            self._client.command(prefix, content, **arguments)

    def _send_all(self, batch: Sequence[tuple[str, Json]]) -> None:
        """Send commands in one batch, and ignore ENOENT and EINVAL.

        A PG may have merged meanwhile, or lack the OSDs for an upmap.
        """
        if batch:
            self._save()
        self.change_log += [
            commands.Command(prefix, dict(arguments)).command_line for prefix, arguments in batch
        ]
        if self._check:
            return
        for answer in self._client.together(batch):
            if isinstance(answer, CephError) and answer.errno not in (errno.ENOENT, errno.EINVAL):
                raise answer


def upmap_blocker(dump: Json) -> str:
    """Return why this cluster cannot use upmaps, or "". Release names sort alphabetically."""
    oldest = dump["require_min_compat_client"]
    if oldest >= "luminous" and oldest != "unknown":
        return ""
    return (
        f"the cluster admits clients as old as {oldest}, which do not know upmaps. If `ceph "
        "features` lists none, use `ceph osd set-require-min-compat-client luminous`"
    )


def _zero_weight_edits(osds: Mapping[str, str]) -> list[Json]:
    """Return the edits that reset the `weight` or `reweight` of these OSDs to 0."""
    return [{"osd": int(osd), field: 0} for osd, field in osds.items()]


def _upmap_command(kind: str, name: str, osds: Sequence[int] | None) -> tuple[str, Json]:
    """Return the command that sets a PG's upmap of this kind, or without `osds` removes it."""
    if osds:
        return f"osd {kind}", {"pgid": name, "id": list(osds)}
    return f"osd rm-{kind}", {"pgid": name}


def _seeds_by_pool(stored: Mapping[str, str]) -> dict[int, set[int]]:
    return {int(pool): from_bitmap(text) for pool, text in stored.items()}


def _add_pgs(stored: dict[str, str], remaps: Sequence[PgRemap]) -> None:
    for pool in {remap.pool for remap in remaps}:
        new = (remap.seed for remap in remaps if remap.pool == pool)
        stored[str(pool)] = to_bitmap((*from_bitmap(stored.get(str(pool), "0")), *new))
