"""Descriptions of daemons as the role `daemon` gives them to its modules."""


def make_description(kind, name, **values):
    """Return the description of a daemon with no special settings."""
    return {
        "type": kind,
        "id": name,
        "record": "",
        "program": "",
        "data_dir": f"/var/lib/ceph/{kind}/ceph-{name}",
        "owner": "ceph",
        "init": [],
        "before_start": [],
        "environment": {},
        "settings": {},
        "data": "keep",
        "restart": True,
        "restart_on": "",
        **values,
    }
