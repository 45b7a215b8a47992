"""Manifests as text for tests, and their problems and warnings as lines."""

import pytest

from orchestrator.model import manifest

CLUSTER_HEADER = "apiVersion: ceph.rook.io/v1\nkind: CephCluster\nmetadata: {name: my-cluster}\n"
UP_TO_SPEC = CLUSTER_HEADER + "spec:\n"  # the spec's own fields begin on line 5
UP_TO_STORAGE = UP_TO_SPEC + "  storage:\n"
DATA_DIR_LINE = "  dataDirHostPath: /var/lib/rook\n"


def parse_text(text, **parse_options):
    """Parse a manifest as the file f.yaml.

    `parse_options` has further arguments of `parse_manifest`.
    """
    return manifest.parse_manifest(text, source="f.yaml", **parse_options)


def warning_messages(text):
    return [str(warning) for warning in parse_text(text).warnings]


def error_messages(text, **parse_options):
    """Assert that a manifest is invalid, and return its problems."""
    with pytest.raises(manifest.SpecError) as caught:
        parse_text(text, **parse_options)
    return [str(problem) for problem in caught.value.problems]


def cluster_document(spec):
    """Return a complete CephCluster object with this spec."""
    return {
        "apiVersion": "ceph.rook.io/v1",
        "kind": "CephCluster",
        "metadata": {"name": "c", "namespace": "ns", "labels": None},
        "spec": spec,
    }
