"""Test the gateways of an object store in Kubernetes, and their related objects.

`SUPPORTING_OBJECTS` is the annotation that lists the other objects that a Deployment's daemon
needs. `awkward.PRINTABLE` has strings that are hard to quote.
"""

import re

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    desired as kubernetes_desired,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    rgw as kubernetes_rgw,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    renewal,
)

from orchestrator.kinds.object_stores.rgw import options
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model.names import ObjectKey
from tests import awkward

CLUSTER = kubernetes_cluster.Cluster(
    name="my-cluster",
    namespace="rook-ceph",
    uid="u-1",
    spec={"cephVersion": {"image": "ceph"}, "logCollector": {"enabled": True}},
)


def rgw_description(settings=None, pods=None, **gateway):
    """Describe a store's RGW daemon: `settings` are Ceph options, `pods` are pod settings."""
    gateway_settings = {"instances": 2, "port": 80, "secure_port": 0, **gateway}
    owner = {"kind": "CephObjectStore", "name": "my-store", "uid": "u-7", "settings": pods or {}}
    return {
        "type": "rgw",
        "id": "my.store.a",
        "settings": settings or {},
        "object": {**owner, "gateway": gateway_settings},
    }


def rgw_deployment(daemon):
    """Return the daemon's Deployment."""
    builder = kubernetes_desired.Daemons(cluster=CLUSTER, fsid="f-1", node="node-1")
    return builder.deployment(daemon)


def rgw_pod_spec(daemon):
    return rgw_deployment(daemon)["spec"]["template"]["spec"]


def frontend_arguments(daemon):
    """Return the value of each `--rgw-frontends` argument of the daemon."""
    options = [
        argument
        for argument in rgw_pod_spec(daemon)["containers"][0]["args"]
        if "--rgw-frontends=" in argument
    ]
    return [option.partition("=")[2] for option in options]


def service_ports(daemon):
    """Return the port and the target port of the daemon's Service, by port name."""
    rgw_service = kubernetes_rgw.service(CLUSTER.for_daemon(daemon), daemon)
    return {
        port["name"]: (port["port"], port["targetPort"]) for port in rgw_service["spec"]["ports"]
    }


def test_all_gateways_of_a_store_are_replicas_of_one_deployment():
    deployment = rgw_deployment(rgw_description())
    assert deployment["metadata"]["name"] == "rook-ceph-rgw-my-store-a"
    assert deployment["metadata"]["ownerReferences"][0]["uid"] == "u-7"
    assert deployment["spec"]["replicas"] == 2
    names = deployment["metadata"]["annotations"][kubernetes_cluster.SUPPORTING_OBJECTS].split(",")
    assert names == [
        "Service/rook-ceph-rgw-my-store",
        "ConfigMap/rook-ceph-rgw-my-store-mime-types",
    ]


def test_only_the_service_has_the_port_of_the_manifest():
    assert (frontend_arguments(rgw_description()), service_ports(rgw_description())) == (
        ["beast port=8080"],
        {"http": (80, 8080)},
    )
    on_host = rgw_description(host_network=True)
    assert (frontend_arguments(on_host), service_ports(on_host)) == (
        ["beast port=80"],
        {"http": (80, 80)},
    )
    anti_affinity = rgw_pod_spec(on_host)["affinity"]["podAntiAffinity"]
    assert list(anti_affinity) == ["requiredDuringSchedulingIgnoredDuringExecution"]


def as_the_kubelet_expands(word):
    """Turn `$$` into `$`, and each `$(VARIABLE)` into the word "expanded"."""
    return re.sub(r"\$\$|\$\(\w+\)", lambda match: "$" if match[0] == "$$" else "expanded", word)


def test_the_kubelet_expands_nothing_in_an_option():
    for value in (*awkward.PRINTABLE, "$$(HOME)", "$$$", "a$"):
        (container,) = rgw_pod_spec(rgw_description({"rgw_odd": value}, path=f"/{value}"))[
            "containers"
        ]
        assert f"--rgw-odd={value}" in map(as_the_kubelet_expands, container["args"])
        probe = container["readinessProbe"]["exec"]["command"]
        assert f"/{value}" in map(as_the_kubelet_expands, probe)
    assert (
        "--rgw-odd=/$id"
        in rgw_pod_spec(rgw_description({"rgw_odd": "/$id"}))["containers"][0]["args"]
    )


def test_options_of_the_manifest_replace_ours():
    assert frontend_arguments(rgw_description({"rgw_frontends": "beast port=1"})) == [
        "beast port=1"
    ]


