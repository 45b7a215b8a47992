"""Encrypted OSDs on claims, with their keys in a Secret, on a KMIP server and in Vault.

The tests follow each other. They have their own Kubernetes, with a node that has the device-mapper.
LAB_KEEP=1 leaves it up.

The node with the device-mapper is the "guest". Each device set has one OSD, and is named after the
place of its key. A parameter `name` is the name of a set, except in `add_secret`.
"""

import base64
import json
import os
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from lab import hosts, key_stores, proc
from lab.kubernetes import cluster, demo, guest_node, volumes
from lab.kubernetes.cluster import Cluster
from lab.settings import Options
from tests import guides
from tests.contract.paths import ROOT
from tests.kubernetes.deletion import cluster_manifest, kubectl_apply, pod_uids
from tests.kubernetes.on_volumes import destroy_cluster, wait_for_finalizers
from tests.kubernetes.site import MANIFESTS_DIR, Site, wait_until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

_, GUIDE = guides.manifests_in_page("osds-on-pvcs.md")
(SET,) = GUIDE["spec"]["storage"]["storageClassDeviceSets"]
OSDS, KEY = "app=rook-ceph-osd", "rook-ceph-osd-encryption-key-{}"
TEXT = "a text that no volume may show"
LAB_CLUSTER = Cluster(ROOT / ".lab-encryption")


@pytest.fixture(scope="module")
def own_site() -> Iterator[Site]:
    """Yield a Kubernetes of this file's own, with the operator and the guest node."""
    try:
        LAB_CLUSTER.lab.remember(Options(disks=0))
        site = Site(demo.prepare(LAB_CLUSTER, nodes=1), LAB_CLUSTER)
        if guest_node.NAME not in hosts.states(LAB_CLUSTER.lab):
            guest_node.add(LAB_CLUSTER, volumes.CLASS, disks=5)
        yield site
    finally:
        if not os.environ.get("LAB_KEEP"):
            cluster.down(LAB_CLUSTER)


@pytest.fixture(scope="module")
def vault(own_site: Site, tmp_path_factory: pytest.TempPathFactory) -> Iterator[key_stores.Vault]:
    with key_stores.vault(tmp_path_factory.mktemp("vault"), str(LAB_CLUSTER.subnet()[1])) as server:
        add_secret(own_site, "vault-authority", {"cert": server.authority})
        add_secret(own_site, "rook-vault-token", {"token": server.add_engine("rook", version=2)})
        yield server


@pytest.fixture(scope="module")
def kmip(own_site: Site, tmp_path_factory: pytest.TempPathFactory) -> Iterator[key_stores.Kmip]:
    with key_stores.kmip(tmp_path_factory.mktemp("kmip"), str(LAB_CLUSTER.subnet()[1])) as server:
        add_secret(own_site, "kmip-credentials", server.secret)
        yield server


