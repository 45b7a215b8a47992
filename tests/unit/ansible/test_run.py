"""Test the parts of the runner that need no Ansible: locking and inventory reading.

The tests replace `Runner.run` with a function `ran`, whose `order` describes one playbook run.
lock.yml renews the lock. `Outcome.foreign_lock` is set if somebody else has the lock.
"""

import json
import threading

import pytest

from orchestrator.ansible import run
from orchestrator.ansible.arguments.variables import Variables
from orchestrator.ansible.inventories import InventoryError
from orchestrator.model.facts import FactsQuery, Lock
from orchestrator.model.outcome import Outcome


def make_runner(path):
    return run.Runner(
        inventories=[path],
        artifacts=path.parent,
        on_progress=lambda _: None,
        canceled=lambda: False,
    )


FOREIGN_LOCK = Lock(owner="root@there", id="theirs", seconds_left=250.0)


@pytest.mark.parametrize("holder", [FOREIGN_LOCK, None], ids=["taken over", "still ours"])
def test_a_step_whose_lock_was_taken_over_is_cut_off(tmp_path, monkeypatch, holder):
    renewals = threading.Semaphore(0)

    def ran(_self, order, callbacks):
        if order.playbook == "lock.yml":
            renewals.release()
            return Outcome(ok=holder is None, run="2", playbook="lock.yml", foreign_lock=holder)
        assert all(renewals.acquire(timeout=10) for _ in range(3))
        is_canceled = callbacks.canceled()
        return Outcome(ok=not is_canceled, run="1", playbook=order.playbook, canceled=is_canceled)

    monkeypatch.setattr(run.Runner, "run", ran)
    extra = {"lock_renewal_hosts": ["a"], "lock_seconds": 0.03}
    step = Variables(playbook="osd.yml", targets=(), hosts={}, extra=extra)

    outcome = make_runner(tmp_path / "inventory").apply(step)

    assert (outcome.foreign_lock, outcome.canceled) == (holder, holder is not None)
    assert (outcome.run, outcome.ok) == ("1", holder is None)


def test_a_finished_step_does_not_fail_if_its_lock_is_taken_over(tmp_path, monkeypatch):
    renewal_tried = threading.Event()

    def ran(_self, order, _callbacks):
        if order.playbook == "lock.yml":
            renewal_tried.set()
            return Outcome(ok=False, run="2", playbook="lock.yml", foreign_lock=FOREIGN_LOCK)
        assert renewal_tried.wait(10)
        return Outcome(ok=True, run="1", playbook=order.playbook)

    monkeypatch.setattr(run.Runner, "run", ran)
    extra = {"lock_renewal_hosts": ["a"], "lock_seconds": 0.03}
    step = Variables(playbook="osd.yml", targets=(), hosts={}, extra=extra)

    outcome = make_runner(tmp_path / "inventory").apply(step)

    assert (outcome.ok, outcome.foreign_lock) == (True, None)


PEON = {"host": {"daemons": [{"mon_state": "peon"}]}, "cluster": None}
VIEW = {"fsid": "f"}


@pytest.mark.parametrize("step", [False, True], ids=["look", "step"])
def test_where_the_leaders_host_is_not_there_another_mon_is_asked(tmp_path, monkeypatch, step):
    """If no host has reported Ceph's state, a second playbook asks a peon (`facts_speaks`)."""
    playbook_runs = []

    def ran(_self, order, _callbacks=None):
        playbook_runs.append((order.playbook, order.limit, dict(order.extra)))
        report = {**PEON, "cluster": VIEW} if order.extra.get("facts_speaks") else PEON
        return Outcome(ok=True, run="1", playbook=order.playbook, reports={"store-b": report})

    monkeypatch.setattr(run.Runner, "run", ran)
    extra = {"facts_restarting_osds": [4], "ceph_fsid": "f"}
    variables = Variables(playbook="osd.yml", targets=(), hosts={"store-b": {}}, extra=extra)
    query = FactsQuery(osds_to_stop=(4,), stops_at_once=2)
    ansible = make_runner(tmp_path / "inventory")

    outcome = ansible.apply(variables) if step else ansible.observe(query)

    assert outcome.reports["store-b"]["cluster"] == VIEW
    assert [playbook for playbook, _, _ in playbook_runs] == [
        "osd.yml" if step else "facts.yml",
        "facts.yml",
    ]
    assert playbook_runs[1][1] == ["store-b"]
    assert playbook_runs[1][2]["facts_restarting_osds"] == [4]
    assert "ceph_fsid" not in playbook_runs[1][2]


def listing_tool(folder, monkeypatch, script):
    """Replace `ansible-inventory` with a shell script."""
    tool = folder / "tool"
    tool.write_text(f"#!/bin/sh\n{script}")
    tool.chmod(0o755)
    monkeypatch.setattr(run.launch, "_program_path", lambda _: str(tool))


def test_an_inventory_that_ansible_refuses_is_an_error_of_the_user(tmp_path, monkeypatch):
    listing_tool(tmp_path, monkeypatch, "echo 'ERROR! Unable to parse' >&2\nexit 4\n")

    with pytest.raises(InventoryError, match="the inventory cannot be read: Unable to parse"):
        make_runner(tmp_path / "hosts.yml").members()


def test_keys_that_ansible_skips_are_an_error_of_the_user(tmp_path, monkeypatch):
    listing_tool(
        tmp_path,
        monkeypatch,
        "echo 'Skipping unexpected key (host) in group (all)' >&2\necho '{}'\n",
    )

    with pytest.raises(InventoryError) as caught:
        make_runner(tmp_path / "hosts.yml").members()

    assert str(caught.value).startswith(
        f"{tmp_path}/hosts.yml: the inventory has keys that Ansible skips: host in group all; "
    )


def test_an_inventory_that_cannot_be_used_is_named_with_its_file(tmp_path, monkeypatch):
    listing_tool(tmp_path, monkeypatch, "echo '{}'\n")

    with pytest.raises(InventoryError) as caught:
        make_runner(tmp_path / "hosts.yml").members()

    assert str(caught.value).startswith(
        f"{tmp_path}/hosts.yml: all.hosts: none: the inventory names no host; remedy: "
    )


def test_members_are_read_from_ansibles_own_listing(tmp_path, monkeypatch):
    listing = {"_meta": {"hostvars": {"ceph-1": {"ansible_host": "192.0.2.1"}}}}
    listing_tool(tmp_path, monkeypatch, f"echo 'a warning' >&2\necho '{json.dumps(listing)}'\n")

    (member,) = make_runner(tmp_path / "hosts.yml").members()

    assert (member.name, member.address) == ("ceph-1", "192.0.2.1")
