"""The module creates pools with all their settings, and changes the settings that differ.

It never deletes a pool.

`REPLICATED_POOL` is the existing pool `images`, and `ANSWERS` has sample answers of Ceph by
command. A pool is "noted" by a tag with its `owner` in its application metadata. With `record=True`
the module saves the values that it replaces; `released` names those that it must then forget.
"""

import errno
import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import cluster
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_pool

from tests.unit.plugins.module_utils.views.test_cluster_view import ANSWERS, REPLICATED_POOL

IMAGES = {"name": "images", "size": 3, "application": "rbd"}
READS = ("osd crush rule dump", "config-key dump")


@pytest.fixture(autouse=True)
def rbd_calls(ceph, monkeypatch) -> list[str]:
    """Return a list that collects the calls of the `rbd` program."""
    ceph.answers["osd dump"] = {**ANSWERS["osd dump"], "pools": [REPLICATED_POOL]}
    ceph.answers["osd crush rule dump"] = ANSWERS["osd crush rule dump"]
    calls: list[str] = []
    monkeypatch.setattr(program, "run", lambda argv, _seconds: calls.append(" ".join(argv)))
    return calls


def write_commands(ceph):
    """Return the commands that changed something, as (prefix, arguments)."""
    return [command for command in ceph.changes() if command[0] not in READS]


def test_a_pool_as_described_is_left_alone(run_module, ceph, rbd_calls):
    result = run_module(
        ceph_pool, pools=[{**IMAGES, "parameters": {"pg_num": "64"}, "max_bytes": 4096}]
    )
    assert (result["changed"], write_commands(ceph), rbd_calls) == (False, [], [])


def test_a_new_pool_has_its_own_rule_and_is_made_ready_for_images(run_module, ceph, rbd_calls):
    new = {
        **IMAGES,
        "name": "new",
        "device_class": "ssd",
        "parameters": {"pg_num_min": "8", "compression_mode": "force"},
    }
    result = run_module(ceph_pool, pools=[{**new, "max_bytes": 5}])
    assert result["changed"] is True
    rule = {"name": "new", "root": "default", "type": "host", "class": "ssd"}
    pool_arguments = {"pool": "new", "pg_num_min": 8}
    assert write_commands(ceph) == [
        ("osd crush rule create-replicated", rule),
        (
            "osd pool create",
            {**pool_arguments, "pool_type": "replicated", "rule": "new", "size": 3},
        ),
        ("osd pool set", {"pool": "new", "var": "compression_mode", "val": "force"}),
        ("osd pool set-quota", {"pool": "new", "field": "max_bytes", "val": "5"}),
    ]
    assert rbd_calls == ["rbd pool init new"]


def test_the_autoscaler_never_sees_a_new_pool_that_is_not_for_it(run_module, ceph):
    fixed = {"pg_num": "1", "pg_autoscale_mode": "off"}
    run_module(ceph_pool, pools=[{"name": "new", "parameters": fixed}])
    pool_arguments = next(
        arguments for command, arguments in write_commands(ceph) if command == "osd pool create"
    )
    assert (pool_arguments["pg_num"], pool_arguments["autoscale_mode"]) == (1, "off")


def test_an_erasure_coded_pool_has_its_profile(run_module, ceph):
    new = {"name": "new", "data_chunks": 4, "coding_chunks": 2, "failure_domain": "osd"}
    run_module(ceph_pool, pools=[{**new, "application": "cephfs"}])
    profile = ["k=4", "m=2", "crush-failure-domain=osd", "crush-root=default"]
    values = {"name": "new_ecprofile", "profile": profile, "force": True}
    assert [command for command, _ in write_commands(ceph)] == [
        "osd erasure-code-profile set",
        "osd pool create",
        "osd pool set",
        "osd pool application enable",
    ]
    assert write_commands(ceph)[0][1] == values
    assert write_commands(ceph)[1][1]["erasure_code_profile"] == "new_ecprofile"


