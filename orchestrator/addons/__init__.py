"""Plans the programs that hosts run beside Ceph. Kubernetes has its own for these jobs."""
