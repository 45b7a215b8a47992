"""What commands share: their options, the reading of manifests, questions, and exit codes."""
