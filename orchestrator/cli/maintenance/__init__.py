"""The commands that begin or pause an operation: `osd`, `host`, `restart`, `move`, `upgrade`."""
