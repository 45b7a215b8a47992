"""Hosts keep their mons and mgrs when the inventory changes. No host has `ansible_host`.

`temporary_lab` yields a `Site`, a temporary lab of hosts. `assert_succeeded` asserts that a command
has succeeded, and returns its stdout.
"""

import re

import pytest
import yaml

from tests.e2e.site import assert_succeeded, temporary_lab

pytestmark = [pytest.mark.long, pytest.mark.timeout(1500)]


@pytest.fixture(scope="module")
def hosts():
    with temporary_lab("order", "--hosts", "3", "--disks", "0") as site:
        yield site


@pytest.fixture(scope="module")
def play(hosts):
    """Return a function that runs `site.yml` for hosts that are named by their addresses."""
    lab = yaml.safe_load(hosts.inventory.read_text())["all"]

    def addresses(numbers):
        return [lab["hosts"][f"ceph-{number}"]["ansible_host"] for number in numbers]

    def run(*order, limit=()):
        """Write the hosts with these numbers into the inventory in this order, and run."""
        group = {"hosts": dict.fromkeys(addresses(order))}
        variables = {**lab["vars"], "mgr_modules": []}
        inventory = {"all": {"vars": variables}, "mons": group, "mgrs": group}
        hosts.inventory.write_text(yaml.safe_dump(inventory, sort_keys=False))
        return hosts.playbook("site.yml", "--limit", ",".join(addresses(limit or order)))

    return run


def daemons(site, host):
    """Return the data directories of the mons and mgrs on a host."""
    return site.ssh(host, "cd /var/lib/ceph && echo mon/* mgr/*").split()


def changes(done):
    """Return the number of changed tasks on all hosts, from a playbook's recap."""
    return sum(map(int, re.findall(r"changed=(\d+)", done.out)))


def test_swapping_two_hosts_changes_nothing(hosts, play):
    assert_succeeded(play(1, 2))
    swapped = play(2, 1)
    assert (swapped.code, changes(swapped)) == (0, 0), swapped.text
    assert daemons(hosts, "ceph-2") == ["mon/ceph-b", "mgr/ceph-b"]


def test_a_new_host_in_front_does_not_get_the_names_of_a_removed_one(hosts, play):
    assert_succeeded(play(3, 2, limit=[3]))
    assert daemons(hosts, "ceph-3") == ["mon/ceph-c", "mgr/ceph-c"]
    assert sorted(hosts.ceph("status")["quorum_names"]) == ["a", "b", "c"]


def test_the_others_go_on_while_the_first_host_does_not_answer(hosts, play):
    hosts.lab("kill", "ceph-1")
    hosts.ssh("ceph-3", "ceph config-key set elected yes")  # a write waits for the new quorum
    done = play(1, 3, 2, limit=[1, 3])
    assert re.findall(r"unreachable=(\d) +failed=(\d)", done.out) == [("1", "0"), ("0", "0")], (
        done.text
    )
    assert changes(done) == 0, done.text
    assert daemons(hosts, "ceph-3") == ["mon/ceph-c", "mgr/ceph-c"]
