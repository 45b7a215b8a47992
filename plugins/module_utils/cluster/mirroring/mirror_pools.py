"""Turns the mirroring of a pool or RADOS namespace on and off, with its schedules and peers.

A "place" is `images` for a pool, or `images/team` for one of its namespaces.

`record` is a config-key entry that lists the schedules and peers that we have set up, so that we
never remove those that an admin has added. It is empty if we have not set up the mirroring.
`session` sends the commands, or only lists them in check mode. `info` is the output of
`rbd mirror pool info`.
"""

from __future__ import annotations

import errno
import json
import re
import subprocess
from functools import partial
from shlex import quote
from typing import TYPE_CHECKING, Any

from ...ceph import config_keys
from ...ceph.ceph_client import CephError
from ...common import program
from ...common.managed_file import HostError
from ...shared import arguments
from ...shared.wording import pluralize
from .. import cluster
from ..pool import pool_removal
from . import mirror_access, mirror_steps, mirror_tokens

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from ...ceph.ceph_client import CephClient
    from . import mirror_records

    Entry = Mapping[str, Any]

DISABLED, INIT_ONLY = "disabled", "init-only"
SCHEDULE = "rbd mirror snapshot schedule"
_SECONDS = 60.0
_MINUTES_PER_UNIT = {"d": 24 * 60, "h": 60, "m": 1}
_TIME_WITHOUT_DATE = re.compile(r"\d\d:")


def query(place: str, what: str, seconds: float = _SECONDS) -> dict[str, Any]:
    """Run `rbd mirror pool info` or `rbd mirror pool status`, and return the parsed output.

    `place` is a pool or a RADOS namespace. The output contains no cephx keys.
    """
    argv = ["rbd", "mirror", "pool", what, "--format", "json", "--", place]
    return dict(json.loads(program.run(argv, seconds)))


def peer_credentials(client: CephClient, pool_id: int, peers: Sequence[Entry]) -> dict[str, Entry]:
    """Map each peer's uuid to its secret credentials. Skip tx-only peers and those without keys."""
    credentials: dict[str, Entry] = {}
    for peer in peers:
        if peer.get("direction") == "tx-only":
            continue
        access = config_keys.get(client, f"rbd/mirror/peer/{pool_id}/{peer['uuid']}") or {}
        if access.get("key") and access.get("mon_host"):
            credentials[peer["uuid"]] = {**access, "user": peer["client_name"]}
    return credentials


def differences(place: str, wanted: Entry, info: Entry) -> Iterator[str]:
    if info["mode"] != wanted["mode"]:
        yield f"its mode is {info['mode']}"
    elif _has_other_remote(place, wanted, info):
        yield f"its remote namespace is '{info['remote_namespace']}'"


def _has_other_remote(place: str, wanted: Entry, info: Entry) -> bool:
    """Return whether mirroring is active, but with another remote namespace than is wanted."""
    remote_namespace = info.get("remote_namespace", place.partition("/")[2])
    return (
        info["mode"] not in (DISABLED, INIT_ONLY) and remote_namespace != wanted["remote_namespace"]
    )


def direct_schedules(place: str, listing: Entry) -> list[Entry]:
    """Return the snapshot schedules that are set directly on a pool or RADOS namespace.

    `listing` comes from the mgr. It also contains the schedules of single images.
    """
    levels = (level for level in listing.values() if level["name"] == f"{place}/")
    return [schedule for level in levels for schedule in level["schedule"]]


def missing_schedules(wanted: Sequence[Entry], listed: Sequence[Entry]) -> list[Entry]:
    """Return the schedules in `wanted` that Ceph does not have yet.

    Schedules are compared by their interval, and by whether they have a start time. The value
    of the start time is ignored, because its format differs between Ceph releases.
    """
    existing = {
        (_minutes(schedule["interval"]), bool(schedule.get("start_time"))) for schedule in listed
    }
    return [
        schedule
        for schedule in wanted
        if (_minutes(schedule["interval"]), bool(schedule["start"])) not in existing
    ]