def test_what_differs_is_set_and_a_limit_that_nobody_names_stays(run_module, ceph):
    run_module(
        ceph_pool, pools=[{**IMAGES, "size": 1, "rule": "images_osd", "failure_domain": "osd"}]
    )
    rule = {"name": "images_osd", "root": "default", "type": "osd"}
    size = {"pool": "images", "var": "size", "val": "1", "yes_i_really_mean_it": True}
    assert write_commands(ceph) == [
        ("osd pool set", size),
        ("osd crush rule create-replicated", rule),
        ("osd pool set", {"pool": "images", "var": "crush_rule", "val": "images_osd"}),
    ]


def test_one_broken_pool_does_not_hold_up_the_others(run_module, ceph):
    def create(pool, **_others):
        return CephError(errno.EINVAL, "no such rule") if pool == "bad" else ""

    ceph.answers["osd pool create"] = create
    wanted = [{**IMAGES, "name": name} for name in ("bad", "good")]
    result = run_module(ceph_pool, pools=wanted)
    assert (result["failed"], result["msg"]) == (True, "pool bad: no such rule")
    assert result["commands"][-1] == "rbd pool init pool=good"


def test_commands_for_several_pools_are_sent_together(run_module, ceph, monkeypatch):
    batches: list[list[str]] = []
    together = ceph.together

    def record_batch(batch):
        batches.append([prefix for prefix, _ in batch])
        return together(batch)

    monkeypatch.setattr(ceph, "together", record_batch)
    new = {**IMAGES, "application": "rgw"}
    run_module(ceph_pool, pools=[{**new, "name": name} for name in ("a", "b")])
    assert batches == [
        ["osd crush rule create-replicated"] * 2,
        ["osd pool create"] * 2,
        ["osd pool application enable"] * 2,
    ]


def test_check_mode(run_module, ceph, rbd_calls, monkeypatch):
    assert run_module(ceph_pool, check=True, pools=[{**IMAGES, "size": 2}])["commands"] == [
        "osd pool set pool=images var=size val=2"
    ]
    monkeypatch.setattr(cluster, "lacks_connection_files", lambda: True)
    assert len(run_module(ceph_pool, check=True, pools=[IMAGES])["commands"]) == 3
    assert (write_commands(ceph), rbd_calls) == ([], [])


def test_an_erasure_coded_pool_never_gets_a_rule_for_copies(run_module, ceph):
    archive = {**ANSWERS["osd dump"]["pools"][1], "quota_max_bytes": 0}
    ceph.answers["osd dump"] = {"pools": [archive]}
    wanted = {"name": "archive", "data_chunks": 2, "coding_chunks": 1, "application": "rbd"}
    assert run_module(ceph_pool, pools=[{**wanted, "rule": "archive_osd"}])["changed"] is False


def test_a_new_pool_is_noted_as_ours_and_an_existing_one_never(run_module, ceph):
    owner_option = {"owner": "CephBlockPool=new"}
    run_module(ceph_pool, pools=[{**IMAGES, **owner_option, "name": "new"}])
    owner_tag = {
        "pool": "new",
        "app": "rbd",
        "key": "ceph-orchestrator",
        "value": owner_option["owner"],
    }
    assert write_commands(ceph)[-2] == ("osd pool application set", owner_tag)
    ceph.answers["osd dump"]["pools"] = [{**REPLICATED_POOL, "application_metadata": {"rbd": {}}}]
    assert run_module(ceph_pool, pools=[{**IMAGES, **owner_option}])["changed"] is False


def test_a_rule_with_steps_of_its_own_needs_crushtool_before_the_pool_is_made(
    run_module, ceph, monkeypatch
):
    def missing(programs):
        raise HostError(f"{programs[0]} not found on ceph-1: install ceph-base")

    monkeypatch.setattr(program, "require", missing)
    for check in (True, False):
        result = run_module(
            ceph_pool, check=check, pools=[{**IMAGES, "name": "new", "steps": ["emit"]}]
        )
        assert result["msg"] == "pool new: crushtool not found on ceph-1: install ceph-base"
    assert write_commands(ceph) == []


