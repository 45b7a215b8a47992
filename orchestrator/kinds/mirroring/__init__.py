"""Plans the section `mirroring` of pools, RADOS namespaces and filesystems.

The planners of those resources call this package. This package does not import them.
"""
