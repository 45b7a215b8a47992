"""Each row of the table opens what the releases have stored. Never edit a sample; add one.

The table is the class `StoredRequests`. Each row is an attribute that parses one key (`Key`) or all
keys with a prefix (`Prefix`) of the JSON documents in the mons' store. In the facts, `intents` has
these documents, or is None if they could not be read.
"""

from dataclasses import replace

import pytest

from orchestrator.model.descriptions import Applied
from orchestrator.model.stored_requests import StoredRequests, records, requests
from orchestrator.model.stored_requests.retirements import (
    HostGoal,
    HostRequest,
    OsdGoal,
    OsdRequest,
    RebuildRequest,
    Source,
)
from orchestrator.model.stored_requests.rows import Key, Prefix
from tests.fakes import facts

ROWS = {name: row for name, row in vars(StoredRequests).items() if isinstance(row, Key | Prefix)}
NEWER = {"of_a_newer_release": [1]}
LIFETIME = {"written": "2026-01-01T00:00:00Z", "expires": 1767312000}

OSD = {"id": 3, "uuid": "u", "goal": "replace", "host": "a", "source": "host drain", "bucket": "a"}
OSD |= {"weight": 0.5, "was_in": True, "was_up": True, "disks": {"/dev/sdb": "wwn"}, "size": 9}
OSD |= {"database": True, "database_mb": 4, "force": False, "zap": True}
OSD |= {"wiped": False, "done": False}
HOST = {"host": "a", "goal": "maintenance", "bucket": "a", "osds": [3], "mons": ["b"], "mds": []}
HOST |= {"boot_id": "x", "epoch": 7, "noout": True, "force": False, "done": False}
MAINTENANCE = HostRequest(
    host="a",
    goal=HostGoal.MAINTENANCE,
    bucket="a",
    osds=(3,),
    mons=("b",),
    boot_id="x",
    epoch=7,
    noout=True,
)
REBOOT = {"names": ["a"], "hooks": ["before"]}
STARTED_REBOOT = {**REBOOT, "boot": "x 1", "daemons": ["osd.3"]}
REBOOTING = requests.RebootRequest(names=("a",), hooks=("before",), boot="x 1", daemons=("osd.3",))
MOVE = {"share": 0.2, "hours": "22:00-06:00", "known": "f", "weights": {"3": 0.0098}}
MOVE |= {"replaced": [3], "sent": {}, "refused": {}, "options": {"osd/x": None}, "most_bytes": 0}
MOVING = requests.StoredMove(share=0.2, hours="22:00-06:00", replaced=(3,), options={"osd/x": None})
ROTATED = {"keyGeneration": 2, "keyCephVersion": "20.2.4-0", "keyType": "aes"}
ROTATING = {"keyGeneration": 3, "oldKey": "sha256:a", "hosts": ["a"]}
TIMES = {"began": "100.5", "ended": 130, "seconds": "9.0", "daemons": "3"}
MEASURED = records.MeasuredUpgrade(daemons=3, seconds=9, began=100.5, ended=130)
ADOPTION = {"mons": ["v2:10.0.0.1:3300/0"], "caps": {"osd.": [{"mon": "x"}]}, "crash_user": False}
QUOTA = {"max_bytes": {"before": "0", "ours": ["5"]}}
EARLIER = {"max_bytes": records.EarlierValue(before="0", ours=("5",))}
HOURLY = {"path": "", "interval": "1h", "start": ""}
PEER = {"secret": "west", "digest": "sha256:a", "kept": True, "site": "f", "uuid": "u"}
MIRRORING = {"id": 7, "taken": True, "unfinished": False, "mode": "image", "remote_namespace": ""}
MIRRORING |= {"schedules": [HOURLY], "retention": [], "directories": [], "peers": [PEER]}
APPLIED = {"fields": {"spec.mon.count": "d"}, "serial": 2, "fsid": "f", "by": "me", "at": "then"}

