"""`orchestrator delete KIND/NAME` deletes empty objects that the orchestrator created.

Fixtures of conftest.py: `orchestrator` runs the command. "F" and "I" stand for the paths of the
manifest and the inventory. `fake_runner` replaces the Ansible runner; `fake_runner.machines`
simulates the hosts, and its `runs` lists the playbooks that ran. Its `inside` says why a pool is
not empty. Exit code 2 means wrong input, 3 blocked, and 10 changes pending.
"""

import pytest

from orchestrator.cli.common import ending
from orchestrator.reconcile import one_round
from orchestrator.stores import files
from tests.fakes.commands import CLUSTER_KEY, CLUSTER_MANIFEST, state_home
from tests.unit.cli.test_children import CLIENT_MANIFEST, POOL_MANIFEST

NAME = "CephBlockPool/replicapool"


@pytest.fixture
def manifest(tmp_path):
    """Return a function that writes a manifest with the CephCluster and the given objects."""

    def write(*objects):
        (tmp_path / "cluster.yaml").write_text(CLUSTER_MANIFEST + "".join(objects))

    return write


@pytest.fixture
def orchestrator_with_pool(orchestrator, manifest):
    """Build a cluster with one pool, and return the `orchestrator` fixture."""
    manifest(POOL_MANIFEST)
    assert orchestrator("run", "-f", "F", "-i", "I").exit_code == 0
    return orchestrator


def test_a_pool_that_left_the_manifest_stays_and_the_plan_names_the_command(
    orchestrator_with_pool, manifest, fake_runner
):
    manifest()

    result = orchestrator_with_pool("plan", "-f", "F", "-i", "I")

    assert result.exit_code == 0
    assert f"`orchestrator delete {NAME}`" in result.stdout
    assert orchestrator_with_pool("run", "-f", "F", "-i", "I").exit_code == 0
    assert list(fake_runner.machines.pools) == ["replicapool"]


def test_the_command_deletes_it_and_nothing_else(orchestrator_with_pool, manifest, fake_runner):
    manifest()

    result = orchestrator_with_pool(
        "delete", "cephblockpools/replicapool", "-f", "F", "-i", "I", "--yes"
    )

    assert (result.exit_code, result.stderr) == (0, f"{NAME}: deleted\n")
    assert "remove   pool replicapool" in result.stdout
    assert "no way back" in result.stdout
    assert fake_runner.machines.pools == {}
    assert "nothing to do" in orchestrator_with_pool("plan", "-f", "F", "-i", "I").stdout
    assert NAME not in orchestrator_with_pool("plan", "-f", "F", "-i", "I").stdout


def test_what_is_still_in_the_manifest_is_deleted_and_told_to_come_back(orchestrator_with_pool):
    result = orchestrator_with_pool("delete", NAME, "-f", "F", "-i", "I", "--yes")

    assert result.exit_code == 0
    assert f"note: StillInManifest: {NAME} is still in the manifest" in result.stdout
    assert (
        "create   pool replicapool" in orchestrator_with_pool("plan", "-f", "F", "-i", "I").stdout
    )


def test_several_that_are_still_in_the_manifest_share_one_note(orchestrator_with_pool, manifest):
    manifest(POOL_MANIFEST, POOL_MANIFEST.replace("replicapool", "other"))
    assert orchestrator_with_pool("run", "-f", "F", "-i", "I").exit_code == 0

    result = orchestrator_with_pool(
        "delete", NAME, "CephBlockPool/other", "-f", "F", "-i", "I", "--check"
    )

    assert f"StillInManifest: {NAME}, CephBlockPool/other are still in" in result.stdout


def test_what_is_inside_is_named_and_blocks_the_deletion(orchestrator_with_pool, fake_runner):
    fake_runner.machines.inside["replicapool"] = "pool replicapool: it is not empty: 1 image (disk)"

    result = orchestrator_with_pool("delete", NAME, "-f", "F", "-i", "I", "--yes")

    assert result.exit_code == 3
    assert "blocked: ObjectNotDeleted: pool replicapool: it is not empty" in result.stdout
    assert list(fake_runner.machines.pools) == ["replicapool"]


@pytest.mark.parametrize(("words", "code"), [((), 2), (("--check",), 10)])
def test_without_consent_the_plan_is_shown_and_nothing_done(
    orchestrator_with_pool, fake_runner, words, code
):
    result = orchestrator_with_pool("delete", NAME, "-f", "F", "-i", "I", *words)

    assert result.exit_code == code
    assert "remove   pool replicapool" in result.stdout
    assert list(fake_runner.machines.pools) == ["replicapool"]


