"""Prints the CRD of CephCluster, without descriptions: `python -m orchestrator.model.crd`."""

import sys

from orchestrator.model import crd
from orchestrator.model.crd.cluster import CEPH_CLUSTER

if __name__ == "__main__":
    sys.stdout.write(crd.text(CEPH_CLUSTER))
