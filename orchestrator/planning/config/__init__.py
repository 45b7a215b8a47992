"""Options of Ceph that the mons store for all daemons."""
