"""Test `orchestrator credentials`: each output format, and the errors it reports.

Fixtures of conftest.py: `orchestrator_with_cluster` runs the command on a built cluster. "F" and
"I" stand for the paths of the manifest and the inventory. `fake_runner.machines` simulates the
hosts, and its `caps` holds the Ceph users that exist. Exit code 2 means wrong input, and 3 blocked.
"""

import json
import shlex
from dataclasses import replace
from unittest import mock

import pytest

from orchestrator.console import credentials
from orchestrator.model.applications.access import Access, Credentials, with_key_needs
from orchestrator.model.applications.store_contents import Contents, ObjectStores
from orchestrator.model.facts import AuthEntity
from orchestrator.workstation import on_hosts
from tests.fakes import facts

OBJECTS = """\
---
apiVersion: ceph.rook.io/v1
kind: CephBlockPool
metadata: {name: images, namespace: rook-ceph}
spec: {replicated: {size: 3}}
---
apiVersion: ceph.rook.io/v1
kind: CephClient
metadata: {name: glance, namespace: rook-ceph}
spec:
  caps: {mon: profile rbd, osd: profile rbd pool=images}
"""


@pytest.fixture
def run_credentials(orchestrator_with_cluster, fake_runner, tmp_path):
    """Return a function that runs `credentials` on a cluster with the user client.glance."""
    (tmp_path / "cluster.yaml").write_text((tmp_path / "cluster.yaml").read_text() + OBJECTS)
    fake_runner.machines.caps["client.glance"] = {"mon": "profile rbd"}
    return lambda *words: orchestrator_with_cluster("credentials", *words, "-f", "F", "-i", "I")


@pytest.fixture
def applied(run_credentials, orchestrator_with_cluster, fake_runner):
    """Let a run make the pool, and give the user its caps."""
    del run_credentials
    orchestrator_with_cluster("run", "-f", "F", "-i", "I")
    fake_runner.machines.caps["client.glance"]["osd"] = "profile rbd pool=images"


def test_the_text_is_a_configuration_with_the_key(run_credentials, fake_runner):
    result = run_credentials("CephClient/glance")
    (fsid,) = fake_runner.machines.fsids

    assert (result.exit_code, result.stderr) == (0, "")
    assert result.stdout.splitlines() == [
        "# for example: ceph --id glance status",
        "[global]",
        f"fsid = {fsid}",
        (
            "mon_host = [v2:10.0.0.1:3300,v1:10.0.0.1:6789],[v2:10.0.0.2:3300,v1:10.0.0.2:6789],"
            "[v2:10.0.0.3:3300,v1:10.0.0.3:6789]"
        ),
        "",
        "[client.glance]",
        "key = key-of-client.glance",
    ]


@pytest.mark.parametrize(
    ("has_pool", "text"),
    [(False, "has no pool images yet"), (True, "client.glance may not use the pool images yet")],
)
def test_no_key_is_given_that_cannot_use_the_pool(
    run_credentials, fake_runner, request, has_pool, text
):
    if has_pool:
        request.getfixturevalue("applied")
        fake_runner.machines.caps["client.glance"] = {"osd": "profile rbd pool=other"}
    result = run_credentials("CephBlockPool/images")
    assert (result.exit_code, result.stdout) == (3, "")
    assert text in result.stderr


@pytest.mark.usefixtures("applied")
def test_a_pool_is_reached_as_the_user_who_may_use_it(run_credentials, fake_runner):
    credentials_json = json.loads(run_credentials("cephbp/images", "-o", "json").stdout)
    (fsid,) = fake_runner.machines.fsids

    assert credentials_json.pop("mon_host").startswith("[v2:10.0.0.1:3300,")
    key = "key-of-client.glance"
    assert credentials_json == {"user": "glance", "key": key, "fsid": fsid, "pool": "images"}


@pytest.mark.usefixtures("applied")
def test_a_shell_reads_the_lines_for_the_environment(run_credentials):
    lines = run_credentials("CephBlockPool/images", "-o", "env").stdout.splitlines()
    variables = dict(shlex.split(line)[0].split("=", 1) for line in lines)

    assert [variables[f"CEPH_{name}"] for name in ("USER", "POOL")] == ["glance", "images"]
    assert variables["CEPH_ARGS"].startswith(
        "--conf=/dev/null --id=glance --key=key-of-client.glance --fsid="
    )


@pytest.mark.parametrize(
    ("wanted", "code", "text"),
    [
        ("CephCluster/test", 2, "'CephCluster/test' has no credentials; use "),
        ("CephClient", 2, "'CephClient' has no credentials; use "),
        ("CephClient/nova", 2, "there is no CephClient nova in the manifest; it has: glance"),
    ],
)
def test_a_wrong_name_is_told_with_the_right_ones(run_credentials, wanted, code, text):
    result = run_credentials(wanted)
    assert (result.exit_code, result.stdout) == (code, "")
    assert text in result.stderr


