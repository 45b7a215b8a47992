"""A folder as `orchestrator init` writes it. In it, commands need neither -f nor -i."""

from pathlib import Path

import click
from click.core import ParameterSource

from orchestrator.workstation.init import INVENTORY, MANIFESTS

SCHEMA = "manifests.jsonschema"  # with the ending .json, `-f .` would take it for a manifest
_NAMING = ("manifest", "inventories", "kubeconfig", "namespace")


def default(name: str) -> tuple[str, ...]:
    """Return the default of -f or -i: `name`, if the current folder was written by `init`.

    There is no default if the command line names a cluster in any way, because a manifest must not
    meet another cluster's hosts. click reads the given options first, so it knows them all by now.
    """
    is_here = Path(INVENTORY).is_file() and Path(MANIFESTS).is_dir()
    return (name,) if is_here and not is_overruled() else ()


def is_overruled() -> bool:
    source = click.get_current_context().get_parameter_source
    return ParameterSource.COMMANDLINE in map(source, _NAMING)


def schema() -> str:
    """Return the JSON Schema of all kinds, which `make crds` writes."""
    return (Path(__file__).parents[2] / "model" / "crd" / SCHEMA).read_text("utf-8")
