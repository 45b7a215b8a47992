"""Whatever goes wrong with one object of a module's list, the module names it and goes on.

`LISTS` has, for each case, a module's name and arguments with the objects `bad` and `good`.
"""

import ast
import errno
import importlib
import re
from collections import defaultdict
from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import failure, program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)

from tests.contract.paths import ROOT
from tests.fakes.descriptions import make_description

MODULES = "ansible_collections.ceph_orchestrator.ceph.plugins.modules"
ERRORS = [ValueError("NUL"), OSError(errno.E2BIG, "too long"), KeyError("id"), RecursionError()]
POOLS = [".nfs", ".rgw.root", "images", "s3.rgw.meta"]


def bad_and_good(**fields):
    """Return two objects with these fields: `bad`, which the tests make fail, and `good`."""
    return [{"name": name, **fields} for name in ("bad", "good")]


LISTS = {
    "users": ("ceph_object_user", {"users": bad_and_good(store="s3")}),
    "deleted users": ("ceph_object_user", {"removed": bad_and_good(store="s3")}),
    "a user and a deleted one": (
        "ceph_object_user",
        {"users": bad_and_good(store="s3")[:1], "removed": bad_and_good(store="s3")[1:]},
    ),
    "accounts": (
        "ceph_object_user",
        {
            "accounts": [
                {**account, "id": account["name"], "root_user": "r"}
                for account in bad_and_good(store="s3")
            ]
        },
    ),
    "stores": ("ceph_object_store", {"stores": bad_and_good(pools=[])}),
    "forgotten stores": ("ceph_object_store", {"forgotten": ["bad", "good"]}),
    "realms": ("ceph_object_zone", {"realms": bad_and_good()}),
    "filesystems": (
        "ceph_filesystem",
        {"filesystems": bad_and_good(metadata_pool="m", data_pools=["d"]), "wait": 0},
    ),
    "groups": ("ceph_subvolume_group", {"groups": bad_and_good(filesystem="files")}),
    "deleted groups": ("ceph_subvolume_group", {"removed": bad_and_good(filesystem="files")}),
    "namespaces": ("ceph_rados_namespace", {"namespaces": bad_and_good(pool="images")}),
    "deleted namespaces": ("ceph_rados_namespace", {"removed": bad_and_good(pool="images")}),
    "NFS clusters": ("ceph_nfs", {"clusters": bad_and_good()}),
    "deleted NFS clusters": ("ceph_nfs", {"former_clusters": ["bad", "good"]}),
    "options": ("ceph_config", {"settings": bad_and_good(section="global", value="1")}),
    "mgr modules": ("ceph_mgr_module", {"modules": bad_and_good()}),
    "restarted mgr modules": ("ceph_mgr_module", {"modules": bad_and_good(restart=True)}),
}


@pytest.mark.parametrize("error", ERRORS, ids=lambda error: type(error).__name__)
@pytest.mark.parametrize("case", LISTS)
def test_the_next_object_has_its_turn(case, error, ceph, run_module, monkeypatch):
    calls = []

    def failing(answer):
        def call(*args, **arguments):
            calls.append(repr((args, arguments)))
            if "bad" in calls[-1]:
                raise error
            return answer(*args, **arguments)

        return call

    pools = [
        {"pool_name": name, "pool": 7, "pool_id": 7, "application_metadata": {"a": {}}}
        for name in POOLS
    ]
    ceph.answers |= {"osd dump": {"pools": pools}, "osd pool ls": pools, "config dump": []}
    ceph.answers |= {"fs dump": {"filesystems": []}, "config-key dump": {}, "fs ls": []}
    enabled = ["bad", "good"] if case.startswith("restarted") else []
    ceph.answers |= {"mgr module ls": {"enabled_modules": enabled}, "mgr dump": {"available": True}}
    monkeypatch.setattr(ceph, "command", failing(ceph.command))
    monkeypatch.setattr(ceph, "call", failing(lambda *_args: []), raising=False)
    monkeypatch.setattr(program, "run", failing(lambda *_args: "[]"))
    name, arguments = LISTS[case]

    first = run_module(importlib.import_module(f"{MODULES}.{name}"), **arguments)["failures"][0]

    assert "bad" in first["object"]
    assert type(error).__name__ in first["message"]
    assert any("good" in call for call in calls)


def recording_fake(calls, name, failing, answer=None):
    """Return a fake that notes its calls, and fails for a bad object if its name is `failing`."""

    def call(*args, **_arguments):
        shown = repr(args)
        if name == failing and "bad" in shown:
            raise KeyError(name)
        calls.append((name, "bad" if "bad" in shown else "good"))
        return answer

    return call


@pytest.mark.parametrize("failing", ["remove", "is_current", "set_up"])
def test_the_next_addon_has_its_turn(failing, run_module, monkeypatch):
    module = importlib.import_module(f"{MODULES}.ceph_addon")
    calls = []
    monkeypatch.setattr(module.found_addons, "names", lambda: ["bad-old", "good-old"])
    monkeypatch.setattr(module.addon_setup, "remove", recording_fake(calls, "remove", failing))
    for name in ("is_current", "set_up"):
        monkeypatch.setattr(module.addon_setup.Addon, name, recording_fake(calls, name, failing))

    result = run_module(module, addons=bad_and_good(), removed=["*"])

    (cause,) = result["failures"]
    assert cause["object"] == ("bad-old" if failing == "remove" else "bad")
    assert {("remove", "good"), ("set_up", "good")} <= set(calls)
    assert {"remove good-old", "set up good"} <= set(result["actions"])
    assert len(result["actions"]) == 3