def test_a_user_that_was_not_made_yet_is_named(run_credentials, fake_runner):
    del fake_runner.machines.caps["client.glance"]
    result = run_credentials("CephClient/glance")
    assert (result.exit_code, result.stdout) == (3, "")
    assert "the cluster has no user client.glance yet; `orchestrator run` makes it" in result.stderr


def test_a_pool_without_a_user_says_which_one_to_add(run_credentials, tmp_path):
    path = tmp_path / "cluster.yaml"
    path.write_text(path.read_text().replace("pool=images", "pool=images-2"))
    result = run_credentials("CephBlockPool/images")
    assert result.exit_code == 3
    assert "no CephClient of the manifest may use the pool images; add one" in result.stderr


def test_a_cluster_that_does_not_answer_is_told_with_the_reason(run_credentials, fake_runner):
    for name in ("store-1", "store-2"):
        fake_runner.machines.machines[name].reachable = False
    result = run_credentials("CephClient/glance")
    assert (result.exit_code, result.stdout) == (3, "")
    assert "CephClient rook-ceph/glance: the cluster does not answer: " in result.stderr


def test_a_file_gets_the_key_and_only_its_owner_can_read_it(run_credentials, tmp_path):
    path = tmp_path / "glance.conf"
    path.write_text("old")
    path.chmod(0o644)
    result = run_credentials("CephClient/glance", "--file", str(path))
    assert (result.exit_code, result.output) == (0, "")
    assert path.read_text() == run_credentials("CephClient/glance").stdout
    assert oct(path.stat().st_mode) == "0o100600"
    assert not list(tmp_path.glob(".glance*"))


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("cluster.yaml", "is the manifest or an inventory"),
        ("link", "is not a regular file"),
        ("missing/key", "No such file or directory"),
    ],
)
def test_a_wrong_file_is_refused(run_credentials, tmp_path, name, text):
    (tmp_path / "link").symlink_to(tmp_path / "elsewhere")
    result = run_credentials("CephClient/glance", "--file", str(tmp_path / name))
    assert (result.exit_code, result.stdout) == (2, "")
    assert text in result.stderr


def test_it_says_which_clients_can_use_the_key():
    cluster = facts.ceph_state(auth=(AuthEntity(entity="client.app", caps={}, key_type="aes256k"),))
    access = with_key_needs(Access(user="client.app"), cluster)

    assert credentials.as_text(Credentials(access=access)).splitlines()[:3] == [
        "# key_type: aes256k",
        (
            "# key_needs: Ceph 19.2.6, 20.2.4 or newer, and Linux 7.0 to map or mount in the "
            "kernel. Older clients need a key with spec.security.cephx.keyType: aes"
        ),
        "[global]",
    ]


S3_USER = Access(user="app", store="objects")
UNREAD = ObjectStores(error="timed out")


@pytest.mark.parametrize(
    ("access", "pg_state", "stores", "is_read"),
    [
        (S3_USER, "undersized+peered", UNREAD, False),
        (S3_USER, "down", ObjectStores(stores={"objects": Contents(error="timed out")}), False),
        (Access(user="realm", realm_secret="keys"), "down", UNREAD, False),  # noqa: S106
        (S3_USER, "down", ObjectStores(), True),  # the PGs belong to another pool
        (S3_USER, "active+clean", UNREAD, True),
        (Access(user="client.app"), "down", UNREAD, True),
    ],
)
def test_no_read_is_begun_that_inactive_pgs_would_hold_up(
    monkeypatch, access, pg_state, stores, is_read
):
    cluster = facts.ceph_state(
        auth=(AuthEntity(entity="client.app", caps={}),),
        status={"pgmap": {"pgs_by_state": [{"state_name": pg_state, "count": 3}]}},
        object_stores=stores,
    )
    rounds = mock.Mock()
    rounds.get_or_gather_facts.return_value = (mock.Mock(cluster=cluster), None)
    rounds.compute_plan.return_value = (None, mock.Mock())
    monkeypatch.setattr(on_hosts, "one_round", rounds)
    workstation = mock.MagicMock(**{"secrets.return_value": (None, {})})

    result, _ = on_hosts.Workstation.credentials(workstation, None, lambda *_: access)

    assert workstation.secrets.called == is_read
    assert ("3 PGs inactive" in result.access.problem) != is_read


def test_a_warning_stays_out_of_what_a_shell_evaluates(run_credentials, monkeypatch):
    plain = run_credentials("CephClient/glance", "-o", "env")
    monkeypatch.setattr(
        on_hosts, "with_key_needs", lambda access, _: replace(access, warnings=("it is suspended",))
    )
    result = run_credentials("CephClient/glance", "-o", "env")
    assert (result.exit_code, result.stdout) == (0, plain.stdout)
    assert result.stderr == "Warning: it is suspended\n"
