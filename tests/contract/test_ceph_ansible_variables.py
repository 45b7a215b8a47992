"""No role reads a variable of ceph-ansible by accident, so its inventories need no changes."""

from collections.abc import Iterator
from pathlib import Path

import jinja2
import yaml

from tests.contract.paths import ROOT

# The names of ceph-ansible's variables. The first line of the file is a comment.
CEPH_ANSIBLE_VARIABLES = (
    Path(__file__).with_name("ceph_ansible_variables.txt").read_text().partition("\n")[2]
)
CONDITIONS = {"when", "that", "until", "failed_when", "changed_when"}


def variable_names(value: object, key: str = "") -> Iterator[str]:
    """Yield the names of the variables in all templates and conditions of a YAML document."""
    if isinstance(value, dict):
        yield from (
            name for child_key, child in value.items() for name in variable_names(child, child_key)
        )
    elif isinstance(value, list):
        yield from (name for element in value for name in variable_names(element, key))
    elif isinstance(value, str):
        text = f"{{{{ {value} }}}}" if key in CONDITIONS else value
        name_nodes = (
            jinja2.Environment(autoescape=True)
            .parse(text.replace("\\", ""))
            .find_all(jinja2.nodes.Name)
        )
        yield from (node.name for node in name_nodes)


def test_the_only_shared_name_is_one_that_each_step_for_osds_sets_itself() -> None:
    # `[tvd]*` matches tasks, templates, vars and defaults.
    files = [*ROOT.glob("roles/*/[tvd]*/*.yml"), *ROOT.glob("playbooks/**/*.yml")]
    read = {name for path in files for name in variable_names(yaml.safe_load(path.read_text()))}
    assert read & {*CEPH_ANSIBLE_VARIABLES.split()} == {"osd_crush_location"}
