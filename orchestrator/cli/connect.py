"""`orchestrator connect`: prints the objects with which Kubernetes uses a cluster on hosts."""

from __future__ import annotations

import re
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from orchestrator.cli import credentials
from orchestrator.cli.common import ending, options, passwords, secret_files
from orchestrator.cli.common.sources import Sources
from orchestrator.console.output import echo
from orchestrator.shared import kube_names

if TYPE_CHECKING:
    from orchestrator.model.objects import Child, Children

_LONGEST_NAME = 63


def _check_name(_context: click.Context, _option: click.Parameter, value: str) -> str:
    if len(value) > _LONGEST_NAME or not re.fullmatch(kube_names.PART, value):
        raise click.BadParameter(f"{value!r} must be at most 63 small letters, digits and dashes")
    return value


@click.command()
@click.argument("wanted", metavar="KIND/NAME...", nargs=-1, required=True)
@options.manifest_option
@options.name_option
@options.inventory_option
@click.option(
    "--as",
    "connection",
    default="kubernetes",
    show_default=True,
    callback=_check_name,
    help="The name with which its Ceph users begin. Give each Kubernetes cluster its own.",
)
@click.option(
    "--to-namespace",
    default="rook-ceph",
    show_default=True,
    callback=_check_name,
    help="The namespace of the external CephCluster. It must not have another CephCluster.",
)
@click.option(
    "--operator-namespace",
    default="rook-ceph",
    show_default=True,
    callback=_check_name,
    help="The namespace of the operator, with which the names of the CSI drivers begin.",
)
@click.option("--revoke", is_flag=True, help="Take away access to what is no longer named.")
@click.option(
    "--file",
    "target",
    type=click.Path(dir_okay=False, path_type=Path),
    help="Write the objects to this file, with mode 0600, instead of printing them.",
)
@passwords.password_options
@ending.report_user_errors
def connect(  # noqa: PLR0913, PLR0917 - one for each option
    wanted: tuple[str, ...],
    manifest: Sources,
    name: str,
    inventories: tuple[Path, ...],
    connection: str,
    to_namespace: str,
    operator_namespace: str,
    target: Path | None,
    asked: passwords.PasswordOptions,
    *,
    revoke: bool,
) -> None:
    """Print the objects with which Kubernetes uses pools, filesystems and a store on the hosts.

    For example: orchestrator connect CephBlockPool/volumes | kubectl apply -f -

    It creates Ceph users that reach only what is named. The output has their keys, which stay the
    same if you run it again. This operator and Rook can both use it.
    """
    from orchestrator.cli.common import reading
    from orchestrator.console import documents
    from orchestrator.workstation import connection as connecting
    from orchestrator.workstation import on_hosts
    from orchestrator.workstation.connection.objects import Place

    if target:
        secret_files.check_path(target, (*manifest.files(), *inventories))
    parsed = reading.manifest(manifest, name, warn=False)
    resources = _find_resources(wanted, parsed.children)
    workstation = on_hosts.build_workstation(
        parsed,
        inventories,
        reading.state_directory(),
        reading.quiet_progress_view(),
        passwords.prompt_for_passwords(asked),
    )
    place = Place(name=connection, namespace=to_namespace, operator_namespace=operator_namespace)
    objects = connecting.connect(workstation, resources, place, revoke=revoke)
    text = "\n---\n".join(documents.dumps(body, "yaml") for body in objects)
    if target:
        secret_files.write(target, f"{text}\n")
    else:
        echo(text)


def _find_resources(arguments: tuple[str, ...], children: Children) -> list[Child[Any]]:
    from orchestrator.kinds.table import CHILDREN
    from orchestrator.workstation.connection.offer import KINDS, STORE

    resources = {}
    for argument in arguments:
        kind_name, _, name = argument.partition("/")
        kinds = [kind for kind in CHILDREN if kind.name in KINDS and kind.answers_to(kind_name)]
        if not (kinds and name):
            forms = ", ".join(f"{kind}/NAME" for kind in KINDS)
            raise click.UsageError(f"{argument!r} must be one of {forms}")
        resource = credentials.find_resource(children, kinds[0], name)
        resources[resource.key] = resource
    if sum(key.kind == STORE for key in resources) > 1:
        raise click.UsageError(
            "a namespace has one login for object stores, so name only one; connect the other "
            "with its own --as and --to-namespace"
        )
    return list(resources.values())
