"""Creates and manages Ceph clusters from one Rook-style CephCluster manifest."""

__version__ = "0.2.0"
