"""All planners share one view, steps declare their effects, and preparations follow their steps.

A change's `stops` names the daemon that it stops for a while, and `ends` the one that it stops for
good.
"""

from dataclasses import replace

import pytest

from orchestrator import planning
from orchestrator.model.facts import AuthEntity, Conf, DaemonType, Facts, StoredIdentity
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, ConfigStep, Plan
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning import preparations, skipped_steps
from orchestrator.reconcile import planner
from tests.fakes import facts, new_clusters
from tests.fakes.new_clusters import (
    cluster_manifest,
    empty_host,
    filesystem_manifest,
    nfs_manifest,
    store_manifest,
    with_annotations,
)
from tests.fakes.plans import plan_for

MON, POD = Subject(DaemonType.MON, "a"), Subject(Noun.DEPLOYMENT, "nvmeof-a")


@pytest.mark.parametrize("subject", [MON, POD])
@pytest.mark.parametrize("action", Action)
def test_a_change_of_a_daemon_stops_it_unless_its_planner_says_otherwise(action, subject):
    change = Change(action=action, subject=subject, reason="")
    restarts = action in {Action.REPAIR, Action.UPDATE, Action.UPGRADE, Action.RESTART}
    # A subject is a string, so multiplying it by False gives "".
    assert (change.stops, change.ends) == (subject * restarts, subject * (action is Action.REMOVE))
    harmless = replace(change, stops="", ends="")
    assert (harmless.stops, harmless.ends) == ("", "")


@pytest.mark.parametrize(
    ("action", "subject", "destroys"),
    [
        (Action.REMOVE, Subject(Noun.POOL, "images"), True),
        (Action.REMOVE, Subject(Noun.FILESYSTEM, "files"), True),
        (Action.REMOVE, Subject(Noun.BUCKET_CLAIM, "photos"), True),
        (Action.DESTROY, Subject(DaemonType.OSD, 0), True),
        (Action.UPDATE, Subject(Noun.POOL, "images"), False),
        (Action.REMOVE, Subject(Noun.EXPORT, "/files"), False),
        (Action.REMOVE, MON, False),
    ],
)
def test_a_step_says_what_it_destroys(action, subject, destroys):
    step = config_step(Change(action=action, subject=subject, reason=""))
    assert step.destroys == (subject,) * destroys


def config_step(change, **more):
    """Return a step that makes this one change in Ceph's settings."""
    place = {"fsid": facts.OUR_FSID, "mons": (), "admin_host": "store-a"}
    return ConfigStep(phase=Phase.SETTINGS, changes=(change,), **place, **more)


def setting_step(name, **more):
    """Return a step that sets the setting `name`. `more` has further fields of the step."""
    change = Change(action=Action.SET, subject=Subject(Noun.PART, name), reason="")
    return config_step(change, **more)


FLAG = setting_step("flag")
STEPS = (
    setting_step("a"),
    setting_step("b", prepared_by=(FLAG,)),
    setting_step("c", prepared_by=(FLAG,)),
)


@pytest.mark.parametrize(
    ("failed", "expected"),
    [("", "a flag b c"), ("b", "a flag c"), ("b c", "a"), ("flag", "a b c")],
)
def test_a_preparation_runs_once_before_the_first_step_that_is_left(failed, expected):
    keys = (key for name in failed.split() for key in skipped_steps.change_keys(setting_step(name)))
    plan = skipped_steps.drop_failed_steps(Plan(steps=STEPS), dict.fromkeys(keys, "it failed"))
    steps = preparations.expand(plan.steps)
    assert [step.changes[0].subject for step in steps] == expected.split()


@pytest.mark.parametrize(
    "stranger",
    [
        empty_host("localhost", hostname="laptop"),
        empty_host("other", conf=Conf(present=True, fsid=facts.FOREIGN_FSID)),
    ],
    ids=["the admin's workstation", "a host of another cluster"],
)
def test_no_planner_puts_anything_on_a_host_that_is_not_the_clusters(stranger):
    ours = (empty_host(name) for name in new_clusters.HOST_NAMES)
    identity = StoredIdentity(fsid=facts.OUR_FSID, established=False)
    cluster_facts = Facts(hosts=facts.hosts_by_name(stranger, *ours), identity=identity)
    monitored = with_annotations(cluster_manifest(), prometheus_hosts="store-c")
    objects = new_clusters.parse_objects(
        monitored, filesystem_manifest(), store_manifest(), nfs_manifest()
    )
    plan = planner.plan(objects, cluster_facts, planner.Memory())
    changes = (*plan.changes, *plan.postponed)
    assert {DaemonType.MDS, DaemonType.RGW, DaemonType.NFS} <= {
        change.subject.noun for change in changes
    }
    assert [change for change in changes if change.host == stranger.name] == []


def with_hosts(*hosts):
    """Return a healthy cluster whose inventory has groups for its mons and OSDs, and more hosts."""
    cluster_facts = facts.healthy_cluster()
    members = (
        replace(host, groups=("mons", "osds"), binaries=(*host.binaries, "radosgw"))
        for host in cluster_facts.hosts.values()
    )
    users = (AuthEntity(entity="client.rgw.s3.a", caps={}),)
    return facts.with_changes(
        cluster_facts, *members, *hosts, cluster=replace(cluster_facts.cluster, auth=users)
    )


def test_a_gateway_on_an_unreachable_host_without_a_group_is_not_created_again():
    cluster_facts = with_hosts(facts.unreachable_host("gateway-a"))
    plan = planner.plan(
        new_clusters.parse_objects(cluster_manifest(), store_manifest()),
        cluster_facts,
        planner.Memory(),
    )
    assert DaemonType.RGW not in {change.subject.noun for change in plan.changes}
    assert "NoDaemonLeft" in {reason.code for reason in plan.blocked}


def test_the_admins_workstation_gets_a_keyring_that_the_manifest_sends_there():
    client = new_clusters.make_manifest("CephClient", "app", caps={"mon": "allow r"})
    objects = new_clusters.parse_objects(
        cluster_manifest(), with_annotations(client, keyring_hosts="localhost")
    )
    cluster_facts = with_hosts(empty_host("localhost", hostname="laptop"))
    plan = planner.plan(objects, cluster_facts, planner.Memory())
    assert "localhost" in {change.host for change in plan.changes}


def test_the_released_entry_gives_the_plan_of_the_product():
    """The public `planning.plan` gives the same plan as the planner that a run uses."""
    host_facts, spec = facts.empty_hosts(*new_clusters.HOST_NAMES), facts.make_spec()
    assert planning.plan(spec, host_facts).steps
    assert planning.plan(spec, host_facts) == plan_for(spec, host_facts)
