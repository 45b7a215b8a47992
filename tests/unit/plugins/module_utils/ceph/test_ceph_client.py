import errno
import json
import sys
import time
from pathlib import Path
from threading import Barrier
from types import ModuleType
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import ceph_client

KEY = "AQAASYNTHETICMARKERAAAAAAAAAAAAAAAAAAAA=="


class RadosError(Exception):
    def __init__(self, number: int, text: str) -> None:
        super().__init__(text)
        self.errno = number


class Rados:
    """A fake librados connection. Each test sets `behaviour`."""

    behaviour = ""
    both = Barrier(2)

    def __init__(self, name: str, conffile: str | None, conf: dict[str, str]) -> None:
        self.said = {"name": name, "conffile": conffile, **conf}

    def connect(self, timeout: int) -> None:
        assert isinstance(timeout, int)
        if self.behaviour == "connect hangs":
            time.sleep(60)
        if self.behaviour.startswith("connect fails "):
            raise RadosError(int(self.behaviour.split()[-1]), "error connecting to the cluster")

    def mon_command(self, text: str, inbuf: bytes) -> tuple[int, bytes, str]:
        """Act as the prefix says. `meet` answers only when two such commands run at once."""
        command = json.loads(text)
        match command["prefix"]:
            case "echo":
                answer = {"command": command, "inbuf": inbuf.decode(), **self.said}
                return 0, json.dumps(answer).encode(), ""
            case "plain":
                return 0, b"just text", ""
            case "meet":
                self.both.wait(60)
                return 0, b'"met"', ""
            case "refuse":
                return -22, b"", f"entity exists with key {KEY}"
            case "unsafe":
                return -errno.EBUSY, b'{"ok_to_stop": false}', "unsafe to stop"
            case "hang":
                time.sleep(60)
                raise RadosError(errno.EIO, "the client has waited too long")
            case "break":
                raise RadosError(errno.EIO, "broken")
            case "die":
                sys.exit(3)
        return -errno.ETIMEDOUT, b"", ""

    def mgr_command(self, text: str, inbuf: bytes) -> tuple[int, bytes, str]:
        """Time out on `slow`. After that, any mgr command on this connection kills the process."""
        if self.behaviour == "crashes":
            sys.exit(11)
        if "slow" in text:
            self.behaviour = "crashes"
            return errno.ETIMEDOUT, b"", ""
        return 0, b'"from the mgr"', ""

    def osd_command(self, osd: int, text: str, inbuf: bytes) -> tuple[int, bytes, str]:
        return 0, b"from OSD %d" % osd, ""


