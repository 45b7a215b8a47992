"""Test object stores in Kubernetes.

All gateways share one Deployment, and their options are stored in the mons. The tests
also cover the deletion of a store.

MINIMAL_STORE_SPEC is a minimal spec of a store, and `store_facts` returns the facts of three hosts.
`change_lines` gives a plan's changes as text, and `reason_codes` the codes of reasons. `made` has
our markers in the mons of what we created or set, and `intents` other state that we store there.
`status_fields` returns the fields of a resource's status. `staying` is how many pods must keep
running while nodes are drained. A `transient` reason ends by itself.

In a plan, `roles` and `hosts` have the Ansible variables by role and by host. `blocked` has the
reasons why something cannot be done, and `notices` has warnings.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds.object_stores import OBJECT_STORE, planning, removal, zone_pools
from orchestrator.kinds.object_stores.rgw.pod_gateways import PodGateways
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model.facts import AuthEntity, DaemonType, Pool, Setting
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.object_stores.test_object_store_planning import (
    MINIMAL_STORE_SPEC,
    change_lines,
    reason_codes,
    store_facts,
)

STORE_NAME = "my-store"
GATEWAY_ID = "my.store.a"
USER = f"client.rgw.{GATEWAY_ID}"
POD_STORE_POOLS = tuple(
    Pool(
        id=number,
        name=name,
        rule=name,
        applications=("rgw",),
        owner=f"CephObjectStore={STORE_NAME}",
        parameters={} if name.endswith("data") else {"pg_num_min": "8"},
    )
    for number, name in enumerate((".rgw.root", *zone_pools.pool_names(STORE_NAME)), start=1)
)
GATEWAY_OPTIONS = tuple(
    Setting(section=USER, name=f"rgw_{name}", value="true")
    for name in (
        "enable_usage_log",
        "log_nonexistent_bucket",
        "log_object_name_utc",
        "run_sync_thread",
    )
)


def make_pod_store(spec=MINIMAL_STORE_SPEC, name=STORE_NAME):
    """Return a CephObjectStore with this spec."""
    key = ObjectKey("CephObjectStore", "rook-ceph", name)
    return Child(key=key, spec=ObjectStoreSpec.model_validate(spec), uid="u-7")


def node_facts(*pools, daemons=(), config=(), users=()):
    """Return the facts of three Kubernetes nodes.

    The gateways belong to no node, so they are listed under the first node.
    """
    cluster_facts = store_facts(*pools, programs=facts.CEPH_PROGRAMS)
    hosts = {name: replace(host, pods=True) for name, host in cluster_facts.hosts.items()}
    first = next(iter(hosts))
    hosts[first] = replace(hosts[first], daemons=(*hosts[first].daemons, *daemons))
    auth = tuple(AuthEntity(entity=user, caps={}) for user in users)
    return replace(
        cluster_facts, hosts=hosts, cluster=replace(cluster_facts.cluster, config=config, auth=auth)
    )


def running_gateway_pods(spec=MINIMAL_STORE_SPEC, seconds=60.0):
    """Return the facts of the gateway daemon as it runs after a reconcile pass."""
    record = PodGateways(child=make_pod_store(spec), view=node_facts()).role_input(GATEWAY_ID)[
        "record"
    ]
    return facts.daemon(DaemonType.RGW, GATEWAY_ID, record=record, running_seconds=seconds)


def plan_pod_store(cluster_facts, spec=MINIMAL_STORE_SPEC, name=STORE_NAME):
    """Plan a store with this spec against these facts."""
    return planning.plan(
        Objects(cluster=make_ceph_cluster(), children=(make_pod_store(spec, name),)), cluster_facts
    )


def spec_with_gateway(**values):
    """Return the spec MINIMAL_STORE_SPEC with these further fields of spec.gateway."""
    return {**MINIMAL_STORE_SPEC, "gateway": {"port": 80, "instances": 2, **values}}


def test_a_new_store_gets_one_daemon_with_all_replicas():
    plan = plan_pod_store(node_facts())
    assert list(plan.roles) == ["pools", "object_stores", "rgw"]
    assert change_lines(plan)[-2:] == [
        "create object store my-store: served on port 80",
        "create rgw.my.store.a: 2 wanted for object store my-store",
    ]
    (host,) = plan.hosts.values()
    (entry,) = host["rgw_daemons"]
    assert entry["id"] == GATEWAY_ID
    assert entry["object"]["gateway"]["instances"] == 2
    assert (entry["object"]["uid"], entry["object"]["staying"]) == ("u-7", 1)
    assert set(entry["settings"]) == {"rgw_realm", "rgw_zonegroup", "rgw_zone"}
    sections = {setting["section"] for setting in plan.roles["rgw"]["rgw_settings"]}
    assert sections == {USER}


def test_a_served_store_needs_nothing():
    plan = plan_pod_store(
        node_facts(*POD_STORE_POOLS, daemons=[running_gateway_pods()], config=GATEWAY_OPTIONS)
    )
    assert (plan.changes, plan.blocked, plan.notices) == ((), (), ())


def test_a_store_whose_gateways_have_not_started_is_not_ready():
    plan = plan_pod_store(
        node_facts(
            *POD_STORE_POOLS, daemons=[running_gateway_pods(seconds=-1.0)], config=GATEWAY_OPTIONS
        )
    )
    assert plan.changes == ()
    assert [(reason.code, reason.transient) for reason in plan.blocked] == [("GatewaysStart", True)]


@pytest.mark.parametrize(
    ("disabled", "old", "new"), [(False, "false", "true"), (True, "true", "false")]
)
def test_the_option_for_sync_in_the_mons_follows_the_manifest(disabled, old, new):
    spec = spec_with_gateway(disableMultisiteSyncTraffic=disabled)
    config = (*GATEWAY_OPTIONS[:-1], replace(GATEWAY_OPTIONS[-1], value=old))
    plan = plan_pod_store(
        node_facts(*POD_STORE_POOLS, daemons=[running_gateway_pods(spec)], config=config), spec
    )
    assert change_lines(plan) == ["update rgw.my.store.a: options rgw_run_sync_thread"]
    assert [setting["value"] for setting in plan.roles["rgw"]["rgw_settings"]] == [new]


def test_only_an_option_that_came_from_the_manifest_leaves_with_it():
    """The marker lists the options that we set. `debug_rgw` is not among them, so it stays."""
    more = (Setting(section=USER, name=name, value="9") for name in ("rgw_ours", "debug_rgw"))
    cluster_facts = node_facts(
        *POD_STORE_POOLS, daemons=[running_gateway_pods()], config=(*GATEWAY_OPTIONS, *more)
    )
    made = {f"GatewayOptions/{STORE_NAME}": f"{USER}/rgw_ours {USER}/rgw_run_sync_thread"}
    plan = plan_pod_store(replace(cluster_facts, cluster=replace(cluster_facts.cluster, made=made)))
    assert change_lines(plan) == ["update rgw.my.store.a: options rgw_ours (unset)"]
    (store,) = plan.roles["object_stores"]["object_stores_wanted"]
    assert store["gateway_options"] == [f"{USER}/{option.name}" for option in GATEWAY_OPTIONS]


def test_an_option_of_the_manifest_reaches_running_gateways_through_the_mons():
    spec = spec_with_gateway(rgwConfig={"rgw_max_concurrent_requests": "9"})
    plan = plan_pod_store(
        node_facts(*POD_STORE_POOLS, daemons=[running_gateway_pods()], config=GATEWAY_OPTIONS), spec
    )
    assert change_lines(plan) == ["update rgw.my.store.a: options rgw_max_concurrent_requests"]
    (setting,) = plan.roles["rgw"]["rgw_settings"]
    assert setting["value"] == "9"
    (host,) = plan.hosts.values()
    assert "replace_unready_pods" not in host["rgw_daemons"][0]["object"]["gateway"]


@pytest.mark.parametrize(
    "state", [{"not_serving": "1 of 2 pods are ready"}, {"running_seconds": -1.0}]
)
@pytest.mark.parametrize("options", [{}, {"rgw_enable_apis": "s3"}])
def test_a_corrected_or_removed_option_starts_failed_pods_again(state, options):
    gateway = replace(running_gateway_pods(), **state)
    config = (*GATEWAY_OPTIONS, Setting(section=USER, name="rgw_enable_apis", value="s33"))
    cluster_facts = node_facts(*POD_STORE_POOLS, daemons=[gateway], config=config)
    made = {f"GatewayOptions/{STORE_NAME}": f"{USER}/rgw_enable_apis"}
    cluster_facts = replace(cluster_facts, cluster=replace(cluster_facts.cluster, made=made))

    plan = plan_pod_store(cluster_facts, spec_with_gateway(rgwConfig=options))

    (line,) = change_lines(plan)
    assert line.endswith("; pods that are not ready start again")
    (host,) = plan.hosts.values()
    (entry,) = host["rgw_daemons"]
    assert entry["object"]["gateway"]["replace_unready_pods"]
    assert entry["record"] == gateway.config_hash


@pytest.mark.parametrize(
    ("spec", "name", "message"),
    [
        (spec_with_gateway(securePort=443), STORE_NAME, "sslCertificateRef"),
        (MINIMAL_STORE_SPEC, "my.store", "dots"),
        (
            spec_with_gateway(securePort=8080, sslCertificateRef="web"),
            STORE_NAME,
            "inside of the pod",
        ),
    ],
)
def test_what_kubernetes_could_never_serve_is_refused(spec, name, message):
    plan = plan_pod_store(node_facts(), spec, name)
    assert reason_codes(plan.blocked) == ["ObjectStoreImpossible"]
    assert message in plan.blocked[0].message
    assert plan.roles == {}


def test_a_store_with_a_certificate_alone_is_made():
    secure = {**MINIMAL_STORE_SPEC, "gateway": {"securePort": 443, "sslCertificateRef": "web"}}
    plan = plan_pod_store(node_facts(), secure)
    assert (plan.blocked, plan.notices) == ((), ())


def test_the_status_tells_how_to_reach_the_store():
    https_fields = {"securePort": 443, "sslCertificateRef": "web"}
    gateways = replace(facts.gateway_pods(STORE_NAME, http=80, https=443), ready_pods=2)
    status = OBJECT_STORE.status_fields(
        make_pod_store(spec_with_gateway(**https_fields)), node_facts(daemons=[gateways])
    )
    assert status["info"] == {
        "endpoint": "http://rook-ceph-rgw-my-store.rook-ceph.svc:80",
        "secureEndpoint": "https://rook-ceph-rgw-my-store.rook-ceph.svc:443",
    }
    assert status["replicas"] == 2
    assert status["selector"] == (
        "app=rook-ceph-rgw,ceph_daemon_id=my-store,rgw=my-store,rook_cluster=rook-ceph,"
        "rook_object_store=my-store"
    )
    hosting = {"advertiseEndpoint": {"dnsName": "s3.example.com", "port": 443, "useTls": True}}
    status = OBJECT_STORE.status_fields(
        make_pod_store({**MINIMAL_STORE_SPEC, "hosting": hosting}), node_facts(daemons=[gateways])
    )
    assert status["info"]["secureEndpoint"] == "https://s3.example.com:443"


def test_the_status_of_an_external_store_names_its_gateways():
    endpoints = ({"ip": "192.0.2.7"}, {"hostname": "s3.example.com"})
    store = make_pod_store({"gateway": {"port": 80, "externalRgwEndpoints": endpoints}})
    status = OBJECT_STORE.status_fields(store, node_facts())
    assert status["endpoints"]["insecure"] == ["http://192.0.2.7:80", "http://s3.example.com:80"]
    assert status["info"] == {"endpoint": "http://192.0.2.7:80"}
    assert (status["replicas"], OBJECT_STORE.is_external(store.spec)) == (0, True)


def deletion_entries(cluster_facts, **more):
    """Return the role's entries for deleting the store, given these facts."""
    plan = removal.plan(make_pod_store({**MINIMAL_STORE_SPEC, **more}), cluster_facts)
    return plan.roles.get("object_stores", {}).get("object_stores_removed", [])


