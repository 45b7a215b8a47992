"""Test how the answers of Ceph commands become the sections of the cluster's facts.

`run_queries` collects the answers, and `build_sections` converts them. `ANSWERS` has an answer for
each command. Its keys such as `cluster_view.SAFE_TO_DESTROY` name queries that are no plain
command: `SAFE_TO_DESTROY` gives the OSDs that are safe to destroy, `GROWN_OSDS` those that are
larger than their CRUSH weight, and `MANAGED_RESOURCES` the config-key entries of the resources that
we created.
"""

import base64
import errno
import json
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import ceph_client, owned
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.mon import monmap
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.views import cluster_view

KEY = "AQAASYNTHETICMARKERAAAAAAAAAAAAAAAAAAAA=="
VIEW = monmap.MonView(
    fsid="0a1b2c3d-1111-4222-8333-444455556666",
    state="leader",
    quorum=(0,),
    members=(monmap.Member(name="a", rank=0, addrs=("v2:10.1.2.3:3300/0",)),),
)
TAKE = {"op": "take", "item": -1, "item_name": "default"}
REPLICATED_POOL = {
    "pool": 1,
    "pool_name": "images",
    "type": 1,
    "size": 3,
    "min_size": 2,
    "crush_rule": 0,
    "flags_names": "hashpspool,selfmanaged_snaps",
    "pg_autoscale_mode": "on",
    "pg_num": 32,
    "pg_num_target": 64,
    "pg_placement_num_target": 64,
    "quota_max_bytes": 4096,
    "quota_max_objects": 0,
    "fast_read": False,
    "options": {"pg_num_min": 8, "target_size_ratio": 0.5, "compression_mode": "none"},
    "application_metadata": {"rbd": {"ceph-orchestrator": "CephBlockPool=images"}},
}
ERASURE_POOL = {
    **REPLICATED_POOL,
    "pool": 2,
    "pool_name": "archive",
    "type": 3,
    "crush_rule": 2,
    "erasure_code_profile": "archive_ecprofile",
    "flags_names": "hashpspool,ec_overwrites",
    "options": {},
}
ANSWERS: dict[str, Any] = {
    "realms": {},
    cluster_view.PEERS: None,
    cluster_view.STORES: {"error": "the mons did not answer"},
    cluster_view.NAMESPACES: {},
    "status": {"health": {"status": "HEALTH_OK"}},
    "versions": {"mon": {"ceph version 20.2.4": 1}},
    "version": {"version": "ceph version 20.2.4 (0123) tentacle (stable)"},
    "df": {"stats": {"total_bytes": 5}, "pools": []},
    "osd dump": {
        "osds": [
            {"osd": 0, "uuid": "u0", "up": 1, "in": 1},
            {"osd": 1, "uuid": "u1", "up": 0, "in": 0},
            {"osd": 2, "uuid": "u2", "up": 0, "in": 1},
        ],
        "pools": [REPLICATED_POOL, ERASURE_POOL],
        "full_ratio": 0.949999988079071,
        "backfillfull_ratio": 0.8999999761581421,
        "nearfull_ratio": 0.8500000238418579,
        "require_osd_release": "squid",
    },
    "osd crush rule dump": [
        {
            "rule_id": 0,
            "rule_name": "replicated_rule",
            "steps": [TAKE, {"op": "chooseleaf_firstn", "type": "host"}],
        },
        {
            "rule_id": 1,
            "rule_name": "unused",
            "steps": [TAKE, {"op": "chooseleaf_firstn", "type": "osd"}],
        },
        {
            "rule_id": 2,
            "rule_name": "archive",
            "steps": [
                {"op": "take", "item": -4, "item_name": "default~hdd"},
                {"op": "choose_indep", "type": "rack"},
                {"op": "chooseleaf_indep", "type": "host"},
                {"op": "emit"},
            ],
        },
    ],
    "osd tree": {
        "nodes": [
            {"id": -1, "name": "default", "type": "root", "children": [-2]},
            {"id": -2, "name": "ceph-1", "type": "host", "children": [0, 1]},
            {"id": 0, "type": "osd", "device_class": "hdd"},
            {"id": 1, "type": "osd"},
        ],
        "stray": [{"id": 2, "type": "osd", "device_class": "ssd"}],
    },
    "fs dump": {
        "filesystems": [
            {
                "id": 1,
                "mdsmap": {
                    "fs_name": "files",
                    "metadata_pool": 1,
                    "data_pools": [2],
                    "max_mds": 2,
                    "flags": 50,
                    "in": [0],
                    "info": {
                        "gid_4123": {"name": "files-b", "state": "up:active"},
                        "gid_4177": {"name": "files-a", "state": "up:standby-replay"},
                    },
                },
            }
        ]
    },
    "mgr dump": {
        "available": True,
        "active_name": "a",
        "active_addr": "10.1.2.3:6801/2387495",
        "active_addrs": {"addrvec": [{"addr": "10.1.2.3:6800"}, {"addr": "10.1.2.3:6801"}]},
        "standbys": [{"name": "b"}],
        "modules": ["prometheus", "iostat"],
        "always_on_modules": {"tentacle": ["balancer"], "reef": ["balancer", "crash"]},
        "available_modules": [{"name": "prometheus"}, {"name": "alerts"}],
        "services": {"prometheus": "http://10.1.2.3:9283/"},
    },
    "config dump": [
        {"section": "global", "mask": "", "name": "mon_data_avail_warn", "value": "5"},
        {"section": "mgr", "name": "mgr/dashboard/GRAFANA_API_PASSWORD", "value": "hunter2"},
    ],
    "auth ls": {"auth_dump": [{"entity": "mgr.a", "key": KEY, "caps": {"mon": "profile mgr"}}]},
    "config-key dump": {},
    "config get": ceph_client.decode_output(b"500\n"),
    cluster_view.OWNED_CONFIG: None,
    cluster_view.STORED_REQUESTS: {},
    cluster_view.USAGE: None,
    cluster_view.MIRRORING: {},
    cluster_view.FILES: {},
    cluster_view.CEPHADM: None,
    cluster_view.REQUEST_STATES: {},
    cluster_view.MANAGED_RESOURCES: {
        "ceph-orchestrator/made/CephObjectStoreUser/objects/alice": '"5e"'
    },
    cluster_view.SAFE_TO_DESTROY: [1],
    cluster_view.STOPPED_PGS: {},
    cluster_view.GROWN_OSDS: [{"id": 0, "weight": 0.5, "size": 1.0}],
    "dashboard": None,
}


