"""The README's first commands work as typed, with Debian's own Python, in a new clone.

`blocks` yields the blocks of commands in a page. `reports.report` makes up the output of `ceph
report`, and a shell function `ceph` prints it.
"""

import json
import os

import pytest

from bench import reports
from handbook.shown import blocks
from tests.packaging.conftest import ROOT, run_command

pytestmark = [pytest.mark.packaging, pytest.mark.timeout(600)]

INSTALL, AUDIT, *_ = blocks(ROOT / "README.md")


def test_the_manual_installs_it_in_the_same_way():
    assert next(blocks(ROOT / "docs" / "install-on-hosts.md")).commands == INSTALL.commands


@pytest.mark.long
def test_the_first_commands_install_it_and_audit_a_cluster(tmp_path):
    report = reports.report(reports.Shape(hosts=4, pools={"data": 128}))
    (tmp_path / "report.json").write_text(json.dumps(report))
    run_command("git", "clone", "--quiet", ROOT, "clone", cwd=tmp_path)
    typed = [command.text for command in (*INSTALL.commands, *AUDIT.commands)]
    script = "\n".join(("ceph() { cat ../report.json; }", *typed))
    debian = {"PATH": os.pathsep.join(("/usr/sbin", "/usr/bin", "/sbin", "/bin"))}

    done = run_command("bash", "-ec", script, cwd=tmp_path / "clone", env=debian, timeout=550)

    assert "on 4 hosts, HEALTH_OK. Audit: " in done.stdout
