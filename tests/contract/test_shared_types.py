"""The types that plan and modules share agree with what mypy cannot see.

That is the modules' argument specs, the variables of roles, and the classes that validate facts.
"""

import re
from dataclasses import MISSING, fields
from typing import Literal, get_args, get_origin, get_type_hints

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import found_daemons

from orchestrator.ansible.arguments import stop_variables
from orchestrator.model import facts
from orchestrator.planning import requested_restarts
from orchestrator.planning.decommissioning import work
from orchestrator.shared import gate_facts, removal_arguments
from tests.contract.paths import ROOT
from tests.contract.test_modules import ansible_module_arguments

# (Shared type, module, parameter). The type describes the suboptions of that parameter, or with ""
# the module's own options. A type in `SOME_OPTIONS` has only some of them.
ALL_OPTIONS = [
    (removal_arguments.RetirementOrder, "ceph_retirement", "orders"),
    (removal_arguments.ReplacedOsd, "ceph_kubernetes_replacement", "osds"),
    (removal_arguments.WipeArguments, "ceph_osd_wipe", ""),
    (removal_arguments.SanitizeArguments, "ceph_osd_disk", ""),
    (removal_arguments.DaemonName, "ceph_host_files", "daemons"),
]
SOME_OPTIONS = [(removal_arguments.DaemonRemoval, "ceph_systemd_daemon", "daemons")]


def options_of(module, parameter, monkeypatch):
    """Return the argument spec of a module, or the suboptions of one of its parameters."""
    spec = ansible_module_arguments(module, monkeypatch)["argument_spec"]
    return spec[parameter]["options"] if parameter else spec


@pytest.mark.parametrize(("shared", "module", "parameter"), [*ALL_OPTIONS, *SOME_OPTIONS])
def test_a_module_takes_each_key_with_its_type(shared, module, parameter, monkeypatch):
    options = options_of(module, parameter, monkeypatch)
    assert {name for name in options if options[name].get("required")} <= shared.__required_keys__
    for name, hint in get_type_hints(shared).items():
        option = options[name]
        if get_origin(hint) is Literal:
            assert set(get_args(hint)) <= set(option["choices"])
        else:
            assert (get_origin(hint) or hint).__name__ == option["type"].replace("path", "str")


@pytest.mark.parametrize(("shared", "module", "parameter"), ALL_OPTIONS)
def test_a_type_has_all_options_of_its_module(shared, module, parameter, monkeypatch):
    assert get_type_hints(shared).keys() == options_of(module, parameter, monkeypatch).keys()


@pytest.mark.parametrize(
    ("variables", "prefix"),
    [
        (stop_variables.OkToStopVariables, ""),
        (stop_variables.AbsentVariables, ""),
        (stop_variables.CleanupVariables, ""),
        (removal_arguments.SanitizeOptions, "cleanup_"),
        (requested_restarts.RestartVariables, ""),
        (work.InCeph, "retirement_"),
        (work.OnHost, "retirement_"),
    ],
)
def test_a_task_reads_each_variable(variables, prefix):
    paths = (*ROOT.glob("playbooks/*.yml"), *ROOT.glob("roles/*/tasks/*.yml"))
    words = set(re.findall(r"\w+", " ".join(path.read_text() for path in paths)))
    assert {prefix + name for name in get_type_hints(variables)} <= words


def keys_read_into(model):
    """Return the keys of the JSON that the class reads. The field `in_` has the key `in`."""
    return {field.name.removesuffix("_") for field in fields(model)}


@pytest.mark.parametrize(
    ("shared", "model"),
    [
        (gate_facts.MonFacts, facts.MonMember),
        (gate_facts.OsdFacts, facts.Osd),
        (gate_facts.MgrFacts, facts.Mgr),
        (gate_facts.OkToStopFacts, facts.StopAnswer),
        (gate_facts.RequestFacts, facts.RequestState),
    ],
)
def test_the_plan_reads_exactly_the_facts_that_the_module_returns(shared, model):
    assert get_type_hints(shared).keys() == keys_read_into(model)


def test_the_facts_of_the_quorum_are_those_without_which_there_is_no_cluster():
    needed = {
        field.name
        for field in fields(facts.Cluster)
        if field.default is MISSING and field.default_factory is MISSING
    }
    assert needed == gate_facts.QuorumFacts.__required_keys__
    assert get_type_hints(gate_facts.QuorumFacts).keys() <= keys_read_into(facts.Cluster)


@pytest.mark.parametrize("daemon", [found_daemons.Mon, found_daemons.Osd, found_daemons.Server])
def test_the_plan_reads_each_fact_of_a_daemon_on_a_host(daemon):
    assert {field.name for field in fields(daemon)} <= keys_read_into(facts.Daemon)
