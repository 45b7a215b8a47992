"""Builds the demo with Debian's Ceph 18, whose mgr can load no module.

`site.lab("try")` runs `python -m lab try`, and fails if that does.
"""

import pytest

from tests.e2e.site import EXIT_BLOCKED, ROOT, assert_succeeded, temporary_lab

pytestmark = [pytest.mark.long, pytest.mark.timeout(1200)]

EXTRA_MANIFESTS = """
---
apiVersion: ceph.rook.io/v1
kind: CephFilesystemSubVolumeGroup
metadata: {name: team, namespace: rook-ceph}
spec: {filesystemName: files}
---
apiVersion: ceph.rook.io/v1
kind: CephBlockPool
metadata: {name: more, namespace: rook-ceph}
spec: {replicated: {size: 3}}
"""


def test_a_mgr_module_that_cannot_load_holds_up_only_what_needs_it():
    demo = ROOT / "examples" / "demo.yaml"
    with temporary_lab("demo", ceph="18") as site:
        first = site.orchestrator("run", manifest=demo)
        assert_succeeded(first)
        assert "subvolumes and their group csi" in first.err
        site.lab("try")

        (more := site.folder / "more.yaml").write_text(demo.read_text() + EXTRA_MANIFESTS)
        second = site.orchestrator("run", manifest=more)
        assert second.code == EXIT_BLOCKED, second.text
        assert "group team of filesystem files needs the mgr module volumes" in second.err
        assert "more" in site.ceph("osd pool ls")