def test_a_pool_that_somebody_else_made_is_not_deleted(orchestrator_with_pool, fake_runner):
    fake_runner.machines.pools["replicapool"]["owner"] = ""

    result = orchestrator_with_pool("delete", NAME, "-f", "F", "-i", "I", "--yes")

    assert result.exit_code == 3
    assert "blocked: NotMadeHere: " in result.stdout
    assert list(fake_runner.machines.pools) == ["replicapool"]


@pytest.mark.parametrize(
    ("name", "why"),
    [
        ("CephBlockPool/other", f"there is no such object; these can be deleted: {NAME}"),
        ("CephBlockPool", "is no object that can be deleted; use CephBlockPool/NAME"),
        ("CephCluster/test", "is no object that can be deleted; use CephBlockPool/NAME"),
    ],
)
def test_a_wrong_name_is_refused_with_the_right_ones(
    orchestrator_with_pool, fake_runner, name, why
):
    result = orchestrator_with_pool("delete", name, "-f", "F", "-i", "I", "--yes")

    assert result.exit_code == 2
    assert why in result.stderr
    assert list(fake_runner.machines.pools) == ["replicapool"]


def test_the_cluster_can_be_looked_at_before_its_deletion(orchestrator_with_pool, fake_runner):
    before = len(fake_runner.machines.runs)

    result = orchestrator_with_pool("delete", "-f", "F", "-i", "I", "--check")

    assert (result.exit_code, "step 3: removal" in result.stdout) == (10, True)
    assert fake_runner.machines.runs[before:] == ["facts.yml"]


def test_a_user_goes_with_its_keyring(orchestrator, manifest, fake_runner):
    manifest(POOL_MANIFEST, CLIENT_MANIFEST)
    assert orchestrator("run", "-f", "F", "-i", "I").exit_code == 0

    result = orchestrator("delete", "cephcl/app", NAME, "-f", "F", "-i", "I", "--yes")

    assert result.exit_code == 0
    assert "client.app" not in fake_runner.machines.caps
    assert fake_runner.machines.machines["store-2"].keyrings == {}


def test_a_check_does_not_read_like_a_deletion(orchestrator_with_pool):
    printed = orchestrator_with_pool("delete", NAME, "-f", "F", "-i", "I", "--check").output

    assert "check pools and services, changing nothing: remove pool replicapool" in printed
    assert "pools and services:" not in printed


FOREIGN_LOCK = {"owner": "root@there", "id": "theirs", "seconds_left": 250.0}
WITHOUT_WAITING = ("-f", "F", "-i", "I", "--yes", "--timeout", "0")


@pytest.mark.parametrize("objects", [(NAME,), ()], ids=["a pool", "the cluster"])
@pytest.mark.parametrize("holder", ["this workstation", "another"])
def test_a_deletion_that_is_locked_out_says_that_nothing_is_deleted(
    orchestrator_with_pool, fake_runner, tmp_path, objects, holder
):
    if holder == "another":
        fake_runner.machines.lock = dict(FOREIGN_LOCK)
        result = orchestrator_with_pool("delete", *objects, *WITHOUT_WAITING)
    else:
        with files.FileLock(state_home(tmp_path)).hold(CLUSTER_KEY):
            result = orchestrator_with_pool("delete", *objects, *WITHOUT_WAITING)

    assert (result.exit_code, result.stderr.splitlines()[-1]) == (3, ending.LOCKED_OUT)
    assert list(fake_runner.machines.pools) == ["replicapool"]


def test_a_deletion_that_loses_the_lock_after_a_step_does_not_say_so(
    orchestrator_with_pool, fake_runner, monkeypatch
):
    run_first_step = one_round._run_first_step

    def lose_lock_afterwards(cluster, dependencies, *arguments):
        result = run_first_step(cluster, dependencies, *arguments)
        fake_runner.machines.lock = dict(FOREIGN_LOCK)
        dependencies.cache.facts.clear()
        return result

    monkeypatch.setattr(one_round, "_run_first_step", lose_lock_afterwards)

    result = orchestrator_with_pool("delete", *WITHOUT_WAITING)

    assert "blocked: Locked" in result.stderr
    assert ending.LOCKED_OUT not in result.stderr
