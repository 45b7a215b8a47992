"""Manifests in the shapes that Rook's users have.

The `STORED_` objects come from fakes/rook_stored.yaml.
"""

from pathlib import Path
from typing import Any

import yaml

from tests import guides

FAKES = Path(__file__).parent / "fakes"
DISK = {"name": "/dev/disk/by-id/lab-disk-a"}
ZONE = "topology.kubernetes.io/zone"
USUAL_SPEC_FIELDS = {
    "dashboard": {"enabled": True, "ssl": True},
    "disruptionManagement": {"managePodBudgets": True},
    "priorityClassNames": {"all": "system-node-critical"},
}
STORED_CLUSTER, *STORED_CHILDREN = sorted(
    yaml.safe_load_all((FAKES / "rook_stored.yaml").read_text()),
    key=lambda stored: stored["kind"] != "CephCluster",
)


def clusters_by_shape() -> dict[str, dict[str, Any]]:
    """Return a CephCluster of each shape, by the shape's name."""
    specs = yaml.safe_load((FAKES / "rook_styles.yaml").read_text())
    return {
        **{name: {**STORED_CLUSTER, "spec": spec} for name, spec in specs.items()},
        "stored": STORED_CLUSTER,
        "stretched": _stretched_cluster(),
        "local-claims": on_claims(portable=False),
        "portable-claims": on_claims(portable=True),
    }


def completed_for_lab(cluster: dict[str, Any], own_example: Path) -> dict[str, Any]:
    """Return the cluster with its missing spec fields taken from one of our own examples.

    These fields are the options that a cluster on one small machine needs. The image is always the
    example's, because the lab's nodes have no other.
    """
    our_spec = yaml.safe_load(own_example.read_text())["spec"]
    cluster_spec = {name: value for name, value in cluster["spec"].items() if name != "cephVersion"}
    return {**cluster, "spec": our_spec | cluster_spec}


def on_claims(*, portable: bool) -> dict[str, Any]:
    """Return the guide's cluster on claims. Portable OSDs are prepared in different zones."""
    cluster = guides.manifests_in_page("osds-on-pvcs.md")[0]
    cluster["spec"] |= USUAL_SPEC_FIELDS
    if portable:
        spread = {
            "maxSkew": 1,
            "topologyKey": ZONE,
            "whenUnsatisfiable": "DoNotSchedule",
            "labelSelector": {"matchLabels": {"app": "rook-ceph-osd-prepare"}},
        }
        (device_set,) = cluster["spec"]["storage"]["storageClassDeviceSets"]
        device_set["portable"] = True
        device_set["preparePlacement"] = {"topologySpreadConstraints": [spread]}
    return cluster


def _stretched_cluster() -> dict[str, Any]:
    """Return the guide's stretch cluster. Its tiebreaker may run on a control plane's node."""
    cluster = guides.manifests_in_page("stretch.md")[0]
    toleration = {"key": "node-role.kubernetes.io/control-plane", "operator": "Exists"}
    cluster["spec"] |= {
        **USUAL_SPEC_FIELDS,
        "placement": {"arbiter": {"tolerations": [toleration]}},
    }
    return cluster


def stretch_manifests(own_example: Path) -> list[dict[str, Any]]:
    """Return a stretch cluster for a lab, the mgr's pool, and the pool `images`."""
    cluster = _stretched_cluster()
    images = guides.manifests_in_page("stretch.md")[1]
    cluster["spec"]["storage"]["devices"] = [DISK]  # `useAllDevices` takes no loop device
    copies = {"size": 4, "replicasPerFailureDomain": 2, "subFailureDomain": "host"}
    mgr_pool = {
        **images,
        "metadata": {**images["metadata"], "name": "builtin-mgr"},
        "spec": {"name": ".mgr", "failureDomain": "zone", "replicated": copies},
    }
    return [completed_for_lab(cluster, own_example), mgr_pool, images]
