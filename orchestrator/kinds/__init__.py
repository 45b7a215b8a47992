"""The resources that belong to a CephCluster, such as CephBlockPool. `table.py` lists them.

Related kinds share a folder, such as `filesystems`. The code in these folders does no I/O.
A folder has these modules:

- `spec`: the fields of the manifest
- `rules`: the checks that compare several fields
- `status`: the fields of the status
- `planning`: decides what must be done
- `__init__`: the entries for `table.py`
"""
