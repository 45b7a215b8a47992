"""Drafts the inventory and manifests for `orchestrator init`, and checks them with a trial plan.

Facts are gathered twice: first by address, to learn the hosts' names and disks, and then with the
drafted inventory. Everything is written to a temporary folder, so no state is left behind.
"""

import json
import tempfile
from collections.abc import Mapping, Sequence
from dataclasses import replace
from importlib.resources import files as package_files
from pathlib import Path

import jinja2
import yaml

from orchestrator.ansible.passwords import Passwords
from orchestrator.ansible.results.facts import parse_host
from orchestrator.console.progress import ProgressView
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.facts import Device, Facts, Host
from orchestrator.model.manifest import parse_files
from orchestrator.planning.disks import unusable_devices
from orchestrator.reconcile import one_round
from orchestrator.shared import wording
from orchestrator.stores import files
from orchestrator.workstation import on_hosts
from orchestrator.workstation.init import INVENTORY, MANIFESTS, checks
from orchestrator.workstation.init.checks import Check
from orchestrator.workstation.procedures import mon_playbooks
from orchestrator.workstation.shells import ssh_shell

_TOO_SMALL = f"is too small: an OSD needs {wording.format_bytes(unusable_devices.MINIMUM_BYTES)}"

Variables = Mapping[str, object]
Disks = Mapping[str, Sequence[tuple[Device, str]]]
"""The disks of each host, each with the reason why it is not used, or ""."""


def examine(
    name: str,
    logins: Sequence[Variables],
    shared: Variables,
    view: ProgressView,
    passwords: Passwords,
) -> tuple[dict[str, str], list[Check]]:
    """Return the drafted files by path, and the checks. After a fatal check there are no files.

    `logins` has the connection variables of each host, and `shared` those of all hosts.
    """
    login_by_address = {_address_and_port(login): login for login in logins}
    with tempfile.TemporaryDirectory() as scratch:
        first_workstation = _build_workstation(
            Path(scratch), _draft_files(name, login_by_address, shared, disks={}), view, passwords
        )
        hosts = list(_gather_facts(first_workstation).hosts.values())
        if fatal := list(checks.fatal_checks(hosts)):
            return {}, fatal
        by_name = {checks.short_name(host): login_by_address[host.name] for host in hosts}
        disks = {checks.short_name(host): _disks(host) for host in hosts}
        texts = _draft_files(name, by_name, shared, disks, checks.shared_networks(hosts))
        workstation = _build_workstation(Path(scratch), texts, view, passwords)
        facts = _gather_facts(workstation)
        with ssh_shell.opened(workstation) as shell:
            shell.connect(facts.hosts)
            return texts, list(checks.check_hosts_and_plan(workstation.plan()[0], facts, shell))


def _address_and_port(login: Variables) -> str:
    """Return a temporary inventory name for a host whose hostname is not known yet."""
    if login["ansible_port"]:
        return f"{login['ansible_host']}-{login['ansible_port']}"
    return str(login["ansible_host"])


def _build_workstation(
    folder: Path, texts: Mapping[str, str], view: ProgressView, passwords: Passwords
) -> on_hosts.Workstation:
    (folder / INVENTORY).write_text(texts[INVENTORY], encoding="utf-8")
    manifests = {path: text for path, text in texts.items() if path != INVENTORY}
    manifest = parse_files(manifests, source=MANIFESTS, kinds=CHILDREN)
    home = files.Home(folder / "state")
    return on_hosts.build_workstation(manifest, (folder / INVENTORY,), home, view, passwords)


def _gather_facts(workstation: on_hosts.Workstation) -> Facts:
    with workstation.interruption.catch_signals():
        facts, gathering = one_round.get_or_gather_facts(
            workstation.cluster.key, workstation.dependencies, None
        )
    mon_playbooks.require_facts(workstation, gathering)
    # Normally a host is refused if its hostname differs from its inventory name. Here the inventory
    # has only addresses and we want to learn the hostnames, so parse such hosts again.
    reports = gathering.reports if gathering else {}
    hosts = {
        name: replace(
            parse_host(name, reports[name]["host"]), allow_loop_devices=host.allow_loop_devices
        )
        for name, host in facts.hosts.items()
        if host.unreachable_code == "HostnameMismatch"
    }
    return replace(facts, hosts={**facts.hosts, **hosts})


def _disks(host: Host) -> list[tuple[Device, str]]:
    """Return the host's whole disks, each with the reason why it is not used, or "".

    Partitions and logical volumes are left out: even if they are empty, somebody created them for a
    purpose.
    """
    tree = unusable_devices.Tree(host=host)
    types = {"disk", "mpath", "loop"} if host.allow_loop_devices else {"disk", "mpath"}
    disks = []
    for disk in host.devices:
        if disk.type in types and disk.size:
            size_problem = _TOO_SMALL if disk.size < unusable_devices.MINIMUM_BYTES else ""
            problems = (text for _, text in unusable_devices.unusable_findings(disk, tree, None))
            disks.append((disk, next(problems, size_problem)))
    return disks


def _draft_files(
    name: str,
    hosts: Mapping[str, Variables],
    shared: Variables,
    disks: Disks,
    networks: Sequence[str] = (),
) -> dict[str, str]:
    """Return the inventory and the manifests by path. Pools are drafted only with enough disks."""

    def without_empty(variables: Variables) -> Variables:
        return {key: value for key, value in variables.items() if value}

    inventory = {
        "vars": without_empty(shared),
        "hosts": {host: without_empty(variables) for host, variables in hosts.items()},
    }
    usable_disks_per_host = [sum(not why for _, why in listed) for listed in disks.values()]
    hosts_with_disks = sum(count > 0 for count in usable_disks_per_host)
    values = {
        "name": name,
        "inventory": yaml.safe_dump({"all": inventory}, sort_keys=False, width=1000),
        "hosts": len(hosts),
        "disks": disks,
        "networks": networks,
        "domain": "host" if hosts_with_disks >= checks.COPIES else "osd",
    }
    paths = [INVENTORY, f"{MANIFESTS}/cluster.yaml"]
    if sum(usable_disks_per_host) >= checks.COPIES:
        paths.append(f"{MANIFESTS}/storage.yaml")
    return {path: _render(Path(path).name, values) for path in paths}


def _render(file: str, values: Variables) -> str:
    source = (package_files(__package__) / f"{file}.j2").read_text("utf-8")
    template = jinja2.Template(source, trim_blocks=True, keep_trailing_newline=True)
    return str(template.render(values, quoted=json.dumps, about=_describe_disk))


def _describe_disk(disk: Device, why: str) -> str:
    """Describe a disk for a YAML comment, without line breaks, which would end the comment."""
    parts = (
        wording.format_bytes(disk.size),
        "HDD" if disk.rotational else "flash",
        disk.model,
        why,
    )
    text = ", ".join(part for part in parts if part)
    return "".join(character for character in text if character.isprintable())
