"""Runs the real modules and writers against fakes, and collects what they send and write.

The *odd* object has the awkward value, and the *sound* one is its valid neighbour. `ANSWERS` has
sample output of Ceph's commands.
"""

import errno
import importlib
import json
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass, field
from typing import Any

import pytest
from ansible.module_utils import basic
from ansible.module_utils.testing import patch_module_args
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import cluster
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    managed_file,
    program,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import (
    daemon_description,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import api

from tests.fakes import api_server
from tests.unit.plugins.module_utils.views.test_cluster_view import ANSWERS
from tests.unit.plugins.modules.conftest import FakeCluster, ModuleExit, ceph_error

_MODULES = "ansible_collections.ceph_orchestrator.ceph.plugins.modules"
RUN = frozenset(
    {
        *("ceph_auth", "ceph_config", "ceph_health_mute", "ceph_object_user", "ceph_pool"),
        *("ceph_kubernetes_daemon", "ceph_kubernetes_service", "ceph_kubernetes_workload"),
    }
)
"""These modules reach nothing but the fakes. Of the others, only the arguments are checked."""
_SHARED = frozenset({"ceph_auth", "ceph_object_user", "ceph_pool"})
"""One call of these modules serves the odd object and then the sound one."""


@dataclass
class Sent:
    """What left the modules.

    `arguments` has those of the modules that did not run, and the content of daemons' files.
    `commands` went to Ceph, `programs` are command lines, and `objects` are in the fake API server.
    `confs` has each ceph.conf with the settings that it was made from. `calls` has the changing
    commands and the programs of each module in `_SHARED`, as text.
    """

    arguments: list[Any] = field(default_factory=list)
    commands: list[Any] = field(default_factory=list)
    programs: list[list[str]] = field(default_factory=list)
    objects: list[Any] = field(default_factory=list)
    confs: list[tuple[str, dict[str, dict[str, str]]]] = field(default_factory=list)
    failures: list[str] = field(default_factory=list)
    calls: dict[str, set[str]] = field(default_factory=dict)

    def by_module(self, name: str) -> dict[str, set[str]]:
        """Return the commands with this name in them, for each module that ran."""
        return {module: {c for c in calls if name in c} for module, calls in self.calls.items()}


class _ParsedError(Exception):
    """Ends a module as soon as Ansible has checked its arguments."""


def _exit(_module: object, **result: Any) -> None:
    raise ModuleExit(result)


def _fail(_module: object, msg: str, **result: Any) -> None:
    raise ModuleExit({"failed": True, "msg": msg, **result})


def _ceph() -> FakeCluster:
    """Return a fake Ceph that has one pool of an object store, and no users or options."""
    ceph = FakeCluster()
    store = [{**ANSWERS["osd dump"]["pools"][0], "pool_name": "objects.rgw.meta"}]
    ceph.answers |= {
        "osd dump": {**ANSWERS["osd dump"], "pools": store},
        "osd crush rule dump": ANSWERS["osd crush rule dump"],
        "status": {},
        "quorum_status": {"monmap": {}},
        "auth ls": {"auth_dump": []},
        "config dump": [],
        "config-key dump": {},
        "auth get": ceph_error(errno.ENOENT, "no such user"),
        "auth get-or-create": [{"key": "AQ=="}],
        "auth get-or-create-key": {"key": "AQ=="},
    }
    return ceph


def _radosgw_admin(argv: list[str]) -> str:
    """Answer as `radosgw-admin` would if no user or account existed yet."""
    if argv[1:3] == ["user", "info"]:
        raise managed_file.HostError("rc 22: could not fetch user info: no user info saved")
    if argv[1:3] == ["account", "get"]:
        raise managed_file.HostError("radosgw-admin: rc 2: no such account")
    user = {"display_name": "", "max_buckets": 1000, "op_mask": "read, write, delete", "caps": []}
    quota = {"enabled": False, "max_size": -1, "max_objects": -1}
    keys = [{"user": "u", "access_key": "ACCESS", "secret_key": "SECRET"}]
    return json.dumps({**user, "user_quota": quota, "keys": keys})


@contextmanager
def _fakes(name: str, sent: Sent) -> Iterator[pytest.MonkeyPatch]:
    """Fake Ceph, programs and the API server for module `name`. Add what they got to `sent`."""

    def start(argv: list[str], *_: object) -> str:
        programs.append(list(argv))
        return _radosgw_admin(list(argv))

    ceph, programs = _ceph(), []
    with pytest.MonkeyPatch.context() as patch:
        server = api_server.connect(patch)
        patch.setattr(api, "wait_until", lambda *_: True)
        patch.setattr(cluster, "connect", lambda _: nullcontext(ceph))
        patch.setattr(cluster, "lacks_connection_files", lambda: False)
        patch.setattr(program, "run", start)
        patch.setattr(basic.AnsibleModule, "exit_json", _exit)
        patch.setattr(basic.AnsibleModule, "fail_json", _fail)
        yield patch
    sent.commands += ceph.sent
    sent.programs += programs
    if name in _SHARED:
        own = [command for command in ceph.changes() if not command[0].startswith("config-key")]
        sent.calls.setdefault(name, set()).update(map(str, (*own, *programs)))
    sent.objects += server.objects.values()


def deliver(name: str, arguments: dict[str, Any], sent: Sent) -> None:
    """Give a module its arguments, and add to `sent` what comes of it."""
    module = importlib.import_module(f"{_MODULES}.{name}")

    def parse_only(**options: Any) -> None:
        raise _ParsedError(basic.AnsibleModule(**options).params)

    with _fakes(name, sent) as patch, patch_module_args({**arguments, "_ansible_no_log": True}):
        if name not in RUN:
            patch.setattr(module, "AnsibleModule", parse_only)
        try:
            module.main()
        except _ParsedError as parsed:
            sent.arguments.append(parsed.args[0])
            if name == "ceph_systemd_daemon":
                _write_files(parsed.args[0], sent)
        except ModuleExit as end:
            sent.failures += [f"{name}: {end}"] if end.result.get("failed") else []


def _write_files(parameters: dict[str, Any], sent: Sent) -> None:
    """Add the content of the daemons' files and of ceph.conf to `sent`. Nothing is written."""
    settings = dict(parameters["conf"])
    for entry in parameters["daemons"]:
        daemon = daemon_description.parse(entry)
        settings[daemon.entity] = dict(daemon.settings)
        sent.arguments += [file.content for file in daemon.owned_files()]
    try:
        sent.confs.append((managed_file.conf_file("/no/ceph.conf", settings).content, settings))
    except managed_file.HostError as error:
        sent.failures.append(f"ceph.conf: {error}")
