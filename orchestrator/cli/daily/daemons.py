"""`orchestrator daemons`, and how other commands find a daemon by its name."""

from __future__ import annotations

import difflib
import json
import os
import sys
from contextlib import contextmanager, suppress
from typing import TYPE_CHECKING, TypeVar

import click

from orchestrator.cli.common import ending, options
from orchestrator.console import escaping
from orchestrator.console.output import echo
from orchestrator.shared.daemon_types import TYPES
from orchestrator.shared.wording import join_limited

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from orchestrator.model.daemons.roster import Process
    from orchestrator.model.facts import Facts
    from orchestrator.workstation import on_hosts, shells

Listed = TypeVar("Listed", bound="Process")
WIDE = 240  # the width in columns if the output is no terminal

type_option = click.option(
    "--type",
    "types",
    multiple=True,
    type=click.Choice(list(TYPES)),
    help="The daemons of this type; may be given more than once.",
)


@click.command()
@options.target_options
@type_option
@options.output_format_option("table")
@ending.report_user_errors
def daemons(target: options.Target, types: tuple[str, ...], output: str) -> None:
    """Show each daemon with its host, its state, and whether it serves."""
    from orchestrator.console import daemons as lists
    from orchestrator.console import documents, styled
    from orchestrator.model.daemons import roster

    workstation = quiet_workstation(target)
    facts = gather_facts(workstation)
    with opened_shell(target, workstation) as shell:
        # `add_details` adds to each row what the facts lack, and only the shell can find out.
        detailed = shell.add_details(roster.rows(facts))
    ceph_daemons = [row for row in detailed if row.type in (types or TYPES)]
    rows = [*ceph_daemons, *(() if types else roster.auxiliary_processes(facts))]
    if output == "table":
        styled.console(width=None if sys.stdout.isatty() else WIDE).print(lists.table(rows))
    else:
        echo(documents.dumps(lists.document(rows, facts), output))
    if not roster.rows(facts) and all(host.reachable for host in facts.hosts.values()):
        ending.print_to_stderr("there is no cluster yet; `orchestrator run` makes it")
    for host in facts.hosts.values():
        if not host.reachable:
            ending.print_to_stderr(
                f"Warning: the daemons of {host.name} are unknown: {escaping.quoted(host.error)}"
            )


def quiet_workstation(target: options.Target, *, plans: bool = False) -> on_hosts.Workstation:
    """Build a Workstation that shows no progress. It reads `ceph_secrets` only if `plans` is set.

    Only planning needs these secrets, and their files may not exist on this workstation.
    """
    from orchestrator.cli.common import reading, workstations

    return workstations.build_workstation(
        target, reading.quiet_progress_view(), preview=True, warn=False, reads_secrets=plans
    )


@contextmanager
def opened_shell(
    target: options.Target, workstation: on_hosts.Workstation
) -> Iterator[shells.Shell]:
    """Open a connection that runs commands in the cluster: in a pod, or over SSH on hosts."""
    from orchestrator.cli.common import kubernetes

    if kubernetes.is_targeted(target):
        from orchestrator.workstation.shells.pod_shell import PodShell

        yield PodShell(
            target.kubeconfig, target.operator_namespace, workstation.cluster.key.namespace
        )
    else:
        from orchestrator.workstation.shells import ssh_shell

        with ssh_shell.opened(workstation) as shell:
            yield shell


def gather_facts(workstation: on_hosts.Workstation) -> Facts:
    """Return the cluster's facts, and save the daemons' names for shell completion."""
    from orchestrator.model.daemons import roster
    from orchestrator.stores import files
    from orchestrator.workstation.procedures import mon_playbooks

    key = workstation.cluster.key
    facts = mon_playbooks.gather_facts(workstation)
    names = [daemon.name for host in facts.hosts.values() for daemon in host.daemons]
    files.add_hints(
        workstation.home,
        key,
        daemons=[*names, *(addon.name for addon in roster.auxiliary_processes(facts))],
    )
    return facts


def named(rows: Sequence[Listed], name: str, unseen_hosts: Sequence[str] = ()) -> list[Listed]:
    """Return the daemon with this name, or all daemons of a service such as `rgw.objects`."""
    matches = [row for row in rows if row.name == name]
    matches = matches or [row for row in rows if row.belongs_to(name) and name not in TYPES]
    if not matches and unseen_hosts:
        hosts = join_limited(unseen_hosts)
        raise click.ClickException(f"no reachable host has a daemon {name} (unreachable: {hosts})")
    if not matches:
        similar_names = difflib.get_close_matches(name, [row.name for row in rows], cutoff=0.3)
        hint = f", such as {', '.join(sorted(similar_names))}" if similar_names else ""
        raise click.UsageError(
            f"there is no daemon {name}; `orchestrator daemons` has the names{hint}"
        )
    return matches


def complete(_context: click.Context, _option: click.Parameter, prefix: str) -> list[str]:
    """Complete a daemon name from cached facts, because shell completion cannot wait for hosts."""
    from orchestrator.stores import files

    names: set[str] = set()
    for path in files.state_home(os.environ).glob("*/*/hints.json"):
        with suppress(OSError, ValueError):
            names.update(json.loads(path.read_text()).get("daemons", ()))
    return sorted(name for name in names if name.startswith(prefix))