def test_statistics_are_turned_on(run_module, ceph):
    run_module(ceph_pool, pools=[{**IMAGES, "statistics": True}])
    option = {"who": "mgr", "name": "mgr/prometheus/rbd_stats_pools", "value": "images"}
    assert write_commands(ceph)[-1] == ("config set", option)


def test_a_creation_is_recorded_first_and_finished_by_the_next_run(run_module, ceph):
    key = "ceph-orchestrator/made/NewPool/new"
    owner = "CephBlockPool=new"
    new = {**IMAGES, "name": "new", "data_chunks": 2, "coding_chunks": 1, "owner": owner}
    run_module(ceph_pool, pools=[new])
    _, record, creation, *later_commands = write_commands(ceph)
    assert record == ("config-key set", {"key": key, "val": owner})
    assert (creation[0], later_commands[-1]) == ("osd pool create", ("config-key rm", {"key": key}))
    bare = {"pool_name": "new", "type": 3, "erasure_code_profile": "new_ecprofile"}
    ceph.answers["osd dump"] = {"pools": [{**REPLICATED_POOL, **bare, "application_metadata": {}}]}
    ceph.answers["config-key dump"] = {key: owner}
    before = len(write_commands(ceph))
    run_module(ceph_pool, pools=[new])
    assert write_commands(ceph)[before:] == later_commands


def test_a_pool_of_others_is_only_ever_noted_as_taken_over(run_module, ceph):
    assert not run_module(ceph_pool, pools=[{**IMAGES, "owner": "CephBlockPool=images"}])["changed"]
    assert run_module(ceph_pool, pools=[{**IMAGES, "owner": "CephBlockPool=images=taken"}])[
        "changed"
    ]


def test_min_size_is_set_again_after_a_new_size_has_reset_it(run_module, ceph):
    ceph.answers["osd dump"] = {"pools": [{**REPLICATED_POOL, "size": 3, "min_size": 2}]}
    run_module(ceph_pool, pools=[{**IMAGES, "size": 2, "parameters": {"min_size": "2"}}])
    assert [arguments["var"] for _, arguments in write_commands(ceph) if "var" in arguments] == [
        "size",
        "min_size",
    ]


def test_a_flag_that_forbids_a_change_is_cleared_before_it_and_set_after_it(run_module, ceph):
    ceph.answers["osd dump"]["pools"] = [{**REPLICATED_POOL, "flags_names": "nosizechange"}]
    parameters = {"nopgchange": "true", "nosizechange": "false", "pg_num": "128"}
    run_module(ceph_pool, pools=[{**IMAGES, "size": 4, "parameters": parameters}])
    order = [arguments["var"] for _, arguments in write_commands(ceph)]
    assert order == ["nosizechange", "size", "pg_num", "nopgchange"]


def test_an_earlier_value_is_stored_before_the_change_and_forgotten_only_after_it(run_module, ceph):
    store = {}
    ceph.answers["config-key dump"] = store
    ceph.answers["config-key set"] = lambda key, inbuf: store.update({key: inbuf})
    key = "ceph-orchestrator/intents/earlier/pool/images"
    pool = {**IMAGES, "max_bytes": 9, "released": ["max_bytes"]}
    ceph.answers["osd pool set-quota"] = CephError(errno.ETIMEDOUT, "no answer")
    assert run_module(ceph_pool, pools=[pool], record=True)["failed"]
    assert json.loads(store[key])["values"] == {"max_bytes": {"before": "4096", "ours": ["9"]}}
    del ceph.answers["osd pool set-quota"]
    run_module(ceph_pool, pools=[pool], record=True)
    assert json.loads(store[key]) == {"id": REPLICATED_POOL["pool"], "values": {}}
