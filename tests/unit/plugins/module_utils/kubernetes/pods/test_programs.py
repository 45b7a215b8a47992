"""Test that an OSD's programs are in ConfigMaps, and that its containers run them as before."""

import json
import subprocess
import sys

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import programs
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.updates import (
    drift,
    renewal,
)

from tests.contract.paths import ROOT
from tests.fakes.deployments import cluster, osd, pod

SOURCES = {
    "/x/activate": (ROOT / "roles/osd/files/ceph_osd_activate.py").read_text(),
    "/x/ceph-osd-grow": (ROOT / "roles/osd/files/ceph_osd_grow.py").read_text(),
}
REPORTER = """from __future__ import annotations
import os, sys
def main():
    print("é", __name__, sys.argv[1:], "CEPH_ORCHESTRATOR_PROGRAM" in os.environ)
if __name__ == "__main__":
    main()
"""


def start(container, sources, edit="", arguments=None):
    """Run the container's command as the kubelet does, with the variable from the ConfigMap."""
    reference = container["env"][-1]["valueFrom"]["configMapKeyRef"]
    data = programs.config_maps(cluster(), sources)[reference["name"]]["data"]
    assert not any("$" in word for word in container["command"])  # nothing to expand
    return subprocess.run(
        [sys.executable, *container["command"][1:], *(arguments or container["args"])],
        env={container["env"][-1]["name"]: data[reference["key"]] + edit, "LC_ALL": "C.UTF-8"},
        capture_output=True,
        text=True,
        check=False,
    )


def test_a_container_runs_its_program_with_its_arguments():
    activate = pod(osd({"/x/activate": REPORTER}))["initContainers"][0]

    assert start(activate, [REPORTER]).stdout == "é __main__ ['--id=3'] False\n"


def test_the_real_activation_starts():
    activate = pod(osd(SOURCES))["initContainers"][0]

    ended = start(activate, SOURCES.values(), arguments=["--help"])

    assert (ended.returncode, "--uuid" in ended.stdout) == (0, True)


def test_an_edited_program_is_not_run():
    activate = pod(osd({"/x/activate": REPORTER}))["initContainers"][0]

    ended = start(activate, [REPORTER], edit="# a remark\n")

    assert (ended.returncode, ended.stdout) == (1, "")
    assert "was edited; delete it" in ended.stderr


def test_a_deployment_does_not_grow_with_its_programs():
    longer = {path: source * 2 for path, source in SOURCES.items()}

    assert len(json.dumps(osd(SOURCES))) == len(json.dumps(osd(longer)))


@pytest.mark.parametrize("sources", [SOURCES, {"/x/activate": REPORTER}], ids=["both", "one"])
def test_an_osd_with_its_programs_in_the_template_keeps_its_pod(monkeypatch, sources):
    built = osd(sources)
    monkeypatch.setattr(programs, "with_references", dict)
    earlier = osd(sources)

    assert pod(earlier)["initContainers"][0]["command"][2] == sources["/x/activate"]
    assert not renewal.needs_new_pod(drift.with_last_applied(earlier), built)
    assert renewal.pod_hash(earlier) == renewal.pod_hash(built)  # an adopted OSD stores it