def _minutes(interval: str) -> int:
    return int(interval.rstrip("dhm")) * _MINUTES_PER_UNIT.get(interval[-1], 1)


class Mirroring:
    """Turns the mirroring of one pool or RADOS namespace on and off."""

    def __init__(
        self, session: mirror_steps.Session, place: str, record: mirror_records.MirrorRecord
    ) -> None:
        self._session = session
        self._place = place
        self._record = record
        self._peers = _Peers(session, place, record)
        self._is_pool = "/" not in place

    def turn_on(self, wanted: Entry, pool_id: int) -> None:
        """Enable mirroring, and make the mode, the schedules and the peers match `wanted`."""
        info = query(self._place, "info")
        enabled = info["mode"] != DISABLED
        differing = list(differences(self._place, wanted, info))
        if enabled and differing and not (self._record.values or wanted["take_over"]):
            raise HostError(
                f"somebody else has set it up, and {differing[0]}. Make the manifest agree, or "
                "add the annotation `ceph-orchestrator/take-over: yes-change-its-settings`"
            )
        goes_back_to_init_only = enabled and bool(differing) and wanted["mode"] == INIT_ONLY
        must_stop_mirroring = _has_other_remote(self._place, wanted, info) or goes_back_to_init_only
        if must_stop_mirroring:
            self._refuse_if_images_are_mirrored()
        recorded_schedules = self._record.get_list("schedules")
        # `begin` records schedules before they are added, and marks the record as unfinished. So
        # after an interrupted run, Ceph may lack any of the recorded schedules.
        completed_schedules = [] if self._record.values.get("unfinished") else recorded_schedules
        self._record.begin(wanted, pool_id, enabled=enabled)
        if differing:
            self._set_mode(wanted, stop_first=must_stop_mirroring)
        self._add_schedules(wanted["schedules"], completed_schedules)
        unwanted_schedules = [
            schedule for schedule in recorded_schedules if schedule not in wanted["schedules"]
        ]
        if unwanted_schedules:
            self._remove_schedules(unwanted_schedules)
            # Ceph treats 24h and 1d as one schedule, so a wanted one may have been removed too.
            self._add_schedules(wanted["schedules"], added_before=())
        self._record.finish(wanted)
        self._peers.reconcile(wanted["peers"])  # adds the wanted peers, and removes our former ones

    def turn_off(self) -> None:
        if query(self._place, "info")["mode"] != DISABLED:
            self._refuse_if_images_are_mirrored()
            self._refuse_if_namespaces_are_mirrored()
            self._remove_schedules(self._record.get_list("schedules"))
            if self._is_pool:
                self._peers.remove_all()  # Ceph demands it
            _run(self._session, "disable", self._place)
        self._record.delete()

    def _set_mode(self, wanted: Entry, *, stop_first: bool) -> None:
        place = self._place
        mode = wanted["mode"]
        remote = wanted["remote_namespace"]
        if stop_first and mode != INIT_ONLY:  # a remote namespace cannot change while it is used
            subcommand = ("enable", place, INIT_ONLY) if self._is_pool else ("disable", place)
            _run(self._session, *subcommand)
        is_renamed_at_peer = remote != place.partition("/")[2]
        remote_option = arguments.option("--remote-namespace", remote) if is_renamed_at_peer else ()
        _run(self._session, "enable", place, mode, *remote_option)

    def _refuse_if_images_are_mirrored(self) -> None:
        if count := sum(query(self._place, "status")["summary"].get("states", {}).values()):
            raise HostError(
                f"{pluralize(count, 'image is', 'images are')} still mirrored, "
                "and the peer would delete its copies. Set "
                "mode: image, and run `rbd mirror image disable` for each image"
            )

    def _refuse_if_namespaces_are_mirrored(self) -> None:
        names = pool_removal.namespaces(self._place) if self._is_pool else ()
        mirrored = [
            namespace
            for namespace in names
            if query(f"{self._place}/{namespace}", "info")["mode"] != DISABLED
        ]
        if mirrored and not self._session.check:
            raise HostError(
                f"its namespaces {', '.join(mirrored)} are still mirrored. End that first"
            )

    def _remove_schedules(self, schedules: Sequence[Entry]) -> None:
        for schedule in schedules:
            try:
                self._change_schedule("remove", schedule)
            except CephError as error:  # noqa: PERF203 - each has its own answer
                # EINVAL: Ceph cannot parse the schedule, so it cannot have added it either.
                if error.errno != errno.EINVAL:
                    raise

    def _add_schedules(self, wanted: Sequence[Entry], added_before: Sequence[Entry]) -> None:
        """Add the wanted schedules, except those that we added before and that Ceph still has."""
        listing = self._session.ask_mgr(f"{SCHEDULE} list", level_spec="") if wanted else {}
        missing = missing_schedules(wanted, direct_schedules(self._place, listing))
        for schedule in wanted:
            if schedule in missing or schedule not in added_before:
                self._change_schedule("add", schedule)

    def _change_schedule(self, verb: str, schedule: Entry) -> None:
        """Add or remove a snapshot schedule.

        Ceph 21 refuses a start time without a date. We then try again with 1970-01-01, which is the
        date that Ceph 21 gives to the start times that it has already stored.
        """
        send = partial(
            self._session.change_via_mgr,
            f"{SCHEDULE} {verb}",
            level_spec=f"{self._place}/",
            interval=schedule["interval"],
        )
        start = schedule["start"]
        try:
            send(start_time=start)
        except CephError as error:
            if error.errno != errno.EINVAL or not _TIME_WITHOUT_DATE.match(start):
                raise
            send(start_time=f"1970-01-01T{start}")


