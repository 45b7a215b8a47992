"""The resources that belong to a CephCluster, such as CephBlockPool. `table.py` lists them.

Each family of kinds has a folder, whose code does no input or output. `spec` has the fields,
`rules` has the checks that compare fields, `status` has the fields of the status, and `planning`
decides what must be done. The `__init__` of a folder has the entries for the table.
"""
