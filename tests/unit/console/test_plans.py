"""Test the text output of a plan."""

from dataclasses import replace

from orchestrator.console.plans import plan_text, reason_text
from orchestrator.model.names import ClusterKey
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, MgrStep, MonStep, Plan, Reason
from tests.fakes.facts import MONS, OUR_FSID

KEY = ClusterKey("rook-ceph", "test")
BASE = {"fsid": OUR_FSID, "mons": MONS, "admin_host": "store-a", "targets": ()}
MON = MonStep(
    changes=(
        Change(action=Action.START, subject="mon.a", host="store-a", reason="it is failed"),
        Change(action=Action.REPAIR, subject="/etc/ceph/ceph.conf", host="b", reason="old"),
    ),
    new_cluster=False,
    **BASE,
)
MGR = MgrStep(
    phase=Phase.MGRS,
    changes=(Change(action=Action.ENABLE, subject="mgr module x", reason="as asked"),),
    modules=(),
    **BASE,
)
HOST_UNREACHABLE = Reason(code="HostUnreachable", host="store-c", message="timed out")
HELP = "docs/troubleshooting.md"
NOTE = Reason(code="MonSurplus", message="3 mons exist")


def test_changes_are_in_columns_below_their_run():
    assert plan_text(KEY, Plan(steps=(MON, MGR), blocked=(HOST_UNREACHABLE,), notices=(NOTE,))) == (
        "rook-ceph/test: 3 changes in 2 steps\n"
        "\n"
        "step 1: mons\n"
        "  start    mon.a                store-a  it is failed\n"
        "  repair   /etc/ceph/ceph.conf  b        old\n"
        "\n"
        "step 2: mgrs\n"
        "  enable   mgr module x                  as asked\n"
        "\n"
        "blocked: HostUnreachable: store-c: timed out\n"
        "\n"
        "note: MonSurplus: 3 mons exist\n"
        "\n"
        f"help: {HELP}#hostunreachable\n"
        f"help: {HELP}#monsurplus"
    )


def test_a_single_change_is_singular():
    assert plan_text(KEY, Plan(steps=(MGR,))).startswith("rook-ceph/test: 1 change in 1 step\n")


def test_nothing_to_do_is_one_line():
    assert plan_text(KEY, Plan()) == "rook-ceph/test: nothing to do"


def test_a_plan_that_has_yet_to_ask_ceph_does_not_say_that_nothing_can_be_done():
    text = plan_text(KEY, Plan(blocked=(HOST_UNREACHABLE,), needs_ok_to_stop=True))
    assert text.startswith("rook-ceph/test: OSDs restart next, if Ceph allows it\n")


def test_a_blocked_plan_says_that_nothing_can_be_done():
    assert plan_text(KEY, Plan(blocked=(HOST_UNREACHABLE,))) == (
        "rook-ceph/test: nothing can be done now\n\n"
        "blocked: HostUnreachable: store-c: timed out\n\n"
        f"help: {HELP}#hostunreachable"
    )


def test_a_reason_has_its_code_first():
    assert reason_text(NOTE) == "MonSurplus: 3 mons exist"


def test_before_a_takeover_the_blockers_come_first():
    step = replace(MON, changes=(replace(MON.changes[0], takes_over=True),))

    text = plan_text(KEY, Plan(steps=(step,), blocked=(HOST_UNREACHABLE,)))

    assert text.index("blocked:") < text.index("step 1:")
