"""Plans which of Ceph's packages the hosts get, at which version, and when."""