@pytest.mark.parametrize(
    ("data", "key", "files"),
    [
        (
            {"tls.crt": "Yw==", "tls.key": "aw=="},
            " ssl_private_key=/etc/ceph/private/rgw-key.pem",
            {"tls.crt": "rgw-cert.pem", "tls.key": "rgw-key.pem"},
        ),
        ({"cert": "Yw=="}, "", {"cert": "rgw-cert.pem"}),
    ],
)
def test_both_forms_of_a_certificate_are_served(data, key, files):
    daemon = rgw_description(port=0, secure_port=443, certificate="web")
    assert kubernetes_rgw.certificate_secret_name(daemon) == "web"
    with_certificate = kubernetes_rgw.with_certificate_type(daemon, {"data": data})
    start = "beast ssl_port=443 ssl_certificate=/etc/ceph/private/rgw-cert.pem"
    assert frontend_arguments(with_certificate) == [start + key]
    volumes = {volume["name"]: volume for volume in rgw_pod_spec(with_certificate)["volumes"]}
    items = volumes["rook-ceph-rgw-cert"]["secret"]["items"]
    assert {item["key"]: item["path"] for item in items} == files
    assert service_ports(with_certificate) == {"https": (443, 443)}


@pytest.mark.parametrize(
    ("secret", "state"), [(None, "is not there"), ({"data": {"tls.crt": "Yw=="}}, "lacks")]
)
def test_a_missing_certificate_is_named(secret, state):
    daemon = rgw_description(secure_port=443, certificate="web")
    with pytest.raises(HostError, match=rf"rgw\.my\.store\.a: the Secret web of .* {state}"):
        kubernetes_rgw.with_certificate_type(daemon, secret)


def test_probes_follow_the_manifest_and_never_restart_a_busy_gateway():
    probe = {"readinessProbe": {"probe": {"periodSeconds": 3}}, "startupProbe": {"disabled": True}}
    container = rgw_pod_spec(rgw_description(pods=probe))["containers"][0]
    assert [name for name in container if name.endswith("Probe")] == ["readinessProbe"]
    assert container["readinessProbe"]["periodSeconds"] == 3
    assert not any(
        name.endswith("Probe") for name in rgw_pod_spec(rgw_description(path=""))["containers"][0]
    )


def test_types_of_objects_are_told_by_their_names():
    """RGW gets a mime.types file, which maps file extensions to content types."""
    text = kubernetes_rgw.mime_types(CLUSTER.for_daemon(rgw_description()))["data"]["mime.types"]
    assert any(line.startswith("text/html ") and "html" in line for line in text.splitlines())


def test_a_flag_that_ceph_cannot_parse_hides_none_of_our_own():
    details = {"KMS_PROVIDER": "vault", "VAULT_ADDR": "https://v", "VAULT_SECRET_ENGINE": "transit"}
    vault = {"connectionDetails": details, "tokenSecretName": "token"}
    spec = {
        "gateway": {"port": 80, "opsLogSidecar": {}, "disableMultisiteSyncTraffic": True},
        "hosting": {"dnsNames": ("s3.example.com",)},
        "protocols": {"enableAPIs": ("s3",)},
        "security": {"kms": vault, "s3": vault},
    }
    key = ObjectKey("CephObjectStore", "rook-ceph", "my-store")
    own = options.command_line_options(key, ObjectStoreSpec.model_validate(spec))
    daemon = rgw_description({"debug_rgw": "x", "rgw_max_chunk_size": "4 MB", **own})

    flags = rgw_pod_spec(daemon)["containers"][0]["args"]

    assert "rgw_crypt_sse_s3_backend" in own
    assert flags[-2:] == ["--debug-rgw=x", "--rgw-max-chunk-size=4 MB"]


def test_gateways_with_the_flags_in_the_order_of_their_names_do_not_restart(monkeypatch):
    daemon = rgw_description({"debug_rgw": "5", "rgw_zone": "z", "rgw_zonegroup": "g"})
    wanted = rgw_deployment(daemon)
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(kubernetes_rgw, "_rank", lambda _option: 0)
        live = rgw_deployment(daemon)
    flags = live["spec"]["template"]["spec"]["containers"][0]["args"]

    assert live != wanted
    assert kubernetes_rgw.in_order_of_names(flags) == flags  # so the hash of an adoption holds
    assert renewal.pod_hash(live) == renewal.pod_hash(wanted)