# Each sample: the name of the row, the key, the stored document, and the value parsed from it.
SAMPLES = [
    (
        "osds",
        "osd/3/u",
        OSD,
        OsdRequest(
            id=3,
            uuid="u",
            goal=OsdGoal.REPLACE,
            host="a",
            source=Source.HOST_DRAIN,
            bucket="a",
            weight=0.5,
            was_up=True,
            disks={"/dev/sdb": "wwn"},
            size=9,
            database=True,
            database_mb=4,
            zap=True,
        ),
    ),
    ("hosts", "host/a", HOST, MAINTENANCE),
    ("rebuild", "rebuild/current", {"uuids": ["u"]}, RebuildRequest(uuids=("u",))),
    ("shutdown", "shutdown/current", {"note": "by me", "flags": []}, requests.Shutdown("by me")),
    ("confirmed_fields", "fields/confirmed", {"fields": ["storage.store"]}, ("storage.store",)),
    ("applied", "applied/CephCluster", APPLIED, Applied(**APPLIED)),
    (
        "approved",
        "approved/CephCluster",
        {"plan": "p1", "version": "v", "signatures": ["s"], "by": "me"},
        records.Approved(plan="p1", version="v", signatures=("s",)),
    ),
    ("hosts", "host/a", {**HOST, "for_reboot": True}, replace(MAINTENANCE, for_reboot=True)),
    ("restarts", "restart/osd.3", {}, requests.RestartRequest()),
    ("restarts", "restart/osd.3", LIFETIME, requests.RestartRequest()),
    ("reboots", "reboot/a", REBOOT | LIFETIME, replace(REBOOTING, boot="", daemons=())),
    ("reboots", "reboot/a", STARTED_REBOOT, replace(REBOOTING, marks_maintenance=False)),
    ("reboots", "reboot/a", {**STARTED_REBOOT, "marks": True}, REBOOTING),
    ("move", "move/current", MOVE, MOVING),
    ("move", "move/current", {**MOVE, "entering": {}, "entered": {}, "has_flag": True}, MOVING),
    ("move_request", "move/wish", {"wish": "undo"}, requests.MoveRequest(state="undo")),
    ("upgrade_pause", "upgrade/pause", {"before": ""}, requests.UpgradePause(before="")),
    ("upgrade_pause", "upgrade/pause", {"before": "osd"}, requests.UpgradePause(before="osd")),
    ("autoscaler_hold", "upgrade/autoscaler", {"flag": "noautoscale"}, requests.AutoscalerHold()),
    ("cephx_keys", "keys/osd", ROTATED, records.KeyRecord(generation=2)),
    (
        "cephx_keys",
        "keys/crash/client.crash",
        ROTATING,
        records.KeyRecord(generation=3, is_unfinished=True, hosts=("a",)),
    ),
    (
        "upgrade_times",
        "upgrade/times/20.2.4/mon",
        TIMES,
        records.UpgradeTimes(measured=MEASURED, document={}),
    ),
    ("last_reboot", "reboots/last", {"seconds": 80, **LIFETIME}, records.LastReboot(seconds=80)),
    (
        "last_backup",
        "backup/last",
        {"format": 1, "fsid": "f", "made": "then", "encryptedOsds": ["u"], "digest": "d"},
        records.LastBackup(made="then", encrypted_osds=frozenset("u")),
    ),
    (
        "adoption",
        "adoption/cluster",
        ADOPTION,
        records.AdoptionRecord(
            mons=("v2:10.0.0.1:3300/0",), caps={"osd.": ({"mon": "x"},)}, had_crash_user=False
        ),
    ),
    ("cephadm", "adoption/cephadm", {}, records.CephadmRecord(daemons={})),
    (
        "cephadm",
        "adoption/cephadm",
        {"paused": False, "daemons": {"a": {"mon.a": "mon"}}},
        records.CephadmRecord(daemons={"a": {"mon.a": "mon"}}),
    ),
    ("earlier_values", "earlier/pool/p", {"values": QUOTA}, records.EarlierValues(values=EARLIER)),
    ("earlier_values", "earlier/pool/p", {"id": 4}, records.EarlierValues(pool_id=4)),
    (
        "losses",
        "lost/o/pool-p",
        {"owner": "o", "subject": "pool p", "cost": "all", **LIFETIME},
        records.Loss(owner="o", subject="pool p", cost="all", written=LIFETIME["written"]),
    ),
    ("certificates", "certificate/s", {"digest": "d"}, records.CertificateNote(digest="d")),
    (
        "certificates",
        "certificate/s",
        {"digest": "d", "names": "a b"},
        records.CertificateNote(digest="d", names=("a", "b")),
    ),
    (
        "mirroring",
        "mirroring/pool/p",
        MIRRORING,
        records.MirroringRecord(
            is_stored=True,
            parent_id=7,
            is_taken=True,
            mode="image",
            remote_namespace="",
            schedules=(HOURLY,),
            peers=(records.MirrorPeer(secret=PEER["secret"], digest="sha256:a", kept=True),),
        ),
    ),
]
KEEP_THEIR_DOCUMENT = {"cephx_keys", "upgrade_times", "certificates"}


