"""An upgrade holds the autoscaler from its first restart to its end, on hosts and in pods.

To hold it is to set Ceph's flag `noautoscale` (`FLAG`). `NOTE` is the entry in the mons' store that
marks the flag as the orchestrator's.
"""

from dataclasses import replace

import pytest

from orchestrator.ansible.arguments import settings
from orchestrator.model.facts import Pool, Setting
from orchestrator.model.plan import ConfigStep
from orchestrator.planning import operations
from tests.fakes import facts
from tests.unit.planning.upgrades.test_turns import (
    CORE_TYPES,
    plan_upgrade,
    upgrade_facts,
    upgraded_names,
    with_upgraded,
)

__all__ = ["upgrade_facts"]

NOTE, FLAG = {"upgrade/autoscaler": {}}, {"": ("noautoscale",)}


def autoscaler_actions(plan):
    """Return what the plan's steps do with the autoscaler: "held" or "released"."""
    steps = (step for step in plan.steps if isinstance(step, ConfigStep))
    step_states = (settings.config_variables(step).get("config_autoscaler") for step in steps)
    return [state for state in step_states if state]


@pytest.mark.parametrize("intents", [{}, NOTE], ids=["at first", "after a killed run"])
def test_the_hold_comes_before_the_first_mon(upgrade_facts, intents):
    plan = plan_upgrade(with_upgraded(upgrade_facts, intents=intents, osd_flags={}))
    assert autoscaler_actions(plan) == ["held"]
    assert [f"{change.action} {change.subject}" for change in plan.first.changes] == [
        "set noautoscale"
    ]
    assert upgraded_names(plan.steps[1].changes) == ["mon.a"]


@pytest.mark.parametrize("intents", [{}, NOTE], ids=["an admin's", "ours"])
def test_a_flag_that_is_set_stays_during_the_upgrade(upgrade_facts, intents):
    assert (
        autoscaler_actions(
            plan_upgrade(with_upgraded(upgrade_facts, "mon", intents=intents, osd_flags=FLAG))
        )
        == []
    )


def test_a_paused_upgrade_sets_nothing(upgrade_facts):
    assert (
        autoscaler_actions(plan_upgrade(with_upgraded(upgrade_facts, osd_flags={}), pause="true"))
        == []
    )


@pytest.mark.parametrize(
    ("mons", "expected"), [("18.2.0", []), ("18.2.1", ["held"]), ("19.2.0", ["held"])]
)
def test_mons_that_lack_the_flag_are_upgraded_first(upgrade_facts, mons, expected):
    versions = {**with_upgraded(upgrade_facts).cluster.versions, "mon": {f"ceph version {mons}": 3}}
    plan = plan_upgrade(with_upgraded(upgrade_facts, versions=versions, osd_flags={}))
    assert (autoscaler_actions(plan), upgraded_names(plan.changes)[0]) == (expected, "mon.a")


@pytest.mark.parametrize(
    ("view", "expected"),
    [
        ({"intents": NOTE, "osd_flags": FLAG}, ["released"]),
        ({"intents": NOTE, "osd_flags": {}}, ["released"]),
        ({"osd_flags": FLAG}, []),
        ({"intents": NOTE, "osd_flags": FLAG, "versions": {}}, []),
    ],
    ids=["ours", "after a killed run", "an admin's", "unknown versions"],
)
def test_the_end_gives_back_only_what_was_borrowed(upgrade_facts, view, expected):
    """After the upgrade, the flag is cleared only if the orchestrator has set it."""
    assert (
        autoscaler_actions(plan_upgrade(with_upgraded(upgrade_facts, *CORE_TYPES, **view)))
        == expected
    )


def test_the_hold_stays_while_the_version_of_the_image_is_unknown():
    cluster_facts = with_upgraded(
        facts.healthy_cluster(), *CORE_TYPES, intents=NOTE, osd_flags=FLAG
    )
    hosts = (replace(host, pods=True, ceph_version="") for host in cluster_facts.hosts.values())
    assert autoscaler_actions(plan_upgrade(facts.with_changes(cluster_facts, *hosts))) == []


