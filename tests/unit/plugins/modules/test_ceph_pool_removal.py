"""Test the deletion of pools, including pools that still have data.

`REPLICATED_POOL` is the pool `images`, and `ANSWERS` has sample answers of Ceph by command.
`emptied` names the pools whose images are deleted first.
"""

import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_pool

from orchestrator.kinds import states
from tests.unit.plugins.module_utils.views.test_cluster_view import ANSWERS, REPLICATED_POOL

EMPTY_POOL_STATS = {"images": {"count": 0, "snap_count": 0}, "trash": {"count": 0, "snap_count": 0}}
READS = ("osd crush rule dump",)


@pytest.fixture
def rbd_answers(ceph, monkeypatch):
    """Replace the `rbd` program, and return its prepared answers by command line.

    An entry with only a pool's name has the objects that `rados` lists in that pool.
    """
    erasure = {**REPLICATED_POOL, "pool": 9, "pool_name": "chunks", "type": 3}
    ceph.answers["osd dump"] = {**ANSWERS["osd dump"], "pools": [REPLICATED_POOL, erasure]}
    ceph.answers["osd crush rule dump"] = ANSWERS["osd crush rule dump"]
    prepared = {
        "namespace ls --pool images": [],
        "pool stats --pool images": EMPTY_POOL_STATS,
        "mirror pool info images": {"mode": "disabled"},
        "chunks": ["rbd_data.1.a.0", "rbd_data.1.a.1"],
    }

    def run(argv, _seconds):
        if argv[0] == "rados":
            return "\trbd_info\n" + "".join(f"\t{name}\n" for name in prepared.get(argv[2], ()))
        words = " ".join(argv[1:-2] if argv[-2] == "--format" else argv[1:])
        if isinstance(prepared[words], HostError):
            raise prepared[words]
        return json.dumps(prepared[words])

    monkeypatch.setattr(program, "run", run)
    return prepared


def write_commands(ceph):
    """Return the commands that changed something, as (prefix, arguments)."""
    return [command for command in ceph.changes() if command[0] not in READS]


def test_an_empty_pool_goes_with_its_profile_and_its_rule(run_module, ceph, rbd_answers):
    result = run_module(ceph_pool, removed=["images"])
    sure = {"yes_i_really_really_mean_it": True}
    assert result["changed"] is True
    assert write_commands(ceph) == [
        ("osd pool delete", {"pool": "images", "pool2": "images", **sure}),
        ("config-key rm", {"key": "ceph-orchestrator/intents/earlier/pool/images"}),
        ("osd erasure-code-profile rm", {"name": "images_ecprofile"}),
        ("osd crush rule rm", {"name": "images"}),
    ]


def test_the_rule_of_a_pool_that_is_gone_already_goes_too(run_module, ceph, rbd_answers):
    run_module(ceph_pool, removed=["old", "replicated_rule"])
    assert [name for name, _ in write_commands(ceph)] == [
        "config-key rm",
        "osd erasure-code-profile rm",
        "osd crush rule rm",
        "config-key rm",
        "osd erasure-code-profile rm",
    ]


def test_what_is_left_in_a_pool_is_named_and_nothing_is_deleted(run_module, ceph, rbd_answers):
    inside = {"images": {"count": 1, "snap_count": 2}, "trash": {"count": 1, "snap_count": 0}}
    rbd_answers |= {
        "namespace ls --pool images": [{"name": "blue"}],
        "pool stats --pool images --namespace blue": inside,
        "ls --pool images --namespace blue": ["disk"],
        "trash ls --pool images --namespace blue": [{"id": "1", "name": "old"}],
    }
    result = run_module(ceph_pool, removed=["images", "chunks"])
    assert result["msg"] == (
        "pool images: it is not empty: 1 image in namespace blue (disk), 1 image in the trash in "
        "namespace blue (old), 2 snapshots in namespace blue; "
        "pool chunks: it is not empty: 2 objects of images that are listed in other pools"
    )
    assert write_commands(ceph) == []


def test_objects_of_other_applications_keep_their_pool(run_module, ceph, rbd_answers):
    rbd_answers["images"] = ["csi.volumes.default", "photos.of.s3"]
    result = run_module(ceph_pool, removed=["images"])
    assert result["msg"] == (
        "pool images: it is not empty: 1 object that is not part of images. No forced deletion "
        "removes such data; if nobody needs it: "
        "`orchestrator rados -- purge images --yes-i-really-really-mean-it`"
    )
    assert write_commands(ceph) == []


def test_the_images_of_a_mirrored_pool_are_not_deleted(run_module, ceph, rbd_answers):
    rbd_answers["mirror pool info images"] = {"mode": "image"}
    rbd_answers["pool stats --pool images"] = {
        **EMPTY_POOL_STATS,
        "images": {"count": 1, "snap_count": 0},
    }
    rbd_answers["ls --pool images"] = ["disk"]
    result = run_module(ceph_pool, removed=["images"], emptied=["images"])
    assert "images is mirrored" in result["msg"]
    assert write_commands(ceph) == []


def test_images_are_deleted_first_if_that_is_wanted(run_module, ceph, rbd_answers):
    changes = ("snap unprotect images/disk@old", "snap rm --no-progress images/disk@old")
    rbd_answers |= dict.fromkeys((*changes, "trash mv images/disk"), "")
    rbd_answers |= {
        "ls images": ["disk"],
        "status images/disk": {"watchers": [{"address": "10.0.0.7:0/1"}]},
        "snap ls images/disk": [{"name": "old", "protected": "true"}],
        "trash ls images": [{"id": "5e", "name": "disk"}],
    }
    assert run_module(ceph_pool, removed=["images"], emptied=["images"])["changed"]
    first, second, third, *_ = write_commands(ceph)
    assert (first[0], first[1]["addr"]) == ("osd blocklist", "10.0.0.7:0/1")
    assert second == ("rbd task add trash remove", {"target": "mgr", "image_id_spec": "images/5e"})
    assert third[0] == "osd pool delete"


def test_a_snapshot_with_a_clone_keeps_its_image(run_module, ceph, rbd_answers):
    rbd_answers |= {"ls images": ["disk"], "status images/disk": {}}
    rbd_answers["snap ls images/disk"] = HostError("rbd: has children")
    rbd_answers["pool stats --pool images"] = {
        **EMPTY_POOL_STATS,
        "images": {"count": 1, "snap_count": 1},
    }
    rbd_answers["ls --pool images"] = ["disk"]
    result = run_module(ceph_pool, removed=["images"], emptied=["images"])
    assert "pool images: rbd: has children; pool images: it is not empty" in result["msg"]
    assert write_commands(ceph) == []


def test_the_operator_knows_this_code():
    """The module reports a pool that is not empty with the code that the operator expects."""
    assert ceph_pool.Failure("pool a", ceph_pool.NotEmptyError("images")).code == states.NOT_EMPTY
