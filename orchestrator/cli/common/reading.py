"""Helper functions that most commands call at their start.

They read the manifest, find the state directory, and choose how progress is shown.
"""

import os
import sys
from collections.abc import Collection

import click

from orchestrator.cli.common import ending, options
from orchestrator.cli.common.sources import Sources
from orchestrator.console import progress
from orchestrator.console.output import echo
from orchestrator.console.waiting import Waiting
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.manifest import Manifest, Platform, parse_files
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.names import ClusterKey
from orchestrator.stores import files

TO_BE_DELETED = "metadata.deletionTimestamp is set; `orchestrator delete` removes the cluster"
"""The error message of `orchestrator run` for a manifest that has a deletionTimestamp.

`run` refuses to delete a cluster, because it does not ask for confirmation.
"""


def cluster_key(
    home: files.Home, sources: Sources | None, name: str, *, warn: bool = True
) -> ClusterKey:
    """Return the namespace and name of the cluster in the manifest file.

    Without a file, use the cluster that has a stored status on this workstation. There must be
    exactly one such cluster.
    """
    return manifest(sources, name, warn=warn).cluster.key if sources else _only_cluster(home)


def _only_cluster(home: files.Home) -> ClusterKey:
    known = home.clusters()
    if len(known) == 1:
        return known[0]
    names = ", ".join(str(key) for key in known) or "none"
    raise click.UsageError(f"clusters known here: {names}; name the manifest with -f")


def state_directory() -> files.Home:
    """Return the folder in which the orchestrator stores the state of the user's clusters."""
    return files.Home(files.state_home(os.environ))


def manifest(
    sources: Sources,
    name: str,
    *,
    warn: bool = True,
    platform: Platform = Platform.HOSTS,
    kinds: Collection[Kind] = CHILDREN,
) -> Manifest:
    """Read the manifest from its files. If `warn` is true, also print the manifest's warnings.

    Raises click.UsageError if a file can't be read, and SpecError if its content is wrong.
    """
    parsed = parse_files(
        sources.read(),
        source=str(sources),
        overriding=sources.named,
        name=name,
        platform=platform,
        kinds=kinds,
    )
    if warn:
        for warning in (*sources.warnings(), *parsed.warnings):
            ending.print_to_stderr(f"Warning: {warning}")
    return parsed


def progress_view(output: str) -> progress.ProgressView:
    """Choose how progress is shown: as JSON, as a live view on a terminal, or as plain lines."""
    if output == "json":
        return progress.Json(echo)
    verbose = click.get_current_context().meta.get(options.VERBOSE, False)
    if output == "auto" and sys.stderr.isatty():
        from orchestrator.console.terminal import Terminal

        return Terminal(verbose=verbose)
    return progress.Plain(echo, verbose=verbose)


def quiet_progress_view() -> progress.ProgressView:
    """Return a progress view that prints only the names of slow hosts.

    Commands such as `orchestrator plan` use it.
    """
    return Waiting(ending.print_to_stderr)
