"""A new certificate is shown, and waits for a confirmation if it lacks a name that is served.

Each `plan_for_*` function returns the plan for a server that serves a certificate for `S3`, while
its Secret `web` now has one for `WIKI`. Its argument has the annotations that may confirm the loss.
"""

from dataclasses import replace
from functools import cache

import pytest
from cryptography.hazmat.primitives.asymmetric import rsa

from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model import addon_requests, certificates, confirmations
from orchestrator.model.facts import DaemonType, Dashboard
from orchestrator.model.plan import Reason
from orchestrator.planning import waiting_edits
from orchestrator.reconcile import planner
from orchestrator.shared.certificates import first_in
from orchestrator.shared.secret_values import Secrets
from tests import pem
from tests.fakes import facts
from tests.unit.addons import test_planning as addons
from tests.unit.kinds import test_unreadable_secrets as wishes
from tests.unit.kinds.object_stores import test_pod_gateways as pods
from tests.unit.planning.mgrs import test_dashboard

WIKI_DESCRIPTION = "certificate for wiki.example.test (subject CN=ceph, issuer CN=ceph, until "
S3 = "s3.example.test"
WIKI = "wiki.example.test"
HTTPS = {"securePort": 8443, "sslCertificateRef": "web"}
_one_key = cache(rsa.generate_private_key)


@pytest.fixture(autouse=True)
def _quick_keys(monkeypatch):
    """Reuse one RSA key, because generating keys is slow."""
    monkeypatch.setattr(rsa, "generate_private_key", _one_key)


@cache
def tls_secret_data(*names, subject="CN=ceph"):
    """Return the data of a TLS Secret whose certificate has these alternative names."""
    return pem.make_tls_secret(30, *names, subject=subject)


def with_secret(cluster_facts, *names, **more):
    """Return the facts, with a certificate for `names` in the Secret `web`."""
    secret_facts = Secrets({"web": tls_secret_data(*names)}).facts()
    parsed = {"web": certificates.read(tls_secret_data(*names)["tls.crt"])}
    assert list(parsed["web"].names) == secret_facts["certificates"]["web"]["names"]
    hosts = (
        replace(host, secrets=secret_facts["secrets"], certificates=parsed, **more)
        for host in cluster_facts.hosts.values()
    )
    return facts.with_changes(cluster_facts, *hosts)


@pytest.mark.parametrize(
    ("old", "new", "lost"),
    [
        ([S3], [S3, WIKI], ""),
        ([S3], [WIKI], S3),
        (["S3.Example.Test"], [S3], ""),
        ([f"{S3}."], ["S3.EXAMPLE.TEST"], ""),
        ([S3], ["*.example.test"], ""),
        (["example.test"], ["*.example.test"], "example.test"),
        ([f"a.{S3}"], ["*.example.test"], f"a.{S3}"),
        ([f"*.{S3}"], ["*.example.test", f"a.{S3}"], f"*.{S3}"),
        ([S3, "IP:192.0.2.1"], [S3, "192.0.2.1", "*.0.2.1"], "IP:192.0.2.1"),
        (["IP:2001:db8:0::1"], ["IP:2001:DB8::1"], ""),
        ([], [S3], "ceph"),
    ],
)
def test_which_names_are_lost(old, new, lost):
    served = certificates.read(tls_secret_data(*old)["tls.crt"]).names
    cluster_facts = with_secret(facts.healthy_cluster(), *new)
    reasons = list(certificates.lost_names("web", "it", served, (), cluster_facts))
    assert [reason.message.rpartition("lose-names: ")[2] for reason in reasons] == (
        [f'"{lost}"`'] if lost else []
    )
    confirmed = confirmations.droppable_certificate_names(
        {confirmations.LOSE_NAMES: f"other, {lost}"}
    )
    assert not list(certificates.lost_names("web", "it", served, confirmed, cluster_facts))


def plan_for_dashboard(annotations):
    state = replace(test_dashboard.CONFIGURED_DASHBOARD, served=tls_secret_data(S3)["tls.crt"])
    dashboard = {**test_dashboard.SSL_DASHBOARD, "sslCertificateRef": "web"}
    cluster_facts = with_secret(test_dashboard.dashboard_facts(state), WIKI)
    return planner.plan(
        wishes.make_objects(annotations=annotations, dashboard=dashboard),
        cluster_facts,
        planner.Memory(),
    )


def plan_for_gateways(annotations):
    objects = wishes.make_objects(wishes.store_manifest(**HTTPS))
    objects = replace(objects, children=(replace(objects.children[0], annotations=annotations),))
    old = {"environment.GIVEN_SECRETS": "old"}
    cluster_facts = wishes.sites.site_facts()
    host = cluster_facts.hosts["store-a"]
    gateway = facts.daemon(DaemonType.RGW, "s3.a", record="old", described=old)
    cluster_facts = facts.with_changes(
        cluster_facts, replace(host, daemons=(*host.daemons, gateway))
    )
    cluster_facts = with_secret(
        cluster_facts, WIKI, served_certificates={"rgw.s3.a": tls_secret_data(S3)["tls.crt"]}
    )
    return planner.plan(objects, cluster_facts, planner.Memory())


