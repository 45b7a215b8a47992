"""Storage for applications: pools, filesystems, object stores and their copies."""