class Client:
    """A fake Ceph client with prepared answers. If an answer is an error, it is raised."""

    def __init__(self, answers: dict[str, Any]) -> None:
        self.answers = answers
        self.sent: list[str] = []

    def command(self, prefix: str, key: str = "", **arguments: Any) -> Any:
        if prefix == "osd df":
            return {"nodes": [{"id": 0, "kb": 1024**3, "crush_weight": 0.5}]}
        if "ids" in arguments:
            return {"safe_to_destroy": [int(osd_id) for osd_id in arguments["ids"]]}
        prefix = f"{prefix} {key}".strip() if prefix == "config-key get" else prefix
        self.sent.append(prefix)
        if isinstance(self.answers[prefix], Exception):
            raise self.answers[prefix]
        return self.answers[prefix]


def sections_and_errors(**changed: Any) -> tuple[dict[str, Any], list[str]]:
    """Return the sections and errors for `ANSWERS`. `osd_dump=X` replaces that of "osd dump"."""
    errors: list[str] = []
    answers = {**ANSWERS, **{name.replace("_", " "): value for name, value in changed.items()}}
    return cluster_view.build_sections(answers, errors), errors


def test_every_section() -> None:
    sections, errors = sections_and_errors()
    assert errors == []
    assert sections["df"] == {"total_bytes": 5, "pools": {}}
    assert sections["mgr"] == {
        "available": True,
        "active": "a",
        "address": "10.1.2.3",
        "ports": [6800, 6801],
        "standbys": ["b"],
        "services": {"prometheus": "http://10.1.2.3:9283/"},
    }
    assert sections["owned"] == {"settings": {}, "secrets": {}, "mutes": []}
    assert sections["mutes"] == []
    assert sections["dashboard"] is None
    assert sections["mgr_modules"] == {
        "enabled": ["iostat", "prometheus"],
        "always_on": ["balancer", "crash"],
        "available": ["alerts", "prometheus"],
    }
    assert sections["auth"] == [{"entity": "mgr.a", "caps": {"mon": "profile mgr"}}]


def test_an_osds_key_is_shown_as_a_digest() -> None:
    key = "AQAASYNTHETICMARKERAAAAAAAAAAAAAAAAAAAA=="
    digest = "sha256:c6bc2266810ab741bcea66d4a01d15ad66323fb32dd6356ce6210fcacada70c9"
    listed = {"auth_dump": [{"entity": "osd.3", "key": key, "caps": {}}]}
    assert cluster_view.describe_users(listed) == [
        {"entity": "osd.3", "caps": {}, "key_digest": digest}
    ]


