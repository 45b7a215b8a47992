"""CephBlockPool and all other resource kinds except CephCluster, and the table of kinds.

Each family of kinds has a folder, whose code does no input or output. `spec` has the fields,
`rules` has the checks that compare fields, `status` has the fields of the status, and `planning`
decides what must be done. The `__init__` of a folder has the entries for the table.
"""
