"""If a part of Ceph's output is malformed, the rest is still read, and nothing crashes.

`ANSWERS` has sample output of Ceph's commands, from which `cluster_view` builds the sections of the
facts. An `odd` value is any JSON, which replaces one value in them.
"""

import copy
import json
from typing import Any

from hypothesis import example, given, settings
from hypothesis import strategies as st

from orchestrator import status
from orchestrator.ansible.results import facts as answers
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Outcome
from orchestrator.model.plan import Plan
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.plans import plan_for
from tests.fakes.stores import NOW
from tests.unit.plugins.module_utils.views.test_cluster_view import ANSWERS, cluster_view

JSON = st.recursive(
    st.none()
    | st.booleans()
    | st.integers()
    | st.floats()
    | st.text(max_size=8)
    | st.sampled_from(["HEALTH_OK", "a", "osd", "true", "0", "-1"]),
    lambda inner: (
        st.lists(inner, max_size=3) | st.dictionaries(st.text(max_size=6), inner, max_size=3)
    ),
    max_leaves=6,
)


def all_paths(document: Any, path: tuple[Any, ...] = ()) -> list[tuple[Any, ...]]:
    """Return the path of every value in a document, from the root to the leaves."""
    paths = [path]
    if isinstance(document, dict):
        items: Any = document.items()
    else:
        items = enumerate(document) if isinstance(document, list) else ()
    for key, value in items:
        paths += all_paths(value, (*path, key))
    return paths


def put(document: Any, path: tuple[Any, ...], value: Any) -> Any:
    """Return a copy of the document with `value` at `path`."""
    if not path:
        return value
    changed = copy.deepcopy(document)
    inner = changed
    for key in path[:-1]:
        inner = inner[key]
    inner[path[-1]] = value
    return changed


PLACES = [(command, path) for command in ANSWERS for path in all_paths(ANSWERS[command])]


@settings(max_examples=250)
@example(where=("osd tree", ("nodes", 0, "id")), odd=0)  # the root becomes a child of its host
@example(where=("osd dump", ("pools", 1, "pg_num_target")), odd=float("inf"))
@example(where=("osd dump", ("pools", 1, "quota_max_bytes")), odd=float("inf"))
@given(where=st.sampled_from(PLACES), odd=JSON)
def test_one_odd_value_only_costs_its_own_section(where: Any, odd: Any) -> None:
    command, path = where
    errors: list[str] = []
    whole = cluster_view.build_sections(ANSWERS, errors)
    sections = cluster_view.build_sections(
        {**ANSWERS, command: put(ANSWERS[command], path, odd)}, errors
    )
    touched = {name for name, (asked, _make) in cluster_view._SECTIONS.items() if command in asked}
    assert {name: sections.get(name) for name in whole if name not in touched} == {
        name: whole[name] for name in whole if name not in touched
    }
    assert len(errors) >= len([name for name in touched & set(whole) if name not in sections])
    assert answers.parse_cluster({**sections, **ESSENTIALS}) is not None


ESSENTIALS = {
    "fsid": facts.OUR_FSID,
    "quorum_names": ["a"],
    "mons": [{"name": "a", "rank": 0, "addrs": ["v2:192.0.2.1:3300/0"]}],
}
STATUS = {
    "health": {
        "status": "HEALTH_WARN",
        "checks": {"OSD_DOWN": {"severity": "HEALTH_WARN", "summary": {"message": "1 osds down"}}},
    },
    "pgmap": {"bytes_total": 300, "bytes_used": 10, "bytes_avail": 290, "num_pgs": 0},
}
CEPH_ANSWERS = {
    **ESSENTIALS,
    "status": STATUS,
    "versions": {"mon": {"ceph version 20.2.4 (x) tentacle (stable)": 3}},
    "df": {"total_bytes": 300, "total_used_raw_bytes": 10, "total_avail_bytes": 290},
    "osds": [{"id": 0, "uuid": "u", "up": True, "in": True, "host": "a", "device_class": "hdd"}],
    "mgr": {"available": True, "active": "a", "standbys": ["b"]},
    "mgr_modules": {"enabled": [], "always_on": [], "available": []},
    "config": [{"section": "global", "mask": "", "name": "x", "value": "y"}],
    "auth": [{"entity": "mgr.a", "caps": {"mon": "allow *"}}],
    "errors": [],
}
WORDS = {"confirmation": "yes-really-destroy-data"}
# The paths that get an odd value. The `ESSENTIALS` stay valid.
ANSWER_PATHS = [path for path in all_paths(CEPH_ANSWERS) if path and path[0] not in ESSENTIALS]