@pytest.mark.parametrize(
    ("pools", "expected"),
    [
        (
            [{"name": "rbd", "stats": {"objects": 7}}, {"name": "b", "stats": {"objects": 0}}],
            {"rbd": 7},
        ),
        ([{"name": ".mgr", "stats": {"objects": 2}}], {}),
        ([{"name": ".mgr", "stats": None}], {}),
        ([], {}),
    ],
)
def test_only_pools_of_users_with_objects_are_listed(pools: Any, expected: dict[str, int]) -> None:
    sections, errors = sections_and_errors(df={"stats": {"total_bytes": 5}, "pools": pools})
    assert sections["df"] == {"total_bytes": 5, "pools": expected}
    assert errors == []


@pytest.mark.parametrize(
    "pools",
    [
        [{"name": "rbd", "stats": []}],
        [{"name": "rbd", "stats": {"objects": "many"}}],
        ["odd"],
        [{"stats": {"objects": 1}}],
        [{"name": "x"}],
        "odd",
        None,
    ],
    ids=repr,
)
def test_pools_that_cannot_be_read_are_left_out(pools: Any) -> None:
    sections, errors = sections_and_errors(df={"stats": {"total_bytes": 5}, "pools": pools})
    assert sections["df"] == {"total_bytes": 5}
    assert errors == []


def test_osds_have_their_host_and_device_class() -> None:
    sections, _errors = sections_and_errors()
    keys = ("id", "uuid", "up", "in", "host", "device_class")
    assert [tuple(osd[key] for key in keys) for osd in sections["osds"]] == [
        (0, "u0", True, True, "ceph-1", "hdd"),
        (1, "u1", False, False, "ceph-1", ""),
        (2, "u2", False, True, "", "ssd"),
    ]


def test_osds_that_are_not_needed_are_listed() -> None:
    assert sections_and_errors()[0]["safe_to_destroy"] == [1]
    client = Client(ANSWERS)
    errors: list[str] = []
    results = cluster_view.run_queries(client, errors, 5.0)  # type: ignore[arg-type]
    assert (results[cluster_view.SAFE_TO_DESTROY], errors) == ([1], [])


def test_osds_that_have_grown_are_listed() -> None:
    grown = [{"id": 0, "weight": 0.5, "size": 1.0}]
    assert sections_and_errors()[0]["grown_osds"] == grown
    client = Client(ANSWERS)
    errors: list[str] = []
    results = cluster_view.run_queries(client, errors, 5.0, grown=True)  # type: ignore[arg-type]
    assert (results[cluster_view.GROWN_OSDS], errors) == (grown, [])


def test_the_mgr_is_asked_only_if_needed() -> None:
    client = Client(ANSWERS)
    errors: list[str] = []
    assert cluster_view.GROWN_OSDS not in cluster_view.run_queries(client, errors, 5.0)  # type: ignore[arg-type]


def test_the_required_release_of_osds_is_shown() -> None:
    assert sections_and_errors()[0]["required_osd_release"] == "squid"


def test_the_mons_tell_their_limit_of_placement_groups() -> None:
    assert sections_and_errors()[0]["pg_limit"] == 500


def test_ratios_are_rounded_as_they_were_set() -> None:
    ratios = sections_and_errors()[0]["full_ratios"]
    assert ratios == {"nearfull": 0.85, "backfillfull": 0.9, "full": 0.95}


@pytest.mark.parametrize(
    ("text", "expected"),
    [("[fd00::1]:6801/7", "fd00::1"), (":/0", ""), ("-", ""), (None, ""), ("[::]:0/0", "")],
)
def test_the_address_of_the_active_mgr(text: str | None, expected: str) -> None:
    sections, errors = sections_and_errors(mgr_dump={**ANSWERS["mgr dump"], "active_addr": text})
    assert (sections["mgr"]["address"], errors) == (expected, [])


def test_failure_domains_come_from_the_rules_of_pools() -> None:
    assert sections_and_errors()[0]["failure_domains"] == ["host", "rack"]
    empty, errors = sections_and_errors(osd_dump={**ANSWERS["osd dump"], "pools": []})
    assert (empty["failure_domains"], errors) == ([], [])


def test_pools_have_what_a_manifest_can_ask_for() -> None:
    images, archive = sections_and_errors(
        df={"stats": {}, "pools": [{"id": 1, "name": "images", "stats": {"stored": 7}}]}
    )[0]["pools"]
    assert images == {
        "id": 1,
        "name": "images",
        "erasure_coded": False,
        "size": 3,
        "min_size": 2,
        "pg_num": 64,
        "rule": "replicated_rule",
        "profile": "",
        "applications": ["rbd"],
        "max_bytes": 4096,
        "max_objects": 0,
        "parameters": images["parameters"],
        "stored": 7,
        "owner": "CephBlockPool=images",
    }
    wanted = {"pg_num": "64", "min_size": "2", "hashpspool": "1", "nodelete": "0", "fast_read": "0"}
    wanted |= {"pg_num_min": "8", "target_size_ratio": "0.5", "compression_mode": "none"}
    assert wanted.items() <= images["parameters"].items()
    assert (archive["erasure_coded"], archive["profile"]) == (True, "archive_ecprofile")
    assert archive["parameters"]["allow_ec_overwrites"] == "1"


