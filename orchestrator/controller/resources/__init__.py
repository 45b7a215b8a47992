"""Reconciles the child resources of a CephCluster, such as pools, in a thread of their own."""
