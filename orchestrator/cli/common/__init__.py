"""Code shared by the commands: options, reading manifests, prompts, and exit codes."""
