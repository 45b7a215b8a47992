"""The most useful error is chosen from Ansible's output about an inventory."""

import pytest

from orchestrator.ansible.inventories import error_messages

# Ansible's output for a wrong YAML inventory, invalid YAML, a wrong INI file, and in an old
# release.
WRONG_YAML_OUTPUT = """\
[WARNING]: Failed to parse inventory with 'auto' plugin: no root 'plugin' key found

[WARNING]: Failed to parse inventory with 'yaml' plugin: Invalid "hosts" entry for "all" group.

Origin: <inventory plugin 'yaml' with source '/i/a.yml'>

[WARNING]: Failed to parse inventory with 'ini' plugin: Failed to parse inventory: No host.

[ERROR]: Completely failed to parse inventory source /i/a.yml
"""
INVENTORY_PARSE_ERROR = """\
[WARNING]: Failed to parse inventory with 'auto' plugin: YAML parsing failed: Tabs are invalid.

<<< caused by >>>

YAML parsing failed: Tabs are invalid.
Origin: /i/a.yml:2:1

[ERROR]: Completely failed to parse inventory source /i/a.yml
"""
WRONG_INI_OUTPUT = """\
[WARNING]: Failed to parse inventory with 'yaml' plugin: YAML parsing failed.

[WARNING]: Failed to parse inventory with 'ini' plugin: Failed to parse inventory: No value: x

[ERROR]: Completely failed to parse inventory source /i/hosts
"""
OLD_RELEASE_OUTPUT = """\
[WARNING]:  * Failed to parse /i/a.yml with yaml plugin: We were unable to read it

ERROR! Completely failed to parse inventory source /i/a.yml
"""
REMEDY = "remedy: correct it, or leave it out"
SECRETLESS = "Attempting to decrypt but no vault secrets found"
SUDO_REMEDY = (
    "remedy: give it with --ask-become-pass, or name a file with it: --become-password-file"
)
VAULT_REMEDY = (
    "remedy: give its password with --ask-vault-pass, or name a file with it: "
    "--vault-password-file or ANSIBLE_VAULT_PASSWORD_FILE"
)


@pytest.mark.parametrize(
    ("output", "expected"),
    [
        (
            WRONG_YAML_OUTPUT,
            f'/i/a.yml: is no inventory: Invalid "hosts" entry for "all" group; {REMEDY}',
        ),
        (
            INVENTORY_PARSE_ERROR,
            f"/i/a.yml:2: is no inventory: YAML parsing failed: Tabs are invalid; {REMEDY}",
        ),
        (WRONG_INI_OUTPUT, f"/i/hosts: is no inventory: No value: x; {REMEDY}"),
        (OLD_RELEASE_OUTPUT, f"/i/a.yml: is no inventory: We were unable to read it; {REMEDY}"),
        (
            "[ERROR]: Completely failed to parse inventory source /i",
            "/i: holds no inventory; remedy: write one, or give another path with -i",
        ),
        (
            "[WARNING]: x\n[ERROR]: no vault secrets found.",
            f"the inventory cannot be read: no vault secrets found; {VAULT_REMEDY}",
        ),
        ("one\n\n two \nthree\nfour\n", "the inventory cannot be read: two three four"),
        ("", "ansible-inventory failed without a message"),
    ],
)
def test_the_error_of_the_plugin_that_fits_the_file_is_shown(output: str, expected: str) -> None:
    assert error_messages.inventory_error_message(output) == expected


def test_keys_that_ansible_skips_are_named_with_their_group() -> None:
    output = """\
[WARNING]: Skipping unexpected key (host) in group (mons), only "vars", "children" and
"hosts" are valid
"""
    assert error_messages.skipped_keys_message(output) == (
        "the inventory has keys that Ansible skips: host in group mons; "
        "remedy: a group has only vars, children and hosts: correct or remove the others"
    )
    assert not error_messages.skipped_keys_message("[WARNING]: something else")


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("  hosts:\u00a0", "/i/a.yml:2: holds a no-break space; remedy: write a plain one"),
        ("```", "/i/a.yml:2: begins with ```, the mark of a code block; remedy: remove it"),
    ],
)
def test_text_copied_from_a_web_page_is_named_as_the_cause(line, expected):
    assert (
        error_messages.inventory_error_message(INVENTORY_PARSE_ERROR, lambda _: ["all:", line])
        == expected
    )


@pytest.mark.parametrize(
    ("output", "expected"),
    [
        (
            "Missing sudo password",
            f"Missing sudo password; {SUDO_REMEDY}",
        ),
        ("Attempting to decrypt but no vault secrets found.", f"{SECRETLESS}; {VAULT_REMEDY}"),
        ("no space left.", "no space left."),
    ],
)
def test_a_remedy_is_added_to_ansibles_errors(output, expected):
    assert str(error_messages.with_remedy(output)) == expected


def test_an_ini_file_with_a_byte_order_mark_is_named_as_such() -> None:
    text = error_messages.inventory_error_message(WRONG_INI_OUTPUT, lambda _path: ["\ufeff[mons]"])
    assert text.startswith("/i/hosts:1: begins with a byte order mark")


def test_broken_yaml_without_a_path_points_to_the_files_of_variables() -> None:
    text = error_messages.inventory_error_message("[ERROR]: YAML parsing failed: Tabs are invalid.")
    assert "group_vars or host_vars" in text


def test_an_ending_in_upper_case_is_named_as_the_cause():
    assert error_messages.inventory_error_message(
        WRONG_INI_OUTPUT.replace("hosts", "hosts.YML")
    ) == (
        "/i/hosts.YML: Ansible reads a file as YAML only if its ending is in lower case; "
        "remedy: let its name end in .yml"
    )


def test_an_unreachable_host_is_told_in_the_words_of_ssh():
    ssh = "ssh: connect to host 192.0.2.1 port 22: No route to host"
    padding = (
        'Task failed: Data could not be sent to remote host "192.0.2.1". '
        "Make sure this host can be reached over ssh: "
    )

    assert str(error_messages.with_remedy(padding + ssh)) == ssh


@pytest.mark.parametrize(
    "prefix", ["", "Task failed: ", "Unexpected failure during module execution: "]
)
def test_a_broken_pipe_to_ssh_is_told_as_a_lost_connection(prefix: str) -> None:
    explanation = error_messages.with_remedy(f"{prefix}[Errno 32] Broken pipe")

    assert str(explanation) == "the connection to the host was lost"


def test_a_broken_pipe_on_a_host_that_answers_keeps_its_words() -> None:
    text = "librados failed: [Errno 32] Broken pipe"

    assert str(error_messages.with_remedy(text)) == text
