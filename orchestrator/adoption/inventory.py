"""Writes the inventory for adopting a cluster that runs in containers.

The user's inventory might list just one host. With cephadm, the other hosts are taken from
cephadm's host list.
"""

from collections.abc import Mapping
from typing import Any

import yaml

from orchestrator.adoption.cephadm import running
from orchestrator.ansible.arguments import unsafe
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.planning.identity import other_clusters

_LOGIN_VARIABLES = (
    "ansible_user",
    "ansible_port",
    "ansible_python_interpreter",
    "ansible_become_method",
    "ansible_ssh_private_key_file",
    "ansible_private_key_file",
    "ansible_ssh_common_args",
    "ansible_ssh_extra_args",
    "ansible_ssh_args",
    "ansible_control_path_dir",
    "ceph_allow_loop_devices",
)
_PER_HOST_VARIABLES = ("ansible_host", "ansible_connection")


def is_needed(facts: Facts) -> bool:
    """Return whether the adoption needs more hosts or variables than the user's inventory has."""
    # `other_clusters` lists the clusters that other tools run on a host. `keeper` names the tool,
    # and `CONTAINERS` stands for ceph-ansible with containers.
    clusters = (other for host in facts.hosts.values() for other in host.other_clusters)
    managing_tools = {cluster.keeper for cluster in clusters if cluster.running}
    # The field `unit` is set only for a daemon in a container.
    has_packaged_mon = any(not mon.unit for _, mon in facts.daemons(DaemonType.MON))
    is_cephadm = "cephadm" in managing_tools or bool(facts.cluster and facts.cluster.cephadm)
    return other_clusters.CONTAINERS in managing_tools or (is_cephadm and not has_packaged_mon)


def replaces_inventory(facts: Facts) -> bool:
    """Return whether the result of `text()` replaces the user's inventory, or only adds to it."""
    return bool(facts.cluster and facts.cluster.cephadm and facts.cluster.cephadm.hosts)


def text(facts: Facts, user_hosts: Mapping[str, Mapping[str, Any]], folder: str) -> str:
    """Return the new inventory as YAML.

    `user_hosts` has the variables of each host in the user's inventory, which is in `folder`. New
    hosts get the login variables of the first of these hosts. Passwords are not copied.
    """
    all_hosts = facts.hosts.values()
    engines = {
        str(host.name): host.containers.engine for host in all_hosts if host.containers.engine
    }
    runtime_variables = {"ceph_runtime": next(iter(engines.values()), "podman")}
    if not (facts.cluster and facts.cluster.cephadm and replaces_inventory(facts)):
        return yaml.safe_dump({"all": {"vars": runtime_variables}})
    # The user's variables may be templates, but never evaluate the cluster's values as Jinja.
    hosts = unsafe.mark_strings(running.hosts(facts, facts.cluster.cephadm))
    first_host_variables = next(
        (user_hosts[name] for name in (*hosts, *user_hosts) if name in user_hosts), {}
    )
    shared_variables = _select_variables(first_host_variables, _LOGIN_VARIABLES, folder)
    for name, variables in hosts.items():
        host_variables = _select_variables(
            user_hosts.get(name, {}), (*_LOGIN_VARIABLES, *_PER_HOST_VARIABLES), folder
        )
        if name in user_hosts and "ansible_host" not in host_variables:
            variables.pop("ansible_host", None)  # the user reaches this host by its name
        variables |= {
            key: value
            for key, value in host_variables.items()
            if value != shared_variables.get(key)
        }
        if name in engines and engines[name] != runtime_variables["ceph_runtime"]:
            variables["ceph_runtime"] = engines[name]
    inventory = {"all": {"vars": {**runtime_variables, **shared_variables}, "hosts": hosts}}
    return yaml.safe_dump(inventory, sort_keys=False)


def _select_variables(
    variables: Mapping[str, Any], names: tuple[str, ...], folder: str
) -> dict[str, Any]:
    """Return the named variables that are strings or numbers, with `inventory_dir` resolved."""
    values = (
        (name, variables[name]) for name in names if isinstance(variables.get(name), str | int)
    )
    return {
        name: value.replace("{{ inventory_dir }}", folder) if isinstance(value, str) else value
        for name, value in values
    }
