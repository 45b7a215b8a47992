"""After resource limits are added, changed and removed, the limits of the last manifest apply.

`wanted` is a series of values for `spec.resources`.
"""

from hypothesis import given, settings
from hypothesis import strategies as st

from orchestrator.reconcile.converge import WaitLimit, converge
from tests.fakes import clusters
from tests.fakes.plans import plan_for
from tests.fakes.stores import make_dependencies

amounts = st.fixed_dictionaries(
    {},
    optional={
        "cpu": st.sampled_from(("500m", 1, "2")),
        "memory": st.sampled_from(("2Gi", "3G", 4294967296)),
    },
)
manifests = st.fixed_dictionaries(
    {}, optional={kind: st.fixed_dictionaries({"limits": amounts}) for kind in ("mgr", "osd")}
)


@settings(max_examples=15)
@given(st.lists(manifests, min_size=2, max_size=3))
def test_limits_end_as_the_last_manifest_says(wanted):
    machines = clusters.simulated_hosts()
    for resources in wanted:
        cluster = clusters.make_ceph_cluster(resources=resources)
        dependencies = make_dependencies(cluster, machines)
        result = converge(cluster.key, dependencies, WaitLimit(seconds=5, sleep=lambda _: None))
        assert result.plan.converged, (result.plan, result.outcome)
        assert plan_for(cluster.spec, dependencies.cache.facts[cluster.key]).steps == ()
