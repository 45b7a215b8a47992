"""The plan, the role and the module have the same options for a device."""

from dataclasses import MISSING, fields

import yaml

from orchestrator.model.disks.decisions import Mode, WantedDevice
from orchestrator.model.names import OsdId
from tests.contract.paths import ROOT

TYPES = {tuple[OsdId, ...]: "list", str: "str", int: "int", bool: "bool", Mode: "str"}
MODULE = ROOT / "plugins" / "modules" / "ceph_osd.py"


def wanted_device_types() -> dict[str, str]:
    """Return the Ansible type of each field of `WantedDevice`, the plan's entry for a device."""
    return {field.name: TYPES[field.type] for field in fields(WantedDevice)}  # type: ignore[index]


def test_the_role_takes_them() -> None:
    specs = yaml.safe_load((ROOT / "roles/osd/meta/argument_specs.yml").read_text())
    options = specs["argument_specs"]["main"]["options"]["osd_devices"]["options"]

    assert {name: option["type"] for name, option in options.items()} == wanted_device_types()
    assert {str(mode) for mode in Mode} == set(options["mode"]["choices"])


def test_the_module_takes_them() -> None:
    documentation = MODULE.read_text().split('DOCUMENTATION = r"""', 1)[1].split('"""', 1)[0]
    options = yaml.safe_load(documentation)["options"]["devices"]["suboptions"]

    types = {name: option["type"].replace("path", "str") for name, option in options.items()}
    assert types == wanted_device_types()


def test_only_the_path_is_required() -> None:
    assert [field.name for field in fields(WantedDevice) if field.default is MISSING] == ["path"]
