"""Test the Deployment, Service and ConfigMap of an NFS server."""

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster,
    desired,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    renewal,
)

CLUSTER = cluster.Cluster(name="c", namespace="rook-ceph", spec={"cephVersion": {"image": "ceph"}})
DAEMONS = desired.Daemons(cluster=CLUSTER, fsid="f", node="n")
SECRET = {"volumeSource": {"secret": {"secretName": "s"}}}


def server(settings=None, **values):
    own = {"port": 2049, "log_level": "NIV_INFO", **values}
    owner = {"kind": "CephNFS", "name": "my-nfs", "uid": "u", "settings": settings, "server": own}
    return {"type": "nfs", "id": "my-nfs.a", "object": owner}


def pod(**values):
    return DAEMONS.deployment(server(**values))["spec"]["template"]["spec"]


def paths(container):
    return {one["mountPath"] for one in container["volumeMounts"]}


def test_names_and_selector_are_rooks():
    built = DAEMONS.deployment(server())
    beside = DAEMONS.beside(server())

    assert {one["metadata"]["name"] for one in (built, *beside)} == {"rook-ceph-nfs-my-nfs-a"}
    assert built["spec"]["selector"]["matchLabels"] == {
        "app": "rook-ceph-nfs",
        "ceph_daemon_id": "my-nfs-a",
        "ceph_nfs": "my-nfs",
        "instance": "a",
        "nfs": "my-nfs-a",
        "rook_cluster": "rook-ceph",
    }
    assert [one["name"] for one in pod()["containers"]] == ["nfs-ganesha", "dbus-daemon"]
    assert pod()["hostname"] == "rook-ceph-my-nfs"


def test_another_port_on_the_hosts_network_is_used_everywhere():
    service, config = DAEMONS.beside(server(port=2050, host_network=True))
    ganesha = pod(port=2050)["containers"][0]

    assert (service["spec"]["clusterIP"], service["spec"]["ports"][0]["port"]) == ("None", 2050)
    assert "NFS_Port = 2050;" in config["data"]["config"]
    assert "127.0.0.1.8.2" in ganesha["livenessProbe"]["exec"]["command"]


def test_only_ganesha_and_dbus_get_the_servers_image():
    built = pod(image="ganesha", settings={"livenessProbe": {"disabled": True}})

    assert [one["image"] for one in built["initContainers"]] == ["ceph"]
    assert [one["image"] for one in built["containers"]] == ["ganesha", "ganesha"]
    assert "livenessProbe" not in built["containers"][0]


def test_sssd_and_ganesha_share_sockets_and_kerberos():
    more = [{"subPath": "certs", **SECRET}]
    sidecar = {"image": "sssd", "sssdConfigFile": SECRET, "additionalFiles": more, "debugLevel": 6}
    built = pod(security={"kerberos": {"keytabFile": SECRET}, "sssd": {"sidecar": sidecar}})
    ganesha, _, sssd = built["containers"]

    assert paths(ganesha) & paths(sssd) == {
        "/etc/krb5.conf",
        "/etc/krb5.conf.rook/",
        "/etc/krb5.keytab",
        "/var/lib/sss/mc",
        "/var/lib/sss/pipes",
    }
    assert paths(sssd) - paths(ganesha) == {
        "/etc/sssd/sssd.conf",
        "/etc/sssd/rook-additional/certs",
    }
    assert "/etc/nsswitch.conf" in paths(ganesha)
    assert sssd["args"][-1] == "--debug-level=6"
    containers = (*built["initContainers"], *built["containers"])
    mounted = {mount["name"] for one in containers for mount in one["volumeMounts"]}
    assert sorted(mounted) == sorted(one["name"] for one in built["volumes"])


def test_another_domain_or_principal_needs_a_new_pod():
    def hashed(domain, principal):
        security = {"kerberos": {"domainName": domain}}
        return renewal.pod_hash(DAEMONS.deployment(server(security=security, principal=principal)))

    assert len({hashed("a", "nfs"), hashed("b", "nfs"), hashed("a", "host")}) == 3
