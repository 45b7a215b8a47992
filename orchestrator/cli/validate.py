"""`orchestrator validate`: checks manifests and an inventory, and reaches no host."""

import sys
import tempfile
from pathlib import Path

import click

from orchestrator.cli.common import ending, folder, options, passwords
from orchestrator.cli.common.sources import Sources
from orchestrator.console.output import echo


def _print_schema(context: click.Context, _option: click.Parameter, given: object) -> None:
    if given and not context.resilient_parsing:
        echo(folder.schema(), nl=False)
        context.exit()


@click.command()
@options.manifest_option
@options.name_option
@options.optional_inventory_option
@click.option("--kubernetes", is_flag=True, help="The manifests are for the operator.")
@click.option("--strict", is_flag=True, help="Let warnings fail too, such as an unknown field.")
@click.option(
    "--schema",
    is_flag=True,
    is_eager=True,
    expose_value=False,
    callback=_print_schema,
    help="Only print the JSON Schema of all kinds, for an editor.",
)
@passwords.password_options
@ending.report_user_errors
def validate(  # noqa: PLR0913 - one for each option
    *,
    manifest: Sources,
    name: str,
    inventories: tuple[Path, ...],
    kubernetes: bool,
    strict: bool,
    asked: passwords.Asked,
) -> None:
    """Check manifests and an inventory without reaching any host.

    The files must include the CephCluster. What depends on hosts or on Ceph, only `plan` can tell.

    Exit codes: 0 valid, 2 a mistake.
    """
    from orchestrator.cli.common import reading
    from orchestrator.kinds import immutable
    from orchestrator.kinds.table import CHILDREN
    from orchestrator.model.facts import Host
    from orchestrator.model.platform import Platform
    from orchestrator.planning.disks import storage_nodes
    from orchestrator.shared.wording import pluralize
    from orchestrator.workstation.without_manifest import Hosts

    platform = Platform.KUBERNETES if kubernetes else Platform.HOSTS
    found = reading.manifest(manifest, name, platform=platform)
    spec = found.cluster.spec
    if platform.has_one_image and not (spec.ceph_version.image or spec.external.enable):
        text = "spec.cephVersion.image is empty; remedy: name an image of Ceph"
        ending.stop(ending.USAGE, f"Error: {manifest}: {text}")
    checked = [f"CephCluster {found.cluster.key}", pluralize(len(found.children), "resource")]
    unmatched = [*immutable.missing_parents(CHILDREN, found.children)]
    if inventories:
        given = passwords.prompt_for_passwords(asked)
        with tempfile.TemporaryDirectory() as scratch:
            hosts = Hosts(inventories, reading.quiet_progress_view(), given, Path(scratch))
            listed = [Host(name=member.name) for member in hosts.runner.members()]
        checked.append(pluralize(len(listed), "host"))
        nodes = storage_nodes.assign(spec, listed)
        unmatched += (reason.message for reason in (*nodes.refused, *nodes.unknown))
    for warning in unmatched:
        ending.print_to_stderr(f"Warning: {manifest}: {warning}")
    if strict and (unmatched or found.warnings or any(manifest.warnings())):
        sys.exit(ending.USAGE)
    echo(f"valid: {', '.join(checked)}")
