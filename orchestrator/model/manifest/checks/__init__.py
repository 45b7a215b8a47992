"""The rules of a CephCluster that a schema cannot express."""