def plan_for_proxies(annotations):
    objects = addons.make_objects()
    (store,) = objects.children
    store = replace(
        store,
        spec=ObjectStoreSpec.model_validate({"gateway": {"port": 8080, **HTTPS}}),
        annotations={addon_requests.ADDRESS: addons.VIRTUAL_IP, **annotations},
    )
    objects = replace(objects, children=(store,))
    served = {"haproxy.rgw.s3": tls_secret_data(S3)["tls.crt"]}
    cluster_facts = with_secret(
        addons.converged_facts(addons.make_objects()), WIKI, served_certificates=served
    )
    return addons.plan_addons(objects, cluster_facts)


HTTPS_STORE_SPEC = pods.spec_with_gateway(**HTTPS)


def in_pods(name, intents, annotations=()):
    """Plan a gateway pod whose Secret is for `name`. `intents` are the records in the mons."""
    cluster_facts = with_secret(
        pods.node_facts(
            *pods.POD_STORE_POOLS,
            daemons=[pods.running_gateway_pods(HTTPS_STORE_SPEC)],
            config=pods.GATEWAY_OPTIONS,
        ),
        name,
    )
    cluster_facts = replace(cluster_facts, cluster=replace(cluster_facts.cluster, intents=intents))
    store = replace(pods.make_pod_store(HTTPS_STORE_SPEC), annotations=dict(annotations))
    return pods.planning.plan(replace(wishes.make_objects(), children=(store,)), cluster_facts)


def plan_for_pods(annotations):
    (records,) = in_pods(S3, {}).roles["intents"]["intents_stored"]
    return in_pods(WIKI, records, annotations)


@pytest.mark.parametrize(
    "plan_with", [plan_for_dashboard, plan_for_gateways, plan_for_proxies, plan_for_pods]
)
def test_every_server_shows_its_certificate_and_waits_for_the_lost_name(plan_with):
    for annotations in ({}, {confirmations.LOSE_NAMES: "another.example.test"}):
        waiting = plan_with(annotations)
        lost_name_reasons = [
            reason for reason in waiting.blocked if reason.code == "CertificateNameLost"
        ]
        (reason,) = lost_name_reasons
        assert (f"clients of {S3} " in reason.message, WIKI_DESCRIPTION in reason.message) == (
            True,
            True,
        )
        servers = ("rgw.", "haproxy", "dashboard")
        assert not [change for change in waiting.changes if change.subject.startswith(servers)]

    confirmed = plan_with({confirmations.LOSE_NAMES: S3})
    assert "CertificateNameLost" not in [reason.code for reason in confirmed.blocked]
    assert any(WIKI_DESCRIPTION in change.reason for change in confirmed.changes)


def test_a_new_certificate_is_shown_while_it_waits_for_approval(monkeypatch):
    why = Reason(code="ApprovalNeeded", message="its plan is not approved")
    (records,) = in_pods(S3, {}).roles["intents"]["intents_stored"]
    monkeypatch.setattr(waiting_edits, "blocker", lambda *_: why)

    plan = in_pods(WIKI, records, {confirmations.LOSE_NAMES: S3})

    assert any(WIKI_DESCRIPTION in change.reason for change in plan.postponed)


def test_the_note_of_an_earlier_release_gets_its_names_without_a_restart():
    """Earlier releases stored only a certificate's digest. Its names are added to the record."""
    (records,) = in_pods(S3, {}).roles["intents"]["intents_stored"]
    earlier = {key: {"digest": note["digest"]} for key, note in records.items()}
    plan = in_pods(S3, earlier)
    assert (plan.hosts, plan.roles) == ({}, {"intents": {"intents_stored": [records]}})
    assert in_pods(S3, records).changes == ()


def test_the_certificate_that_ceph_made_may_go():
    """The dashboard's self-signed certificate has no name whose loss needs a confirmation."""
    self_signed = tls_secret_data(subject="O=IT,CN=ceph-dashboard")["tls.crt"]
    assert (
        certificates.names_of_dashboard(
            test_dashboard.dashboard_facts(Dashboard(served=self_signed))
        )
        == ()
    )


def test_the_end_of_an_unreadable_secret_is_that_of_what_is_served():
    """If the Secret is unreadable, the expiry time comes from the certificate that is served."""
    cluster_facts = test_dashboard.dashboard_facts(Dashboard(served=tls_secret_data(S3)["tls.crt"]))
    expiries = certificates.expiries(wishes.with_unreadable(cluster_facts, "web"), "web")
    assert expiries == certificates.expiries(with_secret(cluster_facts, S3), "web") != {}


def test_no_key_leaves_the_host():
    """`first_in` returns the first certificate of a PEM file, and never the private key."""
    chain, key = tls_secret_data(S3).values()
    assert [first_in(text) for text in (key + chain, chain + key, key)] == [chain, chain, ""]
    assert first_in(chain[:100] + key + chain) == ""
