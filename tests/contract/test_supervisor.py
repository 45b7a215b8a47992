"""In the collection, each thing about a supervisor is known in one place.

A supervisor is what starts and stops the daemons. Each `knowledge` is a regular expression for
such a thing, followed by the only roles or files that may match it.
"""

import re

import pytest

from tests.contract.paths import ROOT

PLAYS = [*ROOT.glob("roles/*/[tv]*/*.yml"), *ROOT.glob("playbooks/**/*.yml")]
HOST_CODE = list(ROOT.glob("plugins/module*/**/*.py"))


def files_with(pattern, paths):
    return [path for path in paths if re.search(pattern, path.read_text())]


@pytest.mark.parametrize(
    ("knowledge", "roles"),
    [
        # In Kubernetes, the command line itself scales the Deployments for a shutdown.
        (
            r"daemon_supervisor|systemd|systemctl|journalctl|\.service\b|ceph\.unit\b",
            {"daemon", "shutdown"},
        ),
        # Claims and drivers are objects of Kubernetes that no other supervisor could run.
        (r"ceph_kubernetes_(?!bucket_claim|volume_claim|workload)", {"daemon"}),
        (r"state: restarted", set()),
    ],
)
def test_only_the_role_daemon_knows_units_and_pods(knowledge, roles):
    assert {path.parts[-3] for path in files_with(knowledge, PLAYS)} == roles


@pytest.mark.parametrize(
    ("knowledge", "files"),
    [
        (r'\brun\(\s*"[a-z-]*restart"', {"systemctl"}),
        (r'\["(systemctl|journalctl)"', {"systemctl", "unit_states"}),
        (r'(?<!drifted: \[)"/etc/systemd', {"layout"}),
        (r"/usr/share/ceph/mgr", {"stored"}),
        (r'CEPH_GIT_NICE_VER|which\("ceph|journalctl -u', {"supervisor"}),
    ],
)
def test_one_place_restarts_units_and_finds_cephs_programs(knowledge, files):
    assert {path.stem for path in files_with(knowledge, HOST_CODE)} == files
