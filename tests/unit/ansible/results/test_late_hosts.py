"""A host that hung in a fact gathering (a look) is late for 600 seconds, or until it answers.

Late hosts are listed in `facts_late_hosts`, and get a shorter timeout.
"""

from orchestrator.ansible.results.late_hosts import LateHosts
from orchestrator.model.outcome import TOO_LATE, Cause, Failure, Outcome

HUNG = Failure(
    host="a", task="", message="", causes=(Cause("host", TOO_LATE, ""),), unreachable=True
)
UNREACHABLE_FAILURE = Failure(host="b", task="", message="Connection timed out", unreachable=True)


def outcome_with_failures(*failures, reports=()):
    """Return a fact gathering's result with these failures. The hosts in `reports` answered."""
    answers = {host: {} for host in reports}
    return Outcome(ok=False, run="", playbook="facts.yml", failures=failures, reports=answers)


def test_a_host_that_hung_is_late_until_it_answers():
    late = LateHosts()
    late.note(outcome_with_failures(HUNG, UNREACHABLE_FAILURE))
    assert late.variables() == {"facts_late_hosts": ["a"]}
    late.note(outcome_with_failures(reports=["a"]))
    assert late.variables() == {}


def test_short_looks_that_fail_do_not_put_off_the_next_long_one():
    now = [0.0]
    late = LateHosts(lambda: now[0])
    late.note(outcome_with_failures(HUNG))
    now[0] = 599.0
    late.note(outcome_with_failures(HUNG))
    assert late.variables() == {"facts_late_hosts": ["a"]}
    now[0] = 601.0
    assert late.variables() == {}
