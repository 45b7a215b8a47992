"""What is published is what is served: an edit that waits, or has failed, only says so.

Published are the addresses and dates in a status, Secret, ConfigMap or credentials. `on_hosts`,
`in_pods` and `workloads` are the test modules for gateways on hosts, gateways in Kubernetes, and
COSI and NVMe-oF. Their `facts_with_workloads` and `pods` return facts (`view`), `make_pod_store` a
store, `served` an up-to-date gateway, and `plan_pod_store` or `plan` a plan. `merge_patched` merges
an edit into a manifest.

EDITS has a manifest for each daemon type, and an edit that needs a restart. In a Directive, `held`
pins a daemon's version during an upgrade, and `suspension` says why it is suspended. A daemon's
`record` is the hash of its applied configuration, `described` has those settings, and `left_alone`
is Rook's do-not-reconcile label. A change's `stops` lists the daemons that it stops.
`status_fields` returns status fields. OLD and NEW are certificates for 9 and 89 days.
"""

from dataclasses import replace
from functools import cache

import pytest

from orchestrator.kinds import all_resources, states
from orchestrator.kinds.buckets import endpoints
from orchestrator.kinds.nfs import access as nfs_access
from orchestrator.kinds.object_stores import OBJECT_STORE, contents, planning
from orchestrator.kinds.object_stores.rgw import addresses, served
from orchestrator.kinds.object_stores.s3_users import secrets, user_context
from orchestrator.kinds.object_stores.s3_users.user_spec import ObjectStoreUserSpec
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model import addon_requests, certificates
from orchestrator.model.daemons import overview
from orchestrator.model.daemons.directive import Directive, Suspension
from orchestrator.model.facts import (
    DaemonType,
    Dashboard,
    FoundAddon,
    HeldPort,
    Setting,
    UserSecret,
)
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan
from orchestrator.model.stored_requests import StoredRequests
from orchestrator.model.view import View
from orchestrator.planning.upgrades import directives
from tests import pem
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster
from tests.laws.cases import MORE_MEMORY, make_manifest, merge_patched
from tests.unit.kinds import test_workloads as workloads
from tests.unit.kinds.object_stores import test_object_store_planning as on_hosts
from tests.unit.kinds.object_stores import test_pod_gateways as in_pods
from tests.unit.planning.mgrs import test_dashboard

POOL = {"replicated": {"size": 3}}
PROGRAMS = ("radosgw", "radosgw-admin", "ceph-mds", "ganesha.nfsd", "rbd-mirror", "cephfs-mirror")
EDITS = {
    DaemonType.RGW: (
        make_manifest(
            "CephObjectStore", "s3", metadataPool=POOL, dataPool=POOL, gateway={"port": 80}
        ),
        {"gateway": {"port": 81}},
    ),
    DaemonType.MDS: (
        make_manifest(
            "CephFilesystem",
            "files",
            metadataPool=POOL,
            dataPools=[POOL],
            metadataServer={"activeCount": 1},
        ),
        {"metadataServer": {"resources": MORE_MEMORY}},
    ),
    DaemonType.NFS: (
        make_manifest("CephNFS", "shares", server={"active": 1}),
        {"server": {"port": 2050}},
    ),
    DaemonType.RBD_MIRROR: (
        make_manifest("CephRBDMirror", "mirror", count=1),
        {"resources": MORE_MEMORY},
    ),
    DaemonType.FS_MIRROR: (
        make_manifest("CephFilesystemMirror", "mirror"),
        {"resources": MORE_MEMORY},
    ),
}
CAUSES = {
    "upgrade": (Directive(is_pinned=True), "upgrade of Ceph"),
    "maintenance": (Directive(suspension=Suspension.MAINTENANCE), "in maintenance"),
    "label": (Directive(suspension=Suspension.LABEL), "do-not-reconcile"),
}


def plan_of(manifest, view):
    """Return the plan for the one resource in `manifest`, given the facts `view`."""
    (plan,) = all_resources.plan_each_kind(workloads.parse_objects(manifest), view)
    return plan


