"""A mistyped immutable field gets a remedy that the platform accepts.

`parse_resource(kind, platform, spec=...)` parses a manifest with only that resource, so the pool,
filesystem or store that its VALID_SPECS spec names is missing. A host with `pods` is a Kubernetes
node. `blocked` has the reasons why the plan cannot create the resource.
"""

import pytest

from orchestrator.model.objects import Objects
from orchestrator.model.platform import Platform
from tests.fakes import facts
from tests.unit.kinds.test_field_effects import VALID_SPECS
from tests.unit.kinds.test_invalid_specs import KINDS, parse_resource


@pytest.mark.parametrize(
    ("platform", "ending"),
    [
        (Platform.HOSTS, ""),
        (Platform.KUBERNETES, ", which is immutable: delete this object and apply it again"),
    ],
)
@pytest.mark.parametrize(
    ("kind", "field"),
    [
        ("CephBlockPoolRadosNamespace", "blockPoolName"),
        ("CephFilesystemSubVolumeGroup", "filesystemName"),
        ("CephBucketTopic", "objectStoreName"),
        ("CephObjectStoreAccount", "store"),
    ],
)
def test_a_missing_parent_is_corrected_as_the_platform_allows(kind, field, platform, ending):
    manifest = parse_resource(kind, platform, spec=VALID_SPECS[kind])
    wanted = Objects(cluster=manifest.cluster, children=manifest.children)
    host = facts.host("x", pods=platform is Platform.KUBERNETES)
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), host, cluster=facts.ceph_state(pools=(), filesystems=(), made={})
    )

    (reason,) = KINDS[kind].plan(wanted, cluster_facts).blocked

    assert reason.message.endswith(f"correct spec.{field}{ending}")
