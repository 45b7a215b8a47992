"""The real Ansible reads a key from a fake librados, and must leave no copy of the key behind.

The key is `START + END`. `TALKATIVE` has the settings with which Ansible logs and keeps the most.
`private.TMPFS` is the folder for the secret files of a run.
"""

import sys
from pathlib import Path

import pytest

from orchestrator.ansible import private
from orchestrator.ansible.run import Runner
from orchestrator.model.names import HostName

START, END = "AQAASYNTHETIC", "MARKERAAAAAAAAAAAAAAAAAAAA=="
RADOS = f"""\
import json

FSID = "0a1b2c3d-1111-4222-8333-444455556666"
KEY = bytes.fromhex("{(START + END).encode().hex()}").decode()  # so it is in no file of this fake
ANSWERS = {{"fsid": {{"fsid": FSID}}, "auth get": [{{"key": KEY, "caps": {{}}}}]}}


class Rados:
    def __init__(self, **_settings):
        pass

    def connect(self, timeout):
        pass

    def mon_command(self, text, _input):
        return 0, json.dumps(ANSWERS[json.loads(text)["prefix"]]).encode(), ""
"""
TALKATIVE = {
    "ANSIBLE_DEBUG": "True",
    "ANSIBLE_KEEP_REMOTE_FILES": "True",
    "ANSIBLE_VERBOSITY": "4",
}


@pytest.fixture
def writable_root(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return a folder that contains every path that the run may write to."""
    for name in ("private", "python"):
        (tmp_path / name).mkdir()
    (tmp_path / "python" / "rados.py").write_text(RADOS)
    (tmp_path / "ceph.conf").write_text("[global]\nmon_host = 192.0.2.1\n")
    host = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    words = " ".join(f"{name}={value}" for name, value in host.items())
    (tmp_path / "hosts").write_text(f"here {words} ansible_remote_tmp={tmp_path}/remote\n")
    monkeypatch.setattr(private, "TMPFS", tmp_path / "private")
    return tmp_path


@pytest.mark.parametrize("settings", [{}, TALKATIVE], ids=["usual", "talkative"])
def test_a_key_is_read_and_is_in_no_file_afterwards(
    writable_root: Path, settings: dict[str, str], monkeypatch: pytest.MonkeyPatch
) -> None:
    for name, value in settings.items():
        monkeypatch.setenv(name, value)
    progress_events: list[object] = []
    runner = Runner(
        inventories=(writable_root / "hosts",),
        artifacts=writable_root / "runs",
        on_progress=progress_events.append,
        canceled=lambda: False,
        environment={
            "CEPH_CONF": str(writable_root / "ceph.conf"),
            "PYTHONPATH": str(writable_root / "python"),
            "ANSIBLE_LOG_PATH": str(writable_root / "ansible.log"),
        },
    )
    outcome, credentials = runner.credentials(
        HostName("here"), {"credentials_users": ["client.app"]}
    )

    assert outcome.ok, outcome.failures
    assert credentials == {"client.app": {"key": START + END}}
    written = [path for path in writable_root.rglob("*") if path.is_file()]
    assert {"ansible.log", "stdout", "command"} <= {path.name for path in written}
    assert not [path for path in written if END.encode() in path.read_bytes()]
    assert END not in str(progress_events)
    assert list((writable_root / "private").iterdir()) == []
