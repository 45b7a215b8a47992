"""A cluster in Kubernetes as the modules see it, and Deployments of its daemons.

In the description of a daemon, `record` is the hash of its configuration.
"""

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    desired as kubernetes_desired,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    mgr as kubernetes_mgr,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    mon as kubernetes_mon,
)

FSID = "0a1b2c3d-1111-4222-8333-444455556666"


def parsed_cluster(**spec):
    """Return the parsed CephCluster with these fields of the spec."""
    raw = {
        "metadata": {"name": "my-cluster", "namespace": "rook-ceph", "uid": "u-1"},
        "spec": {
            "cephVersion": {"image": "quay.io/ceph/ceph:v20.2.4"},
            "dataDirHostPath": "/var/lib/rook",
            **spec,
        },
    }
    return kubernetes_cluster.parse(raw)


def mon_deployment(**spec):
    """Return the Deployment of mon.a."""
    daemon = {"type": "mon", "id": "a", "record": "r1"}
    return kubernetes_mon.deployment(parsed_cluster(**spec), daemon, FSID, "10.96.0.11", "node-1")


def pod_spec(deployment):
    """Return the pod spec of a Deployment."""
    return deployment["spec"]["template"]["spec"]


def osd_deployment(programs=(), **spec):
    """Return the Deployment of osd.3. `programs` has the text of further scripts by path."""
    known = kubernetes_desired.Daemons(
        cluster=parsed_cluster(**spec),
        fsid=FSID,
        node="node-1",
        conf={"osd": {"crush_location": "root=default host=node-1 rack=r1"}},
        programs={"/x/activate": "print()", **dict(programs)},
    )
    return known.deployment(
        {
            "type": "osd",
            "id": 3,
            "record": "r.1",
            "restart_on": "public=10.0.0.0/8",
            "before_start": [{"argv": ["/x/activate", "--id=3"], "creates": "/y"}],
            "about": {"uuid": "u-3", "path": "/dev/sdb", "device_class": "ssd"},
        }
    )


def core_deployments(**spec):
    """Return the Deployments of a mon, a mgr and an OSD."""
    mgr = {"type": "mgr", "id": "a"}
    return [
        mon_deployment(**spec),
        kubernetes_mgr.deployment(parsed_cluster(**spec), mgr, FSID, "node-1"),
        osd_deployment(**spec),
    ]


# Former names, until the last tests that use them are renamed.
cluster = parsed_cluster
mon = mon_deployment
osd = osd_deployment
pod = pod_spec
