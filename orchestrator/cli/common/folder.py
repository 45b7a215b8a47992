"""A folder as `orchestrator init` writes it. In it, commands need neither -f nor -i."""

from pathlib import Path

import click
from click.core import ParameterSource

INVENTORY, MANIFESTS = "inventory.yml", "manifests"
_NAMING = ("manifest", "inventories", "kubeconfig", "namespace")


def default(name: str) -> tuple[str, ...]:
    """It never adds one option to the other: a manifest must not meet another cluster's hosts.

    click reads the given options first, so it knows them all by now.
    """
    is_here = Path(INVENTORY).is_file() and Path(MANIFESTS).is_dir()
    return (name,) if is_here and not is_overruled() else ()


def is_overruled() -> bool:
    source = click.get_current_context().get_parameter_source
    return ParameterSource.COMMANDLINE in map(source, _NAMING)
