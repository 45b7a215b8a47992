"""Only the bootstrap users that an interrupted OSD preparation left are removed.

Of the simulated hosts, `users` are Ceph's users, and `runs` are the playbooks that ran.
`Owned.users` has the original caps of the users that the orchestrator has changed temporarily.
"""

import pytest

from orchestrator.model.facts import AuthEntity, Owned
from orchestrator.planning.users import bootstrap_users
from orchestrator.reconcile.converge import WaitLimit, converge
from orchestrator.reconcile.one_round import reconcile
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster, simulated_hosts
from tests.fakes.stores import make_dependencies

BOOTSTRAP = "client.bootstrap-osd"
OUR_USER = "client.ceph-orchestrator-osd"
WAIT_LIMIT = WaitLimit(seconds=0, sleep=lambda _seconds: None)


@pytest.mark.parametrize(
    ("users", "left"),
    [
        ({BOOTSTRAP, OUR_USER, "client.app"}, {"client.app"}),
        ({OUR_USER}, set()),
        ({BOOTSTRAP}, {BOOTSTRAP}),
        (set(), set()),
    ],
    ids=["both", "ours", "somebody's bootstrap key", "none"],
)
def test_only_users_that_we_have_created_are_removed(users: set[str], left: set[str]) -> None:
    machines = simulated_hosts(hosts=3, disks=1)
    dependencies = make_dependencies(make_ceph_cluster(), machines)
    key = dependencies.specs.cluster.key  # type: ignore[attr-defined]
    converge(key, dependencies, WAIT_LIMIT)
    machines.users = set(users)
    dependencies.cache.facts.clear()
    machines.runs.clear()
    result = converge(key, dependencies, WAIT_LIMIT)
    assert result.plan.converged
    assert machines.users == left
    assert machines.runs == (["facts.yml", "config.yml"] if OUR_USER in users else ["facts.yml"])


def test_a_user_of_somebody_else_gets_its_caps_back_and_the_plan_shows_them() -> None:
    auth = tuple(AuthEntity(entity=user, caps={"mon": "allow r"}) for user in (BOOTSTRAP, OUR_USER))
    owned = Owned(users={BOOTSTRAP: {"mon": "allow profile bootstrap-osd"}})
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), cluster=facts.ceph_state(auth=auth, owned=owned)
    )
    (step,) = bootstrap_users.steps(facts.planner_context(cluster_facts), ())
    assert step.removed_users == (BOOTSTRAP, OUR_USER)
    assert [(change.action, change.subject) for change in step.changes] == [
        ("repair", "user client.bootstrap-osd"),
        ("remove", "user client.ceph-orchestrator-osd"),
    ]
    assert step.changes[0].reason == (
        "an interrupted preparation of OSDs has changed its caps; they become mon allow "
        "profile bootstrap-osd"
    )


def test_a_step_that_creates_osds_removes_them_itself() -> None:
    machines = simulated_hosts(hosts=3, disks=1)
    dependencies = make_dependencies(make_ceph_cluster(storage={"useAllNodes": True}), machines)
    key = dependencies.specs.cluster.key  # type: ignore[attr-defined]
    converge(key, dependencies, WAIT_LIMIT)
    machines.users = {BOOTSTRAP, OUR_USER}
    dependencies.cache.facts.clear()
    dependencies.specs.cluster = make_ceph_cluster()  # type: ignore[attr-defined]
    reconcile(key, dependencies)
    assert machines.runs[-1] == "osd.yml"
