"""Plans upgrades of Ceph: whether one may begin, and which daemons are upgraded next."""
