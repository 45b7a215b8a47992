"""In Kubernetes, an edit of a store that is held back stays so, and holds up nothing else."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from orchestrator.kinds.object_stores import planning
from orchestrator.model import certificates, terms
from orchestrator.model.facts import Certificate
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Reason
from orchestrator.model.view import View
from orchestrator.reconcile import planner
from tests import pem
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.object_stores.test_pod_gateways import (
    GATEWAY_ID,
    GATEWAY_OPTIONS,
    POD_STORE_POOLS,
    USER,
    make_pod_store,
    node_facts,
    running_gateway_pods,
    spec_with_gateway,
)

GATEWAYS = f"rgw.{GATEWAY_ID}"
TLS = "tls"


def facts_with_pods(spec, **fields):
    pods = replace(running_gateway_pods(spec), served_ports={"http": 80}, **fields)
    return node_facts(*POD_STORE_POOLS, daemons=[pods], config=GATEWAY_OPTIONS, users=[USER])


def plan_edit(edit, facts, annotations=(), refused_stops=()):
    cluster = replace(make_ceph_cluster(), annotations=dict(annotations))
    memory = planner.Memory(mode=planner.Resources(()), now=datetime(2027, 1, 8, 12, tzinfo=UTC))
    memory.refused_stops.update(refused_stops)
    objects = Objects(cluster=cluster, children=(make_pod_store(spec_with_gateway(**edit)),))
    return planner.plan(objects, facts, memory)


@pytest.mark.parametrize(("ready_pods", "runs"), [(1, False), (0, True)])
def test_an_edit_needs_approval_while_any_pod_serves(ready_pods, runs):
    facts = facts_with_pods(spec_with_gateway(), ready_pods=ready_pods, not_serving="not ready")

    plan = plan_edit({"port": 81}, facts, {terms.REQUIRE_APPROVAL: "true"})

    assert (GATEWAYS in [str(change.subject) for change in plan.changes]) is runs


def test_new_options_wait_with_a_pod_that_could_not_start():
    facts = facts_with_pods(spec_with_gateway(), ready_pods=2)
    no_room = {GATEWAYS: Reason(code="RestartWaits", message="no room")}
    edit = {"port": 81, "rgwConfig": {"rgw_max_chunk_size": "8388608"}}

    plan = plan_edit(edit, facts, refused_stops=no_room)

    assert plan.postponed == plan_edit({"port": 81}, facts, refused_stops=no_room).postponed
    assert [str(change.subject) for change in plan.postponed] == [GATEWAYS]


@pytest.mark.parametrize(("problem", "stalled"), [("has expired", [GATEWAYS]), ("", [])])
def test_an_upgrade_goes_on_without_a_store_whose_certificate_is_refused(problem, stalled):
    spec = spec_with_gateway(securePort=443, sslCertificateRef=TLS)
    facts = facts_with_pods(spec, ready_pods=2, served_secret=TLS)
    secrets = {
        "certificates": {TLS: Certificate(problem=problem)},
        "secrets": {TLS: {"tls.crt": "1", "tls.key": "2"}},
    }
    hosts = {name: replace(host, **secrets) for name, host in facts.hosts.items()}
    facts = replace(facts, hosts=hosts, cluster=replace(facts.cluster, intents={}))
    objects = Objects(cluster=make_ceph_cluster(), children=(make_pod_store(spec),))

    assert list(planning.stalled_daemons(objects, View.of(facts))) == stalled


@pytest.mark.parametrize(
    ("mons", "image", "code"),
    [("20.2.4", "19.2.3", "DowngradeRefused"), ("16.2.15", "20.2.4", "UpgradeTooFar")],
)
def test_a_new_store_gets_no_pod_from_a_refused_image(mons, image, code):
    facts = node_facts(*POD_STORE_POOLS)
    hosts = {name: replace(host, ceph_version=image) for name, host in facts.hosts.items()}
    counts = {f"ceph version {mons} (x) name (stable)": 3}
    cluster = replace(facts.cluster, versions=dict.fromkeys(("mon", "overall"), counts))

    plan = plan_edit({}, replace(facts, hosts=hosts, cluster=cluster))

    assert GATEWAYS not in [str(change.subject) for change in plan.changes]
    assert code in [reason.code for reason in plan.blocked]


@pytest.mark.parametrize("is_other", [True, False])
def test_pods_with_another_certificate_than_the_secret_get_a_note(is_other):
    given, other = (pem.make_tls_secret(days)["tls.crt"] for days in (80, 90))
    spec = spec_with_gateway(securePort=443, sslCertificateRef=TLS)
    presented = {other if is_other else given: TLS}
    facts = facts_with_pods(spec, ready_pods=2, served_secret=TLS, presented_certificates=presented)
    secrets = {
        "certificates": {TLS: certificates.read(given)},
        "secrets": {TLS: {"tls.crt": "1", "tls.key": "2"}},
    }
    hosts = {name: replace(host, **secrets) for name, host in facts.hosts.items()}
    facts = replace(facts, hosts=hosts, cluster=replace(facts.cluster, intents={}))

    plan = plan_edit({"securePort": 443, "sslCertificateRef": TLS}, facts)

    assert ("CertificateNotLoaded" in [notice.code for notice in plan.notices]) is is_other


@pytest.mark.parametrize(
    ("before", "after", "ends"),
    [(443, 0, True), (443, 8443, False), (0, 0, False), (0, 443, False)],
)
def test_an_edit_that_ends_https_gets_a_note(before, after, ends):
    def fields(port):
        return {"securePort": port, "sslCertificateRef": TLS} if port else {}

    spec = spec_with_gateway(**fields(before))
    pods = replace(running_gateway_pods(spec), served_ports={"http": 80, "https": before})
    facts = node_facts(*POD_STORE_POOLS, daemons=[pods], config=GATEWAY_OPTIONS, users=[USER])

    plan = plan_edit(fields(after), facts)

    notes = [notice.message for notice in plan.notices if notice.code == "HttpsEnds"]
    assert ["HTTPS on port 443" in note for note in notes] == [True] * ends


def test_after_a_refused_downgrade_no_rgw_is_said_to_wait_for_its_turn():
    facts = facts_with_pods(spec_with_gateway(), ready_pods=2, version="20.2.4")
    hosts = {name: replace(host, ceph_version="18.2.7") for name, host in facts.hosts.items()}
    counts = {"ceph version 20.2.4 (x) name (stable)": 3}
    cluster = replace(facts.cluster, versions=dict.fromkeys(("mon", "overall"), counts))

    plan = plan_edit({"port": 81}, replace(facts, hosts=hosts, cluster=cluster))

    assert [(why.code, why.transient) for why in plan.blocked] == [("DowngradeRefused", True)]
