"""`orchestrator credentials`: prints what an application needs to reach the cluster."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import TYPE_CHECKING, Any, NoReturn

import click

from orchestrator.cli.common import ending, options, passwords, secret_files
from orchestrator.cli.common.sources import Sources
from orchestrator.console import credentials as credential_texts
from orchestrator.console.output import echo

if TYPE_CHECKING:
    from orchestrator.model.applications.access import Granting
    from orchestrator.model.manifest.kind import Kind
    from orchestrator.model.objects import Child, Children


@click.command()
@click.argument("wanted", metavar="KIND/NAME")
@options.manifest_option
@options.name_option
@options.inventory_option
@click.option(
    "-o",
    "--output",
    type=click.Choice(list(credential_texts.FORMS)),
    default="text",
    show_default=True,
    help="text: a ceph.conf with a keyring; env: lines for a shell.",
)
@click.option(
    "--file",
    "target",
    type=click.Path(dir_okay=False, path_type=Path),
    help="Write the credentials to this file, with mode 0600, instead of printing them.",
)
@click.option(
    "--peer-token",
    is_flag=True,
    help="Give the token with which another cluster mirrors this pool or filesystem.",
)
@passwords.password_options
@ending.report_user_errors
def credentials(  # noqa: PLR0913, PLR0917 - one for each option
    wanted: str,
    manifest: Sources,
    name: str,
    inventories: tuple[Path, ...],
    output: str,
    target: Path | None,
    asked: passwords.PasswordOptions,
    *,
    peer_token: bool,
) -> NoReturn:
    """Print what an application needs to reach an object of the manifest, with its key.

    For example: orchestrator credentials CephClient/app -f cluster.yaml -i hosts.yml

    The key is only printed, or written to --file. It is in no log or report of this program. In
    Kubernetes an application reads the Secret of the object instead.
    """
    from orchestrator.cli.common import reading
    from orchestrator.workstation import on_hosts

    kind, describe_access, resource_name = _parse_kind_and_name(wanted, peer_token=peer_token)
    if target:
        secret_files.check_path(target, (*manifest.files(), *inventories))
    parsed_manifest = reading.manifest(manifest, name, warn=False)
    child = find_resource(parsed_manifest.children, kind, resource_name)
    entered_passwords = passwords.prompt_for_passwords(asked)
    workstation = on_hosts.build_workstation(
        parsed_manifest,
        inventories,
        reading.state_directory(),
        reading.quiet_progress_view(),
        entered_passwords,
    )
    result, outcome = workstation.credentials(child, describe_access)
    ending.exit_if_no_facts(workstation, outcome)
    if result.access.problem:
        ending.print_to_stderr(f"Error: {child.key}: {result.access.problem}")
        sys.exit(ending.BLOCKED)
    # If the resource has a user but no keys came back, the playbook that reads them has failed.
    if result.access.user and not result.secrets:
        ending.print_to_stderr(
            ending.failure_text(outcome) if outcome else "Error: nothing was read"
        )
        sys.exit(ending.FAILED)
    for warning in result.access.warnings:
        ending.print_to_stderr(f"Warning: {warning}")
    text = credential_texts.FORMS[output](result)
    if target:
        secret_files.write(target, f"{text}\n")
    else:
        echo(text)
    sys.exit(ending.CONVERGED)


def _parse_kind_and_name(argument: str, *, peer_token: bool) -> tuple[Kind, Granting, str]:
    """Parse an argument such as `CephClient/app` into (kind, function, name).

    The caller uses `function` to get a description of the resource's credentials. As in kubectl,
    the user may write the kind in several ways, such as `CephClient` or `cephclients`.
    """
    from orchestrator.kinds.table import CHILDREN

    access_functions = (
        (kind, kind.peer_access if peer_token else kind.access) for kind in CHILDREN
    )
    kinds_with_access = [
        (kind, describe_access) for kind, describe_access in access_functions if describe_access
    ]
    kind_name, _, name = argument.partition("/")
    for kind, describe_access in kinds_with_access:
        if name and kind.answers_to(kind_name):
            return kind, describe_access, name
    accepted_forms = ", ".join(f"{kind.name}/NAME" for kind, _ in kinds_with_access)
    raise click.UsageError(f"{argument!r} has no credentials; use {accepted_forms}")


def find_resource(children: Children, kind: Kind, name: str) -> Child[Any]:
    of_kind = [child for child in children if child.key.kind == kind.name]
    by_full_name = {f"{child.key.namespace}/{child.key.name}": child for child in of_kind}
    matches = [full for full, child in by_full_name.items() if name in {full, child.key.name}]
    if len(matches) > 1:
        raise click.UsageError(f"several {kind.plural} have this name; use {' or '.join(matches)}")
    if not matches:
        names = ", ".join(child.key.name for child in of_kind) or "none"
        raise click.UsageError(f"there is no {kind.name} {name} in the manifest; it has: {names}")
    return by_full_name[matches[0]]
