"""Users of Ceph: their keys and capabilities (caps)."""
