"""Test what counts as a difference between a live object and the desired object."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import drift


def make_deployment(**template):
    return {
        "kind": "Deployment",
        "metadata": {"name": "rook-ceph-mon-a", "labels": {"mon": "a"}},
        "spec": {"replicas": 1, "template": {"spec": template}},
    }


@pytest.mark.parametrize(
    ("live", "wanted"),
    [
        ({"a": 1, "defaulted": "Always"}, {"a": 1}),
        ({"cpu": "500m"}, {"cpu": "0.5"}),
        ({"memory": "1Gi"}, {"memory": "1024Mi"}),
        ({"memory": "1Gi"}, {"memory": 1073741824}),
        ({}, {"empty": {}, "none": [], "off": False, "text": ""}),
        ({"list": [{"name": "x", "more": 1}]}, {"list": [{"name": "x"}]}),
    ],
)
def test_defaults_and_other_spellings_are_no_difference(live, wanted):
    assert drift.differences(live, wanted) == []


@pytest.mark.parametrize(
    ("live", "wanted", "path"),
    [
        ({"a": 1}, {"a": 2}, ".a"),
        ({}, {"a": {"b": "x"}}, ".a.b"),
        ({"list": [1, 2]}, {"list": [1]}, ".list"),
        ({"list": [{"image": "x"}]}, {"list": [{"image": "y"}]}, ".list[0].image"),
        ({"memory": "2Gi"}, {"memory": "1Gi"}, ".memory"),
        ({"replicas": 0}, {"replicas": 1}, ".replicas"),
    ],
)
def test_a_difference_is_named_by_its_path(live, wanted, path):
    assert drift.differences(live, wanted) == [path]


def test_an_edit_by_hand_is_noticed():
    live = drift.with_last_applied(make_deployment(image="ceph:20"))
    assert drift.edited_paths(live) == []
    live["spec"]["replicas"] = 0
    live["metadata"]["labels"] = {"mon": "b"}
    assert set(drift.edited_paths(live)) == {".spec.replicas", ".metadata.labels.mon"}


def test_objects_of_others_do_not_count_as_edited():
    assert drift.edited_paths(make_deployment(image="ceph:20")) == []
    assert drift.last_applied(make_deployment(image="ceph:20")) is None


def test_a_field_that_is_no_longer_wanted_is_a_difference():
    live = drift.with_last_applied(make_deployment(image="ceph:20", hostNetwork=True))
    wanted = drift.with_last_applied(make_deployment(image="ceph:20"))
    (path,) = drift.differences(live, wanted)
    assert path == ".metadata.annotations.orchestrator.ceph.io/last-applied"


def test_annotations_have_no_values_of_secrets():
    secret = {
        "kind": "Secret",
        "metadata": {"name": "rook-ceph-mon", "annotations": {"cephx-keyring": ""}},
        "data": {"mon-secret": "QVFB"},
    }
    assert drift.with_last_applied(secret) == secret


def test_an_equal_amount_in_another_form_is_no_difference():
    def limited(memory):
        return make_deployment(containers=[{"resources": {"limits": {"memory": memory}}}])

    live = drift.with_last_applied(limited("4Gi"))

    assert drift.paths_to_update(live, limited("4096Mi")) == []
    assert drift.paths_to_update(live, limited("2Gi")) == [
        ".spec.template.spec.containers[0].resources.limits.memory"
    ]


@pytest.mark.parametrize(
    ("selector", "paths"),
    [
        ({"app": "rgw"}, []),
        ({"app": "other"}, [".spec.selector.app"]),
        ({"app": "rgw", "extra": "x"}, [".spec.selector.extra"]),
    ],
)
def test_any_edit_of_a_services_selector_is_repaired(selector, paths):
    wanted = {"kind": "Service", "metadata": {"name": "s"}, "spec": {"selector": {"app": "rgw"}}}
    live = drift.with_last_applied(wanted) | {"spec": {"selector": selector}}
    assert drift.edited_paths(live) == drift.paths_to_update(live, wanted) == paths
