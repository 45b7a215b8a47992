"""Provides defaults for -f and -i inside a folder that `orchestrator init` has written."""

from pathlib import Path

import click
from click.core import ParameterSource

from orchestrator.workstation.init import INVENTORY, MANIFESTS

SCHEMA = "manifests.jsonschema"  # with the ending .json, `-f .` would take it for a manifest
_CLUSTER_OPTIONS = ("manifest", "inventories", "kubeconfig", "namespace")


def default(name: str) -> tuple[str, ...]:
    """Return the default of -f or -i: `name`, if the current folder was written by `init`.

    There is no default if any option on the command line selects a cluster. Otherwise a manifest
    could be applied to another cluster's hosts. click processes the given options before the
    defaults, so they are all known here.
    """
    return (name,) if is_of_a_cluster(Path()) and not is_cluster_on_command_line() else ()


def is_of_a_cluster(path: Path) -> bool:
    """Return whether `path` is a folder as `init` writes it."""
    return (path / INVENTORY).is_file() and (path / MANIFESTS).is_dir()


def is_cluster_on_command_line() -> bool:
    """Return whether an option on the command line selects a cluster."""
    source = click.get_current_context().get_parameter_source
    return ParameterSource.COMMANDLINE in map(source, _CLUSTER_OPTIONS)


def schema() -> str:
    """Return the JSON Schema of all kinds, which `make crds` writes."""
    return (Path(__file__).parents[2] / "model" / "crd" / SCHEMA).read_text("utf-8")
