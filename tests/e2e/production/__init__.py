"""An admin who began with `orchestrator init`, and works in that folder."""
