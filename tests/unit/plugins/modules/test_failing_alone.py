"""Whatever goes wrong with one object of a module's list, the module names it and goes on."""

import ast
import errno
import importlib

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import failure, program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)

from tests.contract.paths import ROOT

MODULES = "ansible_collections.ceph_orchestrator.ceph.plugins.modules"
ERRORS = [ValueError("NUL"), OSError(errno.E2BIG, "too long"), KeyError("id"), RecursionError()]
POOLS = [".nfs", ".rgw.root", "images", "s3.rgw.meta"]


def named(**more):
    return [{"name": name, **more} for name in ("bad", "good")]


LISTS = {
    "users": ("ceph_object_user", {"users": named(store="s3")}),
    "deleted users": ("ceph_object_user", {"removed": named(store="s3")}),
    "a user and a deleted one": (
        "ceph_object_user",
        {"users": named(store="s3")[:1], "removed": named(store="s3")[1:]},
    ),
    "accounts": (
        "ceph_object_user",
        {"accounts": [{**own, "id": own["name"], "root_user": "r"} for own in named(store="s3")]},
    ),
    "stores": ("ceph_object_store", {"stores": named(pools=[])}),
    "forgotten stores": ("ceph_object_store", {"forgotten": ["bad", "good"]}),
    "realms": ("ceph_object_zone", {"realms": named()}),
    "filesystems": (
        "ceph_filesystem",
        {"filesystems": named(metadata_pool="m", data_pools=["d"]), "wait": 0},
    ),
    "groups": ("ceph_subvolume_group", {"groups": named(filesystem="files")}),
    "deleted groups": ("ceph_subvolume_group", {"removed": named(filesystem="files")}),
    "namespaces": ("ceph_rados_namespace", {"namespaces": named(pool="images")}),
    "deleted namespaces": ("ceph_rados_namespace", {"removed": named(pool="images")}),
    "NFS clusters": ("ceph_nfs", {"clusters": named()}),
    "deleted NFS clusters": ("ceph_nfs", {"former_clusters": ["bad", "good"]}),
    "options": ("ceph_config", {"settings": named(section="global", value="1")}),
}


@pytest.mark.parametrize("error", ERRORS, ids=lambda error: type(error).__name__)
@pytest.mark.parametrize("case", LISTS)
def test_the_next_object_has_its_turn(case, error, ceph, run, monkeypatch):
    asked = []

    def failing(answer):
        def call(*words, **arguments):
            asked.append(repr((words, arguments)))
            if "bad" in asked[-1]:
                raise error
            return answer(*words, **arguments)

        return call

    pools = [
        {"pool_name": name, "pool": 7, "pool_id": 7, "application_metadata": {"a": {}}}
        for name in POOLS
    ]
    ceph.answers |= {"osd dump": {"pools": pools}, "osd pool ls": pools, "config dump": []}
    ceph.answers |= {"fs dump": {"filesystems": []}, "config-key dump": {}, "fs ls": []}
    monkeypatch.setattr(ceph, "command", failing(ceph.command))
    monkeypatch.setattr(ceph, "call", failing(lambda *_given: []), raising=False)
    monkeypatch.setattr(program, "run", failing(lambda *_given: "[]"))
    name, arguments = LISTS[case]

    first = run(importlib.import_module(f"{MODULES}.{name}"), **arguments)["failures"][0]

    assert ("bad" in first["object"], type(error).__name__ in first["message"]) == (True, True)
    assert any("good" in words for words in asked)


def test_a_keyring_that_cannot_be_written_holds_up_no_other(run, tmp_path, monkeypatch):
    module = importlib.import_module(f"{MODULES}.ceph_keyring")
    monkeypatch.setattr(module.client_keyrings, "record_paths", list)
    (tmp_path / "bad").mkdir()
    user = {"entity": "client.a", "key": "AQ==", "owner": tmp_path.owner()}
    keyrings = [{**user, "path": str(tmp_path / name)} for name in ("bad", "good")]

    result = run(module, keyrings=keyrings, noted=True)

    assert [cause["object"] for cause in result["failures"]] == [str(tmp_path / "bad")]
    assert "client.a" in (tmp_path / "good").read_text()


def test_no_handler_that_reports_an_object_lists_causes():
    """The exceptions are a lost connection, and Ceph's no to a request."""
    narrow = [
        (path.stem, ast.unparse(node.type))
        for path in sorted((ROOT / "plugins").rglob("*.py"))
        if "Failure(" in (source := path.read_text())
        for node in ast.walk(ast.parse(source))
        if isinstance(node, ast.ExceptHandler)
        and " Failure(" in ast.unparse(node).replace("(F", " F")
        if ast.unparse(node.type) != "ANY_ERROR"
    ]
    assert narrow == [
        ("ceph_pool", "CephError"),
        ("ceph_retirement", "retirement_orders.RefusedError"),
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
