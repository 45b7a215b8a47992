"""Manages a cluster from the command line: `on_hosts` over SSH, `on_nodes` in Kubernetes."""
