"""An option is not set if running OSDs would remove it again. The plan has a notice."""

import pytest

from orchestrator.model.facts import Setting
from orchestrator.planning.config import config
from tests.fakes import facts

BACKFILLS = {"osd": {"osd_max_backfills": "2"}}
OVERRIDE = {"osd_mclock_override_recovery_settings": "true"}


def facts_with_osd_versions(*versions, **view):
    """Return the facts of a healthy cluster whose OSDs run these Ceph versions."""
    osds = {f"ceph version {version} (0123abcd) some (stable)": 3 for version in versions}
    return facts.with_changes(
        facts.healthy_cluster(), cluster=facts.ceph_state(versions={"osd": osds}, **view)
    )


def planned_option_names(cluster_facts, options):
    """Return the OSD options that are set, given these facts and `options` as cephConfig."""
    steps = config.steps(facts.planner_context(cluster_facts, cephConfig=options))
    settings = (setting for step in steps for setting in step.settings)
    return [setting.name for setting in settings if setting.section.startswith("osd")]


def test_a_limit_that_mclock_controls_is_left_out_with_a_notice():
    context = facts.planner_context(facts_with_osd_versions("20.2.4"), cephConfig=BACKFILLS)

    assert planned_option_names(facts_with_osd_versions("20.2.4"), BACKFILLS) == []
    text = (
        "osd/osd_max_backfills: not set, because the OSDs' scheduler mClock controls it and would "
        'remove it; also set osd_mclock_override_recovery_settings: "true", or remove it from '
        "cephConfig"
    )
    notices = [(notice.code, notice.message) for notice in config.notices(context)]
    assert notices == [("OptionTakenBack", text)]


@pytest.mark.parametrize("version", ["17.2.8", "18.2.7", "19.2.3", "20.2.4"])
def test_every_release_with_mclock_controls_its_limits(version):
    assert planned_option_names(facts_with_osd_versions(version), BACKFILLS) == []


@pytest.mark.parametrize(
    ("seen", "options"),
    [
        (facts_with_osd_versions("16.2.15"), BACKFILLS),
        (facts_with_osd_versions("16.2.15", "18.2.7"), BACKFILLS),
        (facts_with_osd_versions(), BACKFILLS),
        (facts_with_osd_versions("20.2.4"), {"osd": {**BACKFILLS["osd"], **OVERRIDE}}),
        (facts_with_osd_versions("20.2.4"), {"osd/class:ssd": BACKFILLS["osd"]}),
        (
            facts_with_osd_versions(
                "20.2.4", config=(Setting(section="osd", name="osd_op_queue", value="wpq"),)
            ),
            BACKFILLS,
        ),
    ],
    ids=["no mClock", "not all", "no OSD yet", "override", "a mask", "other scheduler"],
)
def test_the_limit_is_set_if_the_osds_keep_it(seen, options):
    assert "osd_max_backfills" in planned_option_names(seen, options)
