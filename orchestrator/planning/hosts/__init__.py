"""Which hosts of an inventory belong to the cluster, and which host a name means."""
