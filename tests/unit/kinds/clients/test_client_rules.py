"""A manifest with an invalid CephClient is refused, and each error names its place."""

import pytest
import yaml

from orchestrator.kinds.clients import CLIENT
from orchestrator.model.manifest import SpecError, parse_manifest
from tests.fakes.commands import CLUSTER_MANIFEST


def parse_client(**spec):
    """Parse a manifest with a CephCluster and one CephClient that has these spec fields."""
    raw = {
        "apiVersion": "ceph.rook.io/v1",
        "kind": "CephClient",
        "metadata": {"name": "glance", "namespace": "rook-ceph"},
        "spec": {"caps": {"mon": "profile rbd"}, **spec},
    }
    text = f"{CLUSTER_MANIFEST}---\n{yaml.safe_dump(raw)}"
    return parse_manifest(text, source="f.yaml", kinds=[CLIENT])


@pytest.mark.parametrize("name", ["app", "OpenStack_1", "tenant.a@site"])
def test_a_usual_name_is_accepted(name):
    (child,) = parse_client(name=name).children
    assert child.spec.name == name


@pytest.mark.parametrize(
    ("spec", "message"),
    [
        ({"caps": {}}, "spec.caps: gives the user no caps"),
        ({"caps": {"mon": " "}}, 'spec.caps.mon: " ": must not be empty'),
        ({"caps": {"osds": "allow r"}}, "spec.caps.osds: is no service with caps"),
        ({"name": "admin"}, 'spec.name: "admin": is taken'),
        ({"name": "rgw.store"}, 'spec.name: "rgw.store": is taken'),
        ({"name": "rbd-mirror-peer"}, 'spec.name: "rbd-mirror-peer": is taken'),
        ({"name": "bootstrap-osd"}, 'spec.name: "bootstrap-osd": is taken'),
        ({"name": "csi-rbd-node"}, 'spec.name: "csi-rbd-node": is taken'),
        ({"name": "../../root"}, 'spec.name: "../../root": must begin with a letter'),
        ({"name": "a][b"}, "must begin with a letter"),
    ],
)
def test_a_mistake_refuses_the_manifest(spec, message):
    with pytest.raises(SpecError) as caught:
        parse_client(**spec)
    assert message in str(caught.value)
