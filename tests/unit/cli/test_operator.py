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


def run_operator(*words, **environment):
    return CliRunner().invoke(cli.cli, ["operator", *words], env=environment)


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
    words = ("--namespace", "one", "--operator-namespace", "two", "--listen", "[::1]:9000")
    assert run_operator(*words, POD_NAMESPACE="storage").exit_code == 0

    (settings,) = operator_settings
    assert (settings.namespace, settings.operator_namespace) == ("one", "two")
    assert settings.listen == ("::1", 9000)


@pytest.mark.parametrize("text", ["8080x", "", ":", "localhost", ":70000"])
def test_an_invalid_address_is_refused(operator_settings, text):
    done = run_operator("--listen", text)

    assert done.exit_code == 2
    assert "is no [ADDRESS]:PORT" in done.output
    assert operator_settings == []


def test_missing_packages_are_named(monkeypatch):
    real = builtins.__import__

    def lacking(name, *rest):
        # `rest[2]` is the `fromlist` of `__import__`.
        if name == "orchestrator.controller" and rest[2] == ("operator",):
            raise ModuleNotFoundError("no kubernetes", name="kubernetes")
        return real(name, *rest)

    monkeypatch.setattr(builtins, "__import__", lacking)
    done = run_operator()

    assert done.exit_code == 1
    assert "kubernetes is missing" in done.output
    assert "pip install 'ceph-orchestrator[kubernetes]'" in done.output
