"""`orchestrator validate`: checks manifests and an inventory, and reaches no host."""

import sys
import tempfile
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import TYPE_CHECKING

import click

from orchestrator.cli.common import ending, folder, options, passwords
from orchestrator.cli.common.sources import Sources
from orchestrator.console.output import echo

if TYPE_CHECKING:
    from orchestrator.model.objects import Objects
    from orchestrator.model.plan import Reason
    from orchestrator.validation.inventory import Inventory


def _print_schema(context: click.Context, _option: click.Parameter, is_set: object) -> None:
    if is_set and not context.resilient_parsing:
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
    asked: passwords.PasswordOptions,
) -> None:
    """Check manifests and an inventory without reaching any host.

    The files must include the CephCluster. They are checked with the rules of `plan`, but for those
    that need to see hosts or Ceph.

    Exit codes: 0 valid, 2 a mistake.
    """
    from orchestrator.cli.common import reading
    from orchestrator.console import escaping
    from orchestrator.model.objects import Objects
    from orchestrator.model.platform import Platform
    from orchestrator.shared.wording import pluralize
    from orchestrator.validation import operator, reasons

    platform = Platform.KUBERNETES if kubernetes else Platform.HOSTS
    parsed = reading.manifest(manifest, name, platform=platform)
    objects = Objects(cluster=parsed.cluster, children=parsed.children)
    checked = [f"CephCluster {parsed.cluster.key}", pluralize(len(parsed.children), "resource")]
    inventory = _read_inventory(inventories, asked) if inventories else None
    if inventory:
        checked.append(pluralize(len(inventory.hosts), "host"))
    evaluation = reasons.validate(objects, platform, None if kubernetes else inventory)
    errors = [*_lines(evaluation.mistakes, objects, manifest)]
    warnings = [*_lines(evaluation.warnings, objects, manifest)]
    if kubernetes:
        # Also apply the operator's own checks: `problems` are errors in the objects, and `reasons`
        # say why it would ignore the cluster. `default_settings_errors` are errors only under its
        # default settings, which are assumed if the files lack its ConfigMap.
        admission = operator.admit(manifest.read(), manifest.named, parsed.cluster)
        errors += (*map(str, admission.problems), *_lines(admission.reasons, objects, manifest))
        warnings += map(str, admission.default_settings_errors)
    for prefix, texts in (("Warning", warnings), ("Error", errors)):
        for text in texts:
            ending.print_to_stderr(escaping.line(f"{prefix}: {text}"))
    if errors or (strict and (warnings or parsed.warnings or any(manifest.warnings()))):
        sys.exit(ending.USAGE)
    echo(f"valid: {', '.join(checked)}")


def _read_inventory(inventories: tuple[Path, ...], asked: passwords.PasswordOptions) -> "Inventory":
    from orchestrator.cli.common import reading
    from orchestrator.validation import inventory
    from orchestrator.workstation.without_manifest import Hosts

    entered_passwords = passwords.prompt_for_passwords(asked)
    with tempfile.TemporaryDirectory() as scratch:
        runner = Hosts(
            inventories, reading.quiet_progress_view(), entered_passwords, Path(scratch)
        ).runner
        return inventory.read(runner.members(), runner.variables)


def _lines(reasons: Iterable["Reason"], objects: "Objects", manifest: Sources) -> Iterator[str]:
    """Yield the reasons as a plan prints them, each after the file of its resource."""
    from orchestrator.console import plans
    from orchestrator.model.derived import grouped

    files = {child.key: child.source for child in objects.children}

    def source_of(reason: "Reason") -> object:
        file = files.get(reason.object) if reason.object else None
        return file or manifest

    by_file = grouped(reasons, source_of)
    for file, file_reasons in by_file.items():
        yield from plans.merged_lines(str(file), file_reasons)
