"""A run makes exactly the changes that the plan lists, on the same hosts and in the same order.

`converge` makes one pass, and calls `on_step` for each step.
"""

from typing import Any

from hypothesis import given, settings
from hypothesis import strategies as st

from orchestrator.model.names import ClusterKey
from orchestrator.model.plan import Plan, Step
from orchestrator.reconcile.converge import WaitLimit, converge
from orchestrator.reconcile.one_round import Dependencies, get_or_gather_facts
from tests.fakes.clusters import make_ceph_cluster, simulated_hosts
from tests.fakes.plans import plan_for
from tests.fakes.stores import make_dependencies

KEY = ClusterKey("rook-ceph", "test")
WAIT_LIMIT = WaitLimit(seconds=4, sleep=lambda _seconds: None)
HOSTS, DISKS = 4, 3

OPTIONS = st.dictionaries(
    st.sampled_from(["global", "mon", "osd", "mgr"]),
    st.dictionaries(
        st.sampled_from(["debug_ms", "osd_max_backfills", "mon_data_avail_warn"]),
        st.sampled_from(["1", "2", "3"]),
        max_size=2,
    ),
    max_size=3,
)
MODULES = st.lists(st.sampled_from(["prometheus", "alerts", "stats"]), unique=True, max_size=3)
DEVICES = st.one_of(
    st.just({"useAllDevices": True}),
    st.sampled_from(["^sda$", "^sd[ab]$", "^sd[a-c]$"]).map(lambda text: {"deviceFilter": text}),
    st.lists(st.sampled_from(["sda", "sdb", "sdc"]), unique=True, max_size=3).map(
        lambda names: {"devices": [{"name": name} for name in names]}
    ),
)


@st.composite
def random_specs(draw: st.DrawFn) -> dict[str, Any]:
    """Generate a complete random spec. Two such specs can differ in any number of parts."""
    modules = draw(MODULES)
    return {
        "mon": {"count": draw(st.sampled_from([1, 3]))},
        "mgr": {
            "count": draw(st.integers(1, 2)),
            "modules": [{"name": name, "enabled": draw(st.booleans())} for name in modules],
        },
        "cephConfig": draw(OPTIONS),
        "storage": {"useAllNodes": True, **draw(DEVICES)},
    }


def change_rows(steps: tuple[Step, ...]) -> list[tuple[str, str, str, str | None]]:
    """Return the step type, action, subject and host of each change, in order."""
    return [
        (type(step).__name__, str(change.action), change.subject, change.host)
        for step in steps
        for change in step.changes
    ]


def current_plan(dependencies: Dependencies) -> Plan:
    """Gather new facts, and return the plan for the current manifest."""
    dependencies.cache.facts.clear()
    ceph_cluster = dependencies.specs.cluster  # type: ignore[attr-defined]
    facts, _ = get_or_gather_facts(KEY, dependencies, ceph_cluster)
    return plan_for(ceph_cluster.spec, facts)


@settings(max_examples=30)
@given(specs=st.lists(random_specs(), min_size=2, max_size=3))
def test_a_run_does_what_the_plan_lists_and_nothing_else(specs: list[dict[str, Any]]) -> None:
    dependencies = make_dependencies(
        make_ceph_cluster(**specs[0]), simulated_hosts(hosts=HOSTS, disks=DISKS)
    )
    for spec in specs:
        dependencies.specs.cluster = make_ceph_cluster(**spec)  # type: ignore[attr-defined]
        announced = current_plan(dependencies)
        done: list[Step] = []
        dependencies.on_step = lambda _plan, step, done=done: done.append(step)  # type: ignore[misc]
        dependencies.cache.facts.clear()
        result = converge(KEY, dependencies, WAIT_LIMIT)
        assert not result.failed
        assert change_rows(tuple(done)) == change_rows(announced.steps)
        assert current_plan(dependencies).steps == ()
