"""The workstation, the hosts and the roles use the same names for the types of daemons.

`DaemonType` is the workstation's table, and `daemon_types.TYPES` is that of the modules on hosts.
`kind.traits` describes a type, including the caps and the name of its Ceph user.
"""

from typing import Any

import pytest
import yaml

from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.shared import daemon_types
from tests.contract.paths import ROOT


def read_role_file(name: str, file: str) -> Any:
    """Return the parsed content of a YAML file of a role."""
    return yaml.safe_load((ROOT / "roles" / name / file).read_text())


def test_both_tables_have_the_same_types_in_the_same_order() -> None:
    assert list(daemon_types.TYPES) == [str(kind) for kind in DaemonType]
    assert [daemon_type.name for daemon_type in daemon_types.TYPES.values()] == list(
        daemon_types.TYPES
    )


def test_the_role_cleanup_takes_daemons_of_all_types() -> None:
    options = read_role_file("cleanup", "meta/argument_specs.yml")["argument_specs"]["main"][
        "options"
    ]
    assert options["cleanup_daemons"]["options"]["type"]["choices"] == list(DaemonType)


@pytest.mark.parametrize("kind", [kind for kind in DaemonType if kind.traits.caps])
def test_the_role_of_a_type_makes_users_with_its_caps(kind: DaemonType) -> None:
    mirrors = read_role_file("mirror_daemons", "vars/main.yml")["_mirror_daemons_users"]
    users = mirrors.get(kind) or read_role_file(str(kind), "vars/main.yml")[f"_{kind}_user"]
    assert users["caps"] == kind.traits.caps
    assert users["entity"] == kind.traits.entity("{id}")