@cache
def facts_with_running_daemons(kind, pods):
    """Return the facts in which the daemons run with the first manifest of `EDITS`."""
    view = on_hosts.store_facts(programs=(*facts.CEPH_PROGRAMS, *PROGRAMS))
    view = facts.with_changes(view, *(replace(host, pods=pods) for host in view.hosts.values()))
    view = replace(view, cluster=replace(view.cluster, filesystems=(), made={}))
    first_plan = plan_of(EDITS[kind][0], view)
    options = (
        Setting(**option) for option in first_plan.roles.get("rgw", {}).get("rgw_settings", ())
    )
    view = replace(view, cluster=replace(view.cluster, config=tuple(options)))
    for name, variables in first_plan.hosts.items():
        daemons = [
            facts.daemon(kind, entry["id"], record=entry["record"], running_seconds=60.0)
            for entries in variables.values()
            for entry in entries
        ]
        host = view.hosts[name]
        view = facts.with_changes(view, replace(host, daemons=(*host.daemons, *daemons)))
    assert list(view.daemons(kind)), first_plan.blocked
    return view


def waiting_messages(plan):
    """Return, as one text, the messages that say what a restart waits for."""
    codes = {"RestartWaits", "FilesystemWaits"}
    return " ".join(
        reason.message for reason in plan.blocked if reason.code in codes and reason.transient
    )


@pytest.mark.parametrize("cause", CAUSES)
@pytest.mark.parametrize("pods", [False, True], ids=["hosts", "kubernetes"])
@pytest.mark.parametrize("kind", EDITS)
def test_an_edit_that_is_held_back_says_what_it_waits_for(kind, pods, cause):
    manifest, edit = EDITS[kind]
    directive, message = CAUSES[cause]
    view = facts_with_running_daemons(kind, pods)
    view = view.with_directives(
        {(host.name, daemon.name): directive for host, daemon in view.daemons(kind)}
    )

    plan = plan_of(merge_patched(manifest, {"spec": edit}), view)

    assert not [change for change in plan.changes if change.stops]
    assert message in waiting_messages(plan)
    if directive.suspension:
        assert waiting_messages(plan_of(manifest, view)) == ""


@pytest.mark.parametrize("kind", EDITS)
def test_an_edit_of_pods_says_that_it_waits_for_the_osds_upgrade(kind, monkeypatch):
    manifest, edit = EDITS[kind]
    view = facts_with_running_daemons(kind, pods=True)
    monkeypatch.setattr(directives, "core_daemons_differ_from_image", lambda _facts: True)
    plan = plan_of(merge_patched(manifest, {"spec": edit}), view)
    assert not [change for change in plan.changes if change.stops]
    assert "upgrade of Ceph" in waiting_messages(plan)


def test_an_option_in_the_mons_says_that_it_waits_for_the_upgrade(monkeypatch):
    monkeypatch.setattr(directives, "core_daemons_differ_from_image", lambda _facts: True)
    view = in_pods.node_facts(
        *in_pods.POD_STORE_POOLS,
        daemons=[in_pods.running_gateway_pods()],
        config=in_pods.GATEWAY_OPTIONS,
    )
    assert in_pods.plan_pod_store(view).blocked == ()
    plan = in_pods.plan_pod_store(
        view, in_pods.spec_with_gateway(rgwConfig={"rgw_max_put_size": "9"})
    )
    assert "(options rgw_max_put_size) waits" in waiting_messages(plan)


@pytest.mark.parametrize(
    ("manifest", "is_labelled", "message"),
    [
        (workloads.DRIVER, True, "do-not-reconcile"),
        (workloads.GATEWAYS, True, "do-not-reconcile"),
        (workloads.GATEWAYS, False, "upgrade of Ceph"),
    ],
)
def test_an_edit_of_a_workload_says_what_it_waits_for(manifest, is_labelled, message, monkeypatch):
    deployments = [
        replace(deployment, held=is_labelled)
        for deployment in workloads.workloads_after_apply(manifest)
    ]
    monkeypatch.setattr(
        directives, "core_daemons_differ_from_image", lambda _facts: not is_labelled
    )
    view = workloads.facts_with_workloads(*deployments)
    assert workloads.plan_workloads(manifest, on=view).blocked == ()
    plan = workloads.plan_workloads(
        workloads.with_spec_fields(manifest, resources=MORE_MEMORY), on=view
    )
    assert (plan.changes, message in waiting_messages(plan)) == ((), True)