def test_status_shows_the_hold_and_a_release_waits_for_it(upgrade_facts):
    cluster_facts = with_upgraded(upgrade_facts, *CORE_TYPES, intents=NOTE, osd_flags=FLAG)
    (upgrade,) = operations.find_open(facts.make_spec(), cluster_facts)
    assert upgrade.progress == (
        "daemons: 8 of 20.2.4; it holds the autoscaler; require-osd-release tentacle is set next; "
        "noautoscale is unset next"
    )
    assert operations.unfinished(facts.make_spec(), cluster_facts) == ["upgrade of Ceph"]


@pytest.mark.parametrize("done", [("mon",), CORE_TYPES], ids=["half done", "last stage"])
@pytest.mark.parametrize(
    ("view", "is_held"),
    [
        ({"intents": NOTE, "osd_flags": FLAG}, True),
        ({"intents": NOTE, "osd_flags": {}}, False),
        ({"intents": NOTE, "osd_flags": {"": ("noout",)}}, False),
        ({"intents": NOTE, "osd_flags": {}, "unanswered": ("osd_flags",)}, True),
        ({"osd_flags": FLAG}, False),
    ],
    ids=["ours", "unset by the admin", "another flag", "unknown flags", "an admin's"],
)
def test_status_shows_the_hold_only_while_the_flag_is_set(upgrade_facts, done, view, is_held):
    cluster_facts = with_upgraded(upgrade_facts, *done, **view)
    (upgrade,) = operations.find_open(facts.make_spec(), cluster_facts)
    assert ("it holds the autoscaler" in upgrade.progress) is is_held
    assert upgrade.blocks_release is ("intents" in view)  # the note is ours to remove either way


@pytest.mark.parametrize(
    ("old", "new", "mode", "option", "codes"),
    [
        ("19.2.7", "21.2.0", "on", "other", ["PgsMaySplit"]),
        ("19.2.7", "21.2.0", "warn", "other", []),
        ("19.2.7", "21.2.0", "on", "mon_target_pg_per_osd", []),
        ("19.2.7", "20.2.5", "on", "other", []),
        ("21.2.0", "21.2.1", "on", "other", []),
    ],
)
def test_the_splits_of_ceph_21_are_announced(old, new, mode, option, codes):
    view = facts.ceph_state(
        pools=(Pool(id=1, name="data", parameters={"pg_autoscale_mode": mode}),),
        config=(Setting(section="global", name=option, value="100"),),
        versions={section: {f"ceph version {old}": 3} for section in ("mon", "overall")},
        status={"health": {"status": "HEALTH_OK"}},
        intents={},
    )
    hosts = (
        replace(
            host,
            pods=True,
            ceph_version=new,
            daemons=tuple(replace(daemon, version=old) for daemon in host.daemons),
        )
        for host in facts.healthy_cluster().hosts.values()
    )
    plan = plan_upgrade(
        facts.with_changes(facts.healthy_cluster(), *hosts, cluster=view),
        cephVersion={"image": f"ceph:v{new}", "allowUnsupported": True},
    )
    assert plan.upgrade.target == new
    assert [note.code for note in plan.notices if note.code == "PgsMaySplit"] == codes


@pytest.mark.parametrize(
    ("stored", "annotations", "ending"),
    [
        (
            {"upgrade/pause": {"before": "osd"}},
            {},
            "next osd until you run `orchestrator upgrade resume`",
        ),
        ({}, {"ceph-orchestrator/pause-upgrade": "true"}, "paused until you remove the annotation"),
    ],
)
def test_status_says_what_ends_a_pause(upgrade_facts, stored, annotations, ending):
    cluster_facts = with_upgraded(upgrade_facts, "mon", intents={**NOTE, **stored}, osd_flags=FLAG)
    (upgrade,) = operations.find_open(facts.make_spec(), cluster_facts, annotations)
    lies_ahead = "next osd" in ending  # until then, the upgrade can be paused at once
    assert (ending in upgrade.progress, bool(upgrade.cancel)) == (True, lies_ahead)
