"""What is kept of an object that is too large.

An excerpt is what the operator keeps of an object; its `errors` name the fields that were too
large. A claim is an ObjectBucketClaim. `objects_bound_by_rook()` returns a bound claim and its
related objects, by kind. `store_on_fake_api(objects).found(cluster)` reads the cluster's resources
from a fake API server with these objects.
"""

import json

import pytest

from orchestrator.kinds.buckets import CLAIM
from orchestrator.kinds.table import CHILDREN
from orchestrator.stores.kubernetes import excerpts
from orchestrator.stores.kubernetes.finder import CLUSTER_NAMESPACE
from tests.fakes.bucket_claims import objects_bound_by_rook, unbound_claim
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.stores.test_finder import store_on_fake_api

MANY_KEYS = {f"example.com/{number}": "a" for number in range(2000)}


def test_an_ordinary_claim_stays_as_it_is():
    claim = objects_bound_by_rook()["ObjectBucketClaim"]
    excerpt = excerpts.trim_resource(CLAIM, claim)
    assert (excerpt, excerpt.errors) == (claim, ())


def test_fields_that_are_too_large_only_together_are_refused():
    claim = unbound_claim(additionalConfig={str(number): "a" * 16_000 for number in range(40)})
    excerpt = excerpts.trim_resource(CLAIM, claim)
    assert [(error.path, error.message) for error in excerpt.errors] == [
        (("spec", "additionalConfig"), "makes the object larger than 512 KiB")
    ]
    assert excerpt["spec"] == unbound_claim()["spec"]


def test_our_own_marks_outlive_the_cut():
    """Of too many annotations and finalizers, those of the orchestrator are kept."""
    claim = unbound_claim()
    our_annotations = {CLUSTER_NAMESPACE: "rook-ceph"}
    claim["metadata"] |= {
        "annotations": MANY_KEYS | our_annotations,
        "finalizers": [*MANY_KEYS, CLAIM.finalizer],
    }
    meta = excerpts.trim_resource(CLAIM, claim)["metadata"]
    assert (meta["annotations"], meta["finalizers"]) == (our_annotations, [CLAIM.finalizer])


def test_a_watch_sees_a_change_of_what_it_does_not_keep():
    old = {"metadata": {"labels": {**MANY_KEYS, "a": "x"}}}
    new = {"metadata": {"labels": {**MANY_KEYS, "a": "y"}}}
    assert excerpts.trim_watched_object(old) != excerpts.trim_watched_object(new)
    assert len(json.dumps(excerpts.trim_watched_object(new))) < 200


@pytest.mark.parametrize("kind", CHILDREN, ids=lambda kind: kind.name)
@pytest.mark.parametrize(
    "status", [7, {"conditions": 7, "info": [], "cephx": "", "phase": {}}], ids=["whole", "fields"]
)
def test_a_status_of_the_wrong_shape_counts_as_none(kind, status):
    assert excerpts.trim_resource(kind, {"metadata": {}, "status": status})["status"] == {}


def test_a_full_config_map_does_not_stay_in_the_context_of_its_claim():
    objects = objects_bound_by_rook()
    objects["ConfigMap"]["data"] |= {**MANY_KEYS, "BUCKET_HOST": "a" * 1_000_000}
    (claim,) = store_on_fake_api(objects).found(make_ceph_cluster())
    assert len(json.dumps(claim.child.context.config_map)) < 2000
