"""Documentation shared by the modules that talk to the cluster."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  fsid:
    description:
      - The fsid of the expected cluster.
      - If this host's C(ceph.conf) leads to another cluster, the module fails and changes nothing.
      - If it is empty, any cluster is accepted.
    type: str
    default: ""
  timeout:
    description:
      - Seconds after which an unreachable cluster is reported.
      - If it is not given, the environment variable C(CEPH_ORCHESTRATOR_COMMAND_SECONDS) is used.
    type: float
    default: 15.0
requirements:
  - python3-rados on the host
notes:
  - Runs on a host that has C(/etc/ceph/ceph.conf) and the keyring of client.admin.
"""