def test_a_deleted_store_goes_with_its_pools_its_gateways_and_their_options():
    (entry,) = deletion_entries(node_facts(*POD_STORE_POOLS, users=[USER], config=GATEWAY_OPTIONS))
    assert entry["pools"] == zone_pools.pool_names(STORE_NAME)
    assert entry["gateways"] == [{"id": GATEWAY_ID}]
    assert [setting["section"] for setting in entry["settings"]] == [USER] * 4
    assert deletion_entries(node_facts()) == []


def test_a_store_whose_buckets_may_be_elsewhere_stays():
    """The store names a zone that we did not create."""
    cluster_facts = node_facts(users=[USER])
    cluster_facts = replace(cluster_facts, cluster=replace(cluster_facts.cluster, made={}))
    plan = removal.plan(
        make_pod_store({**MINIMAL_STORE_SPEC, "zone": {"name": "here"}}), cluster_facts
    )
    assert (plan.changes, reason_codes(plan.blocked)) == ((), ["ObjectStoreNotBuilt"])


def test_rooks_store_on_shared_pools_is_searched_for_buckets_before_its_gateways_go():
    cluster_facts = node_facts(users=[USER])
    cluster_facts = replace(cluster_facts, cluster=replace(cluster_facts.cluster, made={}))
    shared = {"sharedPools": {"metadataPoolName": "meta", "dataPoolName": "data"}}
    assert removal.plan(make_pod_store(shared), cluster_facts).checks["object_stores"] == {
        "object_stores_removed": [{"name": STORE_NAME, "shared_pool": "meta"}]
    }


