"""Hosts keep their mons and mgrs when the inventory changes. No host has `ansible_host`."""

import re

import pytest
import yaml

from tests.e2e.site import assert_succeeded, temporary_lab

pytestmark = [pytest.mark.long, pytest.mark.timeout(1500)]


@pytest.fixture(scope="module")
def three_host_lab():
    with temporary_lab("order", "--hosts", "3", "--disks", "0") as site:
        yield site


@pytest.fixture(scope="module")
def run_site_playbook(three_host_lab):
    """Return a function that runs `site.yml` for hosts that are named by their addresses."""
    lab = yaml.safe_load(three_host_lab.inventory.read_text())["all"]

    def addresses(numbers):
        return [lab["hosts"][f"ceph-{number}"]["ansible_host"] for number in numbers]

    def run(*order, limit=()):
        """Write the hosts with these numbers into the inventory in this order, and run."""
        group = {"hosts": dict.fromkeys(addresses(order))}
        variables = {**lab["vars"], "mgr_modules": []}
        inventory = {"all": {"vars": variables}, "mons": group, "mgrs": group}
        three_host_lab.inventory.write_text(yaml.safe_dump(inventory, sort_keys=False))
        return three_host_lab.playbook("site.yml", "--limit", ",".join(addresses(limit or order)))

    return run


def daemon_data_dirs(site, host):
    """Return the data directories of the mons and mgrs on a host."""
    return site.ssh(host, "cd /var/lib/ceph && echo mon/* mgr/*").split()


def changed_task_count(done):
    """Return the number of changed tasks on all hosts, from a playbook's recap."""
    return sum(map(int, re.findall(r"changed=(\d+)", done.out)))


def test_swapping_two_hosts_changes_nothing(three_host_lab, run_site_playbook):
    assert_succeeded(run_site_playbook(1, 2))
    swapped = run_site_playbook(2, 1)
    assert (swapped.code, changed_task_count(swapped)) == (0, 0), swapped.text
    assert daemon_data_dirs(three_host_lab, "ceph-2") == ["mon/ceph-b", "mgr/ceph-b"]


def test_a_new_host_in_front_does_not_get_the_names_of_a_removed_one(
    three_host_lab, run_site_playbook
):
    assert_succeeded(run_site_playbook(3, 2, limit=[3]))
    assert daemon_data_dirs(three_host_lab, "ceph-3") == ["mon/ceph-c", "mgr/ceph-c"]
    assert sorted(three_host_lab.ceph("status")["quorum_names"]) == ["a", "b", "c"]


def test_the_others_go_on_while_the_first_host_does_not_answer(three_host_lab, run_site_playbook):
    three_host_lab.lab("kill", "ceph-1")
    three_host_lab.ssh(
        "ceph-3", "ceph config-key set elected yes"
    )  # a write waits for the new quorum
    done = run_site_playbook(1, 3, 2, limit=[1, 3])
    assert re.findall(r"unreachable=(\d) +failed=(\d)", done.out) == [("1", "0"), ("0", "0")], (
        done.text
    )
    assert changed_task_count(done) == 0, done.text
    assert daemon_data_dirs(three_host_lab, "ceph-3") == ["mon/ceph-c", "mgr/ceph-c"]
