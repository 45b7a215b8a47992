"""Documents the options `fsid`, `mon_key` and `admin_key`.

They are for modules that store these values before the cluster's first mon exists.
"""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  fsid:
    description: The cluster's fsid.
    type: str
    required: true
  mon_key:
    description: The key of C(mon.).
    type: str
    required: true
  admin_key:
    description: The key of C(client.admin).
    type: str
    required: true
"""
