"""If the facts have no result for a node, they must give a reason.

The disks of that node must not count as empty.
"""

import pytest

from orchestrator.ansible.kubernetes import reports
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Failure, Outcome

NODE_1, NODE_2 = HostName("node-1"), HostName("node-2")
# A failure of one node, and a failure of the whole playbook.
HOST_FAILURE = Failure(host=NODE_1, task="Look at the host", message="lvs failed")
PLAYBOOK_FAILURE = Failure(host=HostName("localhost"), task="", message="no such playbook")


@pytest.mark.parametrize(
    ("failures", "seen", "wanted"),
    [
        ((HOST_FAILURE,), {NODE_2: {}}, {NODE_1: "lvs failed"}),
        ((PLAYBOOK_FAILURE,), {}, {NODE_1: "no such playbook", NODE_2: "no such playbook"}),
        ((), {NODE_1: {}}, {NODE_2: "unreachable"}),
        ((), {NODE_1: {}, NODE_2: {}}, {}),
    ],
)
def test_a_node_without_a_report_has_a_failure(failures, seen, wanted):
    outcome = Outcome(ok=False, run="", playbook="facts.yml", failures=failures, reports=seen)
    node_failures = reports.missing_report_failures([NODE_1, NODE_2], outcome)
    assert {failure.host: failure.message for failure in node_failures} == wanted


def test_a_node_whose_disks_were_not_seen_is_left_alone_and_not_taken_for_empty():
    node_reports = {
        NODE_1: {"host": {"daemons": ["mon.a"]}, "cluster": {"fsid": "x"}},
        NODE_2: {"host": {}},
    }
    outcome = Outcome(ok=True, run="", playbook="facts.yml", reports=node_reports)

    marked = reports.mark_failed_scans(outcome, (HOST_FAILURE,))

    assert (marked.ok, marked.failures) == (False, (HOST_FAILURE,))
    assert marked.reports == {
        NODE_1: {
            "host": {
                "daemons": ["mon.a"],
                "reachable": False,
                "error": "its disks are not known: lvs failed",
                "refusal": "HostFailed",
            },
            "cluster": {"fsid": "x"},
        },
        NODE_2: {"host": {}},
    }


def test_a_complete_look_is_not_changed():
    outcome = Outcome(ok=True, run="", playbook="facts.yml", reports={NODE_1: {"host": {}}})

    assert reports.mark_failed_scans(outcome, ()) == outcome