def test_a_resource_with_a_later_change_is_not_ready():
    gateway = in_pods.running_gateway_pods()
    later = Change(action=Action.RESTART, subject=gateway.subject, reason="port 81")
    remaining = ObjectPlan(postponed=(later,))
    state = states.compute_after_run(
        OBJECT_STORE, in_pods.make_pod_store(), remaining, in_pods.node_facts(), ()
    )
    assert (state.phase, "port 81" in state.message) == ("Progressing", True)


SERVICE = "rook-ceph-rgw-my-store.rook-ceph.svc"
HTTPS = {"securePort": 443, "sslCertificateRef": "web"}
ADVERTISED = {"advertiseEndpoint": {"dnsName": "s3.example.com", "port": 443, "useTls": True}}


@pytest.mark.parametrize(
    ("edit", "served_ports", "url"),
    [
        ({"gateway": HTTPS}, {"http": 80}, f"http://{SERVICE}:80"),
        ({"gateway": HTTPS}, {"http": 80, "https": 443}, f"https://{SERVICE}:443"),
        ({"gateway": {"port": 81}}, {"http": 80}, f"http://{SERVICE}:80"),
        ({"gateway": {"port": 80}}, {"https": 443}, f"https://{SERVICE}:443"),
        ({"gateway": HTTPS, "hosting": ADVERTISED}, {"http": 80}, f"http://{SERVICE}:80"),
        ({"gateway": HTTPS, "hosting": ADVERTISED}, {"https": 443}, "https://s3.example.com:443"),
        ({"hosting": ADVERTISED}, {"http": 80}, "https://s3.example.com:443"),
    ],
)
def test_status_secret_and_config_map_have_the_served_address(edit, served_ports, url):
    store = in_pods.make_pod_store(merge_patched(in_pods.MINIMAL_STORE_SPEC, edit))
    gateways = facts.gateway_pods(in_pods.STORE_NAME, **served_ports)
    secret = "web" if "https" in served_ports else ""
    view = in_pods.node_facts(daemons=[replace(gateways, served_secret=secret)])

    info = OBJECT_STORE.status_fields(store, view)["info"]
    assert info.get("secureEndpoint", info.get("endpoint")) == url
    named = {"SSLCertSecretName": secret} if secret else {}
    assert secrets.public_values(store, view) == {"Endpoint": url, **named}
    assert ":".join(endpoints.choose(store, ("", ""), view)) == url.partition("//")[2]


def test_nothing_is_published_while_no_port_answers():
    view = in_pods.node_facts(
        *in_pods.POD_STORE_POOLS,
        daemons=[in_pods.running_gateway_pods()],
        config=in_pods.GATEWAY_OPTIONS,
    )
    status = OBJECT_STORE.status_fields(in_pods.make_pod_store(), view)
    assert (status["info"], status["replicas"]) == ({}, 0)
    wanted = Objects(cluster=make_ceph_cluster(), children=(in_pods.make_pod_store(),))
    assert planning.usability_by_store(wanted, view) == {
        in_pods.STORE_NAME: planning.Usability.COMING
    }


def test_a_missing_certificate_is_reported_while_the_edit_waits():
    gateways = replace(
        in_pods.running_gateway_pods(), ready_pods=2, served_ports={"http": 80}, left_alone=True
    )
    view = in_pods.node_facts(
        *in_pods.POD_STORE_POOLS, daemons=[gateways], config=in_pods.GATEWAY_OPTIONS
    )
    plan = in_pods.plan_pod_store(view, in_pods.spec_with_gateway(**HTTPS))
    assert "SecretMissing" in on_hosts.reason_codes(plan.blocked)


@pytest.mark.parametrize(
    ("listening", "configured", "described", "url"),
    [
        ([80], [], {"port": "80"}, "http://store-a:80"),
        ([80], [81], {"port": "80"}, "http://store-a:80"),
        ([], [81], {"port": "80"}, "http://store-a:80"),
        ([81], [], {"port": "80"}, "http://store-a:81"),
        ([443, 8080], [], {"port": "8080", "securePort": "443"}, "http://store-a:8080"),
        ([80], [], {}, "http://store-a:80"),
    ],
)
def test_a_gateway_on_a_host_is_published_with_its_own_port(listening, configured, described, url):
    """The manifest asks for port 81. A `configured` port is one on which it does not listen yet."""
    gateway = facts.daemon(DaemonType.RGW, "s3.a", described=described)
    ports = tuple(
        HeldPort(port=port, daemon=gateway.name, listens=port in listening)
        for port in (*listening, *configured)
    )
    store = on_hosts.make_store("s3", {"gateway": {"port": 81}})
    assert served.listener(facts.host("store-a", held_ports=ports), gateway, store.spec).url == url