def _run(session: mirror_steps.Session, *subcommand: str) -> None:
    argv = ["rbd", "mirror", "pool", *subcommand]
    session.run_change(" ".join(argv), lambda: program.run(argv, _SECONDS))


class _Peers(mirror_steps.Peers):
    """The peers of one pool. The base class decides which to add and remove."""

    def parse(self, wanted: Entry) -> dict[str, str]:
        secret = wanted["secret"]
        token = mirror_tokens.parse(secret, wanted["token"], mirror_tokens.POOL_FIELDS)
        if token["fsid"] == cluster.fsid_of(self.session.client):
            raise HostError(f"the Secret {secret} has this cluster's own token. Use the peer's")
        if wanted["direction"] not in ("", "rx-only", "rx-tx"):
            raise HostError(f"the direction in the Secret {secret} must be rx-only or rx-tx")
        return {**token, "site": token["fsid"], "direction": wanted["direction"] or "rx-tx"}

    def check_sites(self, sites: set[str]) -> None:
        """Raise HostError if adding a new mirror peer could delete images in this pool.

        The risk comes from non-primary images, which are copies from a peer. rbd-mirror deletes
        a local copy if the new peer lacks the original image.

        `sites` has the fsids of the wanted peers. The check is skipped if none of them is new, or
        if somebody else has already added a peer that sends images here.
        """
        recorded_peers = self.record.get_list("peers")
        known_sites = {
            self.record.values.get("last_site"),  # the peer that we added last, even if it is gone
            *(peer["site"] for peer in recorded_peers),
        }
        # A peer's daemon lists itself as tx-only. We receive nothing from such a peer yet.
        sending_uuids = {
            peer["uuid"] for peer in self._list_peers() if peer.get("direction") != "tx-only"
        }
        if sites <= known_sites or sending_uuids - {peer["uuid"] for peer in recorded_peers}:
            # If somebody else has added a peer, Ceph itself refuses the token of any other peer.
            return
        if copy := next(_non_primary_images(self.name), None):
            raise HostError(
                f"the token is from a new peer, and Ceph would delete copies such as {copy} that "
                "this peer lacks. Run `rbd mirror image promote --force` for each copy first"
            )

    def uuids(self) -> list[str]:
        return [str(peer["uuid"]) for peer in self._list_peers()]

    def usable_uuids(self) -> list[str]:
        """Return the peers whose credentials Ceph has. The record's `id` is the pool's id."""
        return list(
            peer_credentials(self.session.client, self.record.values["id"], self._list_peers())
        )

    def try_token(self, token: Mapping[str, str]) -> None:
        own_sites = {
            cluster.fsid_of(self.session.client),
            query(self.name, "info").get("site_name", ""),
        }
        mirror_access.run_in_child(partial(_try_token, self.name, token, own_sites))

    def _list_peers(self) -> list[Entry]:
        return list(query(self.name, "info").get("peers") or ())

    def remove(self, uuid: str) -> None:
        _run(self.session, "peer", "remove", self.name, uuid)

    def add(self, wanted: Entry, token: Mapping[str, str]) -> str:
        """Import the peer's token, correct the peer's user and direction, and return its uuid."""
        direction = token["direction"]
        argv = ["rbd", "mirror", "pool", "peer", "bootstrap", "import", self.name, "-"]
        argv += ["--direction", direction]
        self.session.run_change(" ".join(argv), lambda: _import(argv, wanted))
        if self.session.check:
            return ""
        peer = self._list_peers()[0]  # Ceph imports a token only for the pool's first peer
        # The peer's daemon may have registered itself before. The import keeps that entry.
        user = f"client.{token['client_id']}"
        if peer["client_name"] != user:
            _run(self.session, "peer", "set", self.name, peer["uuid"], "client", user)
        if peer["direction"] not in (direction, "rx-tx"):
            _run(self.session, "peer", "set", self.name, peer["uuid"], "direction", "rx-tx")
        return str(peer["uuid"])


