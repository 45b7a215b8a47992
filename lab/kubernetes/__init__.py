"""A throw-away Kubernetes: a real control plane, with or without real nodes with disks."""