def test_credentials_of_nfs_have_the_port_of_the_server():
    server = facts.daemon(DaemonType.NFS, "shares.a", record="old", running_seconds=60.0)
    port = HeldPort(port=2049, daemon=server.name)
    view = facts.with_changes(
        facts.healthy_cluster(), facts.host("nas", daemons=(server,), held_ports=(port,))
    )
    manifest, edit = EDITS[DaemonType.NFS]
    wanted = workloads.parse_objects(merge_patched(manifest, {"spec": edit}))
    assert nfs_access.describe(wanted.children[0], wanted, view).values["port"] == "2049"


@pytest.mark.parametrize(("problem", "url"), [("", "http://192.0.2.9:80"), ("no answer", "")])
def test_a_virtual_address_is_published_with_the_port_of_haproxy(problem, url):
    proxy = FoundAddon(
        name="haproxy.rgw.s3", active="active", described={"port": "80"}, not_serving=problem
    )
    holder = facts.host("store-a", addons=(proxy,), moving_addresses=("192.0.2.9/32",))
    annotations = {addon_requests.ADDRESS: "192.0.2.9", addon_requests.PORT: "81"}
    store = replace(on_hosts.make_store("s3", on_hosts.MINIMAL_STORE_SPEC), annotations=annotations)
    assert addresses.virtual_url(store, facts.with_changes(facts.healthy_cluster(), holder)) == url


OLD_IP, NEW_IP = "192.0.2.100", "192.0.2.101"


def with_virtual_ips(service, installed, held):
    """Return facts of store-a and store-b. For each, give its installed and its held address."""
    kind, _, name = service.partition(".")
    state = facts.healthy_cluster()
    for letter, address, held_address in zip("ab", installed, held, strict=True):
        server = facts.daemon(DaemonType(kind), f"{name}.{letter}", running_seconds=60.0)
        listener = "" if held_address else "::ffff:127.0.0.1"
        settings = {"address": address, "port": "80"}
        host = replace(
            state.hosts[f"store-{letter}"],
            daemons=(server,),
            held_ports=(HeldPort(port=2049, address=listener, daemon=server.name),),
            moving_addresses=(f"{held_address}/24",) if held_address else (),
            addons=tuple(
                FoundAddon(name=f"{program}.{service}", active="active", described=settings)
                for program in ("haproxy", "keepalived")
            ),
        )
        state = facts.with_changes(state, host)
    return state


@pytest.mark.parametrize(
    ("requested", "installed", "held", "published"),
    [
        pytest.param(OLD_IP, (OLD_IP, OLD_IP), ("", OLD_IP), OLD_IP, id="as requested"),
        pytest.param(NEW_IP, (OLD_IP, OLD_IP), ("", OLD_IP), OLD_IP, id="an edit waits"),
        pytest.param("", (OLD_IP, OLD_IP), ("", OLD_IP), OLD_IP, id="the removal waits"),
        pytest.param(NEW_IP, (OLD_IP, NEW_IP), (OLD_IP, NEW_IP), NEW_IP, id="half edited"),
        pytest.param(OLD_IP, (OLD_IP, OLD_IP), ("", ""), "", id="no host has it"),
    ],
)
def test_the_virtual_ip_that_serves_is_published(requested, installed, held, published):
    annotations = {addon_requests.ADDRESS: requested} if requested else {}
    wanted = workloads.parse_objects(EDITS[DaemonType.NFS][0])
    nfs = replace(wanted.children[0], annotations=annotations)
    store = replace(on_hosts.make_store("s3", on_hosts.MINIMAL_STORE_SPEC), annotations=annotations)

    access = nfs_access.describe(nfs, wanted, with_virtual_ips("nfs.shares", installed, held))
    url = addresses.virtual_url(store, with_virtual_ips("rgw.s3", installed, held))

    assert (access.values.get("server", ""), bool(access.problem)) == (published, not published)
    assert url == (published and f"http://{published}:80")


OLD = pem.make_tls_secret(9)["tls.crt"]
NEW = pem.make_tls_secret(89)["tls.crt"]