def _try_token(name: str, token: Mapping[str, str], own_sites: set[str]) -> None:
    """Run the checks that Ceph's token import would run.

    We run them in advance, because the real import is possible only after the old peer is removed.
    """
    access = {**token, "user": f"client.{token['client_id']}"}
    with (
        mirror_access.connect_to_peer(access) as peer,
        mirror_access.open_peer_pool(peer, name) as pool,
    ):
        first_peer = next(
            iter(mirror_access.import_binding("rbd").RBD().mirror_peer_list(pool)), None
        )
    if token["direction"] == "rx-tx" and first_peer and first_peer["site_name"] not in own_sites:
        raise HostError(
            f"the peer's pool has another peer, {first_peer['site_name']}. If that one is gone, "
            f"run `rbd mirror pool peer remove {quote(name)} {quote(first_peer['uuid'])}` there"
        )


def _non_primary_images(pool: str) -> Iterator[str]:
    """Yield the images of a pool and its namespaces that are mirrored and not primary."""
    for place in (pool, *(f"{pool}/{namespace}" for namespace in pool_removal.namespaces(pool))):
        if query(place, "info")["mode"] not in (DISABLED, INIT_ONLY):
            listed = pool_removal.run_rbd("mirror", "pool", "status", "--verbose", place)["images"]
            for image in (f"{place}/{status['name']}" for status in listed):
                if not pool_removal.run_rbd("info", image)["mirroring"]["primary"]:
                    yield image


def _import(argv: Sequence[str], wanted: Entry) -> None:
    """Run the `rbd` command that imports a peer's token. Raise HostError if it fails.

    The token is passed on stdin, so that it does not appear in the process list.
    """
    failure_text = f"the token of the Secret {wanted['secret']} was not imported"
    try:
        result = subprocess.run(
            argv,
            input=wanted["token"].strip(),
            text=True,
            capture_output=True,
            timeout=_SECONDS,
            check=False,
            **program.start_options("rbd"),
        )
    except subprocess.TimeoutExpired:
        raise HostError(f"{failure_text}: the peer's mons or OSDs do not answer") from None
    if result.returncode:
        last_lines = " ".join(program.last_output_lines(result.stderr).splitlines()[-2:])
        raise HostError(f"{failure_text}. Ceph says: {last_lines}")
