"""Test `orchestrator operator`: options, environment, and the missing-packages error."""

import builtins

import pytest
from click.testing import CliRunner

from orchestrator import cli
from orchestrator.controller import operator as composition


@pytest.fixture
def operator_settings(monkeypatch):
    """Return a list that collects the settings with which the operator would have started."""
    served_settings = []
    monkeypatch.setattr(
        composition, "serve", lambda settings, _runner: served_settings.append(settings)
    )
    for name in ("POD_NAMESPACE", "ROOK_CURRENT_NAMESPACE_ONLY", "ROOK_LOG_LEVEL"):
        monkeypatch.delenv(name, raising=False)
    return served_settings


def run_operator(*arguments, **environment):
    return CliRunner().invoke(cli.cli, ["operator", *arguments], env=environment)


def test_by_default_all_namespaces_are_managed(operator_settings):
    assert run_operator().exit_code == 0

    (settings,) = operator_settings
    assert (settings.namespace, settings.operator_namespace) == ("", "rook-ceph")
    assert settings.listen == ("", 8080)
    assert (settings.level, settings.resync_seconds) == ("INFO", 600)


def test_rooks_environment_variables_are_used(operator_settings):
    environment = {
        "POD_NAMESPACE": "storage",
        "ROOK_CURRENT_NAMESPACE_ONLY": "true",
        "ROOK_LOG_LEVEL": "debug",
    }
    assert run_operator(**environment).exit_code == 0

    (settings,) = operator_settings
    assert (settings.namespace, settings.operator_namespace) == ("storage", "storage")
    assert settings.level == "DEBUG"


def test_options_win_over_the_environment(operator_settings):
    arguments = ("--namespace", "one", "--operator-namespace", "two", "--listen", "[::1]:9000")
    assert run_operator(*arguments, POD_NAMESPACE="storage").exit_code == 0

    (settings,) = operator_settings
    assert (settings.namespace, settings.operator_namespace) == ("one", "two")
    assert settings.listen == ("::1", 9000)


@pytest.mark.parametrize("text", ["8080x", "", ":", "localhost", ":70000"])
def test_an_invalid_address_is_refused(operator_settings, text):
    result = run_operator("--listen", text)

    assert result.exit_code == 2
    assert "is no [ADDRESS]:PORT" in result.output
    assert operator_settings == []


def test_missing_packages_are_named(monkeypatch):
    real_import = builtins.__import__

    def import_without_kubernetes(name, global_names=None, local_names=None, fromlist=(), level=0):
        if name == "orchestrator.controller" and fromlist == ("operator",):
            raise ModuleNotFoundError("no kubernetes", name="kubernetes")
        return real_import(name, global_names, local_names, fromlist, level)

    monkeypatch.setattr(builtins, "__import__", import_without_kubernetes)
    result = run_operator()

    assert result.exit_code == 1
    assert "kubernetes is missing" in result.output
    assert "pip install 'ceph-orchestrator[kubernetes]'" in result.output
