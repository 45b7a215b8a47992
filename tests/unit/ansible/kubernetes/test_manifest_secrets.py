"""Test how the Secrets that a manifest names appear in role variables and in facts."""

import base64

from orchestrator.ansible.kubernetes import manifest_secrets
from orchestrator.shared import secret_values

SPEC = {
    "cephConfigFromSecret": {"global": {"rgw_key": {"name": "mine", "key": "k"}}},
    "dashboard": {"enabled": True},
}
STORED = {
    "mine": {"data": {"k": base64.b64encode(b"hidden").decode(), "odd": "/w=="}},
}


def test_only_what_the_manifest_names_is_read():
    asked = []
    secrets = manifest_secrets.read(SPEC, lambda name: asked.append(name) or STORED.get(name))
    assert asked == ["mine", "rook-ceph-dashboard-password"]
    assert secrets == {"mine": {"k": "hidden"}}


def test_a_dashboard_that_is_off_needs_no_password():
    assert manifest_secrets.names({"dashboard": {"enabled": False}}) == ()
    assert manifest_secrets.names({}) == ()


def test_facts_have_only_digests():
    assert secret_values.digests({"mine": {"k": "hidden"}}) == {
        "mine": {"k": "sha256:e564b4081d7a9ea4b00dada53bdae70c99b87b6fce869f0c3dd4d2bfa1e53e1c"}
    }
