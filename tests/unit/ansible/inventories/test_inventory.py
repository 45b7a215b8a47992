"""Test how the user's inventory is read, and the small inventory that a step adds."""

import pytest

from orchestrator.ansible.arguments.variables import Variables
from orchestrator.ansible.inventories import inventory
from orchestrator.ansible.results.facts import Member
from orchestrator.model.daemons import inventory_groups
from orchestrator.model.facts import DaemonType


def inventory_listing(**groups):
    """Return the output of `ansible-inventory --list` for these groups and `hostvars`."""
    hosts = groups.pop("hostvars", {})
    return {"_meta": {"hostvars": hosts}, "all": {"children": [*groups]}, **groups}


def test_members_come_in_natural_order_with_their_groups():
    hosts = inventory.parse_hosts(
        inventory_listing(
            mons={"hosts": ["ceph-1", "ceph-10", "ceph-2"]},
            cluster={"children": ["mons", "osds"]},
            osds={"hosts": ["ceph-2"]},
            ungrouped={"hosts": ["alone"]},
        )
    )

    assert [(host.name, host.groups) for host in hosts] == [
        ("alone", ("ungrouped",)),
        ("ceph-1", ("cluster", "mons")),
        ("ceph-2", ("cluster", "mons", "osds")),
        ("ceph-10", ("cluster", "mons")),
    ]


def test_groups_that_contain_each_other_cause_no_endless_loop():
    hosts = inventory.parse_hosts(
        inventory_listing(one={"children": ["two"], "hosts": ["ceph-1"]}, two={"children": ["one"]})
    )

    assert hosts[0].groups == ("one", "two")


@pytest.mark.parametrize(
    ("name", "variables", "expected"),
    [
        ("ceph-1", {"ansible_host": "192.0.2.7"}, "192.0.2.7"),
        ("ceph-1", {"ansible_host": "2001:DB8::7"}, "2001:db8::7"),
        ("ceph-1", {"ansible_host": "ceph-1.example.net"}, ""),
        ("192.0.2.7", {}, "192.0.2.7"),
        ("192.0.2.7", {"ansible_host": "gate.example.net"}, "192.0.2.7"),
        ("ceph-1", {"ansible_ssh_host": "192.0.2.7"}, "192.0.2.7"),
        ("ceph-1", {"ansible_host": "192.0.2.7", "monitor_address": "10.1.1.7"}, "10.1.1.7"),
        ("ceph-1", {"ansible_host": "192.0.2.7", "monitor_address": "x.x.x.x"}, "192.0.2.7"),
        ("ceph-1", {"ansible_host": "192.0.2.7", "monitor_address": "::"}, "192.0.2.7"),
        ("ceph-1", {"ansible_host": "{{ ip }}", "ip": "{{lan}}", "lan": "192.0.2.7"}, "192.0.2.7"),
        ("ceph-1", {"ansible_host": "{{ ip }}", "ip": "{{ ip }}"}, ""),
        ("ceph-1", {"ansible_host": "{{ ip | default('192.0.2.7') }}"}, ""),
        ("ceph-1", {}, ""),
    ],
)
def test_the_address_is_an_ip_or_nothing(name, variables, expected):
    (host,) = inventory.parse_hosts(inventory_listing(hostvars={name: variables}))

    assert host.address == expected


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        (True, True),
        ("true", True),
        ("Yes", True),
        (1, True),
        (False, False),
        ("no", False),
        ({}, False),
    ],
)
def test_only_the_inventory_allows_loop_devices(value, expected):
    hostvars = {"ceph-1": {"ceph_allow_loop_devices": value}}

    (host,) = inventory.parse_hosts(inventory_listing(hostvars=hostvars))

    assert host.allow_loop_devices is expected


@pytest.mark.parametrize(("value", "expected"), [("managed", True), ("unmanaged", False)])
def test_only_the_inventory_allows_opening_ports(value, expected):
    (host,) = inventory.parse_hosts(
        inventory_listing(hostvars={"ceph-1": {"ceph_firewall": value}})
    )

    assert host.firewall_managed is expected


def test_a_misspelt_firewall_policy_is_refused():
    with pytest.raises(
        inventory.InventoryError, match="ceph-1: ceph_firewall: 'manged'; remedy: write man"
    ):
        inventory.parse_hosts(inventory_listing(hostvars={"ceph-1": {"ceph_firewall": "manged"}}))


def test_no_other_variable_is_kept():
    hostvars = {"ceph-1": {"ansible_password": "hunter2", "ansible_host": "192.0.2.7"}}

    hosts = inventory.parse_hosts(inventory_listing(hostvars=hostvars))

    assert hosts == (Member(name="ceph-1", address="192.0.2.7"),)
    assert "hunter2" not in repr(hosts)


def test_two_hosts_that_differ_only_in_case_are_refused():
    with pytest.raises(inventory.InventoryError, match="names both Foo and foo") as caught:
        inventory.parse_hosts(inventory_listing(hostvars={"foo": {}, "Foo": {}}))

    assert "keep one of them" in str(caught.value)


@pytest.mark.parametrize(
    "empty",
    [
        {},
        {"_meta": {"hostvars": {}}, "all": {"children": ["ungrouped"]}},
        {"_meta": {"hostvars": {}}, "all": {"children": ["ungrouped", "mons"]}, "mons": {}},
    ],
)
def test_an_inventory_without_hosts_is_refused_with_field_value_and_remedy(empty):
    with pytest.raises(inventory.InventoryError) as caught:
        inventory.parse_hosts(empty)

    assert str(caught.value) == (
        "all.hosts: none: the inventory names no host; remedy: write the hosts of the cluster into "
        "it, as inventory/example.yml does, or name another one with -i"
    )


def test_the_overlay_names_targets_and_the_variables_of_all_hosts():
    variables = Variables(
        playbook="mon.yml",
        targets=("ceph-2",),
        hosts={"ceph-2": {"mon_daemons": [{"id": "b"}]}, "ceph-1": {}},
        extra={"ceph_fsid": "x"},
    )

    assert inventory.step_inventory(variables) == {
        "all": {
            "hosts": {"ceph-2": {"mon_daemons": [{"id": "b"}]}, "ceph-1": {}},
            "children": {"ceph_targets": {"hosts": {"ceph-2": {}}}},
        }
    }


def test_a_binary_file_is_refused():
    with pytest.raises(inventory.InventoryError, match=r"a host '\\x00bad', which is no text"):
        inventory.parse_hosts(inventory_listing(hostvars={"\x00bad": {}}))


def test_renamed_groups_of_ceph_ansible_are_recognised():
    renamed = {"osd_group_name": "storage", "mon_group_name": "mons"}
    hosts = inventory.parse_hosts(
        inventory_listing(
            storage={"hosts": ["ceph-1"]},
            web={"hosts": ["proxy"]},
            hostvars={"ceph-1": renamed, "proxy": renamed},
        )
    )

    assert [host.groups for host in hosts] == [
        ("storage", "storage (ceph-ansible's osd_group_name)"),
        ("web",),
    ]
    assert inventory_groups.similar_groups(DaemonType.OSD, hosts[0].groups) == hosts[0].groups[1:]
