"""Decides which hosts may run a type of daemon, by `spec.placement` and Kubernetes' rules."""