@pytest.mark.parametrize(
    ("of_gateway", "of_proxy", "earliest"), [(OLD, OLD, OLD), (NEW, OLD, OLD), (NEW, NEW, NEW)]
)
def test_the_date_is_that_of_the_earliest_served_certificate(of_gateway, of_proxy, earliest):
    gateway = facts.daemon(DaemonType.RGW, "s3.a", described={certificates.OF_GATEWAY: "web"})
    host = facts.host(
        "store-a",
        daemons=(gateway,),
        certificates={"web": certificates.read(NEW), "unused": certificates.read(NEW)},
        served_certificates={"rgw.s3.a": of_gateway, "haproxy.rgw.s3": of_proxy},
    )
    view = facts.with_changes(facts.healthy_cluster(), host)
    assert certificates.expiries(view) == {"web": certificates.read(earliest).expires}


def test_a_proxy_that_missed_an_edit_does_not_lend_its_date_to_the_new_secret():
    hosts = (
        facts.host(
            f"store-{letter}",
            daemons=(
                facts.daemon(
                    DaemonType.RGW, f"s3.{letter}", described={certificates.OF_GATEWAY: secret}
                ),
            ),
            served_certificates={f"rgw.s3.{letter}": pem, "haproxy.rgw.s3": pem},
        )
        for letter, secret, pem in (("a", "old", OLD), ("b", "new", NEW))
    )
    dates = certificates.expiries(facts.with_changes(facts.healthy_cluster(), *hosts))
    assert dates == {"old": certificates.read(OLD).expires, "new": certificates.read(NEW).expires}


def test_the_date_of_the_dashboard_is_that_of_the_served_certificate():
    view = test_dashboard.dashboard_facts(Dashboard(served=OLD))
    host = replace(view.hosts["store-a"], certificates={"web": certificates.read(NEW)})
    dates = certificates.expiries(facts.with_changes(view, host), "web")
    assert dates == {"web": certificates.read(OLD).expires}


@pytest.mark.parametrize(
    ("state", "is_noted"),
    [
        ({}, True),
        ({"left_alone": True, "record": "old"}, False),
        ({"not_serving": "1 of 2"}, False),
    ],
)
def test_the_date_in_pods_is_noted_only_after_their_rollout(state, is_noted):
    """The certificate's expiry is stored in the mons only once all pods serve with it."""
    spec = in_pods.spec_with_gateway(**HTTPS)
    gateways = replace(
        in_pods.running_gateway_pods(spec),
        ready_pods=2,
        served_secret=HTTPS["sslCertificateRef"],
        **state,
    )
    view = in_pods.node_facts(
        *in_pods.POD_STORE_POOLS, daemons=[gateways], config=in_pods.GATEWAY_OPTIONS
    )
    secret = {"secrets": {"web": {"tls.crt": "d"}}, "certificates": {"web": certificates.read(NEW)}}
    hosts = (replace(host, **secret) for host in view.hosts.values())
    view = facts.with_changes(view, *hosts, cluster=replace(view.cluster, intents={}))

    (intents,) = in_pods.plan_pod_store(view, spec).roles["intents"]["intents_stored"]

    dates = certificates.expiries(replace(view, cluster=replace(view.cluster, intents=intents)))
    assert dates == ({"web": certificates.read(NEW).expires} if is_noted else {})


@pytest.mark.parametrize(
    ("presented", "earliest"),
    [
        pytest.param((), OLD, id="the pods could not be asked"),
        pytest.param((NEW,), NEW, id="all were evicted while the renewal waits"),
        pytest.param((NEW, OLD), OLD, id="one was evicted"),
    ],
)
def test_the_date_in_pods_is_the_one_that_they_present(presented, earliest):
    gateways = replace(
        facts.gateway_pods("s3", https=443),
        served_secret=HTTPS["sslCertificateRef"],
        presented_certificates=dict.fromkeys(presented, "web"),
    )
    note = {"digest": "d", "secret": "web", "expires": certificates.read(OLD).expires}
    view = in_pods.node_facts(daemons=[gateways])
    cluster = replace(view.cluster, intents={StoredRequests.certificates.key("s3"): note})

    dates = certificates.expiries(replace(view, cluster=cluster))

    assert dates == {"web": certificates.read(earliest).expires}