def test_a_rule_has_its_root_disks_and_failure_domain() -> None:
    rules = {}
    for rule in sections_and_errors()[0]["crush_rules"]:
        name = rule.pop("name")
        rules[name] = tuple(rule.values())
    assert rules["replicated_rule"] == ("default", "", "host")
    steps = ["choose indep 0 type rack", "chooseleaf indep 0 type host", "emit"]
    assert rules["archive"] == ("default", "hdd", "rack", ["take default class hdd", *steps])


def test_a_filesystem_has_its_pools_and_the_mds_that_serve_it() -> None:
    assert sections_and_errors()[0]["filesystems"] == [
        {
            "id": 1,
            "name": "files",
            "metadata_pool": "images",
            "data_pools": ["archive"],
            "max_mds": 2,
            "standby_replay": True,
            "standbys_wanted": 0,
            "ranks": 1,
            "active": ["files-b"],
            "mds_states": {"files-a": "up:standby-replay", "files-b": "up:active"},
        }
    ]


def test_keys_and_secrets_are_left_out() -> None:
    text = json.dumps(sections_and_errors()[0])
    assert KEY not in text
    assert '"key"' not in text
    assert "hunter2" not in text


def test_a_secret_can_be_compared_by_its_digest() -> None:
    (plain, secret) = sections_and_errors()[0]["config"]
    assert plain["value"] == "5"
    assert secret["value"].startswith("sha256:f52fbd32b2b3b86f")


@pytest.mark.parametrize(
    ("standbys", "expected"),
    [(["b"], ["b"]), ([{"name": "b"}], ["b"]), (None, []), ([], [])],
)
def test_standbys_are_objects_or_names(standbys: Any, expected: list[str]) -> None:
    sections, errors = sections_and_errors(mgr_dump={**ANSWERS["mgr dump"], "standbys": standbys})
    assert sections["mgr"]["standbys"] == expected
    assert errors == []


@pytest.mark.parametrize(
    ("command", "answer", "lost_sections"),
    [
        ("status", "not JSON", {"status", "mutes"}),
        ("df", {}, {"df"}),
        ("config get", "", {"pg_limit"}),
        (
            "osd dump",
            {"osds": [{"osd": 0}]},
            {
                *("osds", "failure_domains", "filesystems", "full_ratios", "pools"),
                "required_osd_release",
            },
        ),
        ("osd crush rule dump", "x", {"crush_rules", "failure_domains", "pools"}),
        ("osd tree", [], {"osds", "crush_hosts", "crush_links", "crush_weights"}),
        ("fs dump", {"filesystems": [{}]}, {"filesystems"}),
        ("mgr dump", "x", {"mgr", "mgr_modules"}),
        ("config dump", {"x": 1}, {"config"}),
        ("auth ls", {"auth_dump": [{"entity": "a"}]}, {"auth"}),
    ],
)
def test_an_unreadable_answer_costs_only_its_own_section(
    command: str, answer: Any, lost_sections: set[str]
) -> None:
    sections, errors = sections_and_errors(**{command.replace(" ", "_"): answer})
    assert set(cluster_view._SECTIONS) - set(sections) == lost_sections
    assert len(errors) == len(lost_sections)


def test_a_refused_command_does_not_stop_the_others() -> None:
    answers = {**ANSWERS, "df": ceph_client.CephError(errno.EINVAL, "df: no")}
    client = Client(answers)
    errors: list[str] = []
    results = cluster_view.run_queries(client, errors, 5.0, grown=True)
    assert set(results) == {*ANSWERS, cluster_view.DOWN_SINCE} - {"df", "version"}
    assert errors == ["df: no"]


def test_a_timeout_ends_the_questions() -> None:
    """Each query after the timeout is skipped, and adds an error of its own."""
    answers = {**ANSWERS, "df": ceph_client.CephError(errno.ETIMEDOUT, "df: no answer")}
    client = Client(answers)
    errors: list[str] = []
    results = cluster_view.run_queries(client, errors, 5.0)
    assert set(results) == {"status", "versions"}
    assert client.sent == ["status", "versions", "df"]
    assert errors[0] == "df: no answer"
    assert errors[1] == "osd dump: not asked, the cluster is too slow"
    assert len(errors) == 24