STEPS = ["files", "check", "begin", "finish", "wait"]


@pytest.mark.parametrize("failing", STEPS)
@pytest.mark.parametrize(
    "case",
    [
        ("rgw", ["bad.a", "bad.b"], ["good.a"]),
        ("rgw", ["s3-bad.host.abcdef"], ["s3-good.a"]),
        ("nfs", ["bad.a"], ["good.a"]),
        ("mds", ["my-bad-a", "my-bad-b"], ["my-good-a"]),
        ("mgr", ["bad", "good"], []),
    ],
)
def test_a_daemon_fails_with_its_own_set_and_no_other(case, failing, run_module, monkeypatch):
    """A set is the daemons of one store, filesystem or NFS cluster, or all mgrs.

    `case` is the daemon type, the ids that must fail together, and the ids that must succeed.
    """
    module = importlib.import_module(f"{MODULES}.ceph_systemd_daemon")
    calls = []
    kind, failed, healthy = case
    setup = module.daemon_setup
    unit = SimpleNamespace(running=True)
    monkeypatch.setattr(module.program, "require", lambda _programs: None)
    monkeypatch.setattr(module, "_prepare_runtimes", lambda *_args: [])
    monkeypatch.setattr(setup, "daemons_with_postponed_restart", lambda _daemons: [])
    monkeypatch.setattr(
        setup, "observe", lambda *_: SimpleNamespace(units=defaultdict(lambda: unit))
    )
    monkeypatch.setattr(setup, "difference", lambda *_args, **_kwargs: setup.Changes())
    owners = (module.secret_files, setup, setup, setup, module.serving_setup)
    for owner, name in zip(owners, STEPS, strict=True):
        monkeypatch.setattr(owner, name, recording_fake(calls, name, failing, []))

    daemons = [make_description(kind, name) for name in (*failed, *healthy)]
    result = run_module(module, daemons=daemons, serve_wait=1, fsid="f")

    assert [cause["object"] for cause in result["failures"]] == [
        f"{kind}.{name}" for name in failed
    ]
    assert [daemon["name"] for daemon in result["daemons"]] == [
        f"{kind}.{name}" for name in healthy
    ]
    if healthy:
        assert [name for name, object_name in calls if object_name == "good"] == STEPS * len(
            healthy
        )
    steps_before_failure = set(STEPS[: STEPS.index(failing)])
    assert {name for name, object_name in calls if object_name == "bad"} == steps_before_failure


@pytest.mark.parametrize("state", ["present", "absent"])
@pytest.mark.parametrize("answer", [CephError(errno.EIO, "lost"), [], [{}]], ids=repr)
def test_a_user_that_cannot_be_read_is_left_as_it_is(answer, state, ceph, run_module):
    readable_user = [{"caps": {}, "key": "AQ=="}]
    ceph.answers["auth get"] = lambda entity: answer if "bad" in entity else readable_user
    ceph.answers["config-key get"] = {"clients": ["client.bad"]}
    users = [{"entity": f"client.{name}", "caps": {"mon": "allow r"}} for name in ("bad", "good")]
    users[0]["state"] = state

    result = run_module(importlib.import_module(f"{MODULES}.ceph_auth"), users=users)

    assert [cause["object"] for cause in result["failures"]] == ["user client.bad"]
    assert ceph.changes() == [("auth caps", {"entity": "client.good", "caps": ["mon", "allow r"]})]
    assert result["keys"] == {"client.good": "AQ=="}


def test_a_keyring_that_cannot_be_written_holds_up_no_other(run_module, tmp_path, monkeypatch):
    module = importlib.import_module(f"{MODULES}.ceph_keyring")
    monkeypatch.setattr(module.client_keyrings, "record_paths", list)
    (tmp_path / "bad").mkdir()
    user = {"entity": "client.a", "key": "AQ==", "owner": tmp_path.owner()}
    keyrings = [{**user, "path": str(tmp_path / name)} for name in ("bad", "good")]

    result = run_module(module, keyrings=keyrings, noted=True)

    assert [cause["object"] for cause in result["failures"]] == [str(tmp_path / "bad")]
    assert "client.a" in (tmp_path / "good").read_text()


def test_no_handler_that_reports_an_object_lists_causes():
    """Each `except` that reports a `Failure` must catch `ANY_ERROR`, not selected error types.

    The exceptions are a lost connection, and a request that Ceph refuses.
    """
    narrow = []
    for path in sorted((ROOT / "plugins").rglob("*.py")):
        source = path.read_text()
        if "Failure(" not in source:
            continue
        for node in ast.walk(ast.parse(source)):
            if not isinstance(node, ast.ExceptHandler):
                continue
            reports_failure = re.search(r"[ (]Failure\(", ast.unparse(node))
            if reports_failure and ast.unparse(node.type) != "ANY_ERROR":
                narrow.append((path.stem, ast.unparse(node.type)))
    assert narrow == [
        ("ceph_pool", "CephError"),
        ("ceph_retirement", "decommission_commands.RefusedError"),
    ]


@pytest.mark.parametrize(
    "argument", ["a\0b", "a" * 200_000, "\ud800"], ids=["NUL", "long", "UTF-8"]
)
def test_a_program_that_cannot_start_is_an_error_of_the_host(argument):
    with pytest.raises(HostError, match="true could not be started"):
        program.run(["true", argument], 5)


def test_a_huge_message_keeps_its_cause():
    message = failure.Failure("user a", HostError(f"{'a' * 100_000}: rc 22")).message
    assert (len(message), message[-5:]) == (2000, "rc 22")