@pytest.mark.parametrize(
    ("ready", "refusing", "serving", "down", "has_date"),
    [
        (2, 0, 2, [], True),
        (2, 1, 1, [], True),
        (2, 2, 0, ["s3.a"], False),
        (1, 1, 0, ["s3.a"], False),
        pytest.param(0, 0, 0, ["s3.a"], True, id="the next pod will have it"),
    ],
)
def test_a_pod_that_refuses_tls_does_not_serve(ready, refusing, serving, down, has_date):
    gateways = replace(
        facts.gateway_pods("s3", https=443),
        served_secret=HTTPS["sslCertificateRef"],
        ready_pods=ready,
        pods_refusing_tls=("pod-1", "pod-2")[:refusing],
        not_serving="" if serving == 2 else "HTTPS fails",
    )
    note = {"digest": "d", "secret": "web", "expires": certificates.read(OLD).expires}
    view = in_pods.node_facts(daemons=[gateways])
    cluster = replace(view.cluster, intents={StoredRequests.certificates.key("s3"): note})

    status = overview.after_gathering_facts(
        {}, replace(view, cluster=cluster), {DaemonType.RGW: 2}, "now"
    )

    (row,) = (row for row in status["overview"]["daemons"] if row["type"] == "rgw")
    assert (row["running"], row["down"]) == (serving, down)
    assert ("certificates" in status["overview"]) == has_date


@pytest.mark.parametrize("names", ["s3.internal, s3.example.com", "s3.internal"])
def test_an_advertised_endpoint_stays_if_the_user_sets_the_dns_names(names):
    gateway = {"port": 80, "rgwCommandFlags": {"rgw_dns_name": names}}
    spec = ObjectStoreSpec.model_validate({"gateway": gateway, "hosting": ADVERTISED})
    pods = replace(facts.gateway_pods("objects"), described={"rgw_dns_name": names})
    assert served._is_advertised_endpoint_served(spec, {"http": 80}, pods)


def suspended(view, kind, suspension, **state):
    """Return `view` in which all daemons of this type are suspended, and have these facts."""
    directives_by_daemon = {}
    for host, daemon in list(view.daemons(kind)):
        view = facts.with_daemon_fields(view, host.name, kind, **state)
        directives_by_daemon[host.name, daemon.name] = Directive(suspension=suspension)
    return View.of(view).with_directives(directives_by_daemon)


@pytest.mark.parametrize("suspension", [Suspension.MAINTENANCE, Suspension.LABEL])
@pytest.mark.parametrize(
    ("state", "is_outage"),
    [
        pytest.param({}, False, id="serves"),
        pytest.param({"running_seconds": -1.0}, True, id="scaled to 0"),
        pytest.param({"running_seconds": -1.0, "not_serving": "0 of 1"}, True, id="pending"),
        pytest.param({"not_serving": "0 of 1"}, True, id="fails its probe"),
    ],
)
@pytest.mark.parametrize("kind", EDITS)
def test_a_suspension_does_not_hide_that_no_pod_serves(kind, state, is_outage, suspension):
    view = suspended(facts_with_running_daemons(kind, pods=True), kind, suspension, **state)
    plan = plan_of(EDITS[kind][0], view)
    outages = [reason for reason in plan.blocked if reason.code == "NotServing"]
    assert bool(outages) == is_outage
    assert all(reason.is_harmless for reason in outages)
    assert bool(waiting_messages(plan)) == (is_outage and suspension is Suspension.LABEL)
    assert not [change for change in plan.changes if change.stops]


@pytest.mark.parametrize("suspension", [Suspension.MAINTENANCE, Suspension.LABEL])
@pytest.mark.parametrize(
    ("state", "codes"),
    [
        pytest.param({"served_ports": {"http": 80}}, [], id="serves"),
        pytest.param({"served_ports": {"http": 80}, "not_serving": "1 of 2"}, [], id="one is left"),
        pytest.param({"served_ports": {}}, ["RestartWaits"], id="no Service"),
    ],
)
def test_suspended_gateways_need_one_pod_behind_their_service(state, codes, suspension):
    view = in_pods.node_facts(
        *in_pods.POD_STORE_POOLS,
        daemons=[in_pods.running_gateway_pods()],
        config=in_pods.GATEWAY_OPTIONS,
    )
    view = suspended(view, DaemonType.RGW, suspension, ready_pods=1, **state)
    assert [reason.code for reason in in_pods.plan_pod_store(view).blocked] == codes


