"""Converts the inventory of a lab into a typical ceph-ansible inventory."""

import yaml

from tests.e2e.site import Site

FIRST, SECOND = "ceph-1.example.test", "ceph-2.example.test"
PASSWORD = "never-shown-4711"  # noqa: S105 - of no account
GROUPS = {
    "mons": [FIRST],
    "mgrs": [FIRST],
    "osds": [FIRST, SECOND],
    "mdss": [SECOND],
    "rgws": [SECOND],
}
VARIABLES = {
    "group_vars/all.yml": {
        "ceph_origin": "repository",
        "ceph_repository": "community",
        "monitor_interface": "eth0",
        "ceph_conf_overrides": {"osd": {"osd max scrubs": 2}},
        "dashboard_admin_password": PASSWORD,
        "radosgw_frontend_port": 8080,
    },
    "group_vars/osds.yml": {"devices": ["/dev/disk/by-id/lab-disk-a"], "osd_auto_discovery": True},
    f"host_vars/{FIRST}.yml": {"osd_crush_location": {"root": "default", "rack": "r1"}},
}


def write_inventory(site: Site, **groups: list[str]) -> None:
    """Write an inventory with full host names and the groups of ceph-ansible.

    The variables of ceph-ansible go into files beside the inventory.
    """
    whole = yaml.safe_load(site.inventory.read_text())["all"]
    whole["hosts"] = dict(zip((FIRST, SECOND), whole["hosts"].values(), strict=True))
    whole["children"] = {
        name: {"hosts": dict.fromkeys(hosts)} for name, hosts in (GROUPS | groups).items()
    }
    site.inventory.write_text(yaml.safe_dump({"all": whole}))
    for name, variables in VARIABLES.items():
        (site.folder / name).parent.mkdir(exist_ok=True)
        (site.folder / name).write_text(yaml.safe_dump(variables))
