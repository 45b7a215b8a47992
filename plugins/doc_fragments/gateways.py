"""Options of the modules that send requests to the gateways of object stores."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  namespace:
    description:
      - In Kubernetes, the namespace of the cluster. The Services of the stores are there.
      - On hosts, leave it empty.
    type: str
    default: ""
"""
