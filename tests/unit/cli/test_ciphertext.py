"""`validate` names what is still encrypted, in manifests and in variables."""

import pytest
import yaml
from click.testing import CliRunner

from orchestrator.ansible.inventories import InventoryError
from orchestrator.ansible.inventories.inventory import parse_hosts
from orchestrator.cli.validate import validate
from tests.contract.paths import ROOT

SOPS = "ENC[AES256_GCM,data:aA==,iv:aA==,tag:aA==,type:str]"
VAULT = "$ANSIBLE_VAULT;1.1;AES256\n6162\n"
CLUSTER = (ROOT / "examples" / "cluster.yaml").read_text()


def resource_yaml(kind, **spec):
    """Return the YAML of a Rook resource, as bytes."""
    head = {"apiVersion": "ceph.rook.io/v1", "kind": kind}
    head["metadata"] = {"name": "a", "namespace": "rook-ceph"}
    return yaml.safe_dump({**head, "spec": spec}).encode()


def run_validate(folder, content, *words):
    """Run `validate` on a valid cluster.yaml and a more.yaml that holds `content`."""
    (folder / "cluster.yaml").write_text(CLUSTER)
    (folder / "more.yaml").write_bytes(content)
    return CliRunner().invoke(validate, ["-f", str(folder), *words])


@pytest.mark.parametrize(
    ("content", "words"),
    [
        (resource_yaml("CephObjectStoreUser", store="s", displayName=SOPS), "displayName"),
        (resource_yaml("CephBlockPool", replicated={"size": SOPS}), "size"),
        (
            resource_yaml("CephObjectStore", gateway={"port": 80, "rgwConfig": {"a": SOPS}}),
            "rgwConfig",
        ),
        (resource_yaml(SOPS), "SOPS"),
        (VAULT.encode(), "Ansible Vault"),
        (b"-----BEGIN AGE ENCRYPTED FILE-----\nYQ==\n", "age"),
        (b"\0GITCRYPT\0\xff", "git-crypt"),
    ],
    ids=["text", "number", "option", "kind", "vault", "age", "git-crypt"],
)
def test_a_manifest(tmp_path, content, words):
    done = run_validate(tmp_path, content)
    message = " ".join(done.output.split())
    assert done.exit_code == 2
    assert [part in message for part in ("more.yaml", words, "is still encrypted")] == [True] * 3


def test_an_encrypted_object_of_somebody_else_may_lie_beside(tmp_path):
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "a"}, "data": {"k": SOPS}}
    assert run_validate(tmp_path, yaml.safe_dump(secret).encode()).exit_code == 0


def test_a_file_with_a_password(tmp_path):
    (tmp_path / "sudo").write_text(VAULT)
    inventory = ("-i", str(ROOT / "inventory" / "example.yml"))
    done = run_validate(tmp_path, b"", *inventory, "--become-password-file", str(tmp_path / "sudo"))
    assert (done.exit_code, "sudo: is still encrypted" in done.output) == (2, True)


def inventory_listing(**variables):
    """Return what `ansible-inventory --list` gives for a host `a` with these variables."""
    return {"_meta": {"hostvars": {"a": variables}}}


@pytest.mark.parametrize("name", ["ansible_become_password", "ansible_password", "ceph_runtime"])
@pytest.mark.parametrize("value", [SOPS, VAULT, {"__ansible_unsafe": SOPS}, "{{ other }}"])
def test_a_variable(name, value):
    with pytest.raises(InventoryError, match=f"a: {name} is still encrypted with"):
        parse_hosts(inventory_listing(**{name: value}, other=SOPS))


@pytest.mark.parametrize("value", [{"__ansible_vault": VAULT}, "{{ other | unvault('a') }}"])
def test_what_ansible_decrypts_and_what_we_do_not_use_is_no_mistake(value):
    assert parse_hosts(inventory_listing(ansible_become_password=value, other=VAULT))
