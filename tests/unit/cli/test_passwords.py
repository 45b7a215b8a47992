"""Passwords are asked for once. Without a terminal the command ends and names a remedy.

Fixtures of conftest.py: `orchestrator` runs the command. "F" and "I" stand for the paths of the
manifest and the inventory. `fake_runner` replaces the Ansible runner; `fake_runner.machines`
simulates the hosts, and its `runs` lists the playbooks that ran. Exit code 2 means wrong input, 3
blocked, and 10 changes pending.
"""

import pytest

from orchestrator.ansible.passwords import Passwords
from orchestrator.cli.common import passwords

CONFIG = "[defaults]\nask_pass = {ssh}\n[privilege_escalation]\nbecome_ask_pass = {become}\n"


@pytest.fixture
def typed_prompts(monkeypatch):
    """Simulate a person who answers each password prompt with the prompt's first word.

    Return the list of the prompts that were shown.
    """
    prompts = []

    def answer(prompt):
        prompts.append(prompt)
        return "" if "defaults to" in prompt else prompt.split()[0]

    monkeypatch.setattr(passwords, "_is_interactive", lambda: True)
    monkeypatch.setattr(passwords, "_prompt_password", answer)
    return prompts


@pytest.fixture
def passed_passwords(fake_runner, monkeypatch, tmp_path):
    """Return a list that collects the passwords that are passed to the runner."""
    monkeypatch.chdir(tmp_path)
    passed = []
    real_init = fake_runner.__init__

    def noted(self, *, passwords, **others):
        passed.append(passwords)
        real_init(self, **others)

    monkeypatch.setattr(fake_runner, "__init__", noted)
    return passed


@pytest.mark.parametrize("command", ["plan", "run", "devices", "status", "delete"])
def test_every_command_that_reaches_hosts_asks(
    command, orchestrator, passed_passwords, typed_prompts
):
    more = ("--yes",) if command == "delete" else ()
    orchestrator(command, "-f", "F", "-i", "I", "-k", "-K", "-J", *more)

    assert typed_prompts == [
        "SSH password",
        "BECOME password[defaults to SSH password]",
        "Vault password",
    ]
    assert passed_passwords == [Passwords(connection="SSH", become="SSH", vault="Vault")]


def test_passwords_that_ansible_cfg_demands_are_asked_for(
    orchestrator, passed_passwords, typed_prompts, tmp_path
):
    (tmp_path / "ansible.cfg").write_text(CONFIG.format(ssh=False, become=True))
    orchestrator("plan", "-f", "F", "-i", "I")

    assert typed_prompts == ["BECOME password"]
    assert passed_passwords == [Passwords(become="BECOME")]


@pytest.mark.parametrize("words", [("plan",), ("run",), ("run", "--watch")])
def test_without_a_terminal_the_option_and_the_remedy_are_named(
    words, orchestrator, fake_runner, monkeypatch, tmp_path
):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(passwords, "_is_interactive", lambda: False)
    (tmp_path / "ansible.cfg").write_text(CONFIG.format(ssh=False, become=True))

    result = orchestrator(*words, "-f", "F", "-i", "I")

    assert result.exit_code == 2
    expected = (
        f"Error: become_ask_pass = True in {tmp_path}/ansible.cfg asks for a password, and there "
        "is no terminal to type it at; remedy: name a file with the password (--become-password-"
    )
    assert expected in result.stderr
    assert fake_runner.machines.runs == []


def test_a_file_with_the_password_answers_the_question(
    orchestrator, passed_passwords, monkeypatch, tmp_path
):
    monkeypatch.setattr(passwords, "_is_interactive", lambda: False)
    (tmp_path / "ansible.cfg").write_text(CONFIG.format(ssh=True, become=True))
    file = tmp_path / "secret"
    file.write_text("x")
    options = ("--connection-password-file", str(file), "--become-pass-file", str(file))

    assert orchestrator("plan", "-f", "F", "-i", "I", *options).exit_code == 10
    assert passed_passwords == [Passwords(connection_file=file, become_file=file)]


def test_passwords_are_only_for_hosts(orchestrator, tmp_path):
    (tmp_path / "kubeconfig").write_text("")
    result = orchestrator("plan", "-f", "F", "--kubeconfig", str(tmp_path / "kubeconfig"), "-K")

    assert result.exit_code == 2
    assert "Error: passwords are for hosts, and not for --kubeconfig" in result.stderr
