"""Options that several commands share."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import wraps
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar

import click

from orchestrator.cli.common import folder, passwords, sources
from orchestrator.cli.common.passwords import NOTHING, PasswordOptions
from orchestrator.cli.common.sources import Sources
from orchestrator.model.owner import LOCK_SECONDS
from orchestrator.workstation.init import INVENTORY, MANIFESTS

if TYPE_CHECKING:
    from orchestrator.ansible.launch import Launch

R = TypeVar("R")

VERBOSE = "orchestrator.verbose"
PROGRAM = object()
"""The value of click's `context.obj` if we run as a program, and not as a call from Python."""
FILE = click.Path(exists=True, dir_okay=False, path_type=Path)

Decorator = Callable[[Callable[..., Any]], Callable[..., Any]]


def _manifest(help_text: str = "", *, required: bool = False) -> Decorator:
    """Create the options -f and -R. The command gets them as the argument `manifest`."""
    files = click.option(
        "-f",
        "--filename",
        "manifest",
        multiple=True,
        required=required,
        default=lambda: folder.default(MANIFESTS),
        type=click.Path(allow_dash=True),
        callback=lambda _context, _option, values: tuple(sources.parse_paths(values)),
        help="A file or folder with the CephCluster or its objects, - for standard input; may be "
        f"given more than once. {help_text}".strip(),
    )
    recursive = click.option(
        "-R", "--recursive", is_flag=True, help="Also read the subfolders of the folders of -f."
    )
    return lambda command: files(recursive(_with_sources(command)))


def _with_sources(command: Callable[..., R]) -> Callable[..., R]:
    """Wrap a command so that it gets -f and -R as one `Sources`, or None without -f."""

    @wraps(command)
    def wrapper(*, manifest: tuple[Path, ...], recursive: bool, **arguments: Any) -> R:  # noqa: ANN401
        manifest_sources = Sources(manifest, recursive, arguments.get("inventories", ()))
        return command(manifest=manifest_sources if manifest else None, **arguments)

    return wrapper


def _inventory(*, required: bool = False) -> Decorator:
    return click.option(
        "-i",
        "--inventory",
        "inventories",
        multiple=True,
        required=required,
        default=lambda: folder.default(INVENTORY),
        type=click.Path(exists=True, path_type=Path),
        help="An Ansible inventory; may be given more than once.",
    )


manifest_option = _manifest(required=True)
known_manifest_option = _manifest("Not needed if only one cluster is known here.")
name_option = click.option("--name", default="", help="Which CephCluster, if there are several.")
inventory_option = _inventory(required=True)
optional_inventory_option = _inventory()


def output_option(command: Callable[..., R]) -> Callable[..., R]:
    """Add the options -o and -v, for `reading.progress_view`."""
    form = click.option(
        "-o",
        "--output",
        type=click.Choice(["auto", "plain", "json"]),
        default="auto",
        help="auto: live on a terminal, else plain lines; json: one event a line.",
    )
    verbose = click.option(
        "-v",
        "--verbose",
        is_flag=True,
        expose_value=False,
        callback=lambda context, _option, value: context.meta.update({VERBOSE: value}),
        help="Also show Ansible's tasks.",
    )
    return form(verbose(command))


def output_format_option(human_format: str) -> Decorator:
    """Create the option -o, which chooses the output format.

    `human_format` is the name of the human-readable format. The other formats are yaml and
    json.
    """
    forms = click.Choice([human_format, "yaml", "json"])
    return click.option(
        "-o",
        "--output",
        type=forms,
        default=human_format,
        show_default=True,
        help="How to show it.",
    )


timeout_option = click.option(
    "--timeout",
    "timeout_seconds",
    type=click.FloatRange(min=0),
    default=120.0,
    show_default=True,
    help="Seconds to wait for things that only need time, such as an election of the mons. "
    "Any progress starts the count again.",
)
allow_partial_option = click.option(
    "--allow-partial",
    is_flag=True,
    help="Exit with 0 in place of 3 if all is done, except on dead hosts or dead disks.",
)
thorough_option = click.option(
    "--thorough",
    is_flag=True,
    help="Compare everything with Ceph now, also what is otherwise read in turns.",
)
lock_option = click.option(
    "--lock-timeout",
    "lock_seconds",
    type=click.FloatRange(min=5),
    default=LOCK_SECONDS,
    show_default=True,
    help="If this run is killed, others must wait up to this many seconds for its lock.",
)
kubeconfig_option = click.option(
    "--kubeconfig",
    type=FILE,
    help="The kubeconfig file. Default: the service account in a pod, else $KUBECONFIG.",
)
operator_namespace_option = click.option(
    "--operator-namespace",
    default="rook-ceph",
    envvar="POD_NAMESPACE",
    show_default=True,
    show_envvar=True,
    help="The namespace of the operator's Lease.",
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Target:
    """The cluster that a command works on.

    This is either a manifest with its hosts, or a CephCluster in Kubernetes. `head_start` is an
    Ansible process that is already gathering facts.
    """

    manifest: Sources | None
    name: str
    inventories: tuple[Path, ...]
    kubeconfig: Path | None
    namespace: str
    operator_namespace: str
    password_options: PasswordOptions = NOTHING
    head_start: "Launch | None" = None


def target_options(command: Callable[..., R]) -> Callable[..., R]:
    """Add the options that select a cluster. The command gets them as the argument `target`."""

    @wraps(command)
    def wrapper(**arguments: Any) -> R:  # noqa: ANN401 - whatever the other options are
        password_options = passwords.pop_password_options(arguments)
        names = Target.__dataclass_fields__.keys() - {"password_options", "head_start"}
        target_fields = {name: arguments.pop(name) for name in names}
        return command(
            target=Target(**target_fields, password_options=password_options), **arguments
        )

    with_target: Callable[..., R] = wrapper
    for option in reversed(TARGET_OPTIONS):
        with_target = option(with_target)
    return with_target


def gathers_facts_early(command: Callable[..., R]) -> Callable[..., R]:
    """Start Ansible while the command loads, for commands that begin by gathering facts."""

    @wraps(command)
    def wrapper(*, target: Target, **arguments: Any) -> R:  # noqa: ANN401 - the other options
        # `watching` is the option --watch. `named` is a report file or a host to ask instead.
        is_plain = not (
            target.kubeconfig
            or target.password_options
            or arguments.get("watching")
            or arguments.get("named")
        )
        is_program = click.get_current_context().obj is PROGRAM
        if not (target.manifest and target.inventories and is_plain and is_program):
            return command(target=target, **arguments)
        from orchestrator.ansible import head_start

        thorough = bool(arguments.get("thorough"))
        with head_start.start_gathering_facts(target.inventories, thorough=thorough) as started:
            return command(target=replace(target, head_start=started), **arguments)

    return wrapper


TARGET_OPTIONS = (
    _manifest("Not needed with --kubeconfig."),
    name_option,
    _inventory(),
    click.option(
        "--kubeconfig",
        type=FILE,
        help="Work on a CephCluster in this Kubernetes cluster, not on hosts.",
    ),
    click.option(
        "--namespace", default="", help="With --kubeconfig: the namespace of the CephCluster."
    ),
    operator_namespace_option,
    *passwords.OPTIONS,
)
