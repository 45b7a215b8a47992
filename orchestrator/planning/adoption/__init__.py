"""Plans the adoption of a cluster built by others, and `orchestrator release`."""
