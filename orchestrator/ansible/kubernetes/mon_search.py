"""Decides when and where to search for the mon data of other clusters, and runs that search.

`mon_folders.py` has the script that searches one node.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from orchestrator.ansible.kubernetes import disk_notes, jobs, mon_folders, reports
from orchestrator.ansible.kubernetes.api import Api
from orchestrator.ansible.kubernetes.disks import Disks
from orchestrator.ansible.kubernetes.nodes import Node
from orchestrator.model import confirmations
from orchestrator.model.formats.raw import Raw
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Outcome
from orchestrator.shared.well_known import MON_SECRET

MonData = Mapping[HostName, tuple[mon_folders.Folder, ...]]


def recorded_fsid(stored: Raw) -> str:
    """Return the fsid in a CephCluster's status. It is empty until the cluster was created."""
    return str(((stored.get("status") or {}).get("ceph") or {}).get("fsid") or "")


@dataclass(frozen=True, slots=True, kw_only=True)
class MonSearch:
    """Searches the nodes that get the first mons of a new cluster.

    - `disks`: runs the pods that search the nodes
    - `stored`: the CephCluster as the API server has it, with its status and annotations
    - `cluster`: the CephCluster with the operator's settings

    In the methods, `outcome` is the result of fact gathering.
    """

    api: Api
    disks: Disks
    stored: Raw
    cluster: Raw

    def run(self, all_nodes: Sequence[Node], outcome: Outcome) -> MonData:
        """Return the mon data on each node. A node is left out if its pod gave no answer."""
        return self._search(self._nodes_to_search(all_nodes, outcome))

    def add_foreign_mons(
        self, all_nodes: Sequence[Node], outcome: Outcome, earlier: MonData
    ) -> Outcome:
        """Return `outcome` with the mon data that other clusters have left on the nodes.

        If the result of an `earlier` search covers the same nodes, no new search runs.
        """
        names = self._nodes_to_search(all_nodes, outcome)
        if not names:
            return outcome
        mon_data = earlier if earlier.keys() == set(names) else self._search(names)
        secret = self.api.secret(MON_SECRET)
        data_dir = jobs.data_dir(self.cluster["spec"])
        foreign_mons_by_node = {
            name: mon_folders.from_other_clusters(folders, secret, data_dir)
            for name, folders in mon_data.items()
        }
        # `why_stuck` explains why a node's search pod did not start.
        return reports.add_foreign_mons(outcome, names, foreign_mons_by_node, self.disks.why_stuck)

    def _nodes_to_search(self, all_nodes: Sequence[Node], outcome: Outcome) -> Sequence[HostName]:
        """Return the nodes that get the first mons. There are none if the cluster has mons."""
        if self._is_secret_lost():
            return ()
        return disk_notes.first_mons(self.cluster, all_nodes, outcome)

    def _search(self, names: Sequence[HostName]) -> MonData:
        if not names:
            return {}
        with self.disks.scan_pods(names, jobs.MON_SEARCH) as pods:
            return self.disks.read_mon_folders(pods)

    def _is_secret_lost(self) -> bool:
        """Return whether the cluster was created earlier, but its mon Secret is now missing.

        Returns False if the user has set the annotation that allows a new cluster.
        """
        fsid = recorded_fsid(self.stored)
        # The annotation `new-cluster-despite` lists the fsids that do not block a new cluster.
        tolerated = confirmations.tolerated_fsids(self.stored["metadata"].get("annotations") or {})
        return bool(fsid) and fsid not in tolerated and self.api.secret(MON_SECRET) is None
