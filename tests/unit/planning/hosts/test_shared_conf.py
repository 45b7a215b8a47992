"""Hosts that have one and the same ceph.conf."""

import pytest

from orchestrator.adoption import blockers
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Objects
from orchestrator.planning.hosts import shared_conf
from orchestrator.reconcile import planner
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster


def hosts_with_marks(*marks, hostname=None):
    """Return the facts of hosts n0, n1 and so on, one for each mark.

    A mark identifies the host's ceph.conf, so equal marks mean one file. An empty mark means that
    the file is not shared.
    """
    hosts = (
        facts.host(f"n{number}", conf_mark=mark, hostname=hostname or f"n{number}")
        for number, mark in enumerate(marks)
    )
    return Facts(hosts=facts.hosts_by_name(*hosts))


@pytest.mark.parametrize(
    ("found", "begins"),
    [
        (
            hosts_with_marks("nfs4:7", "", "nfs4:7"),
            "n0, n2: /etc/ceph/ceph.conf is one file for all of them",
        ),
        (
            hosts_with_marks("proxmox"),
            "n0: /etc/ceph/ceph.conf is one file for all nodes of Proxmox",
        ),
    ],
)
def test_neither_a_run_nor_an_adoption_begins(found, begins):
    plan = planner.plan(Objects(cluster=make_ceph_cluster(), children=()), found, planner.Memory())
    (reason,) = plan.blocked
    assert (plan.steps, reason.code, reason.message.startswith(begins)) == ((), "SharedConf", True)
    assert reason in blockers.find_blockers(found, take_options=False)


@pytest.mark.parametrize(
    "found",
    [
        hosts_with_marks("", ""),
        hosts_with_marks("nfs4:7", "nfs4:8"),
        hosts_with_marks("b:1:2", "b:1:2", hostname="one"),
    ],
)
def test_own_files_and_one_machine_with_two_names_are_no_shared_file(found):
    assert list(shared_conf.blocking_reasons(found)) == []


def test_an_adoption_can_still_be_undone():
    memory = planner.Memory(mode=planner.Release())
    plan = planner.plan(
        Objects(cluster=make_ceph_cluster(), children=()), hosts_with_marks("proxmox"), memory
    )
    assert "SharedConf" not in [reason.code for reason in plan.blocked]
