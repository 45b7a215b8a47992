"""Test the inventory variables that control packages."""

from typing import Any

import pytest

from orchestrator.ansible.inventories import inventory
from orchestrator.ansible.results.facts import Member


def inventory_host(**variables: Any) -> Member:
    """Return the parsed inventory host ceph-1 with these variables."""
    return inventory.parse_hosts({"_meta": {"hostvars": {"ceph-1": variables}}})[0]


@pytest.mark.parametrize(
    "repository",
    ["upstream", "/srv/ceph", "{{ mirror }}", {"url": "http://m/{release}", "key": "/k"}],
)
def test_good_values_are_read(repository: object) -> None:
    assert (
        inventory_host(ceph_packages="managed", ceph_package_repository=repository).package_policy
        == "managed"
    )


@pytest.mark.parametrize("value", ["unmanged", False, ["ceph"], ""])
def test_a_misspelled_policy_is_refused(value: object) -> None:
    with pytest.raises(
        inventory.InventoryError, match=r"ceph-1: ceph_packages: .*write managed or"
    ):
        inventory_host(ceph_packages=value)


@pytest.mark.parametrize(
    ("repository", "message"),
    [
        ("debs", "url: 'debs'; remedy: write upstream, a URL or a full path"),
        ({"suite": "trixie"}, "url: ''"),
        ({"url": "/a", "sweet": "x"}, "sweet: 'x'; remedy: remove it"),
        ({"url": "/a", "key": "http://m/key"}, "key: 'http://m/key'"),
        ({"url": "/a", "trusted": "no"}, "trusted: 'no'"),
        ("https://me:hunter2@m/ceph", "url: a password"),
    ],
)
def test_a_wrong_repository_is_refused(repository: object, message: str) -> None:
    with pytest.raises(inventory.InventoryError) as raised:
        inventory_host(ceph_package_repository=repository)

    assert f"ceph-1: ceph_package_repository.{message}" in str(raised.value)
    assert "hunter2" not in str(raised.value)
