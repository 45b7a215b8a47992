"""Differences are shown to people as unified diffs, grouped by step."""

from orchestrator.console.differences import dry_run_documents, dry_run_text
from orchestrator.model.names import HostName
from orchestrator.model.outcome import Difference, Failure, Outcome
from orchestrator.model.phases import Phase
from orchestrator.model.plan import ConfigStep, MgrStep
from tests.fakes import facts

BASE = {"changes": (), "fsid": facts.OUR_FSID, "mons": (), "admin_host": HostName("store-a")}
CONFIG = ConfigStep(phase=Phase.SETTINGS, settings=(), **BASE)
MGR = MgrStep(phase=Phase.MGRS, targets=(), modules=(), **BASE)
CHANGED = Difference(
    host=HostName("store-a"),
    task="Keep the settings",
    subject="settings",
    before="osd debug_ms = 1\n",
    after="osd debug_ms = 2\n",
)


def make_outcome(*differences, failures=()):
    return Outcome(
        ok=not failures, run="7", playbook="x.yml", differences=differences, failures=failures
    )


def test_each_step_has_its_differences():
    failure = Failure(host=HostName("store-b"), task="Ask", message="no cluster yet")

    text = dry_run_text([(CONFIG, make_outcome(CHANGED)), (MGR, make_outcome(failures=(failure,)))])

    assert text.splitlines() == [
        "",
        "step 1: settings",
        "--- store-a: settings",
        "+++ store-a: settings",
        "@@ -1 +1 @@",
        "-osd debug_ms = 1",
        "+osd debug_ms = 2",
        "",
        "step 2: mgrs",
        "incomplete, perhaps because earlier steps have not run: store-b: no cluster yet",
    ]


def test_a_failure_of_the_first_step_is_not_blamed_on_earlier_steps():
    failure = Failure(host=HostName("store-b"), task="Ask", message="no space left")

    text = dry_run_text([(CONFIG, make_outcome(failures=(failure,)))])

    assert text.endswith("incomplete, because the check failed: store-b: no space left")


def test_a_step_that_writes_nothing_says_so():
    assert dry_run_text([(MGR, make_outcome())]).endswith("no file and no option differs")


def test_programs_get_the_same():
    """The machine-readable document has the same differences as the text."""
    (document,) = dry_run_documents([(CONFIG, make_outcome(CHANGED))])

    assert document["playbook"] == "config"
    assert document["differences"][0]["after"] == "osd debug_ms = 2\n"
