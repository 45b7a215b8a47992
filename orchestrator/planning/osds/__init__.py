"""When OSDs are created, restarted, changed and removed."""
