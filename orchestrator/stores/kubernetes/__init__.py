"""Stores the spec, status and identity of clusters in the API server of Kubernetes."""
