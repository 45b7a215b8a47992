"""Every form of Ansible diff is converted to text, and secrets are never shown."""

import pytest

from orchestrator.ansible.results.differences import task_differences

FILE = {"before_header": "/etc/x", "after_header": "/etc/x", "before": "a\n", "after": "b\n"}


def reported_differences(diff, **result):
    """Return (subject, before, after) for each difference in a task's result with this diff."""
    data = {"host": "store-a", "task": "Write it", "res": {"changed": True, "diff": diff, **result}}
    return [
        (difference.subject, difference.before, difference.after)
        for difference in task_differences(data)
    ]


@pytest.mark.parametrize(
    ("diff", "expected"),
    [
        (FILE, [("/etc/x", "a\n", "b\n")]),
        ([FILE, {**FILE, "after": "a\n"}], [("/etc/x", "a\n", "b\n")]),
        (
            {"before": {"osd debug_ms": "1"}, "after": {"osd debug_ms": "2"}},
            [("Write it", "osd debug_ms = 1\n", "osd debug_ms = 2\n")],
        ),
        (
            {"before": {}, "after": {"on": {"x": True}, "n": None}},
            [("Write it", "", "on x = true\nn = null\n")],
        ),
        ({"before": "", "after": "root@here"}, [("Write it", "", "root@here\n")]),
        ({"before": {"a": 1}, "after": {"a": 1}}, []),
        ([], []),
        (None, []),
        (["odd"], []),
    ],
)
def test_every_form(diff, expected):
    assert reported_differences(diff) == expected
