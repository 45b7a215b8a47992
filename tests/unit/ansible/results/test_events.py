"""The events of ansible-runner are combined into one result.

The result's `reports` has the facts by host, and `changed` counts the changes. `feed` returns the
progress to show for an event, or None. In Ansible's statistics, `dark` has the unreachable hosts.
"""

import dataclasses
import sys

import pytest

from orchestrator.ansible.results.events import LONGEST_MESSAGE, EventCollector, failure_message
from orchestrator.ansible.results.facts import Member, build_facts

HOST = {"hostname": "store-a", "conf": {}, "daemons": [], "devices": []}
REPORT = {"host": HOST, "cluster": None, "changed": False}
CENSORED = {"censored": "the output has been hidden due to the fact that 'no_log: true' was set"}
FACTS_MODULE = "ceph_orchestrator.ceph.ceph_host_info"


def make_event(kind, host="store-a", task="Make the mon", res=None, **data):
    return {"event": kind, "event_data": {"host": host, "task": task, "res": res or {}, **data}}


def facts_event(res=REPORT, host="store-a"):
    """Return the event in which a host reports its facts."""
    return make_event("runner_on_ok", host, "Look at the host", res, task_action=FACTS_MODULE)


def stats_event(**data):
    """Return the event with the statistics at the end of a playbook."""
    return {"event": "playbook_on_stats", "event_data": data}


def collect_result(*events, rc=0, canceled=False, output=""):
    """Feed these events to a collector, and return the run's result."""
    collector = EventCollector(run="1", playbook="mon.yml")
    for raw_event in events:
        collector.feed(raw_event)
    return collector.outcome(rc=rc, canceled=canceled, seconds=1.5, output=output)


@pytest.mark.parametrize("hidden", [False, True])
def test_the_failures_of_single_objects_outlive_the_task_that_reports_them(hidden):
    listed = [{"object": "pool a", "code": "NotEmpty", "message": "images; snapshots"}]
    first = make_event("runner_on_failed", res={"failures": listed}, ignore_errors=True)
    if hidden:
        first = make_event("runner_on_ok", res={"ansible_facts": {"_pools_failures": listed}})

    (failure,) = collect_result(
        first, make_event("runner_on_failed", res={"msg": "all"}), rc=2
    ).failures

    assert list(map(dataclasses.asdict, failure.causes)) == listed


def test_reports_and_changes_are_kept():
    outcome = collect_result(
        make_event("runner_on_ok", res={"changed": True}), facts_event(), stats_event()
    )

    assert outcome.ok
    assert outcome.changed == 1
    assert outcome.reports == {"store-a": {"host": REPORT["host"], "cluster": None}}
    assert (outcome.run, outcome.playbook, outcome.seconds) == ("1", "mon.yml", 1.5)


def test_a_change_with_a_hidden_result_is_counted():
    assert (
        collect_result(
            make_event("runner_on_ok", res=CENSORED), stats_event(changed={"store-a": 1})
        ).changed
        == 1
    )


def test_an_action_plugin_of_that_name_is_known_without_its_collection():
    short = facts_event()
    short["event_data"]["task_action"] = "ceph_host_info"

    assert list(collect_result(short).reports) == ["store-a"]


@pytest.mark.parametrize(
    ("check", "expected"),
    [
        (True, [("store-b", "keys and secrets", "2 more changes, whose content is secret\n")]),
        (False, []),
    ],
)
def test_changes_of_keys_are_only_counted(check, expected):
    collector = EventCollector(run="1", playbook="mgr.yml", check=check)
    shown = make_event("runner_on_ok", "store-b", res={"changed": True})
    for raw_event in (
        shown,
        make_event("runner_on_ok", "store-b", res=CENSORED),
        make_event("runner_on_ok"),
    ):
        collector.feed(raw_event)
    collector.feed(stats_event(changed={"store-b": 3}))

    assert [
        (difference.host, difference.subject, difference.after)
        for difference in collector.differences
    ] == expected


def test_a_failure_has_cephs_own_words():
    outcome = collect_result(
        make_event("runner_on_failed", res={"msg": "mon.a: no quorum in 60 s", "rc": 1}),
        stats_event(failures={"store-a": 1}),
        rc=2,
    )

    assert not outcome.ok
    assert [str(failure) for failure in outcome.failures] == ["store-a: mon.a: no quorum in 60 s"]


def test_the_rescues_message_takes_the_place_of_a_censored_failure():
    outcome = collect_result(
        make_event("runner_on_failed", task="Make the key", res=CENSORED),
        make_event("runner_on_failed", task="Say why", res={"msg": "EACCES: access denied"}),
        stats_event(failures={"store-a": 1}),
        rc=2,
    )

    assert [(failure.task, failure.message) for failure in outcome.failures] == [
        ("Say why", "EACCES: access denied")
    ]


