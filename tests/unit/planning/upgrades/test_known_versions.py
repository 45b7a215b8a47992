"""Test that hosts and pods get the same refusals and notes from the table of versions."""

import re
from dataclasses import replace

import pytest

from orchestrator.model.daemons.packages import Policy
from orchestrator.planning.upgrades import known_versions, releases
from tests.fakes import facts
from tests.fakes.plans import plan_for


@pytest.fixture(params=["hosts", "pods"])
def plan_between_versions(request):
    """Return a function that plans an upgrade from `old` to `new`, on hosts or in pods."""

    def plan(old, new, **fields):
        hosts = []
        for host in facts.healthy_cluster().hosts.values():
            daemons = tuple(replace(daemon, version=old) for daemon in host.daemons)
            hosts.append(
                replace(
                    host,
                    pods=request.param == "pods",
                    ceph_version=new,
                    package_policy=Policy.MANAGED,
                    daemons=daemons,
                )
            )
        ceph_state = facts.ceph_state(
            versions={section: {f"ceph version {old}": 3} for section in ("mon", "overall")},
            status={"health": {"status": "HEALTH_OK"}},
            intents={},
        )
        spec = facts.make_spec(cephVersion={"image": f"ceph:v{new}", **fields})
        cluster_facts = facts.with_changes(facts.healthy_cluster(), *hosts, cluster=ceph_state)
        return plan_for(spec, cluster_facts)

    return plan


def advice_text(plan):
    """Return the text of the notices `VersionNotAdvised`, or "" if there is none."""
    return "".join(note.message for note in plan.notices if note.code == "VersionNotAdvised")


@pytest.mark.parametrize(
    ("old", "new", "expected_text"),
    [
        ("18.2.4", "18.2.5", "Ceph 18.2.5 has a critical bug in BlueStore; use 18.2.7 or later"),
        ("18.2.6", "18.2.6", "Ceph 18.2.6 has a critical bug"),
        ("18.2.7", "19.2.1", "Ceph 19.2.1 can lose the data of an S3 object"),
        ("16.2.15", "18.2.7", "take 17 (quincy) first"),
        ("22.2.0", "22.2.1", "newer than 21 (umbrella)"),
    ],
)
def test_what_is_unwise_gets_a_note_and_goes_on(plan_between_versions, old, new, expected_text):
    plan = plan_between_versions(old, new)
    assert expected_text in advice_text(plan)
    assert not [reason for reason in plan.blocked if reason.code.startswith("Upgrade")]


def test_leaving_a_bad_version_gets_no_note(plan_between_versions):
    assert advice_text(plan_between_versions("18.2.6", "18.2.7")) == ""


@pytest.mark.parametrize("new", ["22.2.0", "22.0.0"])
def test_an_upgrade_beyond_the_newest_release_needs_allow_unsupported(plan_between_versions, new):
    refused = plan_between_versions("20.2.4", new)
    allowed = plan_between_versions("20.2.4", new, allowUnsupported=True)
    assert refused.steps == ()
    assert "set spec.cephVersion.allowUnsupported" in refused.blocked[0].message
    assert (allowed.upgrade.target, advice_text(allowed)) == (new, "")


@pytest.mark.parametrize("old", ["19.2.7", "20.2.5"])
def test_ceph_21_needs_no_allow_unsupported(plan_between_versions, old):
    plan = plan_between_versions(old, "21.2.0")
    assert (plan.upgrade.target, advice_text(plan)) == ("21.2.0", "")
    assert not [reason for reason in plan.blocked if reason.code.startswith("Upgrade")]


def test_a_backport_counts_only_in_its_own_release():
    versions = [(18, 2, 8), (19, 2, 5), (19, 2, 6), (20, 2, 3), (20, 2, 4), (21, 2, 0), None]
    assert [version for version in versions if version in known_versions.KEY_TYPES] == [
        (19, 2, 6),
        (20, 2, 4),
        (21, 2, 0),
    ]


def test_the_examples_name_no_version_with_a_known_fault(pytestconfig):
    texts = (path.read_text() for path in (pytestconfig.rootpath / "examples").rglob("*.yaml"))
    named = {tag for text in texts for tag in re.findall(r"ceph/ceph:v(\S+)", text)}
    single_faults = [
        constant
        for constant in vars(known_versions).values()
        if isinstance(constant, known_versions.Fault)
    ]
    faults = (*single_faults, *known_versions.BAD_VERSIONS, *known_versions.BAD_FOR_GATEWAYS)
    assert named
    for tag in named:
        assert not any(releases.parse_version(tag) in fault for fault in faults), tag
