"""Finds inventory variables that look like a typo of one of ours. Ansible ignores unknown names."""

import difflib
from collections.abc import Iterator, Mapping

from orchestrator.model.plan import Reason
from orchestrator.shared.wording import join_limited

_KNOWN_NAMES = (
    "ansible_host",
    "ansible_port",
    "ansible_user",
    "ceph_allow_loop_devices",
    "ceph_firewall",
    "ceph_labels",
    "ceph_package_repository",
    "ceph_packages",
    "ceph_runtime",
    "ceph_secrets",
    "ceph_taints",
)
_LEAST_SIMILARITY = 0.9
"""A swapped or missing letter reaches this, and another word after `ceph_` does not."""


def typos(variables_by_host: Mapping[str, Mapping[str, object]]) -> Iterator[Reason]:
    """Yield a warning for each name that is nearly a known one, unless the host has both."""
    hosts_by_name: dict[str, list[str]] = {}
    for host, variables in variables_by_host.items():
        for name in variables:
            hosts_by_name.setdefault(name, []).append(host)
    for name, hosts in hosts_by_name.items():
        for meant in difflib.get_close_matches(name, _KNOWN_NAMES, n=1, cutoff=_LEAST_SIMILARITY):
            if lacking := [host for host in hosts if meant not in variables_by_host[host]]:
                text = f"the variable {name} has no effect; did you mean {meant}?"
                yield Reason(code="VariableMistyped", message=f"{join_limited(lacking)}: {text}")
