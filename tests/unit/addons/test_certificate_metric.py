"""The plan announces the date that the certificates' metric will have after the run."""

from dataclasses import replace

import pytest

from orchestrator.addons import monitoring
from orchestrator.model import addon_requests, certificates, confirmations
from orchestrator.model.facts import Dashboard
from tests import pem
from tests.fakes import facts
from tests.unit.addons.test_https_behind_address import HTTPS, converged, manifest

OLD, NEW = (pem.make_tls_secret(days)["tls.crt"] for days in (5, 90))
OLD_END, NEW_END = (certificates.read(text).expires for text in (OLD, NEW))
RENEWED = certificates.read(NEW)


def dates_now_and_later(gateway, secrets, served=OLD, store_annotations=(), **daemon_fields):
    state = converged(HTTPS if served else {})
    for letter in "ab":
        host = state.hosts[f"store-{letter}"]
        host = replace(
            host,
            daemons=(*host.daemons[:-1], replace(host.daemons[-1], **daemon_fields)),
            certificates=secrets,
            served_certificates={f"rgw.s3.{letter}": served} if served else {},
        )
        state = facts.with_changes(state, host)
    objects = manifest(gateway)
    (store,) = objects.children
    store = replace(store, annotations={**store.annotations, **dict(store_annotations)})
    return dates_of(replace(objects, children=(store,)), state, {})


def dates_of(objects, state, annotations):
    annotations = {**annotations, addon_requests.PROMETHEUS_HOSTS: "store-a"}
    cluster = replace(objects.cluster, annotations=annotations)
    group = next(monitoring.groups(replace(objects, cluster=cluster), state))
    return tuple(
        addons[0].shown_settings["expiry"]
        for addons in (group.addons, group.later_addons or group.addons)
    )


@pytest.mark.parametrize(
    ("gateway", "secrets", "later"),
    [
        pytest.param(HTTPS, {"tls": certificates.read(OLD)}, {"tls": OLD_END}, id="no edit"),
        pytest.param(HTTPS, {"tls": RENEWED}, {"tls": NEW_END}, id="renewal"),
        pytest.param(
            {**HTTPS, "sslCertificateRef": "new"}, {"new": RENEWED}, {"new": NEW_END}, id="other"
        ),
        pytest.param(
            HTTPS, {"tls": replace(RENEWED, problem="no key")}, {"tls": OLD_END}, id="refused"
        ),
        pytest.param(HTTPS, {}, {"tls": OLD_END}, id="missing"),
        pytest.param({}, {"tls": RENEWED}, {}, id="end of HTTPS"),
    ],
)
def test_the_metric_keeps_the_served_date_and_the_next_is_announced(gateway, secrets, later):
    assert dates_now_and_later(gateway, secrets) == ({"tls": OLD_END}, later)


@pytest.mark.parametrize(("active", "later"), [("active", {"tls": NEW_END}), ("inactive", {})])
def test_a_first_date_is_announced_only_while_a_gateway_runs(active, later):
    assert dates_now_and_later(HTTPS, {"tls": RENEWED}, "", active=active) == ({}, later)


NAMED = pem.make_tls_secret(5, "s3.example.org", "old.example.org")["tls.crt"]
NAMED_END = certificates.read(NAMED).expires
LOST_NAMES = pytest.mark.parametrize(
    ("names", "confirmed", "later"),
    [
        pytest.param(("s3.example.org", "old.example.org"), "", NEW_END, id="all names"),
        pytest.param(("s3.example.org",), "", NAMED_END, id="lost name"),
        pytest.param(("s3.example.org",), "old.example.org", NEW_END, id="confirmed"),
    ],
)


@LOST_NAMES
def test_no_date_is_announced_for_a_store_that_refuses_a_lost_name(names, confirmed, later):
    secrets = {"tls": replace(RENEWED, names=names)}
    annotations = {confirmations.LOSE_NAMES: confirmed}

    dates = dates_now_and_later(HTTPS, secrets, NAMED, annotations)

    assert dates == ({"tls": NAMED_END}, {"tls": later})


@LOST_NAMES
def test_no_date_is_announced_for_a_dashboard_that_refuses_a_lost_name(names, confirmed, later):
    state = facts.healthy_cluster()
    secrets = {certificates.DASHBOARD: replace(RENEWED, names=names)}
    state = facts.with_changes(
        state,
        replace(state.hosts["store-a"], certificates=secrets),
        cluster=replace(state.cluster, dashboard=Dashboard(served=NAMED)),
    )

    dates = dates_of(manifest({}), state, {confirmations.LOSE_NAMES: confirmed})

    assert dates == ({certificates.DASHBOARD: NAMED_END}, {certificates.DASHBOARD: later})
