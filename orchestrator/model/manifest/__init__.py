"""Parses the YAML text of a manifest.

The result is a CephCluster and a list of warnings. If the manifest is invalid, all its errors are
reported. This package opens no files.
"""

from orchestrator.model.manifest.mistakes.problems import Problem, SpecError
from orchestrator.model.manifest.parsing import Manifest, parse_files, parse_manifest, parse_object
from orchestrator.model.platform import Platform

__all__ = [
    "Manifest",
    "Platform",
    "Problem",
    "SpecError",
    "parse_files",
    "parse_manifest",
    "parse_object",
]
