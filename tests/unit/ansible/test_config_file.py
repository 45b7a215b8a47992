"""Test which ansible.cfg is used, how it is read, and that errors name their line."""

from pathlib import Path

import pytest

from orchestrator.ansible import config_file
from orchestrator.ansible.config_file import ConfigError

# Each setting is its environment variable, then its (section, option) pairs in ansible.cfg.
RETRIES = ("ANSIBLE_SSH_RETRIES", ("connection", "retries"), ("ssh_connection", "retries"))
ASKS = ("ANSIBLE_ASK_PASS", ("defaults", "ask_pass"))


@pytest.fixture(autouse=True)
def isolated_home(tmp_path, monkeypatch):
    """Point HOME at a folder of the test, so that the real user's ~/.ansible.cfg is not read."""
    monkeypatch.setenv("HOME", str(tmp_path / "home"))


def write_and_load_config(folder, text, environment=None):
    """Write `text` as ansible.cfg into the folder, and return the configuration found there."""
    (folder / "ansible.cfg").write_text(text)
    return config_file.find(environment or {}, folder)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "[defaults]\nforks = 20\nhost_key_checking = False\nforks = 30\n",
            "4: the option forks is there a second time; remedy: remove one of them",
        ),
        (
            "[defaults]\nforks = 20\n[defaults]\n",
            "3: the section [defaults] is there a second time; remedy: put its options together",
        ),
        (
            "forks = 20\n",
            "1: this line stands in no section; remedy: write [defaults] above it",
        ),
        (
            "[defaults]\nforks\n",
            "2: 'forks\\n' is no option; remedy: write name = value, or a # before it",
        ),
    ],
)
def test_a_mistake_is_reported_with_its_line(tmp_path, text, expected):
    with pytest.raises(ConfigError) as caught:
        write_and_load_config(tmp_path, text)

    assert str(caught.value) == f"ansible.cfg:{expected}"


def test_a_file_elsewhere_is_named_in_full(tmp_path):
    other = tmp_path / "other.cfg"
    other.write_bytes(b"\xff")
    (tmp_path / "here").mkdir()

    with pytest.raises(ConfigError) as caught:
        config_file.find({"ANSIBLE_CONFIG": str(other)}, tmp_path / "here")

    assert str(caught.value) == f"{other}: is no text in UTF-8; remedy: save it in UTF-8"


def test_what_ansible_accepts_is_accepted(tmp_path):
    text = "# a comment\n[ssh_connection]\ncontrol_path = %(directory)s/%%h\nretries=3 ; no\n"

    assert write_and_load_config(tmp_path, text).number(*RETRIES) == 3


def test_the_first_file_in_ansibles_order_counts(tmp_path):
    (tmp_path / "home").mkdir()
    (tmp_path / "home" / ".ansible.cfg").write_text("")
    (tmp_path / "here").mkdir()
    assert config_file.find({}, tmp_path / "here").path == tmp_path / "home" / ".ansible.cfg"

    (tmp_path / "here" / "ansible.cfg").write_text("")
    assert config_file.find({}, tmp_path / "here").path == tmp_path / "here" / "ansible.cfg"

    (tmp_path / "chosen.cfg").write_text("")
    chosen = config_file.find({"ANSIBLE_CONFIG": "../chosen.cfg"}, tmp_path / "here")
    assert chosen.path.resolve() == tmp_path / "chosen.cfg"


def test_a_user_without_a_home_has_no_file_there(monkeypatch):
    def unknown(_uid):
        raise KeyError

    monkeypatch.delenv("HOME")
    monkeypatch.setattr("pwd.getpwuid", unknown)

    assert config_file.expand_path("~/.ansible.cfg") == Path("~/.ansible.cfg")


@pytest.mark.parametrize(("text", "asks"), [("True", True), ("yes", True), ("no", False)])
def test_a_variable_wins_over_the_file(tmp_path, text, asks):
    config = write_and_load_config(tmp_path, f"[defaults]\nask_pass = {text}\n")

    assert config.boolean(*ASKS) == asks
    assert not write_and_load_config(
        tmp_path, "[defaults]\nask_pass = yes\n", {ASKS[0]: "False"}
    ).boolean(*ASKS)


def test_a_file_in_a_folder_that_everybody_may_write_to_counts_only_if_it_is_named(tmp_path):
    tmp_path.chmod(0o1777)
    planted = tmp_path / "ansible.cfg"

    assert write_and_load_config(tmp_path, "[defaults]\n").path != planted
    assert config_file.find({"ANSIBLE_CONFIG": "ansible.cfg"}, tmp_path).path == planted
