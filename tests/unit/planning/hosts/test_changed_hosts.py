"""What the plan says about a host that was reinstalled, renamed, or is off for maintenance.

`predict_facts` gives the facts after a request was stored. A daemon's `record` is the hash of the
configuration that we last applied.
"""

from dataclasses import replace

from orchestrator.model.facts import AuthEntity, DaemonType
from orchestrator.planning.decommissioning import host_requests
from orchestrator.planning.mgrs import mgrs
from orchestrator.planning.osds import osds
from orchestrator.planning.users import leftover_keys
from tests.fakes import facts
from tests.fakes.osds import osd_changes_by_step
from tests.fakes.retirement import three_host_facts, with_ceph_state


def with_keys(cluster_facts, *entities):
    """Return the facts in which Ceph has exactly these users."""
    return with_ceph_state(
        cluster_facts, auth=tuple(AuthEntity(entity=name, caps={}) for name in entities)
    )


def test_keys_without_a_daemon_are_named_if_all_hosts_answer():
    gateway = facts.host("store-d", daemons=(facts.daemon(DaemonType.RGW, "s3.b"),))
    keys = ("mgr.a", "mgr.x", "client.rgw.s3.a", "client.rgw.s3.b", "client.rgw.theirs.a")
    cluster_facts = with_keys(facts.with_changes(facts.healthy_cluster(), gateway), *keys)
    assert [note.message.split("`")[1] for note in leftover_keys.notices(cluster_facts)] == [
        "ceph auth rm mgr.x",
        "ceph auth rm client.rgw.s3.a",
    ]
    assert (
        list(
            leftover_keys.notices(
                facts.with_changes(cluster_facts, facts.unreachable_host("store-c"))
            )
        )
        == []
    )


def test_a_mgr_that_is_off_for_maintenance_needs_no_new_host():
    def codes(cluster_facts, count):
        cluster_facts = facts.with_changes(
            with_keys(cluster_facts, "mgr.a", "mgr.b", "mgr.c"), facts.unreachable_host("store-c")
        )
        return [
            note.code
            for note in mgrs.notices(facts.planner_context(cluster_facts, mgr={"count": count}))
        ]

    announced = host_requests.maintenance(three_host_facts(), "store-c").predict_facts(
        three_host_facts()
    )
    assert "MgrPlacement" in codes(three_host_facts(), 3)
    assert "MgrPlacement" not in codes(announced, 3)
    assert "MgrPlacement" in codes(announced, 4)


def test_a_renamed_host_keeps_its_bucket_and_the_plan_says_so():
    cluster_facts = facts.healthy_cluster()
    record = osds.osd_config_hash(facts.make_spec(), facts.host("old"))
    first, *others = cluster_facts.cluster.osds
    cluster_facts = with_ceph_state(cluster_facts, osds=(replace(first, host="old"), *others))
    cluster_facts = facts.with_daemon_fields(
        cluster_facts, "store-a", DaemonType.OSD, record=record
    )
    assert "its host was renamed; the CRUSH bucket keeps the name old" in str(
        osd_changes_by_step(cluster_facts)
    )
