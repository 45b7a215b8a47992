"""`status` and `upgrade status` agree on what is left of an upgrade, on hosts and in pods."""

from dataclasses import replace

import pytest

from orchestrator.addons import alerts
from orchestrator.planning import operations
from orchestrator.planning.upgrades import remainder
from tests.fakes import facts, stores
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.planning.upgrades.test_autoscaler import NOTE
from tests.unit.planning.upgrades.test_turns import CORE_TYPES, NEW, upgrade_facts, with_upgraded

__all__ = ["upgrade_facts"]

OURS = {f"upgrade/times/{NEW}/osd": {"began": 1, "ended": 2, "daemons": 3, "seconds": 1}}
PAUSE = {"upgrade/pause": {}}
FIRST_OSD, *OTHER_OSDS = facts.healthy_cluster().cluster.osds
DOWN = {"osds": (replace(FIRST_OSD, up=False), *OTHER_OSDS)}
RAISED = {"required_osd_release": "tentacle"}
RELEASE, FLAG = "require-osd-release tentacle", "unset noautoscale"
IS_NEXT, WAITS = f"{RELEASE} is set next", f"{RELEASE} waits until osd.0 is up or out"
FLAG_IS_NEXT = "noautoscale is unset next"
RUN, MANIFEST = "orchestrator run", "the manifest"

CASES = {
    "only the release": ({"intents": OURS}, [RELEASE], (IS_NEXT, MANIFEST, RUN)),
    "only the flag": ({"intents": NOTE, **RAISED}, [FLAG], (FLAG_IS_NEXT, MANIFEST, RUN)),
    "an OSD is down": ({"intents": OURS, **DOWN}, [RELEASE], (WAITS, MANIFEST, "")),
    "the flag does not wait for the OSD": (
        {"intents": NOTE, **DOWN},
        [RELEASE, FLAG],
        (f"{WAITS}; {FLAG_IS_NEXT}", MANIFEST, RUN),
    ),
    "a pause holds only daemons": (
        {"intents": NOTE | PAUSE, **RAISED},
        [FLAG],
        (FLAG_IS_NEXT, MANIFEST, RUN),
    ),
    "finished": ({"intents": OURS, **RAISED}, [], None),
    "adopted": ({}, [RELEASE], (IS_NEXT, "nobody", "")),
    "adopted, and an OSD is down": (DOWN, [RELEASE], (WAITS, "nobody", "")),
    "unknown OSDs": ({"unanswered": ("osds",)}, [], None),
    "unknown versions": ({"versions": {}}, [], None),
    "unknown versions, and the flag": (
        {"intents": NOTE, "versions": {}},
        [FLAG],
        ("noautoscale stays until the versions of Ceph are known", MANIFEST, RUN),
    ),
}


@pytest.mark.parametrize(("ceph", "last_stage", "shown"), CASES.values(), ids=CASES)
def test_status_says_what_the_last_stage_waits_for(upgrade_facts, ceph, last_stage, shown):
    seen, spec = with_upgraded(upgrade_facts, *CORE_TYPES, **ceph), facts.make_spec()

    listed = operations.find_open(spec, seen)

    assert list(remainder.find(spec, seen).last_stage) == last_stage
    assert len(listed) == bool(last_stage)
    for operation in listed:
        assert operation.progress.endswith(f"; {shown[0]}")
        assert (operation.owner, operation.resume) == shown[1:]
    assert bool(operations.unfinished(spec, seen)) == (FLAG in last_stage)
    is_watched = bool(alerts.open_operations(make_ceph_cluster(), seen, stores.NOW))
    assert is_watched == bool(shown and shown[1] == MANIFEST)


@pytest.mark.parametrize(("done", "is_listed"), [((), False), (("mon",), True)])
def test_the_last_stage_comes_after_the_daemons(upgrade_facts, done, is_listed):
    seen = with_upgraded(upgrade_facts, *done, intents=PAUSE, required_osd_release="quincy")

    listed = operations.find_open(facts.make_spec(), seen)

    assert remainder.find(facts.make_spec(), seen).last_stage == ()
    assert ["it is paused" in operation.progress for operation in listed] == [True] * is_listed


def test_nothing_is_known_to_be_left_without_the_mons():
    seen = replace(facts.healthy_cluster(), cluster=None)

    assert remainder.find(facts.make_spec(), seen) == remainder.Remainder()
