"""The situations in which the fields act that a new or a healthy cluster does not use.

A situation has the rest of the spec that such a field needs, and an observer. The observer gets the
manifest, its kind and the platform, and returns what the product makes of them.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from unittest import mock

from orchestrator.controller.background import health_intervals
from orchestrator.kinds import states
from orchestrator.kinds.object_stores import reported, zone_pools
from orchestrator.model import facts as model
from orchestrator.model.facts import AuthEntity, DaemonType, Service, Taint
from orchestrator.model.plan import HostStep
from orchestrator.model.platform import Platform
from orchestrator.planning.services import host_services
from orchestrator.planning.users import csi_users
from orchestrator.reconcile import planner
from orchestrator.stores.kubernetes import external_metrics
from tests.fakes import facts
from tests.properties.foreign_text import journey, scenes
from tests.simulation import lives
from tests.simulation.life import Simulation
from tests.simulation.on_nodes import SimulationOnNodes
from tests.unit.planning.osds import test_claim_keys, test_claim_steps

_TENTACLE = {"ceph version 20.2.4 (0) tentacle (stable)": 1}


def merged(old, new):
    if isinstance(old, Mapping) and isinstance(new, Mapping):
        return {**old, **{key: merged(old.get(key), value) for key, value in new.items()}}
    return new


def parsed(document, kind, platform, others=()):
    """Return the objects. `others` are manifests that replace or join the usual neighbours."""
    if kind == scenes.CLUSTER:
        return journey.parser_of(platform)(document, list(others), journey.Trace())
    listed = (document, *scenes.supporting_manifests(kind), *others)
    by_name = {(raw["kind"], raw["metadata"]["name"]): raw for raw in listed}
    return journey.parse_resources(list(by_name.values()), platform)


def planned(*edits, others=(), deleting=False, empty=False, traced=()):
    """Return an observer of one plan, for the usual facts after these edits.

    For steps of the type `traced`, what the modules send to Kubernetes belongs to the outcome.
    """

    def observe(document, kind, platform):
        objects = parsed(document, kind, platform, others)
        objects = replace(objects, cluster=replace(objects.cluster, deleting=deleting))
        scene, mode = list(journey.scenes_of(kind, platform))[0 if empty else -1]
        for edit in edits:
            scene = edit(scene)
        plan, trace = planner.plan(objects, scene, planner.Memory(mode=mode)), journey.Trace()
        for step in (step for step in plan.steps if isinstance(step, traced)):
            journey.trace_step(step, scene, document, "", trace)
        return plan, journey.pods_and_services(trace), list(_statuses(objects, plan, scene))

    return observe


def _statuses(objects, plan, scene):
    for child in objects.children:
        if own_plan := plan.resources.get(child.key):
            kind = scenes.KINDS_BY_NAME[child.key.kind]
            yield states.compute_after_run(kind, child, own_plan, scene, ())


def simulated(before, after="run"):
    """Return an observer of a simulated life, in which the manifest changes between the events."""

    def observe(document, _kind, platform):
        model_of_life = SimulationOnNodes if platform is Platform.KUBERNETES else Simulation
        with mock.patch.object(lives.maps, "CrushMap", lives.Crush):
            life = model_of_life(4, 3, 3, gently=False)
            life.play(lives.parse_events(before))
            usual = scenes.SPECS[scenes.CLUSTER]
            own = {key: value for key, value in document["spec"].items() if value != usual.get(key)}
            life.spec = merged(life.spec, own)
            life.ceph.acts.clear()
            plan = life.workstation().plan()[0]
            try:
                life.play(lives.parse_events(after))
            except AssertionError as harm:  # some fields exist to accept that
                return str(harm)
        return plan, life.ceph.acts, getattr(life.ceph, "budgets", None)

    return observe


def _published_addresses(document, kind, platform):
    store = parsed(document, kind, platform).children[0]
    return reported.endpoints(store)


def _watched_cluster(document, kind, _platform):
    """Return the namespace of the cluster whose passes the operator gives this object to."""
    return scenes.KINDS_BY_NAME[kind].cluster_namespace(document, None)


def of_operator(function):
    """Return an observer of what a loop of the operator computes from the CephCluster."""
    return lambda *manifest: function(parsed(*manifest).cluster)


def in_ceph(**values):
    return lambda scene: replace(scene, cluster=replace(scene.cluster, **values))


def on_each_host(**values):
    return lambda scene: facts.with_changes(
        scene, *(replace(host, **values) for host in scene.hosts.values())
    )


def with_users(*names):
    users = (AuthEntity(entity=name, caps={}, key_type="aes") for name in ("client.admin", *names))
    return in_ceph(
        auth=tuple(users), ciphers=("aes",), versions={"overall": _TENTACLE, "mon": _TENTACLE}
    )


def with_secret(name, *keys):
    return on_each_host(secrets={name: {key: f"sha256:{key}" for key in keys}})


def resource(kind, name, *, namespace=scenes.NAMESPACE, **spec):
    document = journey.with_harmless_word(scenes.valid_manifest(kind, name))
    return merged(document, {"metadata": {"namespace": namespace}, "spec": spec})


def _with_two_osds_on_each_host(scene):
    osds = scene.cluster.osds
    more = (replace(osd, id=osd.id + 3, uuid=facts.osd_uuid(osd.id + 3)) for osd in osds)
    return in_ceph(osds=(*osds, *more))(scene)


def _with_pools_of_another_rule(scene):
    """The usual pools exist, and are spread over OSDs, though the manifests say hosts."""
    names = ("odd", "odd-metadata", "odd-data0", "odd.rgw.meta")
    rules = (model.CrushRule(name=name, root="default", failure_domain="osd") for name in names)
    pools = (model.Pool(id=9, name=name, rule=name) for name in names)
    return in_ceph(crush_rules=tuple(rules), pools=(*scene.cluster.pools, *pools))(scene)


def _with_foreign_disk(scene):
    host = scene.hosts["store-a"]
    disk = facts.osd_disk("sdz", 7, facts.FOREIGN_FSID)
    return facts.with_changes(scene, replace(host, devices=(*host.devices, disk)))


def _with_another_store(scene):
    return facts.with_daemon_fields(scene, "store-a", DaemonType.OSD, objectstore="bluestore-rdr")


def _with_deleted_node(scene):
    gone, host = scene.hosts["store-c"], scene.hosts["store-a"]
    stranded = tuple(daemon for daemon in gone.daemons if daemon.type is DaemonType.OSD)
    hosts = facts.hosts_by_name(replace(host, stranded=stranded), scene.hosts["store-b"])
    osds = tuple(replace(osd, up=osd.id != 2, in_=osd.id != 2) for osd in scene.cluster.osds)
    return in_ceph(osds=osds, safe_to_destroy=(2,))(replace(scene, hosts=hosts))


def _with_foreign_mon(scene):
    mon = model.MonMember(name="some", rank=3, addrs=facts.addrs("192.0.2.77"))
    return in_ceph(mons=(*scene.cluster.mons, mon), quorum_names=("a", "b", "c", "some"))(scene)


def _in_three_zones(scene):
    label = "topology.kubernetes.io/zone"
    hosts = (replace(host, labels={label: host.name[-1]}) for host in scene.hosts.values())
    places = {host: {"root": "default", "zone": host[-1]} for host in ("store-a", "store-b")}
    return in_ceph(crush_hosts=places, pools=())(facts.with_changes(scene, *hosts))


def _with_gateways(scene):
    pools = (model.Pool(id=9, name=name, rule=name) for name in zone_pools.pool_names("odd"))
    scene = in_ceph(pools=(*scene.cluster.pools, *pools))(scene)
    return facts.with_extra_daemons(scene, facts.gateway_pods("odd"))


def _one_host(scene):
    return replace(scene, hosts=facts.hosts_by_name(scene.hosts["store-a"]))


@dataclass(frozen=True)
class Situation:
    """`values` are the two values to compare, if any two would not do."""

    observe: Callable
    spec: Mapping = field(default_factory=dict)
    values: tuple = ()


_SERVICES = on_each_host(
    services=tuple(
        Service(name=name, installed=True) for name in host_services._SETTINGS_BY_SERVICE
    ),
    mgr_modules=("dashboard", "prometheus"),
)
_NEW_KEYS = {"keyRotationPolicy": "KeyGeneration", "keyGeneration": 2}
_CSI_USERS = with_users(*(f"{name}{end}" for name in csi_users.ENTITIES for end in ("", ".1")))
_HTTPS = {"gateway": {"port": 80, "securePort": 443, "sslCertificateRef": "some"}}
_MIRRORED = {"mirroring": {"enabled": True, "mode": "image"}}
_MODULES = ("mirroring", "snap_schedule")
_MIRRORING_MODULES = (
    on_each_host(mgr_modules=_MODULES),
    in_ceph(mgr_modules=model.MgrModules(enabled=_MODULES)),
)
_CORDON = (Taint(key="node.kubernetes.io/unschedulable", effect="NoSchedule"),)
_NEW_DISK = (facts.disk("sdc"),)
_NEVER_HEALTHY = {"disruptionManagement": {"pgHealthyRegex": "^never"}}
_ABSENT = {"name": "absent", "key": "some"}
_DESTROY = {"cleanupPolicy": {"confirmation": "yes-really-destroy-data"}}
_ONE_NODE = {
    "storage": {"useAllNodes": False, "nodes": [{"name": "store-a", "deviceFilter": "sd"}]}
}
_TENANT = {"namespace": "some2", "clusterNamespace": scenes.NAMESPACE}

SITUATIONS = {
    # A deletion, and other disks
    r"sanitizeDisks": Situation(planned(in_ceph(df={"pools": {}}), deleting=True), _DESTROY),
    r"allowUninstall": Situation(planned(in_ceph(df={"pools": {"a": 1}}), deleting=True), _DESTROY),
    r"wipeDevices": Situation(planned(_with_foreign_disk)),
    r"\.device(Path)?Filter": Situation(
        planned(empty=True), {"storage": {"useAllDevices": False}}, ("sdb", "sdc")
    ),
    r"nodes\[\]\.config": Situation(planned(empty=True), _ONE_NODE),
    r"allowDeviceClass": Situation(planned(), {"storage": {"config": {"deviceClass": "ssd"}}}),
    r"allowOsdCrush": Situation(
        planned(in_ceph(grown_osds=(model.GrownOsd(id=0, weight=1.0, size=2.0),)))
    ),
    r"storage\.migration": Situation(
        simulated(""), {"storage": {"config": {"encryptedDevice": "true"}}}
    ),
    r"updateStore": Situation(
        planned(_with_another_store), {"storage": {"store": {"type": "bluestore"}}}
    ),
    r"portable|tune\w*DeviceClass": Situation(
        planned(lambda _: test_claim_steps.facts_with_claims(test_claim_steps.USED_CLAIM)),
        {"storage": test_claim_steps.device_set_storage()},
    ),
    r"keyRotation\.schedule": Situation(
        planned(lambda _: test_claim_keys.facts_with_vault_osd()),
        {
            "storage": test_claim_steps.device_set_storage(encrypted=True),
            "security": test_claim_keys.ROTATED,
        },
        ("@daily", "@weekly"),
    ),
    # Too few hosts, and hosts that have failed
    r"mon\.allowMultiple": Situation(planned(_one_host, empty=True)),
    r"mgr\.allowMultiple": Situation(planned(_one_host, empty=True), {"mon": {"count": 1}}),
    r"onlyApplyOSD": Situation(
        planned(on_each_host(taints=_CORDON, devices=_NEW_DISK)),
        {"placement": {"all": {"tolerations": [{"operator": "Exists"}]}}},
    ),
    r"scheduleAlways": Situation(planned(on_each_host(taints=_CORDON, devices=_NEW_DISK))),
    r"removeOSDsIfOut": Situation(planned(_with_deleted_node)),
    r"externalMonIDs": Situation(planned(_with_foreign_mon)),
    r"stretchCluster\.subFailure": Situation(planned(_in_three_zones), values=("host", "osd")),
    r"daemonHealth\.mon\.disabled": Situation(simulated("host_fails:1", "run hours_pass run")),
    r"osdMaintenanceTimeout": Situation(
        simulated("", "drain_node:3 run hours_pass"), _NEVER_HEALTHY, (1, 600)
    ),
    r"pgHealthCheckTimeout": Situation(
        simulated("", "drain_node:3 uncordon hours_pass"), _NEVER_HEALTHY, (1, 600)
    ),
    # Upgrades and restarts
    r"allowUnsupported": Situation(
        planned(
            in_ceph(versions={"overall": {"ceph version 22.2.0 (0) v (stable)": 1}}),
            on_each_host(ceph_version="22.2.0"),
        ),
        {"cephVersion": {"image": "quay.io/ceph/ceph:v22.2.0"}},
    ),
    r"skipUpgradeChecks|continueUpgrade": Situation(
        simulated("host_fails:3 edit_osds"), {"waitTimeoutForHealthyOSDInMinutes": 1}
    ),
    r"waitTimeout": Situation(
        simulated("host_fails:3 edit_osds"),
        {"continueUpgradeAfterChecksEvenIfNotHealthy": True},
        (1, 600),
    ),
    r"pgHealthyRegex": Situation(
        simulated("edit_osds"), {"upgradeOSDRequiresHealthyPGs": True}, ("^active", "^never")
    ),
    r"RequiresHealthyPGs": Situation(simulated("edit_osds"), _NEVER_HEALTHY),
    r"osdMaxUpdates": Situation(simulated("edit_osds")),
    # The other services, and the loops of the operator
    r"crashCollector|logCollector": Situation(
        planned(_SERVICES),
        {"crashCollector": {"disable": False}, "logCollector": {"enabled": True}},
    ),
    r"csi\.(cephfs|readAff)|monitoring\.(enabled|exporter)": Situation(
        planned(_SERVICES, traced=HostStep), {"monitoring": {"enabled": True}}
    ),
    r"SSLVerify": Situation(
        planned(empty=True),
        {"dashboard": {"enabled": True, "prometheusEndpoint": "https://a.example"}},
    ),
    r"daemonHealth": Situation(
        of_operator(lambda cluster: health_intervals.intervals(cluster.spec.health_check, {}))
    ),
    r"externalMgr": Situation(of_operator(lambda cluster: external_metrics.endpoints(cluster, ""))),
    # Keys
    r"allowedCiphers": Situation(
        planned(
            with_users(),
            others=[resource("CephClient", "a", security={"cephx": {"keyType": "aes256k"}})],
        )
    ),
    r"cephx\.csi": Situation(
        planned(_SERVICES, _CSI_USERS), {"security": {"cephx": {"csi": _NEW_KEYS}}}
    ),
    r"rbdMirrorPeer": Situation(
        planned(others=[resource("CephBlockPool", "images", **_MIRRORED)]),
        {"security": {"cephx": {"rbdMirrorPeer": _NEW_KEYS}}},
    ),
    r"CephClient .*cephx": Situation(
        planned(with_users("client.odd"), in_ceph(owned=model.Owned(clients=("client.odd",)))),
        {"security": {"cephx": _NEW_KEYS}},
    ),
    r"FromSecret.*optional": Situation(planned(with_secret("another"))),
    r"SecretRef\.optional": Situation(
        planned(),
        {
            "endpoint": {
                "kafka": {
                    "uri": "kafka://a",
                    "useSSL": True,
                    "userSecretRef": _ABSENT,
                    "passwordSecretRef": {"name": "some", "key": "some"},
                }
            }
        },
    ),
    # Pools and filesystems
    r"enableCrushUpdates": Situation(planned(_with_pools_of_another_rule)),
    r"subFailureDomain": Situation(planned(_with_two_osds_on_each_host), values=("osd", "rack")),
    r"RadosNamespace .*mirroring": Situation(
        planned(others=[resource("CephBlockPool", "images", **_MIRRORED)])
    ),
    r"spec\.mirroring": Situation(planned(*_MIRRORING_MODULES)),
    r"cacheMemoryLimit": Situation(
        planned(), {"metadataServer": {"resources": {"limits": {"memory": "8Gi"}}}}
    ),
    r"cacheMemoryRequest": Situation(
        planned(), {"metadataServer": {"resources": {"requests": {"memory": "8Gi"}}}}
    ),
    # Object stores
    r"pull\.endpoint": Situation(planned(with_secret("odd-keys", "access-key", "secret-key"))),
    r"keystone": Situation(
        planned(
            with_secret(
                "some", "OS_PROJECT_DOMAIN_NAME", "OS_PASSWORD", "OS_PROJECT_NAME", "OS_USERNAME"
            )
        )
    ),
    r"securePort|sslCertificateRef|security\.(ssl|cipher|tls)": Situation(planned(), _HTTPS),
    r"advertiseEndpoint": Situation(_published_addresses, _HTTPS),
    r"externalRgwEndpoints": Situation(
        planned(with_secret("rgw-admin-ops-user", "accessKey", "secretKey"))
    ),
    r"allowUsersInNamespaces": Situation(
        planned(
            _with_gateways, others=[resource("CephObjectStoreUser", "a", store="odd", **_TENANT)]
        )
    ),
    r"clusterNamespace|objectStoreNamespace": Situation(_watched_cluster),
}
"""By a pattern for `KIND PLATFORM FIELD`. The first that matches counts."""