@pytest.mark.parametrize(
    ("served_ports", "secure_port", "expected"),
    [
        ({"http": 80}, 443, "8443"),  # old and new pods have no HTTPS port in common
        ({"http": 80, "https": 443}, 443, "443"),
        ({"http": 80}, 0, "80"),
    ],
)
def test_a_claim_leaves_https_only_if_the_manifest_does(served_ports, secure_port, expected):
    https = {"securePort": secure_port, "sslCertificateRef": "web"} if secure_port else {}
    store = in_pods.make_pod_store(in_pods.spec_with_gateway(port=80, **https))
    pods = replace(in_pods.running_gateway_pods(), served_ports=served_ports)
    host = f"rook-ceph-rgw-{in_pods.STORE_NAME}.rook-ceph.svc"

    chosen = endpoints.choose(store, (host, "8443"), in_pods.node_facts(daemons=[pods]))

    assert chosen == (host, expected)


MOVED = {"gateway": {**HTTPS, "securePort": 8443}}
OVER_HTTP = f"http://{SERVICE}:80"
OVER_HTTPS = f"https://{SERVICE}:443"


def gateways_with_dns_name(served_ports) -> View:
    pods = facts.gateway_pods(in_pods.STORE_NAME, **served_ports)
    pods = replace(pods, described={"rgw_dns_name": "old.example.com"})
    return in_pods.node_facts(daemons=[pods])


@pytest.mark.parametrize(
    ("edit", "served_ports", "present", "written"),
    [
        (MOVED, {"http": 80}, OVER_HTTPS, None),
        (MOVED, {"http": 80, "https": 8443}, OVER_HTTPS, f"https://{SERVICE}:8443"),
        (MOVED, {"http": 80}, OVER_HTTP, OVER_HTTP),
        (MOVED, {"http": 80}, "", OVER_HTTP),
        ({}, {"http": 80}, OVER_HTTPS, OVER_HTTP),
        ({"hosting": ADVERTISED}, {"http": 80}, "https://old.example.com:443", None),
    ],
)
def test_a_secret_leaves_https_only_if_the_manifest_does(edit, served_ports, present, written):
    store = in_pods.make_pod_store(merge_patched(in_pods.MINIMAL_STORE_SPEC, edit))
    secret = UserSecret(
        name="rook-ceph-object-user-my-store-alice",
        owner="1",
        values={"Endpoint": contents.digest(present)} if present else {},
    )
    user = Child(
        key=ObjectKey(kind="CephObjectStoreUser", namespace="shop", name="alice"),
        spec=ObjectStoreUserSpec(store="my-store"),
        context=user_context.Context(delivered_secret=(secret,)),
    )

    planned = secrets.plan_secret(user, store, gateways_with_dns_name(served_ports), renewed=True)

    assert next((entry["texts"]["Endpoint"] for entry in planned.entries), None) == written
    assert [reason.code for reason in planned.blocked] == ([] if written else ["ObjectUserWaits"])


def test_a_claim_keeps_its_advertised_name_until_the_new_one_is_served():
    store = in_pods.make_pod_store({**in_pods.MINIMAL_STORE_SPEC, "hosting": ADVERTISED})
    present = ("old.example.com", "443")
    assert endpoints.choose(store, present, gateways_with_dns_name({"http": 80})) == present


@pytest.mark.parametrize(
    ("ready", "refusing", "statement"),
    [
        (1, 0, "still serves, but not all is well"),
        (2, 1, "still serves, but not all is well"),
        (1, 1, "does not serve: not all is well"),
        (0, 0, "does not serve: not all is well"),
    ],
)
def test_gateways_are_not_called_out_of_service_while_a_pod_serves(ready, refusing, statement):
    gateways = replace(
        in_pods.running_gateway_pods(),
        ready_pods=ready,
        pods_refusing_tls=("pod-1", "pod-2")[:refusing],
        served_ports={"http": 80},
        not_serving="not all is well",
    )
    view = in_pods.node_facts(
        *in_pods.POD_STORE_POOLS, daemons=[gateways], config=in_pods.GATEWAY_OPTIONS
    )

    (reason,) = in_pods.plan_pod_store(view).blocked

    assert reason.code == "NotServing"
    assert f"{gateways.name} {statement}" in reason.message