def test_a_host_that_is_lost_during_a_task_with_secrets_is_named_as_lost():
    lost = make_event("runner_on_unreachable", res=CENSORED)
    (failure,) = collect_result(lost, stats_event(dark={"store-a": 1}), rc=4).failures

    assert (failure.unreachable, failure.has_remedy) == (True, True)
    assert failure.message.startswith("the connection to the host was lost")


def test_a_later_censored_failure_does_not_hide_what_is_known():
    outcome = collect_result(
        make_event("runner_on_failed", res={"msg": "real"}),
        make_event("runner_on_failed", res=CENSORED),
        stats_event(failures={"store-a": 1}),
        rc=2,
    )

    assert outcome.failures[0].message == "real"


def test_a_rescued_failure_does_not_count():
    outcome = collect_result(
        make_event("runner_on_failed", res={"msg": "once"}), facts_event(), stats_event(failures={})
    )

    assert outcome.ok
    assert outcome.failures == ()


def test_ignored_failures_do_not_count():
    outcome = collect_result(
        make_event("runner_on_failed", res={"msg": "never mind"}, ignore_errors=True),
        facts_event(),
        stats_event(),
    )

    assert outcome.ok


def test_an_unreachable_host_is_marked_as_such():
    outcome = collect_result(
        make_event("runner_on_unreachable", "store-b", "", {"msg": "ssh: timed out"}),
        facts_event(),
        stats_event(dark={"store-b": 1}),
        rc=4,
    )

    assert not outcome.ok
    assert [(failure.host, failure.message) for failure in outcome.unreachable] == [
        ("store-b", "ssh: timed out")
    ]
    assert list(outcome.reports) == ["store-a"]


@pytest.mark.parametrize(
    "res",
    [
        {},
        {"changed": False, "stdout": '[{"path":"/dev/sda"'},
        {"host": '{"devices": [{"path":"/dev/sd', "changed": False},
        {"host": None},
    ],
    ids=["lost", "cut stdout", "cut JSON", "null"],
)
def test_a_lost_result_is_no_answer_and_no_empty_host(res):
    outcome = collect_result(facts_event(res), stats_event())

    assert not outcome.ok
    assert outcome.reports == {}
    assert [failure.message for failure in outcome.failures] == [
        "no answer from store-a: the result of its facts was lost on the way"
    ]


def test_a_lost_result_also_removes_the_older_one():
    outcome = collect_result(facts_event(), facts_event({}), stats_event())

    assert not outcome.ok
    assert outcome.reports == {}


def test_an_empty_list_of_devices_is_an_answer():
    assert collect_result(facts_event(), stats_event()).reports["store-a"]["host"]["devices"] == []


def test_ten_thousand_events_leave_nothing_behind():
    collector = EventCollector(run="1", playbook="osd.yml")
    big = {"changed": True, "stdout": "x" * 10_000}

    for number in range(10_000):
        collector.feed(make_event("runner_on_ok", f"store-{number % 20}", res=big))
        collector.feed({"event": "verbose", "event_data": {}, "stdout": "y" * 1000})

    field_values = [getattr(collector, field.name) for field in dataclasses.fields(collector)]
    assert collector.changed == 10_000
    assert sum(sys.getsizeof(value) for value in field_values) < 2000
    assert not [
        value for value in field_values if isinstance(value, dict | list) and len(value) > 0
    ]


def test_a_playbook_that_did_not_start_gives_ansibles_error():
    output = "\n".join(["", *(f"line {number}" for number in range(20)), "ERROR! no such file"])

    outcome = collect_result(rc=4, output=output)

    assert not outcome.ok
    assert outcome.failures[0].host == "localhost"
    assert outcome.failures[0].message.startswith("line 9\n")
    assert outcome.failures[0].message.endswith("ERROR! no such file")


def test_an_end_without_output_is_a_failure():
    outcome = collect_result(rc=1)

    assert outcome.failures[0].message == "ansible-playbook ended without a message"


def test_a_failed_run_always_has_a_failure_to_show():
    rescued = make_event("runner_on_failed", res={"msg": "once"})

    outcome = collect_result(
        rescued, facts_event(), stats_event(), rc=1, output="ERROR! the playbook broke later"
    )

    assert [failure.message for failure in outcome.failures] == ["ERROR! the playbook broke later"]


def test_a_canceled_run_is_no_success():
    outcome = collect_result(facts_event(), rc=0, canceled=True)

    assert (outcome.ok, outcome.canceled, outcome.failures) == (False, True, ())


