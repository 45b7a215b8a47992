"""Reads a manifest: YAML text becomes a CephCluster with warnings, or a list of all problems.

No file is opened here.
"""

from orchestrator.model.manifest.parsing import Manifest, parse_manifest, parse_object
from orchestrator.model.manifest.problems import Problem, SpecError
from orchestrator.model.manifest.support import Platform

__all__ = ["Manifest", "Platform", "Problem", "SpecError", "parse_manifest", "parse_object"]
