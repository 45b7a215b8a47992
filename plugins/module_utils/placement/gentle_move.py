"""Moves the data first, and changes the weights last.

A new OSD waits with the least weight, and one that leaves stays in. A few at a time, PGs get an
upmap to the places that they will have. The weights then move nothing, and the upmaps go. So no
flag holds Ceph back, and the cluster is sound wherever a run ends.
"""

from __future__ import annotations

import errno
from copy import deepcopy
from dataclasses import asdict
from datetime import datetime, timezone
from typing import TYPE_CHECKING, Any

from ..ceph import config_dump
from ..ceph.ceph_client import CephError
from ..cluster import commands, intents
from . import maps, move_record, upmaps
from .crush_map import ONE
from .future import Future
from .move_record import Record, packed, unpacked
from .pacing import Pacing

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..ceph.ceph_client import CephClient
    from .pacing import Trip

    Json = Mapping[str, Any]

_LEAST = 1.5 / ONE  # the mons drop upmaps to an OSD without any weight
_FIRST_WEIGHT, _BALANCER = "osd/osd_crush_initial_weight", "mgr/mgr/balancer/active"
_OUR_VALUES = {_FIRST_WEIGHT: "0.000000", _BALANCER: "false"}


class Move:
    """One turn of the move. With `check`, `done` lists the commands, but none is sent."""

    def __init__(self, client: CephClient, *, check: bool) -> None:
        self._client, self._check, self.maps = client, check, maps.read(client)
        stored = intents.read_all(client)
        self._saved = stored.get(move_record.KEY)
        self.record = (
            Record(**deepcopy(self._saved)) if self._saved else Record(known=packed(self.maps.osds))
        )
        self.wish = stored.get(move_record.WISH, {}).get("wish", "") if self._saved else ""
        self._has_wish = move_record.WISH in stored
        self._requests = {
            one["id"]: one
            for key, one in stored.items()
            if key.startswith("osd/") and one["goal"] != "keep"
            if self.maps.osds.get(one["id"], {}).get("uuid") == one["uuid"]
        }
        options = (one for one in config_dump.read_options(client) if not one.get("mask"))
        self._options = {f"{one['section']}/{one['name']}": one["value"] for one in options}
        self.done: list[str] = []
        self._unborn = self._note_new_osds()

    def _note_new_osds(self) -> set[int]:
        """Return those that cannot take data yet."""
        record, weights, osds = self.record, self.maps.crush.weights, self.maps.osds
        removed = {osd for osd, one in self._requests.items() if one["goal"] == "remove"}
        known = unpacked(record.known) & osds.keys()
        known -= {osd for osd in removed if not osds[osd]["in"]}  # its id will be given again
        new = osds.keys() - known - self._requests.keys()
        for osd in new & self.maps.sizes.keys() & weights.keys():
            known.add(osd)
            # An OSD works out its weight in the same way.
            record.weights[str(osd)] = round(self.maps.sizes[osd] / 2**40, 4)
        record.known = packed(known)
        record.weights = {
            osd: weight for osd, weight in record.weights.items() if weights.get(int(osd), ONE) <= 1
        }
        record.replaced = [x for x in record.replaced if x in osds and self._is_held(osds[x])]
        coming = {*map(int, record.weights), *record.replaced} - self._requests.keys()
        out = {osd for osd in coming if not osds[osd]["in"]}
        return (new - known) | out | {osd for osd in record.replaced if not osds[osd]["up"]}

    def _is_held(self, osd: Json) -> bool:
        return bool({"destroyed", "new"} & {*osd["state"]}) or (
            osd["weight"] < _LEAST and osd["osd"] not in self._requests
        )

    @property
    def edits(self) -> list[Json]:
        """What the maps get at the end."""
        osds, new = self.maps.osds, {int(osd): x for osd, x in self.record.weights.items()}
        leaving = (
            {"osd": osd, "reweight": 0, **({"weight": 0} if one["goal"] == "remove" else {})}
            for osd, one in self._requests.items()
            if osds[osd]["up"] and osds[osd]["in"] and not one["force"]
        )
        return [
            *(
                {"osd": osd, "weight": new[osd]}
                for osd in sorted(new.keys() - self._requests.keys() - self._unborn)
            ),
            *(
                {"osd": osd, "reweight": 1}
                for osd in self.record.replaced
                if osd not in self._unborn
            ),
            *leaving,
        ]

    @property
    def due_edits(self) -> list[Json]:
        """After `undo`, only new OSDs may still leave."""
        if self.wish != "undo":
            return self.edits
        return [
            x for x in self.edits if x.get("reweight") == 0 and str(x["osd"]) in self.record.weights
        ]

    @property
    def sent(self) -> dict[int, set[int]]:
        return _seeds(self.record.sent)

    def hold(self, replaced: Sequence[int]) -> None:
        """Let the OSDs that are made from now on start without data."""
        self._require_upmaps()
        if not any(name.endswith("/osd_crush_initial_weight") for name in self._options):
            self._borrow(_FIRST_WEIGHT)
        for osd in replaced:
            is_destroyed = "destroyed" in self.maps.osds[osd]["state"]
            if is_destroyed or not self.maps.osds[osd]["in"]:
                self.record.replaced = sorted({*self.record.replaced, osd})
                self._send("osd reweight", id=osd, weight=_LEAST)
            if is_destroyed:  # a new OSD comes in with the reweight that its id went out with
                self._send("osd out", ids=[str(osd)])
        self._save()

    def advance(self) -> dict[str, Any]:
        """Do what is due, and return the progress."""
        self._require_upmaps()
        edits = self.due_edits
        present = Future(self.maps)
        end = Future(self.maps, edits) if edits else present
        pacing = Pacing(present, end, self.sent, _seeds(self.record.refused))
        is_time = move_record.is_within(self.record.hours, datetime.now(timezone.utc))
        self.record.most_bytes = max(self.record.most_bytes, pacing.bytes)
        trips = pacing.next_trips(self.record.share if is_time and self.wish != "pause" else 0)
        progress = {
            "osds": sorted({edit["osd"] for edit in self.edits}),
            "unborn": sorted(self._unborn),
            "waiting_pgs": len(pacing.waiting),
            "stuck_pgs": sum(not trip.possible for trip in pacing.waiting),
            "moving_pgs": pacing.moving,
            "next_pgs": len(trips),
            "bytes_left": pacing.bytes,
            "most_bytes": self.record.most_bytes,
            "recovered_bytes": pacing.recovered_bytes,
            "is_time": is_time,
        }
        if trips or (self.record.sent and (pacing.waiting or pacing.moving)):
            self._borrow(_BALANCER)  # it would send the PGs back
        if trips:
            self._dispatch(trips)
        elif not (pacing.waiting or pacing.moving):
            self._arrive(end, edits)
            self._tidy()
        elif not self._check:
            self._save()
        return {**progress, "due": bool(self.done)}

    def _require_upmaps(self) -> None:
        if why := old_clients(self.maps.dump):
            raise CephError(errno.EPERM, why)

    def _dispatch(self, trips: Sequence[Trip]) -> None:
        if self.wish != "undo":
            self._weigh_new_osds(_LEAST)
        _note(self.record.sent, trips)
        self._send_all([_upmap("pg-upmap", one.name, one.osds) for one in trips])
        swaps = {one.name: sum(one.swaps, ()) for one in trips if one.swaps is not None}
        self._send_all([_upmap("pg-upmap-items", name, osds) for name, osds in swaps.items()])
        if not self._check:
            kept = {entry["pgid"] for entry in self._client.command("osd dump")["pg_upmap"]}
            _note(self.record.refused, [one for one in trips if one.osds and one.name not in kept])
            self._save()

    def _weigh_new_osds(self, weight: float) -> None:
        for osd in self.record.weights.keys() - map(str, self._requests):
            if bool(self.maps.crush.weights[int(osd)]) != bool(weight):
                self._send("osd crush reweight", name=f"osd.{osd}", weight=weight)

    def _arrive(self, end: Future, edits: Sequence[Json]) -> None:
        if end.crush.compiled != self.maps.crush.compiled:  # all weights in one epoch
            version = self.maps.dump["crush_version"]
            self._send("osd setcrushmap", end.crush.compiled, prior_version=version)
        if out := [str(edit["osd"]) for edit in edits if edit.get("reweight") == 0]:
            self._send("osd out", ids=out)
        new = (edit["osd"] for edit in edits if edit.get("reweight"))
        self._send_all([("osd reweight", {"id": osd, "weight": 1.0}) for osd in new])
        if self.wish == "undo":
            self._weigh_new_osds(0.0)

    def _tidy(self) -> None:
        ours = (
            maps.pg_name(pool, seed)
            for pool, seeds in self.sent.items()
            for seed in seeds & upmaps.whole(self.maps.dump, pool).keys()
        )
        self._send_all([_upmap("pg-upmap", name, None) for name in ours])
        self.record.sent, self.record.refused, self.record.most_bytes = {}, {}, 0
        self._give_back(_BALANCER)
        if not self._unborn:
            self._give_back(_FIRST_WEIGHT)
        if self._unborn or (self.wish == "undo" and self.edits):
            self._save()
        elif self._saved:
            self._forget(move_record.WISH)
            self._forget(move_record.KEY)

    def _borrow(self, option: str) -> None:
        if self._options.get(option) != _OUR_VALUES[option]:
            self.record.options[option] = self._options.get(option)
            self._set(option, _OUR_VALUES[option])

    def _give_back(self, option: str) -> None:
        # The balancer is on if a run was killed in here.
        is_ours = self._options.get(option) in (_OUR_VALUES[option], "true")
        if option in self.record.options and is_ours:
            if option == _BALANCER:
                # A running mgr does not notice that an option is removed. And `on` alone does
                # nothing if the balancer has slept through the whole move.
                self._send("balancer off", target="mgr")
                self._send("balancer on", target="mgr")
            self._set(option, self.record.options[option])
        self.record.options.pop(option, None)

    def _set(self, option: str, value: str | None) -> None:
        who, __, name = option.partition("/")
        if value is None:
            self._send("config rm", who=who, name=name)
        else:
            self._send("config set", who=who, name=name, value=value, force=True)

    def _save(self) -> None:
        if self._has_wish and not self._saved:  # it came too late for an earlier move
            self._forget(move_record.WISH)
        if asdict(self.record) != self._saved:
            self._saved = asdict(self.record)
            self.done.append(f"config-key set {intents.PREFIX}{move_record.KEY}")
            if not self._check:
                intents.put(self._client, move_record.KEY, self._saved)

    def _forget(self, key: str) -> None:
        self.done.append(f"config-key rm {intents.PREFIX}{key}")
        if not self._check:
            intents.remove(self._client, key)

    def _send(self, prefix: str, content: bytes = b"", **arguments: Any) -> None:  # noqa: ANN401 - JSON
        self._save()
        self.done.append(commands.Command(prefix, arguments).shown)
        if not self._check:
            self._client.command(prefix, content, **arguments)

    def _send_all(self, orders: Sequence[tuple[str, Json]]) -> None:
        """A PG may have merged meanwhile, or lack the OSDs for an upmap."""
        if orders:
            self._save()
        self.done += [commands.Command(prefix, dict(given)).shown for prefix, given in orders]
        for answer in () if self._check else self._client.together(orders):
            if isinstance(answer, CephError) and answer.errno not in (errno.ENOENT, errno.EINVAL):
                raise answer


def old_clients(dump: Json) -> str:
    """Say why this cluster cannot have upmaps, or return "". Releases follow the alphabet."""
    oldest = dump["require_min_compat_client"]
    if oldest >= "luminous" and oldest != "unknown":
        return ""
    return (
        f"the cluster admits clients as old as {oldest}, which do not know upmaps. If `ceph "
        "features` lists none, use `ceph osd set-require-min-compat-client luminous`"
    )


def _upmap(kind: str, name: str, osds: Sequence[int] | None) -> tuple[str, Json]:
    if osds:
        return f"osd {kind}", {"pgid": name, "id": list(osds)}
    return f"osd rm-{kind}", {"pgid": name}


def _seeds(stored: Mapping[str, str]) -> dict[int, set[int]]:
    return {int(pool): unpacked(text) for pool, text in stored.items()}


def _note(stored: dict[str, str], trips: Sequence[Trip]) -> None:
    for pool in {trip.pool for trip in trips}:
        new = (trip.seed for trip in trips if trip.pool == pool)
        stored[str(pool)] = packed((*unpacked(stored.get(str(pool), "0")), *new))
