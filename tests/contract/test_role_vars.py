"""Roles carry out lists. Working them out is for filters, which have types and tests."""

import re

import jinja2
import pytest
import yaml
from jinja2 import nodes

from tests.contract.paths import ROOT

ROLES = sorted((ROOT / "roles").iterdir())
# Filters that do not count as a step of a template.
FREE = ("default", "list", "flatten")
# Prefixes of the filters that make a decision.
CHOICES = ("select", "reject", "difference", "intersect", "union", "ternary")
# The limits: steps in one template, and choices in all `vars` of one role.
MOST_STEPS, MOST_CHOICES = 3, 12
each_role = pytest.mark.parametrize("role", ROLES, ids=lambda role: role.name)


def all_scalars(paths):
    """Return every scalar of these YAML files, as each may be a Jinja template."""
    tokens = (token for path in paths for token in yaml.scan(path.read_text()))
    return [token.value for token in tokens if isinstance(token, yaml.ScalarToken)]


def costly_filters(template):
    """Return the filters of a template, except the `FREE` ones. An inline `if` is "ternary"."""
    tree = jinja2.Environment(autoescape=True).parse(template)
    used = tree.find_all((nodes.Filter, nodes.CondExpr))
    return [name for node in used if (name := getattr(node, "name", "ternary")) not in FREE]


def is_program(template):
    """Return whether a template has so much logic that it should be a filter."""
    return "{%" in template or len(costly_filters(template)) > MOST_STEPS


@pytest.mark.parametrize(
    "template", ["{% for a in b %}{% endfor %}", "{{ a | select | map('int') | sum if b else 0 }}"]
)
def test_a_program_would_be_seen(template):
    assert is_program(template)


@each_role
def test_no_template_is_a_program(role):
    assert list(filter(is_program, all_scalars(role.glob("[tvd]*/*.yml")))) == []


@each_role
def test_no_program_is_spread_over_many_variables(role):
    used = [
        step
        for template in all_scalars(role.glob("vars/*.yml"))
        for step in costly_filters(template)
    ]
    assert sum(step.startswith(CHOICES) for step in used) <= MOST_CHOICES


@each_role
def test_the_mons_and_the_admin_host_come_from_the_role_cluster(role):
    text = "".join(path.read_text() for path in role.glob("[tv]*/*.yml"))
    own_rule = re.search(r"daemon_members\.|ceph_admin_host \| default\((?!inventory_h|'')", text)
    assert bool(own_rule) == (role.name == "cluster")

    # The role daemon evaluates the variables of its callers.
    if role.name == "daemon" or (re.search(r"\b_cluster_", text) and not own_rule):
        meta = yaml.safe_load((role / "meta/main.yml").read_text())
        assert meta["dependencies"] == [{"role": "ceph_orchestrator.ceph.cluster"}]
