"""`orchestrator adopt`: writes the manifests of a running cluster, and changes nothing there."""

from __future__ import annotations

import shlex
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, NoReturn

import click
from click.core import ParameterSource

from orchestrator.cli.common import ending, options, passwords, sources
from orchestrator.console import escaping
from orchestrator.console.output import echo
from orchestrator.workstation.init import INVENTORY

if TYPE_CHECKING:
    from orchestrator.model.facts import Facts

MANIFESTS, NOTES = "cluster.yaml", "NOTES.md"
_MOST_RISKS_SHOWN = 3


@click.command()
@options.optional_inventory_option
@click.option(
    "-f",
    "--filename",
    "specs",
    multiple=True,
    type=click.Path(allow_dash=True),
    callback=lambda _context, _option, values: tuple(sources.parse_paths(values)),
    help="In place of -i: translate these specs of cephadm, and look at no host.",
)
@click.option(
    "-o",
    "--output",
    "folder",
    type=click.Path(file_okay=False, path_type=Path),
    default="adopted",
    show_default=True,
    help=f"The folder for {MANIFESTS} and {NOTES}.",
)
@click.option("--name", default="ceph", show_default=True, help="The name of the CephCluster.")
@click.option(
    "--take-options",
    is_flag=True,
    help="Put the options of ceph.conf into cephConfig; the next run moves them to the mons.",
)
@passwords.password_options
@ending.report_user_errors
def adopt(  # noqa: PLR0913 - one for each option
    inventories: tuple[Path, ...],
    folder: Path,
    name: str,
    asked: passwords.PasswordOptions,
    *,
    take_options: bool,
    specs: tuple[Path, ...],
) -> NoReturn:
    """Write the manifests that describe a running cluster.

    For a cluster of cephadm, the inventory needs only one host with a mon; a whole one is written.

    Nothing is written on its hosts. The first `run` with these manifests takes the cluster over
    without a restart, and `release` gives it back. The exit code is 3 if the cluster is refused.
    """
    from orchestrator import adoption
    from orchestrator.adoption.inventory import replaces_inventory
    from orchestrator.cli.common import reading
    from orchestrator.console import links, plans
    from orchestrator.workstation import without_manifest

    _check_arguments(name, folder, inventories)
    if specs:
        inventory_source = click.get_current_context().get_parameter_source("inventories")
        if take_options or inventory_source is ParameterSource.COMMANDLINE:
            raise click.UsageError("-f translates files alone; omit -i and --take-options")
        _translate(specs, folder, name)
    if not inventories:
        raise click.UsageError("Missing option '-i' / '--inventory'.")
    facts, variable_names, generated_inventory = without_manifest.find_all_hosts(
        inventories, reading.quiet_progress_view(), passwords.prompt_for_passwords(asked)
    )
    description = adoption.describe(
        facts, name=name, take_options=take_options, variables=variable_names
    )
    if description.blockers:
        lines = plans.blocked_lines(description.blockers)
        ending.print_to_stderr(escaping.lines((*lines, *links.help_lines(description.blockers))))
        sys.exit(ending.BLOCKED)
    if generated_inventory:
        _refuse_to_overwrite(folder / INVENTORY)
        _write(folder, {INVENTORY: generated_inventory})
        echo(f"wrote {folder / INVENTORY}")
        # If the new inventory lists all of cephadm's hosts, the suggested commands use it alone.
        # Otherwise it only adds to the user's inventories.
        if replaces_inventory(facts):
            inventories = ()
        inventories = (*inventories, folder / INVENTORY)
    _write(folder, {NOTES: escaping.paragraph(description.notes), MANIFESTS: description.manifests})
    inventory_args: list[str] = []
    for path in inventories:
        inventory_args += ["-i", str(path)]
    echo(f"wrote {folder / MANIFESTS}; {folder / NOTES} lists what it does not say")
    _show_risks(facts, inventory_args)
    echo(f"next: orchestrator plan {shlex.join(['-f', str(folder / MANIFESTS), *inventory_args])}")
    sys.exit(ending.CONVERGED)


def _translate(specs: tuple[Path, ...], folder: Path, name: str) -> NoReturn:
    """Convert cephadm's service specs into manifests and an inventory, write them, and exit."""
    from orchestrator.adoption import cephadm

    _refuse_to_overwrite(folder / INVENTORY)
    translation = cephadm.translate(sources.Sources(specs).read(), name)
    _write(
        folder,
        {
            NOTES: escaping.paragraph(translation.notes),
            MANIFESTS: translation.manifests,
            INVENTORY: translation.inventory,
        },
    )
    echo(f"wrote {folder / MANIFESTS} and {folder / INVENTORY}, for a new cluster")
    echo(f"next: read {folder / NOTES}, which lists what they do not say")
    sys.exit(ending.CONVERGED)


def _check_arguments(name: str, folder: Path, inventories: tuple[Path, ...]) -> None:
    from orchestrator.model.manifest import metadata

    if finding := next(iter(metadata.check_names(metadata.Metadata(name=name))), None):
        raise click.UsageError(f"--name {name!r} {finding.message}")
    if any(folder.resolve().is_relative_to(path.resolve()) for path in inventories):
        text = "is inside the inventory, where Ansible would read it; choose another folder"
        raise click.UsageError(f"-o {folder} {text}")
    _refuse_to_overwrite(folder / MANIFESTS, folder / NOTES)


def _refuse_to_overwrite(*paths: Path) -> None:
    for path in paths:
        if path.exists():
            raise click.UsageError(f"{path} exists; remove it, or choose another folder with -o")


def _show_risks(facts: Facts, inventory_args: list[str]) -> None:
    """Print the audit's worst findings, if Ceph has reported its OSDs, pools and filesystems."""
    from orchestrator import audit
    from orchestrator.console import findings

    if facts.cluster and audit.is_known(facts.cluster):
        risks = audit.audit(facts, facts.cluster).findings
        serious = [risk for risk in risks if risk.severity > audit.Severity.HINT]
        if worst := serious[:_MOST_RISKS_SHOWN]:
            echo(escaping.lines(map(findings.line, worst)))
            echo(f"all findings, with remedies: orchestrator audit {shlex.join(inventory_args)}")


def _write(folder: Path, files: Mapping[str, str]) -> None:
    try:
        folder.mkdir(parents=True, exist_ok=True)
        for name, text in files.items():
            (folder / name).write_text(text, encoding="utf-8")
    except OSError as error:
        raise click.FileError(str(error.filename or folder), error.strerror) from error
