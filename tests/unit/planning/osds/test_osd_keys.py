"""An OSD is repaired after its key was changed in Ceph. The key is never shown.

`OLD` and `NEW` are digests of keys. In the role's variables, `osd_rekeyed` has the OSDs that get
the new key, `osd_restarts` those that may restart, and `osd_renewed` those that must restart.
"""

from dataclasses import replace

from orchestrator.ansible.arguments import host_variables
from orchestrator.model.facts import AuthEntity, DaemonType, StopAnswer
from orchestrator.model.names import HostName, OsdId
from tests.fakes import facts
from tests.fakes.plans import plan_for

OLD, NEW = "sha256:aa", "sha256:bb"
REASON = "its key was changed in Ceph, and its disk remembers the old one"
IN_POD = "its key was changed in Ceph, and its pod started with the old one"


def facts_with_osd_key(key, *, up=False, active="active"):
    """Return facts in which osd.0 has the key `OLD` on its host, and `key` in Ceph."""
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.OSD, key_digest=OLD, active=active
    )
    osds = (replace(cluster_facts.cluster.osds[0], up=up), *cluster_facts.cluster.osds[1:])
    caps = {"mon": "allow profile osd", "mgr": "allow profile osd", "osd": "allow *"}
    auth = (AuthEntity(entity="osd.0", caps=caps, key_digest=key),)
    return replace(cluster_facts, cluster=replace(cluster_facts.cluster, osds=osds, auth=auth))


def change_tuples(cluster_facts):
    """Return the subject, host and reason of each planned change."""
    steps = plan_for(facts.make_spec(mgr={"count": 2}), cluster_facts).steps
    return [
        (change.subject, change.host, change.reason) for step in steps for change in step.changes
    ]


def rekeyed_osds(cluster_facts):
    """Return the variable `osd_rekeyed` that the only step gives to store-a."""
    (step,) = plan_for(facts.make_spec(mgr={"count": 2}), cluster_facts).steps
    return host_variables.variables_by_host(step, cluster_facts)[HostName("store-a")]["osd_rekeyed"]


def test_the_plan_names_the_osd_and_the_step_only_has_its_id():
    assert change_tuples(facts_with_osd_key(NEW)) == [("osd.0", "store-a", REASON)]
    assert rekeyed_osds(facts_with_osd_key(NEW)) == [{"id": 0, "restart": True}]


def test_a_running_osd_gets_its_key_without_a_restart():
    assert rekeyed_osds(facts_with_osd_key(NEW, up=True)) == [{"id": 0, "restart": False}]


def test_an_osd_that_could_not_connect_is_restarted_with_the_new_key():
    assert change_tuples(facts_with_osd_key(NEW, active="failed")) == [("osd.0", "store-a", REASON)]


def test_an_osd_that_systemd_may_start_before_the_step_is_restarted_and_not_told():
    """An OSD whose unit is just stopping gets the new key with a restart."""
    assert rekeyed_osds(facts_with_osd_key(NEW, active="deactivating")) == [
        {"id": 0, "restart": True}
    ]


def test_an_equal_or_unknown_key_needs_nothing():
    assert change_tuples(facts_with_osd_key(OLD)) == []
    assert change_tuples(facts_with_osd_key("")) == []


def in_pods(key, *, up, stoppable=True):
    """Return facts where the OSD runs in a pod, with Ceph's answer to ok-to-stop."""
    cluster_facts = facts_with_osd_key(key, up=up)
    why = "" if stoppable else "3 PGs"
    answer = StopAnswer(osd=OsdId(0), ok=stoppable, osds=(OsdId(0),), reason=why)
    hosts = (replace(host, pods=True) for host in cluster_facts.hosts.values())
    return facts.with_changes(
        cluster_facts, *hosts, cluster=replace(cluster_facts.cluster, ok_to_stop=(answer,))
    )


def step_in_pods(cluster_facts):
    """Return whether the only step needs Ceph's ok-to-stop, and its variables for store-a."""
    (step,) = plan_for(facts.make_spec(mgr={"count": 2}), cluster_facts).steps
    return step.needs_ok_to_stop, host_variables.variables_by_host(step, cluster_facts)[
        HostName("store-a")
    ]


def test_a_pod_that_serves_data_starts_anew_for_its_key_once_ceph_allows_it():
    cluster_facts = in_pods(NEW, up=True)
    assert change_tuples(cluster_facts) == [("osd.0", "store-a", IN_POD)]
    consent, variables = step_in_pods(cluster_facts)
    assert (consent, variables["osd_restarts"], variables["osd_renewed"]) == (True, [0], [0])
    assert "osd_rekeyed" not in variables


def test_a_pod_waits_for_its_key_while_data_needs_it():
    plan = plan_for(facts.make_spec(mgr={"count": 2}), in_pods(NEW, up=True, stoppable=False))
    assert plan.steps == ()
    assert [(reason.code, "3 PGs" in reason.message) for reason in plan.blocked] == [
        ("NotOkToStop", True)
    ]


def test_a_pod_that_runs_in_vain_starts_anew_at_once():
    """If the pod runs but its OSD is down, the restart does not wait for ok-to-stop."""
    _, variables = step_in_pods(in_pods(NEW, up=False, stoppable=False))
    assert variables["osd_renewed"] == [0]
    assert "osd_restarts" not in variables


def test_a_pod_with_the_key_of_ceph_and_one_that_tells_none_need_nothing():
    """Nothing changes if the key in Ceph equals that of the pod, or if its digest is unknown."""
    assert change_tuples(in_pods(OLD, up=True)) == []
    assert change_tuples(in_pods("", up=True)) == []
