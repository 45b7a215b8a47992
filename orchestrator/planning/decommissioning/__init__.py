"""Plans the drain, removal and replacement of OSDs, and the drain and maintenance of hosts."""