def parse_request(name, key, document):
    """Return what the row `name` parses from a store that has only this key and document."""
    value, row = getattr(StoredRequests({key: document}), name), ROWS[name]
    return value.get(key.removeprefix(row.prefix)) if isinstance(row, Prefix) else value


def test_each_row_has_a_sample():
    assert {name for name, *_ in SAMPLES} == ROWS.keys()


@pytest.mark.parametrize("extra", [{}, NEWER], ids=["released", "newer"])
@pytest.mark.parametrize(("name", "key", "document", "expected"), SAMPLES)
def test_a_row_opens_what_a_release_has_stored(name, key, document, expected, extra):
    if name in KEEP_THEIR_DOCUMENT:
        expected = replace(expected, document=document | extra)

    assert parse_request(name, key, document | extra) == expected


@pytest.mark.parametrize(
    ("name", "key", "document"),
    [
        ("osds", "osd/3/u", OSD),
        ("hosts", "host/a", {**HOST, "for_reboot": True}),
        ("reboots", "reboot/a", REBOOT),
        ("reboots", "reboot/a", {**STARTED_REBOOT, "marks": True}),
        ("last_reboot", "reboots/last", {"seconds": 80}),
        ("adoption", "adoption/cluster", ADOPTION),
    ],
)
def test_a_value_is_written_in_the_released_format(name, key, document):
    assert parse_request(name, key, document).document == document


@pytest.mark.parametrize("junk", [None, "x", 1, [None], {"x": None}])
def test_no_field_of_a_wrong_type_stops_a_row(junk):
    for name, key, document, expected in SAMPLES:
        value = parse_request(name, key, dict.fromkeys(document, junk))
        assert value is None if name in {"osds", "hosts"} else type(value) is type(expected)


@pytest.mark.parametrize(
    ("key", "document"), [("host/a", {**HOST, "goal": "new"}), ("host/b", HOST), ("osd/4/u", OSD)]
)
def test_an_invalid_or_misplaced_request_is_unreadable_and_is_not_lost(key, document):
    stored = StoredRequests({key: document})

    assert (stored.unreadable_keys, stored.hosts, stored.osds) == ((key,), {}, {})
    assert stored.documents_after((), ()) == {key: document}


def test_unknown_requests_differ_from_none():
    unknown, empty = facts.ceph_state(intents=None).requests, facts.ceph_state(intents={}).requests

    assert (unknown.are_known, empty.are_known) == (False, True)
    assert unknown.hosts == empty.hosts == {}


def test_each_cluster_parses_its_own_documents_once():
    cluster = facts.ceph_state(intents={"host/a": HOST})

    assert cluster.requests.hosts["a"] is cluster.requests.hosts["a"]
    assert replace(cluster, intents={}).requests.hosts == {}
