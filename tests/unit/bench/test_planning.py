"""Counts the work of a plan for many hosts. A count does not depend on the machine's load."""

import cProfile
from collections import Counter

import pytest

from bench import planning as fleet
from tests.fakes.plans import plan_for


def call_counts(monkeypatch: pytest.MonkeyPatch, hosts: int) -> Counter[str]:
    """Return how often a plan for so many hosts calls each Python function."""
    monkeypatch.setattr(fleet, "HOSTS", hosts)
    spec, facts = fleet.manifest().spec, fleet.facts()
    with cProfile.Profile() as profile:
        plan_for(spec, facts)
    call_counts: Counter[str] = Counter()
    for entry in profile.getstats():
        call_counts[getattr(entry.code, "co_name", "built-in")] += entry.callcount
    return call_counts


def test_each_disk_is_judged_once(monkeypatch):
    # Each host has ten OSDs and one empty disk.
    assert call_counts(monkeypatch, 20)["verdict"] == 20 * 11


def test_the_osds_of_a_host_share_the_work_for_their_hash(monkeypatch):
    assert call_counts(monkeypatch, 20)["osd_config_hash"] == 20 * 2  # for running and new OSDs


def test_ten_times_the_hosts_are_at_most_ten_times_the_work(monkeypatch):
    assert call_counts(monkeypatch, 200).total() < 10 * call_counts(monkeypatch, 20).total()
