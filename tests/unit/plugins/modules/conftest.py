"""Fixtures that run a module's main() as Ansible does, against a fake cluster."""

import errno
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from types import ModuleType
from typing import Any

import pytest
from ansible.module_utils import basic
from ansible.module_utils.testing import patch_module_args
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import cluster

FSID = "0a1b2c3d-1111-4222-8333-444455556666"


class ModuleExit(Exception):  # noqa: N818 - it carries a result, good or bad
    """Raised in place of `exit_json` and `fail_json`, with the module's result."""

    def __init__(self, result: dict[str, Any]) -> None:
        super().__init__(str(result.get("msg", "")))
        self.result = result


class FakeCluster:
    """A fake cluster that finds its prepared answer by the command's prefix.

    A list of `Answer` objects is returned in order, and the last answer is repeated.
    """

    def __init__(self) -> None:
        self.answers: dict[str, Any] = {"fsid": {"fsid": FSID}}
        self.sent: list[tuple[str, dict[str, Any]]] = []
        self.connections = 1

    def reconnect(self) -> None:
        self.connections += 1

    def command(self, prefix: str, **arguments: Any) -> Any:
        self.sent.append((prefix, arguments))
        answer = self.answers.get(prefix, "")
        if callable(answer):
            answer = answer(**arguments)
        if isinstance(answer, list) and answer and isinstance(answer[0], Answer):
            answer = (answer.pop(0) if len(answer) > 1 else answer[0]).value
        if isinstance(answer, Exception):
            raise answer
        return answer

    def together(self, commands: Sequence[tuple[str, Mapping[str, Any]]]) -> list[Any]:
        """Send several commands, and return the answer or the `CephError` of each."""
        return [self._tried(prefix, given) for prefix, given in commands]

    def _tried(self, prefix: str, given: Mapping[str, Any]) -> Any:
        try:
            return self.command(prefix, **given)
        except CephError as error:
            return error

    def changes(self) -> list[tuple[str, dict[str, Any]]]:
        """Return the sent commands as (prefix, arguments), without the most common queries."""
        reads = ("auth get", "config dump", "fsid", "mgr module ls", "mgr stat", "osd tree")
        more = (
            "mon dump",
            "mgr dump",
            "fs dump",
            "osd dump",
            "status",
            "config-key get",
            "config-key exists",
            "config get",
        )
        return [sent for sent in self.sent if sent[0] not in (*reads, *more)]


class Answer:
    """One of several successive answers to a command. An exception as the value is raised."""

    def __init__(self, value: Any) -> None:
        self.value = value


@pytest.fixture
def ceph(monkeypatch: pytest.MonkeyPatch) -> FakeCluster:
    """Make all modules connect to a fake cluster, and return it."""
    fake = FakeCluster()

    @contextmanager
    def connected(_parameters: dict[str, Any]) -> Iterator[FakeCluster]:
        yield fake

    monkeypatch.setattr(cluster, "connect", connected)
    monkeypatch.setattr(cluster, "lacks_connection_files", lambda: False)
    return fake


@pytest.fixture
def run_module(monkeypatch: pytest.MonkeyPatch) -> Callable[..., dict[str, Any]]:
    """Return a function that runs a module and returns its result. `check` means check mode."""

    def finish(_module: basic.AnsibleModule, **result: Any) -> None:
        raise ModuleExit(result)

    def fail(_module: basic.AnsibleModule, msg: str, **result: Any) -> None:
        raise ModuleExit({"failed": True, "msg": msg, **result})

    monkeypatch.setattr(basic.AnsibleModule, "exit_json", finish)
    monkeypatch.setattr(basic.AnsibleModule, "fail_json", fail)

    def call(module: ModuleType, *, check: bool = False, **arguments: Any) -> dict[str, Any]:
        with (
            patch_module_args({**arguments, "_ansible_check_mode": check}),
            pytest.raises(ModuleExit) as caught,
        ):
            module.main()
        return caught.value.result

    return call


def timeout_answer() -> Answer:
    """Return an answer that simulates a timeout."""
    return Answer(CephError(errno.ETIMEDOUT, "timed out"))


def ceph_error(number: int, text: str) -> CephError:
    """Return the error with which Ceph rejects a command. `number` is the errno."""
    return CephError(number, text)