@settings(max_examples=300)
@given(path=st.sampled_from(ANSWER_PATHS), odd=JSON)
def test_status_and_plan_survive_any_odd_value(path: tuple[Any, ...], odd: Any) -> None:
    parsed_cluster = answers.parse_cluster(put(CEPH_ANSWERS, path, odd))
    assert parsed_cluster is not None
    odd_facts = facts.with_changes(facts.healthy_cluster(), cluster=parsed_cluster)
    plan_for(facts.make_spec(), odd_facts)
    plan_for(
        facts.make_spec(cleanupPolicy={"confirmation": "yes-really-destroy-data"}),
        odd_facts,
        deleting=True,
    )
    cluster_status = status.build_status(
        make_ceph_cluster(), odd_facts, status.end_of_pass_condition(Plan(), None), {}, NOW
    )
    text = json.dumps(cluster_status, allow_nan=False)
    assert len(text) < 20_000
    if path[:2] != ("status", "health") and path != ("status",):
        assert cluster_status["ceph"]["health"] == "HEALTH_WARN"
        assert cluster_status["ceph"]["details"]["OSD_DOWN"]["message"] == "1 osds down"
    if path[0] == "status" and path[:2] != ("status", "pgmap"):
        assert cluster_status["ceph"]["capacity"]["bytesTotal"] == 300
    assert cluster_status["ceph"]["fsid"] == facts.OUR_FSID


HOST_REPORT = {
    "hostname": "store-a",
    "fqdn": "store-a.example",
    "addresses": ["192.0.2.1/24"],
    "ceph_version": "20.2.4",
    "binaries": ["ceph-mon"],
    "conf": {"present": True, "fsid": facts.OUR_FSID, "mon_host": "192.0.2.1"},
    "daemons": [
        {
            "type": "mon",
            "id": "a",
            "fsid": facts.OUR_FSID,
            "data": True,
            "keyring": True,
            "active": "active",
            "enabled": True,
            "record": "r",
            "drifted": [],
            "mon_state": "leader",
            "monmap_epoch": 3,
            "monmap": [{"name": "a", "addr": "192.0.2.1"}],
        }
    ],
    "devices": [{"name": "sdb", "path": "/dev/sdb", "by_id": "", "type": "disk", "size": 7}],
}


@settings(max_examples=300)
@given(path=st.sampled_from([path for path in all_paths(HOST_REPORT) if path]), odd=JSON)
def test_a_host_with_an_unreadable_answer_is_unknown_and_not_empty(
    path: tuple[Any, ...], odd: Any
) -> None:
    host = answers.parse_host(HostName("store-a"), put(HOST_REPORT, path, odd))
    assert not host.reachable or host.daemons or path[0] == "daemons"
    if path[0] == "daemons" and len(path) > 1 and host.reachable:
        assert len(host.daemons) == 1


@settings(max_examples=200)
@given(report=JSON, other=JSON)
def test_a_run_with_odd_reports_gives_no_view_of_a_cluster(report: Any, other: Any) -> None:
    """With any JSON as the list of mons, the result is no cluster or one that has mons."""
    outcome = Outcome(
        ok=True,
        run="1",
        playbook="facts.yml",
        reports={
            HostName("store-a"): {
                "host": {},
                "cluster": {**CEPH_ANSWERS, "mons": other, "x": report},
            }
        },
    )
    parsed_cluster = answers.reported_cluster_state(outcome)
    assert parsed_cluster is None or parsed_cluster.mons


def test_many_values_are_tried() -> None:
    assert (len(PLACES) > 60, len(ANSWER_PATHS) > 30) == (True, True)