@pytest.mark.parametrize(
    ("event", "expected"),
    [
        (
            make_event("playbook_on_task_start", host="", task="Make the mon"),
            ("task", "Make the mon", "", False, "", 0.0),
        ),
        (
            make_event("runner_on_ok", res={"changed": True}, duration=2.5),
            ("ok", "Make the mon", "store-a", True, "", 2.5),
        ),
        (
            make_event("runner_on_failed", res={"msg": "no"}),
            ("failed", "Make the mon", "store-a", False, "no", 0.0),
        ),
        (
            make_event("runner_on_unreachable", res={"msg": "gone"}),
            ("unreachable", "Make the mon", "store-a", False, "gone", 0.0),
        ),
    ],
)
def test_progress_has_what_a_view_needs(event, expected):
    progress = EventCollector(run="1", playbook="mon.yml").feed(event)

    assert (progress.run, progress.playbook) == ("1", "mon.yml")
    assert (
        progress.kind,
        progress.task,
        progress.host,
        progress.changed,
        progress.message,
        progress.seconds,
    ) == expected


@pytest.mark.parametrize(
    "event",
    [
        {"event": "verbose"},
        {"event": "runner_on_skipped", "event_data": {"host": "store-a"}},
        {"event": "playbook_on_stats", "event_data": {}},
        {},
        make_event("runner_on_failed", ignore_errors=True),
        make_event("runner_on_ok", task="Validating arguments against arg spec main - Run mons"),
    ],
)
def test_nothing_else_is_shown(event):
    assert EventCollector(run="1", playbook="mon.yml").feed(event) is None


def test_a_wrong_argument_is_shown():
    failed_event = make_event(
        "runner_on_failed", task="Validating arguments against arg spec main", res={"msg": "x"}
    )

    assert EventCollector(run="1", playbook="mon.yml").feed(failed_event).message == "x"


@pytest.mark.parametrize(
    ("result", "expected"),
    [
        ({"msg": " text ", "stderr": "other"}, "text"),
        ({"msg": "", "stderr": "from stderr"}, "from stderr"),
        ({"module_stderr": "Traceback"}, "Traceback"),
        ({"stdout": "from stdout"}, "from stdout"),
        (CENSORED, CENSORED["censored"]),
        ({}, "failed without a message"),
        ({"msg": "x" * 3000}, "x" * LONGEST_MESSAGE),
        (
            {
                "msg": "One or more items failed",
                "results": [
                    {"failed": False, "msg": "fine"},
                    {"failed": True, "msg": "sdb is busy"},
                    {"failed": True, "msg": "sdc is busy"},
                    {"failed": True, "msg": "sdc is busy"},
                ],
            },
            "sdb is busy; sdc is busy",
        ),
        ({"msg": "whole", "results": ["odd", {"failed": False}]}, "whole"),
    ],
)
def test_the_most_useful_message_is_chosen(result, expected):
    assert failure_message(result) == expected


def test_somebody_elses_lock_is_noted_but_not_shown_as_a_failure():
    collector = EventCollector(run="7", playbook="mon.yml")
    holder = {"owner": "root@there", "id": "theirs", "seconds_left": 290.5}
    data = {"host": "store-a", "task_action": "ceph_orchestrator.ceph.ceph_lock"}

    shown = collector.feed(
        {"event": "runner_on_failed", "event_data": {**data, "res": {"holder": holder}}}
    )

    assert shown is None
    outcome = collector.outcome(rc=2, canceled=False, seconds=1.0, output="")
    assert (outcome.ok, outcome.foreign_lock.owner) == (False, "root@there")


def test_a_host_that_began_a_task_and_gave_no_result_fails_the_run():
    start_events = [
        make_event("runner_on_start", host) for host in ("store-a", "store-b", "store-c")
    ]
    outcome = collect_result(
        *start_events, facts_event(), make_event("runner_on_skipped", "store-c"), stats_event()
    )

    assert not outcome.ok
    assert [(failure.host, failure.task) for failure in outcome.failures] == [
        ("store-b", "Make the mon")
    ]


def test_a_missing_sudo_is_named():
    result = {
        "msg": "Module result deserialization failed: No start of json char found",
        "module_stderr": "/bin/sh: 1: sudo: not found\r\n",
    }
    assert "sudo: not found; remedy: install sudo" in failure_message(result)


def test_a_killed_module_is_told_in_plain_words_and_without_its_output():
    message = failure_message(
        {"msg": "Module result deserialization failed: No start of", "module_stdout": "s3cret"}
    )
    assert "it crashed, was killed, or its host went down; remedy:" in message
    assert "s3cret" not in message


def test_an_unreachable_host_counts_even_if_its_event_was_lost():
    (failure,) = collect_result(facts_event(), stats_event(dark={"store-b": 1}), rc=4).unreachable
    assert failure.host == "store-b"


@pytest.mark.parametrize(
    ("text", "expected"), [("Missing sudo password", True), ("a banner; remedy: none", False)]
)
def test_the_facts_say_whether_we_know_a_remedy_for_a_silent_host(text, expected):
    outcome = collect_result(make_event("runner_on_unreachable", res={"msg": text}), rc=4)

    host = build_facts([Member(name="store-a")], outcome).hosts["store-a"]

    assert host.error_has_remedy is expected
