"""Plans the Ceph options that the mons store for all daemons."""