def test_pools_stay_if_the_manifest_wants_it_or_does_not_describe_them():
    existing_store = node_facts(*POD_STORE_POOLS, users=[USER])
    assert deletion_entries(existing_store, preservePoolsOnDelete=True)[0]["pools"] == []
    assert deletion_entries(existing_store, metadataPool={}, dataPool={})[0]["pools"] == []
    assert deletion_entries(node_facts(*POD_STORE_POOLS), preservePoolsOnDelete=True) == []


def test_nothing_is_taken_for_gone_while_ceph_does_not_answer():
    without_answer = replace(node_facts(), cluster=None)
    assert reason_codes(removal.plan(make_pod_store(), without_answer).blocked) == ["PoolsUnknown"]


def test_gateways_of_an_older_version_restart_only_for_a_renewed_certificate():
    """The first plan only stores the certificate's digest. Another digest then restarts them."""
    secure = spec_with_gateway(securePort=443, sslCertificateRef="web")

    def plan(digest, intents):
        cluster_facts = node_facts(
            *POD_STORE_POOLS, daemons=[running_gateway_pods(secure)], config=GATEWAY_OPTIONS
        )
        secrets = {"web": {"tls.crt": digest, "tls.key": "k"}}
        cluster_facts = facts.with_changes(
            cluster_facts,
            *(replace(host, secrets=secrets) for host in cluster_facts.hosts.values()),
        )
        return plan_pod_store(
            replace(cluster_facts, cluster=replace(cluster_facts.cluster, intents=intents)), secure
        )

    first = plan("old", {})
    assert ([change.action for change in first.changes], first.hosts) == (["set"], {})
    (stored_intents,) = first.roles["intents"]["intents_stored"]
    assert plan("old", stored_intents).changes == ()
    assert plan("new", stored_intents).hosts
