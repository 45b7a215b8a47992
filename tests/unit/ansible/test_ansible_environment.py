"""Ansible gets the user's settings for connections, but none that would change our plays."""

import locale

import pytest

from orchestrator.ansible import ansible_environment


@pytest.fixture
def load_settings(tmp_path, monkeypatch):
    """Return a function that loads the settings from this ansible.cfg text and environment.

    Its result's `environment(forks)` returns the environment variables for Ansible.
    """
    monkeypatch.chdir(tmp_path)

    def load(text="", **environment):
        (tmp_path / "ansible.cfg").write_text(text)
        return ansible_environment.load_environment(environment)

    return load


def test_ssh_gives_up_a_silent_connection_and_the_users_own_limit_comes_first(load_settings):
    settings = load_settings("[ssh_connection]\nssh_extra_args = -o ServerAliveInterval=60\n")

    assert settings.environment(1)["ANSIBLE_SSH_EXTRA_ARGS"] == (
        "-o ServerAliveInterval=60 -o ServerAliveInterval=5 -o ServerAliveCountMax=4"
    )


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("", {}),
        ("[ssh_connection]\nretries = 1\n", {}),
        ("[ssh_connection]\nretries = 10\n", {"ANSIBLE_SSH_RETRIES": "1"}),
        ("[defaults]\ntimeout = 20\n", {}),
        (
            "[defaults]\ntimeout = 300\n[ssh_connection]\nssh_args = -C\n",
            {"ANSIBLE_SSH_ARGS": "-o ConnectTimeout=30 -C"},
        ),
        ("[connection]\nretries = 5\n", {"ANSIBLE_SSH_RETRIES": "1"}),
        ("[ssh_connection]\nssh_args = -F ./bastion.conf\n", {}),
        (
            "[ssh_connection]\nssh_args = -F ./bastion.conf -o ConnectionAttempts=100\n",
            {
                "ANSIBLE_SSH_ARGS": "-o ConnectionAttempts=1 -F ./bastion.conf "
                "-o ConnectionAttempts=100"
            },
        ),
        (
            "[ssh_connection]\nssh_common_args = -o ConnectionAttempts=100\n",
            {
                "ANSIBLE_SSH_ARGS": "-o ConnectionAttempts=1 "
                "-o ControlMaster=auto -o ControlPersist=60s"
            },
        ),
    ],
)
def test_a_look_has_its_own_limits(load_settings, text, expected):
    """Fact gathering caps ssh's retries and timeouts, because some hosts may be off."""
    assert load_settings(text).short_timeouts() == expected


def test_ssh_does_not_compress_unless_the_user_has_own_arguments(load_settings):
    usual = load_settings().environment(1)["ANSIBLE_SSH_ARGS"]
    assert usual == "-o ControlMaster=auto -o ControlPersist=60s"
    for ssh_args in ("-C", ""):
        settings = load_settings(f"[ssh_connection]\nssh_args = {ssh_args}\n")
        assert "ANSIBLE_SSH_ARGS" not in settings.environment(1)


def test_retries_of_the_environment_are_limited_too(load_settings):
    assert load_settings(ANSIBLE_SSH_RETRIES="10").short_timeouts() == {"ANSIBLE_SSH_RETRIES": "1"}


def test_ansible_asks_nobody_and_large_results_are_not_cut(load_settings, tmp_path):
    variables = load_settings("[defaults]\nask_pass = True\n").environment(5)

    names = ("ANSIBLE_ASK_PASS", "ANSIBLE_BECOME_ASK_PASS", "ANSIBLE_ASK_VAULT_PASS")
    assert [variables[name] for name in names] == ["False", "False", "False"]
    assert (variables["MAX_EVENT_RES"], variables["ANSIBLE_FORKS"]) == ("50000000", "5")
    assert variables["ANSIBLE_CONFIG"] == str(tmp_path / "ansible.cfg")


def test_collections_of_the_user_follow_ours(load_settings, tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", "/home/me")
    our_path = tmp_path / "ours"

    usual = "~/.ansible/collections:/usr/share/ansible/collections"
    assert load_settings().collections(our_path) == f"{our_path}:{usual}"
    settings = load_settings("[defaults]\ncollections_path = ./theirs:~/more\n")
    assert settings.collections(our_path) == f"{our_path}:{tmp_path}/theirs:/home/me/more"
    assert load_settings(ANSIBLE_COLLECTIONS_PATH="/a").collections(our_path) == f"{our_path}:/a"


def test_an_inventory_of_ours_is_read_whatever_plugins_are_chosen(load_settings):
    variables = load_settings("[inventory]\nenable_plugins = ini, auto\n").environment(1)

    assert variables["ANSIBLE_INVENTORY_ENABLED"] == "ini, auto,yaml"
    assert "ANSIBLE_INVENTORY_ENABLED" not in load_settings().environment(1)


@pytest.mark.parametrize(
    ("text", "environment", "expected"),
    [
        ("", {}, "True"),
        ("[defaults]\nhost_key_checking = False\n", {}, "False"),
        ("[defaults]\nhost_key_checking = 'yes'\n", {}, "True"),
        ("[ssh_connection]\nhost_key_checking = no\n", {}, "False"),
        ("[defaults]\nhost_key_checking = False\n", {"ANSIBLE_HOST_KEY_CHECKING": "1"}, "True"),
        ("", {"ANSIBLE_HOST_KEY_CHECKING": "False"}, "False"),
        ("", {"ANSIBLE_SSH_HOST_KEY_CHECKING": "False"}, "False"),
    ],
)
def test_host_keys_are_checked_unless_the_user_says_no(load_settings, text, environment, expected):
    assert (
        load_settings(text, **environment).environment(1)["ANSIBLE_HOST_KEY_CHECKING"] == expected
    )


@pytest.mark.parametrize(
    ("variable", "name"), [("LANG", "xx_XX.UTF-8"), ("LC_ALL", "C"), ("LC_ALL", "xx_XX.UTF-8")]
)
def test_a_locale_that_is_not_there_is_replaced(load_settings, monkeypatch, variable, name):
    monkeypatch.delenv("LC_ALL", raising=False)
    monkeypatch.setenv(variable, name)
    before = locale.setlocale(locale.LC_ALL)

    assert load_settings().environment(1)["LC_ALL"] == "C.UTF-8"
    assert locale.setlocale(locale.LC_ALL) == before


def test_a_locale_that_serves_is_left_alone(load_settings, monkeypatch):
    monkeypatch.setenv("LC_ALL", "C.UTF-8")

    assert "LC_ALL" not in load_settings().environment(1)
