"""Writes the inventory of a cluster in containers. The given one may have only one of its hosts."""

from collections.abc import Mapping
from typing import Any

import yaml

from orchestrator.adoption.cephadm import running
from orchestrator.ansible.arguments import unsafe
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.planning.identity import other_clusters

_LOGIN = (
    *("ansible_user", "ansible_port", "ansible_python_interpreter", "ansible_become_method"),
    *("ansible_ssh_private_key_file", "ansible_private_key_file", "ansible_ssh_common_args"),
    *("ansible_ssh_extra_args", "ansible_ssh_args", "ansible_control_path_dir"),
    "ceph_allow_loop_devices",
)
_OF_ONE_HOST = ("ansible_host", "ansible_connection")


def is_needed(facts: Facts) -> bool:
    """Return whether the given inventory does not say all that a take-over needs."""
    keepers = {
        other.keeper
        for host in facts.hosts.values()
        for other in host.other_clusters
        if other.running
    }
    packaged = any(not mon.unit for _, mon in facts.daemons(DaemonType.MON))
    is_cephadm = "cephadm" in keepers or bool(facts.cluster and facts.cluster.cephadm)
    return other_clusters.CONTAINERS in keepers or (is_cephadm and not packaged)


def is_whole(facts: Facts) -> bool:
    """Return whether `text` replaces the given inventory. If not, it adds to that."""
    return bool(facts.cluster and facts.cluster.cephadm and facts.cluster.cephadm.hosts)


def text(facts: Facts, given: Mapping[str, Mapping[str, Any]], folder: str) -> str:
    """Return the inventory as YAML.

    `given` has the variables of the known hosts, from an inventory in `folder`.

    New hosts are reached like the first known one. Passwords are not copied.
    """
    every = facts.hosts.values()
    engines = {str(host.name): host.containers.engine for host in every if host.containers.engine}
    usual = {"ceph_runtime": next(iter(engines.values()), "podman")}
    if not (facts.cluster and facts.cluster.cephadm and is_whole(facts)):
        return yaml.safe_dump({"all": {"vars": usual}})
    # The given variables may be templates. What the cluster says is text.
    hosts = unsafe.mark_strings(running.hosts(facts, facts.cluster.cephadm))
    first = next((given[name] for name in (*hosts, *given) if name in given), {})
    shared = _picked(first, _LOGIN, folder)
    for name, variables in hosts.items():
        known = _picked(given.get(name, {}), (*_LOGIN, *_OF_ONE_HOST), folder)
        if name in given and "ansible_host" not in known:
            variables.pop("ansible_host", None)
        variables |= {key: value for key, value in known.items() if value != shared.get(key)}
        if name in engines and engines[name] != usual["ceph_runtime"]:
            variables["ceph_runtime"] = engines[name]
    whole = {"all": {"vars": {**usual, **shared}, "hosts": hosts}}
    return yaml.safe_dump(whole, sort_keys=False)


def _picked(variables: Mapping[str, Any], names: tuple[str, ...], folder: str) -> dict[str, Any]:
    values = (
        (name, variables[name]) for name in names if isinstance(variables.get(name), str | int)
    )
    return {
        name: value.replace("{{ inventory_dir }}", folder) if isinstance(value, str) else value
        for name, value in values
    }
