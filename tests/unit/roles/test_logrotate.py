"""Test the rotation rules that Ansible writes for the host's version of logrotate."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

ROLE = Path(__file__).resolve().parents[3] / "roles" / "logrotate"


def render_rules_file(version_output, tmp_path):
    """Return the role's only file for a host with this output of `logrotate --version`."""
    variables_file = tmp_path / "given.json"
    variables_file.write_text(
        json.dumps({"_logrotate_version_output": {"stdout": "", "stderr": version_output}})
    )
    ansible = Path(sys.executable).with_name("ansible")
    arguments = ["localhost", "-c", "local", "-m", "debug", "-a", "var=_logrotate_service.files[0]"]
    for path in (ROLE / "defaults" / "main.yml", ROLE / "vars" / "main.yml", variables_file):
        arguments += ["-e", f"@{path}"]
    done = subprocess.run(
        [ansible, *arguments],
        env={**os.environ, "ANSIBLE_CALLBACK_RESULT_FORMAT": "json", "ANSIBLE_NOCOLOR": "1"},
        capture_output=True,
        text=True,
        check=True,
    )
    return json.loads(done.stdout.partition("=> ")[2])["_logrotate_service.files[0]"]


@pytest.mark.parametrize("version_output", ["logrotate 3.21.0\n", ""])
def test_a_new_logrotate_ignores_the_packaged_rules(version_output, tmp_path):
    rules_file = render_rules_file(version_output, tmp_path)
    assert rules_file["path"] == "/etc/logrotate.d/00-ceph-orchestrator"
    assert "\n    ignoreduplicates\n" in rules_file["content"]


@pytest.mark.parametrize("version_output", ["logrotate 3.18.0\n", "logrotate 3.19.0\n"])
def test_an_older_logrotate_gets_no_unknown_option(version_output, tmp_path):
    rules_file = render_rules_file(version_output, tmp_path)
    assert rules_file["path"] == "/var/lib/ceph-orchestrator/logrotate.conf"
    assert "ignoreduplicates" not in rules_file["content"]
