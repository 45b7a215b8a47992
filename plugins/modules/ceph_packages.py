"""Installs Ceph's packages at one version, without restarting a daemon."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_packages
short_description: Install Ceph's packages at one version, without restarting a daemon
version_added: 0.1.0
description:
  - Installs packages with apt or dnf. Ceph's other packages on the host get the same version.
  - Running daemons keep their old program until they are restarted. Only C(ceph-crash) restarts.
  - Everything is downloaded first. An interrupted installation is completed by the next call.
  - An older release is refused, and so is the removal of a program that somebody installed.
  - The host's list of repositories is not changed. Check mode writes only caches.
extends_documentation_fragment: [ceph_orchestrator.ceph.changing]
options:
  names:
    description: The packages, with the names that the host's distribution uses.
    type: list
    elements: str
    required: true
  others:
    description:
      - Packages that are not a part of Ceph, such as V(nfs-ganesha). Missing ones are installed in
        their newest version.
      - If they bring the units C(nfs-ganesha) or C(rpcbind) to the host, these are disabled.
    type: list
    elements: str
    default: []
  version:
    description: The version of Ceph, such as V(20.2.4).
    type: str
    required: true
  repository:
    description:
      - A repository to use besides the host's own. It is V(upstream), a URL, a folder on the host,
        or a dictionary with C(url), C(key), C(suite), C(component) and C(trusted).
    type: raw
  release:
    description: What replaces C({release}) in the repository's URL. By default it is O(version).
    type: str
    default: ""
  timeout:
    description: Seconds that one call of the package manager may take.
    type: float
    default: 3600.0
attributes:
  diff_mode:
    description: Shows the versions of Ceph's packages before and after.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Install the programs of a mon from Ceph's own repository
  ceph_orchestrator.ceph.ceph_packages:
    names: [ceph-common, ceph-mon]
    version: 20.2.5
    repository: upstream
"""

RETURN = r"""
packages:
  description: Ceph's packages on the host, with their versions.
  returned: always
  type: dict
  sample: {ceph-common: 20.2.4-1, ceph-mon: 20.2.4-1}
"""


import re
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common import managed_file
from ..module_utils.packages import installation


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    params = module.params
    names, version = params["names"], params["version"]
    if not re.fullmatch(r"\d+\.\d+\.\d+", version):
        raise managed_file.HostError(f"version: {version!r} needs three numbers, such as 20.2.4")
    if not names or not all(re.fullmatch(r"\w[\w.+-]*", name) for name in names):
        raise managed_file.HostError(f"names: {names} is no list of packages, such as [ceph-mon]")
    # `others` are packages that are not part of Ceph, such as nfs-ganesha.
    if not all(re.fullmatch(r"\w[\w.+-]*", name) for name in params["others"]):
        raise managed_file.HostError(f"others: {params['others']} is no list of packages")
    # `release` replaces `{release}` in the repository's URL.
    release = params["release"] or version
    with installation.locked_package_manager(
        params["repository"], release, params["timeout"]
    ) as manager:
        return installation.ensure(
            manager, names, version, others=params["others"], check=module.check_mode
        )


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "names": {"type": "list", "elements": "str", "required": True},
            "others": {"type": "list", "elements": "str", "default": []},
            "version": {"type": "str", "required": True},
            "repository": {"type": "raw"},
            "release": {"type": "str", "default": ""},
            "timeout": {"type": "float", "default": 3600.0},
        },
        supports_check_mode=True,
    )
    managed_file.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
