"""Plans upgrades of Ceph: whether one may begin, and whose turn it is."""
