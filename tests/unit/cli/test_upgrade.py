"""Test `orchestrator upgrade`. A pause is stored in the mons without taking the lock.

Fixtures of conftest.py: `orchestrator` runs the command. "F" and "I" stand for the paths of the
manifest and the inventory. `orchestrator_with_cluster` is `orchestrator` after a run has built the
cluster. Exit code 2 means wrong input, 3 blocked, and 10 changes pending.
"""

import json
from collections import Counter

import pytest

from orchestrator.model.outcome import Outcome
from orchestrator.planning.upgrades import autoscaler, osd_release, releases, target
from orchestrator.stores import files
from tests.fakes.commands import CLUSTER_KEY, CLUSTER_MANIFEST, state_home

HOSTS = ("-f", "F", "-i", "I")
USER_WITHOUT_STORE = """apiVersion: ceph.rook.io/v1
kind: CephObjectStoreUser
metadata: {name: alice, namespace: rook-ceph}
spec: {store: missing}
"""


@pytest.fixture
def applied_extra_vars(orchestrator_with_cluster, fake_runner, monkeypatch):
    """Return a list that collects the extra vars of each applied playbook. None really runs."""
    extra_vars = []

    def apply(_self, variables):
        extra_vars.append(variables.extra)
        return Outcome(ok=True, run="1", playbook=variables.playbook, changed=1)

    monkeypatch.setattr(fake_runner, "apply", apply)
    return extra_vars


def manifest_with_pause(value):
    """Return the manifest with this value of the annotation `pause-upgrade`."""
    annotations = f"annotations: {{ceph-orchestrator/pause-upgrade: {value}}}"
    return CLUSTER_MANIFEST.replace("name: test", f"name: test, {annotations}")


def test_a_pause_is_stored_while_another_run_works(
    orchestrator_with_cluster, applied_extra_vars, tmp_path
):
    with files.FileLock(state_home(tmp_path)).hold(CLUSTER_KEY):
        paused = orchestrator_with_cluster("upgrade", "pause", "--before", "osd", *HOSTS)
    assert paused.exit_code == 0
    assert "a step that was planned before this moment still runs" in paused.stdout
    assert orchestrator_with_cluster("upgrade", "resume", *HOSTS).exit_code == 0
    stored = [
        (extra["upgrade_paused"], extra["upgrade_pause_before"]) for extra in applied_extra_vars
    ]
    assert stored == [(True, "osd"), (False, "")]
    assert applied_extra_vars[1]["ceph_targets"] == "all", (
        "the host is known by now, so no look is needed"
    )


@pytest.mark.usefixtures("applied_extra_vars")
def test_resume_promises_no_progress(orchestrator_with_cluster, fake_runner):
    fake_runner.machines.machines["store-3"].reachable = False  # an upgrade would wait for it

    assert orchestrator_with_cluster("upgrade", "resume", *HOSTS).stdout == (
        "rook-ceph/test: upgrades are not paused; "
        "`orchestrator upgrade status` shows what is left for the next run\n"
    )


def test_without_mons_nothing_is_called_paused(orchestrator):
    result = orchestrator("upgrade", "pause", *HOSTS)
    assert (result.exit_code, result.stdout) == (3, "")


@pytest.mark.parametrize(
    ("value", "code", "words"), [("osd", 3, "still pauses"), ("osds", 2, "must be one of true,")]
)
@pytest.mark.usefixtures("applied_extra_vars")
def test_resume_names_an_annotation_that_is_in_the_way(
    orchestrator_with_cluster, tmp_path, value, code, words
):
    (path := tmp_path / "paused.yaml").write_text(manifest_with_pause(value))
    result = orchestrator_with_cluster("upgrade", "resume", "-f", str(path), "-i", "I")
    assert result.exit_code == code
    assert words in result.stderr


def test_the_status_without_an_upgrade(orchestrator_with_cluster):
    assert (
        orchestrator_with_cluster("upgrade", "status", *HOSTS).stdout
        == "no upgrade is in progress\n"
    )
    document = json.loads(
        orchestrator_with_cluster("upgrade", "status", "-o", "json", *HOSTS).stdout
    )
    assert document == {"upgrade": None, "blocked": []}


