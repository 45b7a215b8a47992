"""The real Ansible reads `ceph_secrets`, of which some entries fail.

`ANSIBLE_PLAYBOOK` may name the program of another release.
"""

import json
import os
import subprocess
import sys
from pathlib import Path

import yaml
from ansible.parsing.vault import VaultLib, VaultSecret

from orchestrator.ansible import content
from orchestrator.shared.secret_values import digests
from tests.contract.paths import ROOT

LOOKUP, UNDEFINED = "has a lookup that fails", "uses a variable that is not defined"
# Each Secret's name maps to its YAML and the start of the expected problem. "hunter2" stands for a
# secret value, which no message may show. `run_secrets_lookup` puts an encrypted text in place of
# VAULT.
UNREADABLE_VALUES = {
    "file": ("""{k: "{{ lookup('file', '/hunter2') }}"}""", f"its key k {LOOKUP}"),
    "pipe": ("""{k: "{{ lookup('pipe', 'false hunter2') }}"}""", f"its key k {LOOKUP}"),
    "undefined": ('{k: "{{ hunter2 }}"}', f"its key k {UNDEFINED}"),
    "attribute": ('{k: "a{{ other.hunter2 }}"}', f"its key k {UNDEFINED}"),
    "whole": ('"{{ hunter2 }}"', f"it {UNDEFINED}"),
    "syntax": ('{k: "hunter2{{"}', "its key k is a template that fails"),
    "loop": ('{k: "{{ circle }}"}', "its key k is a template that fails"),
    "vault": ("{k: !vault VAULT}", "its key k is encrypted with Ansible Vault, and no password"),
    "untagged": ("{k: VAULT}", "its key k is still encrypted with Ansible Vault"),
    "sops": ('{k: "ENC[AES256_GCM,data:x]"}', "its key k is still encrypted with SOPS"),
    "text": ("hunter2", "it is no mapping"),
    "empty": ("null", "it is no mapping"),
    "list": ("{k: [hunter2]}", "its key k is no text"),
    "nothing": ("{k: null}", "its key k has no value"),
}
# A Secret that can be read, and the values that must result from it.
READABLE_VALUES = (
    """{number: 5, flag: true, marks: !unsafe "{{ a }}", piped: "{{ lookup('pipe', 'echo b') }}"}"""
)
VALUES = {"number": "5", "flag": "true", "marks": "{{ a }}", "piped": "b"}
PLAY = """
- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.copy:
        dest: "{{ inventory_dir }}/read.json"
        content: "{{ {'facts': facts, 'named': named} | to_json }}"
      vars:
        facts: "{{ lookup('ceph_orchestrator.ceph.secrets', facts=true) }}"
        named: "{{ lookup('ceph_orchestrator.ceph.secrets', named_in=[{'a': 'sound'}, 'file']) }}"
"""


def run_secrets_lookup(folder: Path, secrets: str) -> dict:
    """Run the lookup `secrets` with `ceph_secrets` set to the YAML text `secrets`.

    In the result, `facts` has the digests of the readable Secrets and the problems of the others.
    `named` has the values of the readable Secrets among `sound` and `file`.
    """
    encrypted = VaultLib([("default", VaultSecret(b"password"))]).encrypt("hunter2").decode()
    entries = ", ".join(f"{name}: {entry}" for name, (entry, _) in UNREADABLE_VALUES.items())
    variables = f"""
        ansible_connection: local, ansible_python_interpreter: {sys.executable},
        circle: "{{{{ circle }}}}", other: {{a: b}},
        entries: {{sound: {READABLE_VALUES}, {entries}}}, ceph_secrets: {secrets}"""
    inventory = f"{{all: {{hosts: {{here: {{{variables}}}}}}}}}"
    (folder / "inventory.yml").write_text(inventory.replace("VAULT", json.dumps(encrypted)))
    (folder / "play.yml").write_text(PLAY)
    program = os.environ.get("ANSIBLE_PLAYBOOK") or Path(sys.executable).with_name(
        "ansible-playbook"
    )
    done = subprocess.run(
        [program, "-i", folder / "inventory.yml", folder / "play.yml"],
        env={**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".venv" / "collections")},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return json.loads((folder / "read.json").read_text())


def test_each_entry_fails_alone_and_shows_no_secret(tmp_path: Path) -> None:
    answer = run_secrets_lookup(tmp_path, '"{{ entries }}"')
    unreadable = answer["facts"]["unreadable_secrets"]

    assert answer["named"] == {"sound": VALUES}
    assert answer["facts"]["secrets"] == digests({"sound": VALUES})
    assert {
        name: entry["problem"][: len(UNREADABLE_VALUES[name][1])]
        for name, entry in unreadable.items()
    } == {name: problem for name, (_, problem) in UNREADABLE_VALUES.items()}
    assert {name for name in unreadable if unreadable[name]["encrypted"]} == {"sops", "untagged"}
    assert "hunter2" not in json.dumps(answer)


def test_if_the_whole_variable_fails_all_secrets_are_unknown(tmp_path: Path) -> None:
    answer = run_secrets_lookup(tmp_path, """ "{{ lookup('pipe', 'false') | from_yaml }}" """)
    unknown = {"problem": f"ceph_secrets {LOOKUP}", "encrypted": False}
    assert (answer["facts"]["unreadable_secrets"], answer["named"]) == ({"": unknown}, {})


def nested_dicts(document: object):
    """Yield each dict in a YAML document, at any depth."""
    if isinstance(document, dict):
        yield document
    if isinstance(document, dict | list):
        for inner in document.values() if isinstance(document, dict) else document:
            yield from nested_dicts(inner)


def test_no_playbook_or_role_evaluates_the_whole_variable() -> None:
    """The check of a role's arguments would, so it is off for the roles that document it."""
    roles_with_secrets = {
        f"ceph_orchestrator.ceph.{path.parts[-3]}"
        for path in content.root().glob("roles/*/meta/argument_specs.yml")
        if " ceph_secrets:" in path.read_text()
    } | {"ceph_orchestrator.ceph.{{ object_role }}"}
    patterns = ("playbooks/**/*.yml", "roles/*/tasks/*.yml", "roles/*/vars/*.yml")
    for path in (path for pattern in patterns for path in content.root().glob(pattern)):
        document = yaml.safe_load(path.read_text())
        assert "ceph_secrets" not in json.dumps(document), path
        for call in nested_dicts(document):
            if (
                call.get("role") or call.get("name")
            ) in roles_with_secrets and "tasks_from" not in call:
                assert call.get("rolespec_validate") is False, path
