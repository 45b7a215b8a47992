"""Documents the shared options of the modules that give S3 bucket details to applications."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  secrets:
    description: The result C(secrets) of M(ceph_orchestrator.ceph.ceph_bucket_claim).
    type: dict
    default: {}
  variables:
    description:
      - The result C(variables) of M(ceph_orchestrator.ceph.ceph_bucket_claim).
      - The module skips a claim that has no variables.
    type: dict
    default: {}
"""