def add_secret(site: Site, name: str, content: dict[str, str]) -> None:
    metadata = {"name": name}
    kubectl_apply(
        site, {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": content}
    )


def device_set(name: str, *roles: str, size: str = "10Gi") -> dict[str, Any]:
    """Return a set of one OSD. `roles` names its claims besides `data`, such as `wal`."""
    spec = {**SET["volumeClaimTemplates"][0]["spec"], "resources": {"requests": {"storage": size}}}
    templates = [{"metadata": {"name": role}, "spec": spec} for role in ("data", *roles)]
    placement = {"tolerations": [guest_node.TOLERATION]}
    overrides = {
        "name": name,
        "count": 1,
        "placement": placement,
        "volumeClaimTemplates": templates,
    }
    return {**SET, **overrides}


SETS = [device_set("in-secret", "metadata", "wal"), device_set("in-kmip"), device_set("in-vault")]


def apply_cluster(site: Site, sets: list[dict[str, Any]], kms: dict[str, Any]) -> None:
    """Apply a small CephCluster with these device sets and this `security.kms`."""
    example = yaml.safe_load(demo.EXAMPLE.read_text())["spec"]
    example["cephConfig"]["global"] |= {"osd_pool_default_size": "1"}
    small = {
        **{name: example[name] for name in ("cephVersion", "cephConfig", "healthCheck")},
        **{name: {"count": 1} for name in ("mon", "mgr")},
        "crashCollector": {"disable": True},
        "skipUpgradeChecks": True,  # each object has one copy, so Ceph would allow no restart
        "storage": {"storageClassDeviceSets": sets},
        "security": {"kms": kms} if kms else {},
    }
    kubectl_apply(site, cluster_manifest({**GUIDE["spec"], **small}))


def in_vault(server: key_stores.Vault, **more: str) -> dict[str, Any]:
    """Return the guide's `security.kms` for the test's Vault, with `more` connection details."""
    kms = GUIDE["spec"]["security"]["kms"]
    here = {"VAULT_ADDR": server.url, "VAULT_TLS_SERVER_NAME": "localhost", **more}
    return {**kms, "connectionDetails": {**kms["connectionDetails"], **here}}


def claims_of_set(site: Site, name: str) -> list[dict[str, Any]]:
    """Return the claims of a set. The data claim is the first."""
    items = site.get("pvc", "--selector", f"ceph.rook.io/DeviceSet={name}")["items"]
    return sorted(items, key=lambda one: one["metadata"]["name"])


def volume_files(site: Site, name: str) -> list[Path]:
    """Return the files behind the volumes of a set. The data volume is the first."""
    return [
        volumes.image(LAB_CLUSTER.lab, claim["spec"]["volumeName"])
        for claim in claims_of_set(site, name)
    ]


def key_name(site: Site, name: str) -> str:
    """Return the name that a set's key has as a Secret or in Vault."""
    return KEY.format(claims_of_set(site, name)[0]["metadata"]["name"])


def in_secret(site: Site, name: str) -> str:
    """Return the value in a set's Secret: the key, or with KMIP the key's id."""
    return base64.b64decode(
        site.get("secret", key_name(site, name))["data"]["dmcrypt-key"]
    ).decode()


def key_in_vault(site: Site, server: key_stores.Vault) -> str:
    name = key_name(site, "in-vault")
    return str(server.ask(f"rook/data/{name}")["data"]["data"][name])


def key_unlocks(file: Path, key: str) -> bool:
    """Return whether the key unlocks the LUKS volume in the file."""
    command = ["cryptsetup", "open", "--test-passphrase", "--disable-locks", "--key-file=-"]
    done = proc.attempt([*command, str(file)], stdin=key)
    assert done.returncode in {0, 2}, done.stderr
    return done.returncode == 0


def osd_boot_epochs(site: Site) -> list[int]:
    """Return the epoch in which each OSD has started, or 0 if it is down."""
    return [osd["up_from"] if osd["up"] else 0 for osd in site.ceph("osd", "dump")["osds"]]


def until_up(site: Site, count: int) -> None:
    wait_until(
        lambda: sum(map(bool, osd_boot_epochs(site))) == count,
        300,
        f"{count} OSDs are up",
        pause=10,
    )


def stored_text(site: Site) -> str:
    """Read the object that the first test has written."""
    return site.toolbox("rados", "--pool=data", "get", "text", "-", timeout=600)


def test_all_volumes_of_an_osd_are_encrypted_with_the_key_in_a_secret(own_site: Site) -> None:
    apply_cluster(own_site, SETS[:1], {})
    wait_until(
        lambda: bool(own_site.names("deployments", OSDS)), 300, "the OSD has a Deployment", pause=5
    )
    own_site.kubectl("apply", "--filename", str(MANIFESTS_DIR / "toolbox.yaml"))
    own_site.restart_toolbox()
    until_up(own_site, 1)
    own_site.toolbox("ceph", "osd", "pool", "create", "data", "1", "--autoscale-mode=off")
    own_site.toolbox("sh", "-ec", f"printf '{TEXT}' | rados -p data put text -", timeout=600)

    assert stored_text(own_site) == TEXT
    osd_metadata, key = own_site.ceph("osd", "metadata", "0"), in_secret(own_site, "in-secret")
    assert (osd_metadata["bluefs_dedicated_db"], osd_metadata["bluefs_dedicated_wal"]) == ("1", "1")
    assert [key_unlocks(file, key) for file in volume_files(own_site, "in-secret")] == [
        True,
        True,
        True,
    ]
    assert [file_contains(file, TEXT) for file in volume_files(own_site, "in-secret")] == [
        False,
        False,
        False,
    ]
    assert (
        "ownerReferences" not in own_site.get("secret", key_name(own_site, "in-secret"))["metadata"]
    )
    wait_for_finalizers(own_site, "pvc")
    wait_for_finalizers(own_site, "secrets", "--selector=pvc_name")


def file_contains(file: Path, text: str) -> bool:
    """Return whether the file contains the text. tar is used to skip the file's holes."""
    search = 'tar --create --sparse --file - "$1" 2>/dev/null | grep -caF "$2"'
    return int(proc.attempt(["sh", "-c", search, "sh", str(file), text]).stdout) > 0


def test_a_new_osd_has_its_key_on_a_kmip_server(own_site: Site, kmip: key_stores.Kmip) -> None:
    before = pod_uids(own_site, OSDS)
    details = {"KMS_PROVIDER": "kmip", "KMIP_ENDPOINT": kmip.endpoint}

    apply_cluster(
        own_site, SETS[:2], {"connectionDetails": details, "tokenSecretName": "kmip-credentials"}
    )

    until_up(own_site, 2)
    assert in_secret(own_site, "in-kmip").isdecimal()  # PyKMIP counts its keys
    assert not key_unlocks(volume_files(own_site, "in-kmip")[0], in_secret(own_site, "in-kmip"))
    assert before.items() <= pod_uids(own_site, OSDS).items()


def test_nothing_is_written_until_vault_has_the_key(
    own_site: Site, vault: key_stores.Vault
) -> None:
    before = pod_uids(own_site, OSDS)

    apply_cluster(own_site, SETS, in_vault(vault, VAULT_BACKEND_PATH="not-allowed"))

    wait_until(
        lambda: "403 Forbidden" in str(own_site.status()), 300, "the status says why", pause=5
    )
    (file,) = volume_files(own_site, "in-vault")
    assert file.stat().st_blocks == 0

    apply_cluster(own_site, SETS, in_vault(vault))

    until_up(own_site, 3)
    assert key_unlocks(file, key_in_vault(own_site, vault))
    assert key_name(own_site, "in-vault") not in own_site.names("secrets")
    assert before.items() <= pod_uids(own_site, OSDS).items()


def test_an_osd_logs_in_to_vault_with_its_account(own_site: Site, vault: key_stores.Vault) -> None:
    own_site.kubectl("create", "serviceaccount", "vault")
    reviewer = ("--clusterrole=system:auth-delegator", f"--serviceaccount={demo.NAMESPACE}:vault")
    own_site.kubectl("create", "clusterrolebinding", "vault", *reviewer)
    api = LAB_CLUSTER.plane(LAB_CLUSTER.subnet()).where
    vault.ask("sys/auth/kubernetes", {"type": "kubernetes"})
    server = {"kubernetes_host": api.url, "kubernetes_ca_cert": (api.pki / "ca.crt").read_text()}
    token = own_site.kubectl("create", "token", "vault", "--duration=5h").strip()
    vault.ask("auth/kubernetes/config", {**server, "token_reviewer_jwt": token})
    bound = {"names": "rook-ceph-osd", "namespaces": demo.NAMESPACE}
    role = {f"bound_service_account_{name}": value for name, value in bound.items()}
    vault.ask("auth/kubernetes/role/ceph", {**role, "policies": "rook"})
    before = osd_boot_epochs(own_site)
    own_site.kubectl("delete", "secret", "rook-vault-token")

    login = {"VAULT_AUTH_METHOD": "kubernetes", "VAULT_AUTH_KUBERNETES_ROLE": "ceph"}
    own_site.patch({"security": {"kms": {"connectionDetails": login, "tokenSecretName": None}}})

    wait_until(
        lambda: osd_boot_epochs(own_site)[2] > before[2], 300, "osd.2 has restarted", pause=10
    )
    assert osd_boot_epochs(own_site)[:2] == before[:2]


@pytest.mark.usefixtures("kmip")
def test_all_keys_are_rotated_while_the_osds_run(own_site: Site, vault: key_stores.Vault) -> None:
    def keys() -> list[str]:
        return [
            in_secret(own_site, "in-secret"),
            in_secret(own_site, "in-kmip"),
            key_in_vault(own_site, vault),
        ]

    old, before = keys(), pod_uids(own_site, OSDS)
    own_site.patch({"security": {"keyRotation": {"enabled": True, "schedule": "0 0 29 2 *"}}})
    names = [f"rook-ceph-osd-key-rotation-{osd}" for osd in range(3)]
    wait_until(lambda: own_site.names("cronjobs") == names, 120, "each OSD has its CronJob")

    for name in names:
        own_site.kubectl("create", "job", name, f"--from=cronjob/{name}")
    wait = ("wait", "--for=condition=Complete", "--timeout=600s", "job", *names)
    own_site.kubectl(*wait, timeout=2000)

    new = keys()
    assert not set(old) & set(new)
    for name, place in (("in-secret", 0), ("in-vault", 2)):
        assert all(
            key_unlocks(file, new[place]) and not key_unlocks(file, old[place])
            for file in volume_files(own_site, name)
        )
    assert pod_uids(own_site, OSDS) == before
    started = own_site.names("pods", "app!=rook-discover")  # the guest lacks the image of that one
    logs = [own_site.kubectl("logs", pod, "--all-containers") for pod in started]
    visible_text = json.dumps([logs, own_site.get("pods,jobs,deployments,events,cephclusters,pvc")])
    assert not any(key in visible_text for key in (old[0], old[2], new[0], new[2]))


@pytest.mark.usefixtures("kmip", "vault")
def test_all_osds_come_back_after_a_power_cut_and_one_on_a_larger_volume(own_site: Site) -> None:
    before = osd_boot_epochs(own_site)

    hosts.kill(LAB_CLUSTER.lab, guest_node.NAME)
    os.truncate(volume_files(own_site, "in-secret")[0], 12 << 30)
    guest_node.start(LAB_CLUSTER)

    wait_until(
        lambda: min(osd_boot_epochs(own_site)) > max(before),
        300,
        "all OSDs have started again",
        pause=10,
    )
    assert int(own_site.ceph("osd", "metadata", "0")["bluestore_bdev_size"]) > 11 << 30
    assert stored_text(own_site) == TEXT


@pytest.mark.usefixtures("kmip", "vault")
def test_a_confirmed_deletion_closes_the_volumes_and_deletes_the_secrets(own_site: Site) -> None:
    assert len(open_mappings(own_site)) == 5
    own_site.patch({"cleanupPolicy": {"allowUninstallWithVolumes": True}})

    destroy_cluster(own_site)

    wait_until(lambda: own_site.names("pvc,cronjobs") == [], 90, "claims and CronJobs are gone")
    assert own_site.names("secrets", "pvc_name") == []
    assert open_mappings(own_site) == []


def open_mappings(site: Site) -> list[str]:
    """Return the names of the guest's device-mapper devices, as a temporary pod lists them."""
    on_guest = {"spec": {"nodeName": guest_node.NAME, "tolerations": [guest_node.TOLERATION]}}
    image = f"--image={GUIDE['spec']['cephVersion']['image']}"
    script = "cat /sys/devices/virtual/block/dm-*/dm/name 2>/dev/null || true"
    options = (image, "--restart=Never", f"--overrides={json.dumps(on_guest)}")
    site.kubectl("run", "look", *options, "--", "sh", "-c", script)
    ended = ("--for=jsonpath={.status.phase}=Succeeded", "--timeout=600s")
    site.kubectl("wait", "pod/look", *ended, timeout=700)
    names = site.kubectl("logs", "look").split()
    site.kubectl("delete", "pod", "look")
    return sorted(names)
