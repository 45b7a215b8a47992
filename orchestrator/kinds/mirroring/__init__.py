"""Plans the section `mirroring` of pools, RADOS namespaces and filesystems.

This folder does not import those kinds. They call it.
"""
