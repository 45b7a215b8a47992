"""A user with a password on a host of the lab, and inventories that log in there in many ways."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import yaml

from tests.e2e.site import Site

HOST, USER = "ceph-3", "ops"
PASSWORD = "synthetic-password-of-ops"  # noqa: S105 - of a throw-away host
_DROP_IN = "/etc/ssh/sshd_config.d/passwords.conf"


@contextmanager
def user_with_password(site: Site) -> Iterator[None]:
    """Add a user who needs a password for SSH and for sudo."""
    restart = "systemctl restart ssh"  # a reload would not wait until sshd listens again
    site.ssh(HOST, f"useradd --create-home {USER} && echo {USER}:{PASSWORD} | chpasswd")
    site.ssh(HOST, f"echo '{USER} ALL=(ALL) ALL' > /etc/sudoers.d/{USER}")
    site.ssh(HOST, f"echo 'PasswordAuthentication yes' > {_DROP_IN} && {restart}")
    try:
        yield
    finally:
        site.ssh(HOST, f"rm /etc/sudoers.d/{USER} {_DROP_IN} && {restart}")
        site.ssh(HOST, f"userdel --force --remove {USER}")  # its connections stay for a while


def host_address(site: Site, host: str = HOST) -> str:
    return str(yaml.safe_load(site.inventory.read_text())["all"]["hosts"][host]["ansible_host"])


def write_inventory(folder: Path, hosts: Mapping[str, Mapping[str, Any]], **shared: Any) -> Path:
    path = folder / "hosts.yml"
    path.write_text(yaml.safe_dump({"all": {"vars": shared, "hosts": dict(hosts)}}))
    return path
