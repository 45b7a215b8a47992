"""Test the Deployment, Service and ConfigMap of an NFS server."""

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster,
    desired,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import nfs
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    renewal,
)

CLUSTER = cluster.Cluster(name="c", namespace="rook-ceph", spec={"cephVersion": {"image": "ceph"}})
DAEMONS = desired.Daemons(cluster=CLUSTER, fsid="f", node="n")
SECRET = {"volumeSource": {"secret": {"secretName": "s"}}}


def server(settings=None, **values):
    """Describe an NFS daemon. `settings` are pod settings, and `values` are server settings."""
    server_settings = {"port": 2049, "log_level": "NIV_INFO", **values}
    owner = {
        "kind": "CephNFS",
        "name": "my-nfs",
        "uid": "u",
        "settings": settings,
        "server": server_settings,
    }
    return {"type": "nfs", "id": "my-nfs.a", "object": owner}


def server_pod_spec(**values):
    """Return the pod spec of the server with these settings."""
    return DAEMONS.deployment(server(**values))["spec"]["template"]["spec"]


def mount_paths(container):
    """Return the container's mount paths."""
    return {mount["mountPath"] for mount in container["volumeMounts"]}


def test_names_and_selector_are_rooks():
    deployment = DAEMONS.deployment(server())
    other_objects = DAEMONS.supporting_objects(server())

    assert {resource["metadata"]["name"] for resource in (deployment, *other_objects)} == {
        "rook-ceph-nfs-my-nfs-a"
    }
    assert deployment["spec"]["selector"]["matchLabels"] == {
        "app": "rook-ceph-nfs",
        "ceph_daemon_id": "my-nfs-a",
        "ceph_nfs": "my-nfs",
        "instance": "a",
        "nfs": "my-nfs-a",
        "rook_cluster": "rook-ceph",
    }
    assert [container["name"] for container in server_pod_spec()["containers"]] == [
        "nfs-ganesha",
        "dbus-daemon",
    ]
    assert server_pod_spec()["hostname"] == "rook-ceph-my-nfs"


def test_another_port_on_the_hosts_network_is_used_everywhere():
    """The probe has the port as an RPC universal address: ".8.2" is 8 * 256 + 2 = 2050."""
    service, config = DAEMONS.supporting_objects(server(port=2050, host_network=True))
    ganesha = server_pod_spec(port=2050)["containers"][0]

    assert (service["spec"]["clusterIP"], service["spec"]["ports"][0]["port"]) == ("None", 2050)
    assert "NFS_Port = 2050;" in config["data"]["config"]
    assert "127.0.0.1.8.2" in ganesha["livenessProbe"]["exec"]["command"]


def test_only_ganesha_and_dbus_get_the_servers_image():
    pod_spec = server_pod_spec(image="ganesha", settings={"livenessProbe": {"disabled": True}})

    assert [container["image"] for container in pod_spec["initContainers"]] == ["ceph"]
    assert [container["image"] for container in pod_spec["containers"]] == ["ganesha", "ganesha"]
    assert "livenessProbe" not in pod_spec["containers"][0]


def test_only_an_image_other_than_cephs_is_the_servers_own():
    images = [nfs.own_image(server_pod_spec(image=image)) for image in ("", "ceph", "ganesha")]

    assert images == ["", "", "ganesha"]


def test_sssd_and_ganesha_share_sockets_and_kerberos():
    additional_files = [{"subPath": "certs", **SECRET}]
    sidecar = {
        "image": "sssd",
        "sssdConfigFile": SECRET,
        "additionalFiles": additional_files,
        "debugLevel": 6,
    }
    pod_spec = server_pod_spec(
        security={"kerberos": {"keytabFile": SECRET}, "sssd": {"sidecar": sidecar}}
    )
    ganesha, _, sssd = pod_spec["containers"]

    assert mount_paths(ganesha) & mount_paths(sssd) == {
        "/etc/krb5.conf",
        "/etc/krb5.conf.rook/",
        "/etc/krb5.keytab",
        "/var/lib/sss/mc",
        "/var/lib/sss/pipes",
    }
    assert mount_paths(sssd) - mount_paths(ganesha) == {
        "/etc/sssd/sssd.conf",
        "/etc/sssd/rook-additional/certs",
    }
    assert "/etc/nsswitch.conf" in mount_paths(ganesha)
    assert sssd["args"][-1] == "--debug-level=6"
    containers = (*pod_spec["initContainers"], *pod_spec["containers"])
    mounted = {mount["name"] for container in containers for mount in container["volumeMounts"]}
    assert sorted(mounted) == sorted(volume["name"] for volume in pod_spec["volumes"])


def test_another_domain_or_principal_needs_a_new_pod():
    def hashed(domain, principal):
        security = {"kerberos": {"domainName": domain}}
        return renewal.pod_hash(DAEMONS.deployment(server(security=security, principal=principal)))

    assert len({hashed("a", "nfs"), hashed("b", "nfs"), hashed("a", "host")}) == 3
