"""Notes and commands are printed so that people can read and paste them."""

from orchestrator.console import plans, wrapping
from orchestrator.model.plan import Reason
from orchestrator.planning.options import config_hashes


def test_equal_notes_are_one_with_a_list_of_hosts():
    notes = [Reason(code="Old", host=host, message="it is old") for host in ("a", "b", "a")]

    assert list(plans.note_lines([*notes, Reason(code="Old", message="so is this")])) == [
        "note: Old: a, b: it is old",
        "note: Old: so is this",
    ]


def test_what_blocks_several_hosts_is_said_once():
    reasons = [Reason(code="NoOsdAddress", host=host, message="it has none") for host in "ab"]

    assert list(plans.blocked_lines(reasons)) == ["blocked: NoOsdAddress: a, b: it has none"]


def test_a_command_stays_whole_on_a_narrow_terminal():
    assert list(wrapping.lines("to go on, call `orchestrator host return store-a` soon", 20)) == [
        "to go on, call",
        "`orchestrator host return store-a`",
        "soon",
    ]


def test_a_removed_probe_is_named_without_its_program():
    was = config_hashes.as_texts(
        {"probes": {"livenessProbe": {"exec": {"command": ["python3", "x"]}}}}
    )

    assert list(map(str, config_hashes.setting_deltas({}, was))) == ["livenessProbe unset, was on"]