@pytest.fixture
def conf(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> str:
    """Install the fake librados, and return the path of a ceph.conf."""
    module = ModuleType("rados")
    module.Rados = Rados  # type: ignore[attr-defined]
    monkeypatch.setitem(sys.modules, "rados", module)
    monkeypatch.setattr(Rados, "behaviour", "")
    monkeypatch.setattr(ceph_client, "_GRACE_SECONDS", 0.1)
    path = tmp_path / "ceph.conf"
    path.write_text("[global]\nmon_host = 192.0.2.1\n")
    return str(path)


def test_a_command_carries_its_arguments_and_limits(conf: str) -> None:
    with ceph_client.CephClient(name="mon.", conf=conf, keyring="/k", timeout=5) as client:
        answer = client.command("echo", inbuf=b"body", who="osd", ids=["1"])
    assert answer["command"] == {"prefix": "echo", "format": "json", "who": "osd", "ids": ["1"]}
    assert (answer["inbuf"], answer["name"], answer["keyring"]) == ("body", "mon.", "/k")
    assert {answer[option] for option in ceph_client._TIMEOUTS} == {"5"}


def test_mon_host_replaces_a_missing_conf(conf: str) -> None:
    mons = "[v2:10.1.2.1:3300]"
    with ceph_client.CephClient(conf=f"{conf}.gone", mon_host=mons) as client:
        answer = client.command("echo")
    assert (answer["conffile"], answer["mon_host"]) == (None, mons)


def test_text_and_the_answers_of_other_daemons(conf: str) -> None:
    with ceph_client.CephClient(conf=conf) as client:
        assert client.command("plain") == "just text"
        assert client.command("any", target="mgr") == "from the mgr"
        assert client.command("any", target="osd.0") == "from OSD 0"


def test_one_late_answer_of_the_mgr_does_not_fail_the_next_commands(conf: str) -> None:
    with ceph_client.CephClient(conf=conf) as client:
        with pytest.raises(ceph_client.CephError, match="timed out"):
            client.command("slow", target="mgr")
        assert client.command("any", target="mgr") == "from the mgr"


def test_commands_are_sent_together_and_each_has_its_own_answer(
    conf: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(ceph_client, "_AT_ONCE", 3)
    asked: list[tuple[str, dict[str, Any]]] = [
        (prefix, {}) for prefix in ("meet", "refuse", "meet", "plain")
    ]
    with ceph_client.CephClient(conf=conf, timeout=5) as client:
        first, refused, second, last = client.together(asked)
    assert (first, second, last) == ("met", "met", "just text")
    assert (refused.errno, str(refused)[:14]) == (errno.EINVAL, "refuse: entity")


def test_a_refusal_keeps_the_commands_output(conf: str) -> None:
    with (
        ceph_client.CephClient(conf=conf) as client,
        pytest.raises(ceph_client.CephError) as caught,
    ):
        client.command("unsafe")
    assert (caught.value.errno, caught.value.output) == (errno.EBUSY, '{"ok_to_stop": false}')


def test_a_refusal_is_in_ceph_s_words_without_the_key(conf: str) -> None:
    with ceph_client.CephClient(conf=conf) as client:
        with pytest.raises(ceph_client.CephError, match="refuse: entity exists") as caught:
            client.command("refuse")
        assert KEY not in str(caught.value)
        assert caught.value.errno == errno.EINVAL
        assert client.command("plain") == "just text"


@pytest.mark.parametrize(
    ("prefix", "number"),
    [
        ("hang", errno.ETIMEDOUT),
        ("die", errno.EPIPE),
        ("break", errno.EIO),
        ("late", errno.ETIMEDOUT),
    ],
)
def test_a_command_ends_at_its_time_limit(conf: str, prefix: str, number: int) -> None:
    with (
        ceph_client.CephClient(conf=conf, timeout=5 if prefix == "hang" else 60) as client,
        pytest.raises(ceph_client.CephError) as caught,
    ):
        client.command(prefix)
    assert caught.value.errno == number


@pytest.mark.parametrize(
    ("behaviour", "text"),
    [
        ("connect hangs", "did not answer within 0.2 s"),
        (f"connect fails {errno.ETIMEDOUT}", "did not answer within 60 s"),
        (f"connect fails {errno.EACCES}", "refuses the key of client.admin"),
        (f"connect fails {errno.ENOENT}", "no key found for client.admin"),
    ],
)
def test_a_failed_connection_is_explained(
    conf: str, monkeypatch: pytest.MonkeyPatch, behaviour: str, text: str
) -> None:
    monkeypatch.setattr(Rados, "behaviour", behaviour)
    seconds = 0.2 if behaviour == "connect hangs" else 60
    with pytest.raises(ceph_client.CephError, match=text):
        ceph_client.CephClient(conf=conf, timeout=seconds).__enter__()


@pytest.mark.parametrize(
    ("text", "lack"),
    [("", "is empty"), ("\n", "is empty"), ("[global]\nfsid = x\n", "names no mon")],
)
def test_a_conf_that_leads_to_no_cluster_is_named(
    tmp_path: Path, conf: str, monkeypatch: pytest.MonkeyPatch, text: str, lack: str
) -> None:
    monkeypatch.setattr(Rados, "behaviour", f"connect fails {errno.ENOENT}")
    emptied = tmp_path / "emptied.conf"
    emptied.write_text(text)
    with pytest.raises(ceph_client.CephError) as caught:
        ceph_client.CephClient(conf=str(emptied), timeout=60).__enter__()
    assert str(caught.value) == (
        f"{emptied} {lack}: copy the file from another host of the cluster, and run again"
    )


def test_a_missing_python_binding_is_named(conf: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "rados", None)
    with pytest.raises(ceph_client.CephError, match="install the package python3-rados"):
        ceph_client.CephClient(conf=conf).__enter__()


def test_a_missing_conf_is_named(conf: str) -> None:
    with pytest.raises(ceph_client.CephError, match=r"/nowhere/ceph\.conf does not exist"):
        ceph_client.CephClient(conf="/nowhere/ceph.conf").__enter__()


def test_a_command_needs_a_connection() -> None:
    with pytest.raises(ceph_client.CephError, match="not connected"):
        ceph_client.CephClient().command("status")


def test_an_error_without_text_gets_the_systems_text() -> None:
    error: Any = ceph_client.CephError(errno.EACCES, " ")
    assert error.message == "Permission denied"


@pytest.mark.parametrize(
    ("prefix", "argument"),
    [("mon enable_stretch_mode", "tiebreaker_mon"), ("mon set_new_tiebreaker", "name")],
)
def test_a_refusal_is_no_failure_if_the_wanted_state_is_there(conf, monkeypatch, prefix, argument):
    def answer(_self, text, _inbuf):
        if json.loads(text)["prefix"] == "mon dump":
            return 0, b'{"stretch_mode": true, "tiebreaker_mon": "a"}', ""
        return -errno.EINVAL, b"", "stretch mode is already engaged"

    monkeypatch.setattr(Rados, "mon_command", answer)
    with ceph_client.CephClient(conf=conf) as client:
        assert client.command(prefix, **{argument: "a"}) == ""
        with pytest.raises(ceph_client.CephError, match="already engaged"):
            client.command(prefix, **{argument: "b"})
