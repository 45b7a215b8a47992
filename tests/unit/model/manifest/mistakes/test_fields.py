import pytest

from orchestrator.model.manifest.mistakes import fields
from orchestrator.model.spec import CephClusterSpec


@pytest.mark.parametrize(
    ("path", "name"),
    [
        ((), "cephConfig"),
        (("mon",), "externalMonIDs"),
        (("storage", "nodes", 3, "devices", 0), "fullpath"),
        (("placement", "mon"), "nodeAffinity"),
        (("mon", "stretchCluster", "zones", 0, "volumeClaimTemplate", "spec"), "volumeMode"),
    ],
)
def test_the_fields_at_a_path_have_their_names_in_the_manifest(path, name):
    assert name in fields.names_at(CephClusterSpec, path)


@pytest.mark.parametrize(
    "path", [("cephConfig",), ("mon", "count"), ("nothing", "here"), ("mon", 0)]
)
def test_other_paths_have_no_fields(path):
    assert fields.names_at(CephClusterSpec, path) == ()


@pytest.mark.parametrize(
    ("name", "near"),
    [
        ("deviceFiltre", "deviceFilter"),
        ("devicefilter", "deviceFilter"),
        ("device_filter", "deviceFilter"),
        ("zzz", ""),
    ],
)
def test_a_similar_field_is_suggested(name, near):
    assert fields.closest_match(name, ("deviceFilter", "devices", "config")) == near
