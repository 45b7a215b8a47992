"""Modules document exactly the options that they take, with types and defaults."""

import ast
import importlib
from collections.abc import Mapping
from typing import Any

import pytest
import yaml

from tests.contract.paths import ROOT

PLUGINS = "ansible_collections.ceph_orchestrator.ceph.plugins"
NAMES = sorted(path.stem for path in (ROOT / "plugins" / "modules").glob("ceph_*.py"))
COMPARED = ("type", "elements", "default", "required", "choices")


class CapturedError(Exception):
    """Carries the arguments that a module gave to AnsibleModule."""

    def __init__(self, **arguments: Any) -> None:
        super().__init__()
        self.arguments = arguments


def parse_yaml_constant(path: str, name: str) -> Any:
    """Return a YAML constant of a plugin, such as DOCUMENTATION, parsed."""
    for node in ast.walk(ast.parse((ROOT / "plugins" / path).read_text())):
        if isinstance(node, ast.Assign) and getattr(node.targets[0], "id", "") == name:
            return yaml.safe_load(ast.literal_eval(node.value))
    raise AssertionError(f"{path} has no {name}")


def module_documentation(name: str, part: str) -> dict[str, Any]:
    """Return the documentation of a module, merged with its fragments as Ansible does."""
    text = parse_yaml_constant(f"modules/{name}.py", "DOCUMENTATION")
    entries = dict(text.get(part, {}))
    for fragment in text.get("extends_documentation_fragment", []):
        for key, entry in fragment_text(fragment).get(part, {}).items():
            entries[key] = {**entry, **entries.get(key, {})}
    return entries


def fragment_text(name: str) -> Any:
    """Return the documentation fragment named COLLECTION.FILE or COLLECTION.FILE.PART."""
    file, *parts = name.split(".")[2:]
    fragment = importlib.import_module(f"{PLUGINS}.doc_fragments.{file}").ModuleDocFragment
    return yaml.safe_load(getattr(fragment, "".join(parts).upper() or "DOCUMENTATION"))


def ansible_module_arguments(name: str, monkeypatch: pytest.MonkeyPatch) -> Mapping[str, Any]:
    """Return the arguments that a module passes to AnsibleModule, without running it further."""
    module = importlib.import_module(f"{PLUGINS}.modules.{name}")

    def capture(**arguments: Any) -> None:
        raise CapturedError(**arguments)

    monkeypatch.setattr(module, "AnsibleModule", capture)
    with pytest.raises(CapturedError) as caught:
        module.main()
    return caught.value.arguments


def comparable_options(options: Mapping[str, Any], inner: str) -> dict[str, Any]:
    """Reduce options to the `COMPARED` keys. `inner` is the key that holds nested options."""
    return {
        name: {
            **{key: option[key] for key in COMPARED if option.get(key) not in (None, False)},
            **({"inside": comparable_options(option[inner], inner)} if option.get(inner) else {}),
        }
        for name, option in options.items()
    }


@pytest.mark.parametrize("name", NAMES)
def test_options_are_the_documented_ones(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    arguments = ansible_module_arguments(name, monkeypatch)
    options = module_documentation(name, "options")
    assert comparable_options(arguments["argument_spec"], "options") == comparable_options(
        options, "suboptions"
    )


@pytest.mark.parametrize("name", NAMES)
def test_every_module_has_check_mode_and_says_so(
    name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert ansible_module_arguments(name, monkeypatch)["supports_check_mode"] is True
    attributes = module_documentation(name, "attributes")
    assert attributes["check_mode"]["support"] == "full"
    assert attributes["diff_mode"]["support"] in ("full", "none")


@pytest.mark.parametrize("name", NAMES)
def test_every_result_has_a_sample(name: str) -> None:
    for key, result in parse_yaml_constant(f"modules/{name}.py", "RETURN").items():
        if "contains" not in result:
            assert "sample" in result, key


@pytest.mark.parametrize("name", NAMES)
def test_a_colon_has_not_turned_a_paragraph_into_a_mapping(name: str) -> None:
    paragraphs = parse_yaml_constant(f"modules/{name}.py", "DOCUMENTATION")["description"]
    assert all(isinstance(paragraph, str) for paragraph in paragraphs)
