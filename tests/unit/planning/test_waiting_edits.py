"""Which edits of certificates and virtual IPs wait for the admin's terms."""

from datetime import UTC, datetime
from unittest import mock

import pytest

from orchestrator.model import certificates
from orchestrator.model.deltas import Delta
from orchestrator.model.facts import Certificate
from orchestrator.model.plan import Action, Change
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.terms import Terms
from orchestrator.planning import waiting_edits

SOON, LATE = "2030-01-05T00:00:00Z", "2030-06-01T00:00:00Z"


@pytest.mark.parametrize(
    ("served", "given", "passes"),
    [
        (SOON, {"tls": LATE}, True),
        (SOON, {"other": LATE}, True),  # the manifest names another Secret now
        (SOON, {"tls": SOON}, False),  # nothing renews it
        (LATE, {"tls": SOON}, False),
    ],
)
def test_a_short_certificate_alone_lets_no_edit_pass(monkeypatch, served, given, passes):
    secrets = {name: Certificate(expires=end) for name, end in given.items()}
    monkeypatch.setattr(certificates, "by_secret", lambda _view: secrets)
    monkeypatch.setattr(certificates, "expiries", lambda _view: {"tls": served})
    view = mock.Mock(**{"terms.now": datetime(2030, 1, 1, tzinfo=UTC)})
    assert waiting_edits._expiring_secrets(view) == ({"tls"} if passes else set())


@pytest.mark.parametrize(
    ("addon", "delta", "waits"),
    [
        ("keepalived.nfs.shares", Delta("address", "192.0.2.9", "192.0.2.8"), True),
        ("haproxy.rgw.s3", Delta("port", "81", "80"), True),
        ("haproxy.rgw.s3", Delta("secure_port", "0", "443"), True),
        ("haproxy.rgw.s3", Delta("secure_port", "443", "0"), False),  # no client has it yet
        ("haproxy.rgw.s3", Delta("gateway_port", "8081", "8080"), False),
        ("prometheus", Delta("port", "81", "80"), False),
    ],
)
def test_an_address_of_clients_changes_only_with_approval(monkeypatch, addon, delta, waits):
    monkeypatch.setattr(waiting_edits, "_expiring_gateways", lambda _view: set())
    view = mock.Mock(cluster=None, hosts={}, terms=Terms(approved=frozenset()))
    subject = Subject(Noun.SERVICE, addon)
    change = Change(action=Action.UPDATE, subject=subject, reason="", differs=(delta,))
    assert bool(waiting_edits.blocker(view, change)) is waits


@pytest.mark.parametrize(
    ("action", "service", "waits"),
    [
        (Action.UPDATE, "rgw.s3", False),
        (Action.REMOVE, "rgw.s3", True),
        (Action.UPDATE, "rgw.other", True),
        (Action.UPDATE, "nfs.s3", True),
    ],
)
def test_a_renewal_brings_along_only_a_new_address_of_its_store(
    monkeypatch, action, service, waits
):
    monkeypatch.setattr(waiting_edits, "_expiring_gateways", lambda _view: {"rgw.s3.a"})
    subject = Subject(Noun.SERVICE, f"keepalived.{service}")
    lost = Delta("address", "", "192.0.2.8")
    change = Change(action=action, subject=subject, reason="", differs=(lost,))
    assert waiting_edits._moves_address(mock.Mock(hosts={}), change) is waits
