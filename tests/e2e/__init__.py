"""End-to-end tests with real Ceph on real hosts."""
