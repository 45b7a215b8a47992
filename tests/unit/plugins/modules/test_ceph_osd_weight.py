import errno

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_osd_weight

from tests.unit.plugins.modules.conftest import Answer, ceph_error

PLACE = "root=default host=ceph-1"


def osd_entry(osd_id: int, weight: str = "", affinity: str = "") -> dict[str, object]:
    """Return one of the module's `osds`, with an initial weight and a primary affinity."""
    return {"id": osd_id, "initial_weight": weight, "primary_affinity": affinity}


def set_up_cluster(ceph) -> None:
    """Give the fake cluster osd.0 with weight 0.5, and osd.1, which is not in the CRUSH map yet."""
    ceph.answers["osd tree"] = {
        "nodes": [{"id": -1, "type": "root"}, {"id": 0, "type": "osd", "crush_weight": 0.5}]
    }
    ceph.answers["osd dump"] = {
        "osds": [{"osd": 0, "primary_affinity": 1}, {"osd": 1, "primary_affinity": 0.4999847}]
    }


def test_only_a_new_osd_gets_the_initial_weight(run_module, ceph) -> None:
    set_up_cluster(ceph)
    osds = [osd_entry(0, "0.1"), osd_entry(1, "0.25"), osd_entry(7, "1", "1")]
    result = run_module(ceph_osd_weight, osds=osds, crush_location=PLACE)
    assert result["weights"] == {"1": 0.25}
    assert ceph.changes() == [
        (
            "osd crush create-or-move",
            {"id": 1, "weight": 0.25, "args": ["root=default", "host=ceph-1"]},
        )
    ]


def test_only_a_different_affinity_is_set(run_module, ceph) -> None:
    set_up_cluster(ceph)
    osds = [osd_entry(0, affinity="0.5"), osd_entry(1, affinity="0.5")]
    result = run_module(ceph_osd_weight, osds=osds, crush_location=PLACE)
    assert result["affinities"] == {"0": 0.5}
    assert result["diff"]["before"]["primary_affinity"] == {"osd.0": 1.0}
    assert ceph.changes() == [("osd primary-affinity", {"id": 0, "weight": 0.5})]


def test_empty_values_change_nothing(run_module, ceph) -> None:
    set_up_cluster(ceph)
    assert (
        run_module(ceph_osd_weight, osds=[osd_entry(0), osd_entry(1)], crush_location=PLACE)[
            "changed"
        ]
        is False
    )
    assert ceph.changes() == []


def test_check_mode(run_module, ceph) -> None:
    set_up_cluster(ceph)
    result = run_module(
        ceph_osd_weight, check=True, osds=[osd_entry(1, "2", "0")], crush_location=PLACE
    )
    assert (result["weights"], result["affinities"]) == ({"1": 2.0}, {"1": 0.0})
    assert ceph.changes() == []


def test_an_existing_weight_changes_only_if_a_weight_is_given(run_module, ceph) -> None:
    set_up_cluster(ceph)
    osds = [{"id": 0, "weight": "1.8"}, {"id": 1, "weight": "1"}, {"id": 7, "weight": "1"}]
    result = run_module(ceph_osd_weight, osds=osds)
    assert result["weights"] == {"0": 1.8}
    assert result["diff"]["before"]["weight"] == {"osd.0": 0.5}
    assert ceph.changes() == [("osd crush reweight", {"name": "osd.0", "weight": 1.8})]


def test_an_equal_weight_changes_nothing(run_module, ceph) -> None:
    set_up_cluster(ceph)
    assert run_module(ceph_osd_weight, osds=[{"id": 0, "weight": "0.5"}])["changed"] is False


def test_without_a_crush_location_no_osd_is_added(run_module, ceph) -> None:
    set_up_cluster(ceph)
    assert run_module(ceph_osd_weight, osds=[osd_entry(1, "0.25")])["changed"] is False
    assert ceph.changes() == []


@pytest.mark.parametrize(
    ("field", "command", "changed"),
    [
        ("initial_weight", "osd crush create-or-move", "weights"),
        ("weight", "osd crush reweight", "weights"),
        ("primary_affinity", "osd primary-affinity", "affinities"),
    ],
)
def test_a_refused_osd_holds_up_no_other(run_module, ceph, field, command, changed) -> None:
    placed = () if field == "initial_weight" else (0, 1)
    ceph.answers["osd tree"] = {"nodes": [{"id": osd, "type": "osd"} for osd in placed]}
    ceph.answers["osd dump"] = {"osds": [{"osd": osd, "primary_affinity": 1} for osd in (0, 1)]}
    ceph.answers[command] = [Answer(ceph_error(errno.EINVAL, "out of range")), Answer("")]

    osds = [{"id": osd, field: "0.5"} for osd in (0, 1)]
    result = run_module(ceph_osd_weight, osds=osds, crush_location=PLACE)

    assert [prefix for prefix, _ in ceph.changes()] == [command, command]
    assert (result["failed"], result["changed"], result[changed]) == (True, True, {"1": 0.5})
    assert [failure["object"] for failure in result["failures"]] == ["osd.0"]
    assert "out of range" in result["msg"]
    assert result["errno"] == errno.EINVAL


def test_a_timeout_is_not_waited_out_for_each_osd(run_module, ceph) -> None:
    set_up_cluster(ceph)
    ceph.answers["osd primary-affinity"] = ceph_error(errno.ETIMEDOUT, "timed out")

    result = run_module(ceph_osd_weight, osds=[osd_entry(osd, affinity="0") for osd in (0, 1)])

    assert result["errno"] == errno.ETIMEDOUT
    assert len(ceph.changes()) == 1
