"""Fixtures for a lab of five hosts, whose cluster is set up with `orchestrator init`.

With LAB_KEEP=1, the lab stays for the next run. `admin.edit` patches a file, `admin.edit_spec` a
manifest's spec, and `admin.provide_secret` provides a Secret.
"""

import pytest

from tests import pem, sharing
from tests.e2e import runtime
from tests.e2e.production.admin import CORE_HOSTS, DEMO_MANIFESTS, EDGE_HOSTS, Admin
from tests.e2e.site import assert_succeeded, temporary_lab

SHAPE = ("--hosts", "5", "--disks", "1")


@pytest.fixture(scope="package")
def admin():
    """An `Admin` with a running cluster on the three `CORE_HOSTS` hosts."""
    with temporary_lab("production", *SHAPE) as site:
        site.lab("up", *SHAPE)
        admin = Admin(site)
        if not admin.folder.exists():
            *hosts, last = map(admin.address, CORE_HOSTS)
            init_output = assert_succeeded(
                admin.init(
                    *hosts,
                    f"{last}:22",
                    f"--output={admin.folder}",
                    *["--runtime=podman"] * runtime.PODMAN,
                )
            )
            (admin.folder / "init.log").write_text(init_output)
            for_labs = DEMO_MANIFESTS["CephCluster"]["spec"]
            admin.edit_spec(
                "cluster", **{key: for_labs[key] for key in ("cephConfig", "healthCheck")}
            )
            admin("run")
        with sharing.checked_after_each_file(
            "the cluster of `init`", admin.assert_healthy_and_converged
        ):
            yield admin


@pytest.fixture(scope="package")
def edge(admin):
    """Add the two `EDGE_HOSTS` hosts to the inventory, for RGW and NFS."""
    hosts = {name: {"ansible_host": admin.address(name)} for name in EDGE_HOSTS}
    admin.edit("inventory.yml", {"rgws": {"hosts": hosts}, "nfss": {"hosts": hosts}})
    core = {"hosts": {name: {} for name in CORE_HOSTS}}
    admin.edit("inventory.yml", dict.fromkeys(("mons", "mgrs", "mdss"), core))


@pytest.fixture(scope="package")
def store(admin, edge):
    """Create an object store with two gateways, the user alice, and a certificate for 5 days."""
    if not (admin.folder / "manifests/store.yaml").exists():
        admin.edit("manifests/store.yaml", DEMO_MANIFESTS["CephObjectStore"])
        admin.edit("manifests/alice.yaml", DEMO_MANIFESTS["CephObjectStoreUser"])
        admin.provide_secret("s3", pem.make_tls_secret(5))
        https = {"securePort": 8443, "sslCertificateRef": "s3"}
        admin.edit_spec("store", gateway={"instances": 2, "port": 8080, **https})
        admin("run")


@pytest.fixture(scope="package")
def shares(admin, edge):
    """Write the manifests of a filesystem and its NFS export. The next run creates them."""
    admin.edit("manifests/files.yaml", DEMO_MANIFESTS["CephFilesystem"])
    spec = {
        "server": {"active": 2},
        "exports": [{"pseudoPath": "/files", "filesystemName": "files"}],
    }
    admin.edit(
        "manifests/nfs.yaml", {**DEMO_MANIFESTS["CephFilesystem"], "kind": "CephNFS", "spec": spec}
    )
