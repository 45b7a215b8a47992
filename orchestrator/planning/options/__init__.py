"""Names and values of Ceph's options, and when two of them mean the same."""
