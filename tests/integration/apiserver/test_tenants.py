"""What one tenant writes holds up nobody else, on a real API server.

The fixture `ready_site` is a `Site` (the test's namespace) with a running operator and a ready
CephCluster on simulated hosts. `pools` has the helpers of test_pools.py.
`ready_site.runner().machines.pools` are the pools in the simulated Ceph. An event is a tuple of
type, reason and message.
"""

import json
from collections.abc import Iterator
from functools import partial
from typing import Any

import pytest

from lab.kubernetes import kubectl
from orchestrator import status
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.connection import Kind
from orchestrator.stores.kubernetes.finder import CLUSTER_NAMESPACE, Finder
from tests.integration.apiserver import test_pools as pools
from tests.integration.apiserver.site import Site
from tests.waiting import eventually

CLAIM = Kind("objectbucket.io/v1alpha1", "ObjectBucketClaim")
WEBHOOKS = Kind("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration")
ready_site = pools.ready_site


def claim_manifest(site: Site, name: str, **spec: Any) -> dict[str, Any]:
    """Return an ObjectBucketClaim whose annotation names the site's cluster."""
    annotations = {CLUSTER_NAMESPACE: site.namespace}
    meta = {"name": name, "namespace": site.namespace, "annotations": annotations}
    return {"apiVersion": CLAIM.api_version, "kind": CLAIM.name, "metadata": meta, "spec": spec}


@pytest.fixture
def unwritable_pool(site: Site) -> Iterator[None]:
    """Make the pool `frozen`.

    Its updates fail, because the Service of a webhook is missing.
    """
    rule = {"apiGroups": ["*"], "apiVersions": ["*"], "resources": ["*/*"]}
    webhook = {
        "name": "frozen.example.com",
        "admissionReviewVersions": ["v1"],
        "sideEffects": "None",
        "clientConfig": {"service": {"namespace": site.namespace, "name": "missing"}},
        "objectSelector": {"matchLabels": {"frozen": "yes"}},
        "rules": [{**rule, "operations": ["UPDATE"]}],
    }
    pools.create_pool(site, "frozen", replicated={"size": 3})

    def is_refused() -> bool:
        labels = {"metadata": {"labels": {"frozen": "yes"}}}
        try:
            return not site.connection.patch(pools.POOL_KIND, site.namespace, "frozen", labels)
        except StoreError:
            return True

    assert not is_refused()
    site.connection.create(WEBHOOKS, {"metadata": {"name": "frozen"}, "webhooks": [webhook]})
    eventually(is_refused)
    yield
    site.connection.delete(WEBHOOKS, "", "frozen")


def test_an_object_that_cannot_be_written_holds_up_no_other(unwritable_pool, ready_site):
    pools.create_pool(ready_site, "good", replicated={"size": 3})
    eventually(lambda: pools.is_pool_in_phase(ready_site, "good", "Ready"))
    assert list(ready_site.runner().machines.pools) == ["good"]
    assert "cannot write CephBlockPool" in eventually(lambda: ready_site.events("frozen"))[0][2]


def test_oversized_claims_are_refused_and_hold_up_no_pool(ready_site, control_plane, tmp_path):
    ready_site.connection.create(
        CLAIM, claim_manifest(ready_site, "long", generateBucketName="{" * 1_000_000)
    )
    deep = json.dumps(claim_manifest(ready_site, "deep", additionalConfig={"a": "NESTED"}))
    (tmp_path / "deep.json").write_text(deep.replace('"NESTED"', '{"a":' * 1100 + "1" + "}" * 1100))
    kubectl.run(control_plane.kubeconfig, "create", "--filename", str(tmp_path / "deep.json"))
    pools.create_pool(ready_site, "good", replicated={"size": 3})
    eventually(lambda: pools.is_pool_in_phase(ready_site, "good", "Ready"))
    for name, message in (("long", "has 1,000,000 characters"), ("deep", "more than 32 levels")):
        # Each kind has its own watch, so the pool's pass may come before that of the claims.
        read = partial(ready_site.connection.get, CLAIM, ready_site.namespace, name)
        claim = eventually(read, until=lambda raw: "status" in raw, describe=list)
        assert message in str(claim["status"])
        ready_site.connection.delete(CLAIM, ready_site.namespace, name)


def test_an_annotation_does_not_get_a_claim_past_the_switch(site):
    """If the operator is set to ignore new claims, it also ignores an annotated one."""
    site.connection.create(CLAIM, claim_manifest(site, "new", storageClassName="buckets"))
    claim_kinds = [kind for kind in CHILDREN if kind.name == CLAIM.name]
    (kind,) = claim_kinds
    without_claims = OperatorSettings(serves_claims=False)
    assert Finder(site.connection, site.namespace).objects(kind)
    assert Finder(site.connection, site.namespace, without_claims).objects(kind) == []
    site.connection.delete(CLAIM, site.namespace, "new")


def test_a_status_write_keeps_what_another_wrote_meanwhile(site, monkeypatch):
    build = status.build_status
    pending_writes = [{"storage": {"deprecatedOSDs": {"other": [7]}}}]

    def build_after_other_write(*arguments):
        """Build the status. The first time, let another writer change the stored one before."""
        if pending_writes:
            site.write_status(**pending_writes.pop())
        return build(*arguments)

    monkeypatch.setattr(status, "build_status", build_after_other_write)
    site.apply()
    with site.running_operator():
        eventually(site.is_ready)
    assert site.status()["storage"]["deprecatedOSDs"] == {"other": [7]}
