"""Connects to an external Ceph cluster and reports its state. It never deploys anything.

The mons' addresses and a key come from a Secret and a ConfigMap, which Rook's import script makes.
The key may belong to a restricted Ceph user such as client.healthchecker.
"""

from collections.abc import Callable

from orchestrator import status
from orchestrator.ansible.results import facts as fact_results
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.next_pass import RESYNC_SECONDS, Ending, PassResult
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.spec import CephCluster
from orchestrator.shared.well_known import MON_ENDPOINTS, MON_SECRET, OPERATOR_CREDENTIALS
from orchestrator.status.condition_times import Condition
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.connection import CONFIG_MAP, SECRET, Connection, Kind

UNANSWERED = (
    "the external Ceph cluster does not answer: Secret rook-ceph-mon must hold fsid, ceph-username "
    "and ceph-secret (or Secret rook-ceph-operator-creds userID and userKey), ConfigMap "
    "rook-ceph-mon-endpoints the mons, and these must be reachable"
)

IMPORTED: tuple[tuple[Kind, str], ...] = (
    (CONFIG_MAP, MON_ENDPOINTS),
    (CONFIG_MAP, "rook-config-override"),
    (SECRET, MON_SECRET),
    (SECRET, OPERATOR_CREDENTIALS),
    (SECRET, "rook-csi-rbd-provisioner"),
    (SECRET, "rook-csi-rbd-node"),
    (SECRET, "rook-csi-cephfs-provisioner"),
    (SECRET, "rook-csi-cephfs-node"),
    (SECRET, "rook-ceph-config"),
    (SECRET, "ceph-orchestrator-records"),
)
"""The Secrets and ConfigMaps that are imported for an external cluster.

As in Rook, they are deleted together with the CephCluster.
"""

SetCondition = Callable[[Condition], None]


def connect_and_report(
    managed: ManagedCluster, cluster: CephCluster, set_condition: SetCondition
) -> tuple[PassResult, Cluster | None]:
    """Ask the external cluster for its state, and write the status of the CephCluster.

    Returns the result of the reconcile pass, and the cluster's state. The state is None if
    the cluster didn't answer.
    """
    if managed.statuses.get(managed.key).get("phase") != "Connected":
        set_condition(status.connecting_condition())
    ceph_state, why = _query_cluster(managed)
    if ceph_state is None:
        set_condition(status.unreachable_condition(why))
        return PassResult(ending=Ending.FAILED, backoff=True, text=why), None
    now = managed.dependencies.now()
    facts = Facts(hosts={}, cluster=ceph_state)
    managed.statuses.change(
        managed.key,
        lambda before: status.build_status(
            cluster, facts, status.connected_condition(), before, now
        ),
    )
    return PassResult(ending=Ending.CONVERGED, requeue_after=RESYNC_SECONDS), ceph_state


def delete_imported_objects(connection: Connection, managed: ManagedCluster) -> None:
    """Delete the Secrets and ConfigMaps with the addresses and keys of the external cluster.

    The external cluster itself isn't changed.
    """
    managed.dependencies.identities.forget(managed.key)
    for kind, name in IMPORTED:
        connection.delete(kind, managed.key.namespace, name)


def _query_cluster(managed: ManagedCluster) -> tuple[Cluster | None, str]:
    try:
        raw = managed.health()
    except (StoreError, OSError, ValueError) as error:
        return None, f"{UNANSWERED} ({error})"
    ceph_state = fact_results.parse_cluster(raw) if raw else None
    return ceph_state, "" if ceph_state else UNANSWERED
