"""Only the renewal of a certificate that ends soon passes the admin's terms."""

from datetime import UTC, datetime
from unittest import mock

import pytest

from orchestrator.model import certificates
from orchestrator.model.facts import Certificate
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