def test_without_a_connection_the_mons_answer_remains(monkeypatch: pytest.MonkeyPatch) -> None:
    class Refusing:
        def __init__(self, name: str, **_settings: object) -> None:
            self.name = name

        def __enter__(self) -> None:
            raise ceph_client.CephError(errno.EACCES, f"no {self.name}")

        def __exit__(self, *_args: object) -> None: ...

    monkeypatch.setattr(ceph_client, "CephClient", Refusing)
    view = cluster_view.collect(VIEW, 1.0, [("client.admin", "/k"), ("mon.", "/m")])
    assert view == {
        "fsid": VIEW.fsid,
        "quorum_names": ["a"],
        "mons": [{"name": "a", "rank": 0, "addrs": ["v2:10.1.2.3:3300/0"]}],
        "errors": ["connect: no client.admin", "connect: no mon."],
    }


def test_the_view_of_ten_thousand_osds_is_small() -> None:
    hosts = [
        {"id": -2 - n, "name": f"ceph-{n}", "type": "host", "children": list(range(n, n + 10))}
        for n in range(0, 10_000, 10)
    ]
    nodes = [{"id": n, "type": "osd", "device_class": "hdd"} for n in range(10_000)]
    dump = {"osds": [{"osd": n, "uuid": "u" * 36, "up": 1, "in": 1} for n in range(10_000)]}
    text = json.dumps(cluster_view.osds(dump, {"nodes": [*hosts, *nodes]}))
    assert len(text) < 130 * 10_000


def test_a_host_has_all_buckets_above_it():
    tree = {
        "nodes": [
            {"id": -1, "name": "default", "type": "root", "children": [-3]},
            {"id": -3, "name": "r1", "type": "rack", "children": [-2]},
            {"id": -2, "name": "ceph-1", "type": "host", "children": [0]},
            {"id": -4, "name": "ceph-2", "type": "host", "children": []},
            {"id": 0, "name": "osd.0", "type": "osd"},
        ]
    }

    assert cluster_view.crush_hosts(tree) == {
        "ceph-1": {"rack": "r1", "root": "default"},
        "ceph-2": {},
    }


def test_crush_weights_are_listed_by_id_as_text():
    nodes = [
        {"id": -1, "name": "default", "type": "root", "children": [0, 1]},
        {"id": 0, "name": "osd.0", "type": "osd", "crush_weight": 0.4366},
        {"id": 1, "name": "osd.1", "type": "osd"},
    ]

    assert cluster_view.crush_weights({"nodes": nodes}) == {"0": 0.4366, "1": 0.0}


def test_a_circular_crush_map_is_an_error():
    tree = {
        "nodes": [
            {"id": -1, "name": "default", "type": "root", "children": [-2]},
            {"id": -2, "name": "store-a", "type": "host", "children": [-1]},
        ]
    }
    errors = []
    assert "crush_hosts" not in cluster_view.build_sections({"osd tree": tree}, errors)
    assert "crush_hosts: odd answer (ValueError: bucket store-a stands above itself)" in errors


def test_types_of_keys_and_accepted_types_are_shown() -> None:
    key = base64.b64encode(bytes([2, 0]) + bytes(30)).decode()
    listed = {"auth_dump": [{"entity": "client.x", "key": key, "caps": {}}]}
    (user,) = cluster_view.describe_users(listed)
    assert user.pop("key_digest") == owned.digest(key)
    assert user == {"entity": "client.x", "caps": {}, "key_type": "aes256k"}
    status = {"monmap": {"auth_allowed_ciphers": [{"name": "aes", "value": 1}]}}
    assert cluster_view.quorum_facts(monmap.parse_status(status))["ciphers"] == ["aes"]


def test_objects_that_we_made_are_known_by_their_records() -> None:
    sections, errors = sections_and_errors()
    assert (sections["made"], errors) == ({"CephObjectStoreUser/objects/alice": "5e"}, [])


def test_a_down_osd_has_the_time_since_when_if_ceph_knows_it() -> None:
    stamps = ("1970-01-02T01:00:00.500000+0100", "0.000000")
    dump = {
        "osds": [{"osd": osd, "uuid": "u", "up": 0, "in": 0} for osd in (0, 1)],
        "osd_xinfo": [{"osd": osd, "down_stamp": stamp} for osd, stamp in enumerate(stamps)],
    }
    osds = cluster_view.osds(dump, {"nodes": []})
    assert [osd.get("down_since") for osd in osds] == [86400.5, None]
