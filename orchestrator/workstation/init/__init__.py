"""Checks hosts and drafts their inventory and manifests, for `orchestrator init`."""

INVENTORY, MANIFESTS = "inventory.yml", "manifests"
