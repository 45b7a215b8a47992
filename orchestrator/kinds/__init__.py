"""The kinds of manifests beside the CephCluster: a folder for each family, and the table of kinds.

The code in these folders does no input or output. `spec` has the fields, `rules` has the checks
that compare fields, `status` has the fields of the status, and `planning` decides what must be
done. The `__init__` of a folder has the entries for the table.
"""