@pytest.mark.parametrize(
    ("release", "is_held", "left"),
    [
        ("tentacle", True, ["require-osd-release tentacle", "unset noautoscale"]),
        ("tentacle", False, ["require-osd-release tentacle"]),
        ("", True, ["unset noautoscale"]),
    ],
)
def test_an_upgrade_lasts_until_its_last_stage_is_done(
    orchestrator_with_cluster, monkeypatch, release, is_held, left
):
    monkeypatch.setattr(osd_release, "pending_release", lambda _: release)
    monkeypatch.setattr(autoscaler, "is_paused_by_us", lambda _: is_held)

    shown = orchestrator_with_cluster("upgrade", "status", *HOSTS).stdout
    document = orchestrator_with_cluster("upgrade", "status", "-o", "json", *HOSTS).stdout

    assert "no upgrade" not in shown
    assert f"left of the upgrade's last stage: {', '.join(left)}\n" in shown
    assert json.loads(document)["lastStage"] == left


@pytest.mark.parametrize("lost", [2, 3])
def test_without_an_answer_the_status_does_not_deny_an_upgrade(
    orchestrator_with_cluster, fake_runner, lost
):
    for machine in list(fake_runner.machines.machines.values())[:lost]:
        machine.reachable = False
    result = orchestrator_with_cluster("upgrade", "status", *HOSTS)
    assert result.exit_code == 3
    assert result.stdout.startswith("Ceph does not answer, so it is not known whether")


@pytest.mark.parametrize(("value", "before"), [("osd", "osd"), ('"true"', "daemon")])
def test_the_status_shows_a_pause_that_lies_ahead(
    orchestrator_with_cluster, tmp_path, value, before
):
    (path := tmp_path / "paused.yaml").write_text(manifest_with_pause(value))
    result = orchestrator_with_cluster("upgrade", "status", "-f", str(path), "-i", "I")
    assert result.exit_code == 0
    assert f"upgrades pause before the next {before}; to end that, remove" in result.stdout
    result = orchestrator_with_cluster(
        "upgrade", "status", "-f", str(path), "-i", "I", "-o", "json"
    )
    assert [pause["before"] or "daemon" for pause in json.loads(result.stdout)["pauses"]] == [
        before
    ]


def test_without_an_upgrade_a_blocked_resource_is_no_blocker(orchestrator_with_cluster, tmp_path):
    (path := tmp_path / "user.yaml").write_text(f"{CLUSTER_MANIFEST}\n---\n{USER_WITHOUT_STORE}")
    arguments = ("-f", str(path), "-i", "I")
    assert "blocked" in orchestrator_with_cluster("plan", *arguments).stdout
    result = orchestrator_with_cluster("upgrade", "status", *arguments)
    assert (result.exit_code, result.stdout) == (0, "no upgrade is in progress\n")


def test_a_refused_version_does_not_hide_an_unfinished_upgrade(
    orchestrator_with_cluster, monkeypatch
):
    monkeypatch.setattr(target, "desired_version", lambda *_: (18, 2, 7))
    mixed = Counter({(18, 2, 7): 7, (20, 2, 4): 5})
    count = releases.count_daemons_by_version
    monkeypatch.setattr(
        releases,
        "count_daemons_by_version",
        lambda cluster, section: mixed if section == "overall" else count(cluster, section),
    )

    shown = orchestrator_with_cluster("upgrade", "status", *HOSTS).stdout

    assert shown.startswith("the daemons have different versions: 7 of 18.2.7, 5 of 20.2.4\n")
    assert "DowngradeRefused" in shown

    document = orchestrator_with_cluster("upgrade", "status", *HOSTS, "-o", "json").stdout
    assert json.loads(document)["versions"] == {"18.2.7": 7, "20.2.4": 5}


@pytest.mark.parametrize(("command", "advises_annotation"), [("pause", True), ("resume", False)])
def test_without_a_quorum_the_annotation_is_advised_only_to_pause(
    orchestrator_with_cluster, fake_runner, command, advises_annotation
):
    for name in ("store-1", "store-2"):
        fake_runner.machines.machines[name].reachable = False

    result = orchestrator_with_cluster("upgrade", command, *HOSTS)

    assert result.exit_code == 3
    assert "they do not answer; try again" in result.stderr
    assert ("use the annotation" in result.stderr) == advises_annotation
