"""Names and values of Ceph's options, and how they are compared."""
