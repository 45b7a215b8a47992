"""Test where rbd-mirror and cephfs-mirror run.

The tests also cover the order in which these daemons start, restart and are removed.

A daemon's `record` is the hash of its applied configuration: `"old"` is outdated, and an empty one
means that others set the daemon up. `active` is the state of its unit.
`RBD_MIRROR.created_objects(facts)` lists the resources that we created.

In a plan, `roles` and `hosts` have the Ansible variables by role and by host. `blocked` has the
reasons why something cannot be done, and `notices` has warnings.
"""

from dataclasses import replace

from orchestrator.kinds.mirror_daemons import FILESYSTEM_MIRROR, RBD_MIRROR
from orchestrator.model.facts import AuthEntity, DaemonType
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.planning.options.config_hashes import config_hash
from tests.fakes import clusters, facts

OTHER_HOSTS = {"key": "kubernetes.io/hostname", "operator": "NotIn", "values": ("store-a",)}
TERMS = {"nodeSelectorTerms": ({"matchExpressions": (OTHER_HOSTS,)},)}
NOT_ON_A = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": TERMS}}


def make_mirror(name="images", kind=RBD_MIRROR, **spec):
    """Return a CephRBDMirror, or a resource of another `kind`."""
    return Child(key=ObjectKey(kind.name, "rook-ceph", name), spec=kind.spec.model_validate(spec))


def mirror_daemon(name, **values):
    """Return the facts of an up-to-date rbd-mirror daemon, changed by `values`."""
    record = config_hash(type="rbd-mirror", id=name)
    return facts.daemon(DaemonType.RBD_MIRROR, name, **{"record": record, **values})


def healthy_facts(programs=("rbd-mirror", "cephfs-mirror"), **daemons):
    """Return the facts of three healthy hosts.

    A keyword argument adds a daemon to a host. For example, `a` adds it to store-a.
    """
    cluster_facts = facts.healthy_cluster()
    hosts = [
        replace(
            host,
            binaries=(*host.binaries, *programs),
            daemons=(*host.daemons, *filter(None, [daemons.get(name[-1])])),
        )
        for name, host in cluster_facts.hosts.items()
    ]
    return facts.with_changes(cluster_facts, *hosts)


def plan_mirrors(found, *children, kind=RBD_MIRROR):
    """Plan these resources against the facts `found`."""
    return kind.plan(Objects(cluster=clusters.make_ceph_cluster(), children=children), found)


def change_lines(plan):
    """Return the action, subject and host of each change."""
    return [f"{change.action} {change.subject} {change.host}" for change in plan.changes]


def test_each_daemon_gets_its_own_host():
    assert change_lines(plan_mirrors(healthy_facts(), make_mirror(count=2))) == [
        "create rbd-mirror.a store-a",
        "create rbd-mirror.b store-b",
    ]


def test_the_mirror_of_filesystems_has_rooks_id():
    plan = plan_mirrors(
        healthy_facts(), make_mirror(kind=FILESYSTEM_MIRROR), kind=FILESYSTEM_MIRROR
    )
    (entry,) = plan.hosts["store-a"]["mirror_daemons_present"]
    assert (entry["type"], entry["id"]) == ("fs-mirror", "fs-mirror")


def test_a_second_pass_changes_nothing():
    plan = plan_mirrors(healthy_facts(c=mirror_daemon("a")), make_mirror(count=1))
    assert (plan.changes, plan.roles, plan.blocked) == ((), {}, ())


def test_too_few_hosts_and_missing_packages_are_named():
    assert [
        reason.code for reason in plan_mirrors(healthy_facts(), make_mirror(count=4)).blocked
    ] == ["MirrorPlacement"]
    codes = [
        reason.code
        for reason in plan_mirrors(healthy_facts(programs=()), make_mirror(count=1)).blocked
    ]
    assert codes == ["MirrorPlacement", "MissingPackage", "MissingPackage", "MissingPackage"]


def test_daemons_restart_one_at_a_time_and_not_while_one_is_down():
    old = healthy_facts(a=mirror_daemon("a", record="old"), b=mirror_daemon("b", record="old"))
    assert change_lines(plan_mirrors(old, make_mirror(count=2))) == ["update rbd-mirror.a store-a"]
    down = healthy_facts(a=mirror_daemon("a", active="failed"), b=mirror_daemon("b", record="old"))
    assert change_lines(plan_mirrors(down, make_mirror(count=2))) == ["start rbd-mirror.a store-a"]


def test_a_daemon_starts_on_its_new_host_before_it_leaves_and_keeps_its_key():
    resource = make_mirror(count=1, placement=NOT_ON_A)
    assert change_lines(plan_mirrors(healthy_facts(a=mirror_daemon("a")), resource)) == [
        "create rbd-mirror.a store-b"
    ]
    plan = plan_mirrors(healthy_facts(a=mirror_daemon("a"), b=mirror_daemon("a")), resource)
    assert change_lines(plan) == ["remove rbd-mirror.a store-a"]
    assert plan.roles == {"mirror_daemons": {"mirror_daemons_removed_users": []}}


def test_a_lower_count_removes_our_daemon_with_its_key_and_leaves_those_of_others():
    cluster_facts = healthy_facts(
        a=mirror_daemon("a"), b=mirror_daemon("b"), c=mirror_daemon("theirs", record="")
    )
    plan = plan_mirrors(cluster_facts, make_mirror(count=1))
    assert change_lines(plan) == ["remove rbd-mirror.b store-b"]
    assert plan.roles["mirror_daemons"]["mirror_daemons_removed_users"] == ["client.rbd-mirror.b"]


def test_a_daemon_that_may_be_on_an_unreachable_host_is_not_made_again():
    cluster_facts = healthy_facts()
    auth = (AuthEntity(entity="client.rbd-mirror.a", caps={}),)
    cluster_facts = facts.with_changes(
        cluster_facts,
        facts.unreachable_host("store-c"),
        cluster=replace(cluster_facts.cluster, auth=auth),
    )
    assert change_lines(plan_mirrors(cluster_facts, make_mirror(count=1))) == []


def test_a_second_resource_is_refused():
    plan = plan_mirrors(
        healthy_facts(), make_mirror("second", count=2), make_mirror("first", count=1)
    )
    assert change_lines(plan) == ["create rbd-mirror.a store-a"]
    assert [reason.code for reason in plan.blocked] == ["SecondMirror"]


def test_a_deletion_removes_only_our_daemons():
    cluster_facts = healthy_facts(a=mirror_daemon("a"), c=mirror_daemon("theirs", record=""))
    (resource,) = RBD_MIRROR.created_objects(cluster_facts)
    assert change_lines(RBD_MIRROR.remove(resource, cluster_facts)) == [
        "remove rbd-mirror.a store-a"
    ]
    assert (
        list(RBD_MIRROR.created_objects(healthy_facts(c=mirror_daemon("theirs", record="")))) == []
    )


def test_a_daemon_whose_user_was_removed_is_repaired():
    cluster_facts = healthy_facts(a=mirror_daemon("a"))
    users = (AuthEntity(entity=name, caps={}) for name in ("client.admin", "client.rbd-mirror.ab"))
    cluster = replace(cluster_facts.cluster, auth=tuple(users))
    plan = plan_mirrors(replace(cluster_facts, cluster=cluster), make_mirror(count=1))
    assert change_lines(plan) == ["repair rbd-mirror.a store-a"]
