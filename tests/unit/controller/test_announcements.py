"""Test which notes and reasons of a plan become Events, and that they do not flood."""

from datetime import UTC, datetime
from unittest.mock import Mock

from orchestrator import status
from orchestrator.controller.announcements import announce_plan
from orchestrator.model.plan import Plan, Reason
from orchestrator.stores.kubernetes.events import REPEAT_INTERVAL, Events

# The CephCluster that the Events are about. `tell` is the function that writes an Event.
RAW = {"metadata": {"namespace": "ns", "name": "c1", "uid": "1"}}


def announced_events(**fields):
    """Return (type, reason, message) of each Event for a plan with these fields."""
    tell = Mock()
    announce_plan(tell, RAW, Plan(**fields))
    return [call.args[1:4] for call in tell.call_args_list]


def test_a_code_needs_no_list_to_become_a_warning():
    """Any code becomes a Warning. It does not have to be registered anywhere."""
    reasons = (Reason(code="AnyCode", host="node-1", message="sdb is not used"),)
    expected = [("Warning", "AnyCode", "node-1: sdb is not used")]
    assert announced_events(notices=reasons) == announced_events(blocked=reasons) == expected


def test_what_passes_by_itself_is_told_only_when_the_pass_waits_for_it():
    """A transient blocker becomes an Event only if the plan has no step to run."""
    reasons = (Reason(code="OsdStarting", message="osd.1", transient=True),)
    assert announced_events(blocked=reasons) == [("Normal", "OsdStarting", "osd.1")]
    assert announced_events(blocked=reasons, steps=(Mock(),)) == []


def test_many_notes_share_few_events_and_none_is_lost():
    texts = [f"claim-{number} is unused" for number in range(100)]
    written = announced_events(
        notices=tuple(Reason(code="ClaimUnused", message=text) for text in texts)
    )
    assert len(written) == 2
    assert "; ".join(text for _, _, text in written).split("; ") == texts


def test_the_rest_of_a_note_that_is_too_long_is_marked():
    text = " ".join(["word"] * 300)
    written = announced_events(notices=(Reason(code="ClaimUnused", message=text),))
    first, rest = (text for _, _, text in written)
    assert f"{first} {rest.removeprefix('(continued) ')}" == text
    assert rest.startswith("(continued) word")


def test_a_lasting_note_is_one_event_that_is_written_when_it_changes_or_ages():
    server, now = Mock(), Mock(return_value=datetime(2026, 1, 1, tzinfo=UTC))
    server.get.return_value = {"count": 1}
    writer = Events(server, now)
    for text in ("60 s", "60 s", "30 s", "30 s"):
        writer.write(RAW, "Warning", "MonFailoverPending", text, "0")
    now.return_value += REPEAT_INTERVAL
    writer.write(RAW, "Warning", "MonFailoverPending", "30 s", "0")

    writes = [call.args[2:] for call in server.patch.call_args_list]
    assert [body["message"] for _, body in writes] == ["60 s", "30 s", "30 s"]
    assert len({name for name, _ in writes}) == 1


def test_a_deleted_claim_is_a_condition_too():
    plan = Plan(notices=(Reason(code="ClaimDeleted", message="save it"),))
    condition = status.end_of_pass_condition(plan, None)
    # `remaining_problem` is the text that says what is still wrong.
    assert (condition.cause, condition.remaining_problem) == ("VolumesAtRisk", "save it")


def test_a_lost_quorum_is_a_warning_although_it_may_pass():
    reasons = (Reason(code="NoQuorum", message="none", transient=True),)
    assert announced_events(blocked=reasons) == [("Warning", "NoQuorum", "none")]
