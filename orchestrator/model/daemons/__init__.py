"""Data types shared by all daemons: their type, placement, version, key and supervisor."""
