"""Plans and progress name steps and changes in an admin's words."""

import pytest

from orchestrator.console import phrases, plans
from orchestrator.model.facts import DaemonType
from orchestrator.model.names import ClusterKey
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, ObjectStep, Plan
from orchestrator.model.subjects import Noun, Subject
from tests.fakes import facts, new_clusters
from tests.fakes.plans import plan_for

OSD, POOL = Subject(DaemonType.OSD, 1), Subject(Noun.POOL, "images")


@pytest.mark.parametrize("phase", Phase)
def test_each_phase_has_a_title_that_is_no_playbook(phase):
    step = ObjectStep(phase=phase, changes=(), roles={}, fsid=None, mons=(), admin_host="store-a")
    assert phrases.title(step) not in {"", "site", "objects", "absent"}


@pytest.mark.parametrize(
    ("action", "subject", "expected"),
    [
        (Action.SET, OSD.part("disk", "of old"), "reserve disk of the removed osd.1"),
        (Action.RELEASE, OSD.part("request", "for"), "finish replacement of osd.1"),
        (Action.REMOVE, OSD.part("request", "for"), "end drain of osd.1"),
        (Action.RELEASE, OSD.part("id"), "free id of osd.1"),
        (Action.SET, POOL.part("our note", "about"), "set deletion policy of pool images"),
        (Action.UPDATE, Subject(Noun.SERVICE, "drain.rgw.s3"), "update haproxy hook of rgw.s3"),
        (Action.SET, POOL.part("size"), "set size of pool images"),
    ],
)
def test_a_change_has_no_inner_name(action, subject, expected):
    change = Change(action=action, subject=subject, reason="")
    assert f"{phrases.verbs_of(Plan())(change)} {phrases.subject(change)}" == expected


@pytest.mark.parametrize("verbose", [False, True])
def test_the_default_options_of_a_new_cluster_are_one_line_unless_asked_for(verbose):
    spec = facts.make_spec(cephConfig={"osd": {"osd_max_backfills": "2"}})
    plan = plan_for(spec, facts.empty_hosts(*new_clusters.HOST_NAMES))
    text = plans.plan_text(ClusterKey("rook-ceph", "test"), plan, verbose=verbose)
    assert "config osd/osd_max_backfills" in text
    assert ("default options" in text, "mon_allow_pool_delete" in text) == (not verbose, verbose)
