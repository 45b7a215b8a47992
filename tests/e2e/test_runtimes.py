"""One cluster in containers is upgraded, moves to packages and back, and goes to cephadm.

A finished command has `code`, `out`, `err`, and both outputs as `text`.
`CephadmCluster(site).processes()` returns the id of each daemon's container, which changes with any
restart.
"""

import json
import subprocess
from dataclasses import replace
from functools import partial

import pytest
import yaml

from lab import labs, registry
from lab.settings import Lab
from tests.applications import witness
from tests.e2e.foreign.cephadm import CephadmCluster
from tests.e2e.site import EXIT_BLOCKED, ROOT, VENV_BIN, assert_succeeded, temporary_lab
from tests.waiting import eventually

pytestmark = pytest.mark.long
OTHER_PROCESSOR = (
    "tar -cf /tmp/empty.tar -T /dev/null; podman import --arch s390x /tmp/empty.tar other; "
    "podman push --tls-verify=false other registry.lab:5000/other/ceph:v20; podman rmi other"
)


@pytest.fixture(scope="module")
def site():
    with temporary_lab("runtimes", "--podman", "--disks", "1") as lab:
        yield replace(lab, manifest=lab.folder / "cluster.yaml", longest_command=1800)


def write_manifest_with_image(site, image):
    """Write the demo's manifest with this image."""
    main, *others = yaml.safe_load_all((ROOT / "examples/demo.yaml").read_text())
    main["spec"]["cephVersion"] = {"image": image}
    main["spec"]["cephConfig"]["global"]["osd_pool_default_pg_autoscale_mode"] = "off"
    main["spec"]["cephConfig"]["global"]["osd_pool_default_pg_num"] = "4"
    site.manifest.write_text(yaml.safe_dump_all([main, *others]))


def set_inventory_variables(site, **variables):
    """Set variables of the inventory. None removes a variable."""
    inventory = yaml.safe_load(site.inventory.read_text())
    given = {**inventory["all"]["vars"], **variables}
    inventory["all"]["vars"] = {name: value for name, value in given.items() if value is not None}
    site.inventory.write_text(yaml.safe_dump(inventory))


def image_name(site, major):
    """Return the name of the lab's image of this major release of Ceph."""
    return site.lab("image", major).split()[-1]


def private_image(site):
    """Return the name of Ceph 20's image in the lab's registry that needs a password."""
    return image_name(site, "20").replace(
        "quay.io", f"{registry.NAME}:{registry.PORT_WITH_PASSWORD}"
    )


def writing_client(site):
    return witness.verified_writes(partial(site.ssh, "ceph-1"))


def on_all(site, script):
    """Run a script on all hosts, and return the distinct lines of output."""
    return {
        line
        for output in CephadmCluster(site).cephadm.everywhere(script)
        for line in output.splitlines()
    }


def test_the_image_decides_the_release(site):
    write_manifest_with_image(site, image_name(site, "18"))
    assert_succeeded(site.orchestrator("run"))
    assert [version.split()[2][:2] for version in site.ceph("versions")["overall"]] == ["18"]
    witness.create_pool(partial(site.ssh, "ceph-1"))
    assert "ceph version 18" in assert_succeeded(site.orchestrator("logs", "osd.0", "--tail=-1"))


def test_a_bad_image_is_named_and_stops_nothing(site):
    site.ssh("ceph-1", OTHER_PROCESSOR)
    mislabelled = registry.tag(labs.subnet(Lab.at(site.folder)), image_name(site, "18"), "v20.2.3")
    before = CephadmCluster(site).processes()
    for name, words in (
        ("ceph/ceph:v20", "containers need an image with its registry"),
        ("quay.io/ceph/cehp:v20", "cannot be pulled"),
        (mislabelled, "not 20.2.3"),
        ("quay.io/other/ceph:v20", "is for s390x processors"),
        (private_image(site), "ceph_secrets.registry"),
    ):
        write_manifest_with_image(site, name)
        done = site.orchestrator("run")
        assert done.code != 0
        assert words in done.text
    assert CephadmCluster(site).processes() == before


def test_an_upgrade_by_image_loses_no_write_and_leaves_one_image(site):
    write_manifest_with_image(site, private_image(site))
    set_inventory_variables(
        site, ceph_secrets={"registry": {"username": registry.USER, "password": registry.PASSWORD}}
    )
    with writing_client(site):
        output = assert_succeeded(site.orchestrator("run"))
    assert [version.split()[2][:2] for version in site.ceph("versions")["overall"]] == ["20"]
    (used,) = on_all(site, "podman ps --format '{{.Image}}'")
    assert "@sha256:" in used
    assert len(on_all(site, "podman images --quiet")) == 1
    stored_state = b"".join(path.read_bytes() for path in site.state.rglob("*") if path.is_file())
    assert registry.PASSWORD not in output + str(stored_state) + site.ssh(
        "ceph-1", "journalctl _COMM=python3"
    )


def test_a_forgotten_variable_moves_nothing(site):
    """If `ceph_runtime` vanishes from the inventory, the run is blocked."""
    set_inventory_variables(site, ceph_runtime=None)
    done = site.orchestrator("run")
    assert done.code == EXIT_BLOCKED
    assert "RuntimeUnset" in done.text


def test_daemons_move_to_packages(site):
    set_inventory_variables(site, ceph_runtime="packages")
    assert "it restarts from the packages" in site.orchestrator("plan").out
    with writing_client(site):
        assert_succeeded(site.orchestrator("run"))
    assert not on_all(site, "podman ps --quiet; podman images --quiet")
    assert (
        len(on_all(site, "systemctl list-units --state=running --plain --no-legend 'ceph-*@*'"))
        == 12
    )


def test_the_way_into_containers_stops_halfway_and_goes_on(site):
    """A run is killed while it moves the 15 daemons into containers. The next run finishes."""
    set_inventory_variables(site, ceph_runtime="podman")
    command = [VENV_BIN / "orchestrator", "run", "-f", site.manifest, "-i", site.inventory]
    with writing_client(site):
        with subprocess.Popen(command, env=site.environment()) as run:
            eventually(
                lambda: on_all(site, "ls -d /var/lib/ceph/*/osd.* || true") or run.poll(),
                900,
                pause=2,
            )
            run.kill()
        assert len(CephadmCluster(site).processes()) < 15
        assert_succeeded(site.orchestrator("run"))
    assert len(CephadmCluster(site).processes()) == 15
    assert not on_all(
        site, "systemctl list-units --state=running --no-legend 'ceph-???@*' 'ceph-crash*'"
    )


def test_cephadms_commands_know_the_daemons(site):
    site.ssh("ceph-1", "apt-get update; apt-get install --yes cephadm")
    listed = {
        daemon["name"]: daemon["state"] for daemon in json.loads(site.ssh("ceph-1", "cephadm ls"))
    }
    assert set(listed.values()) == {"running"}
    assert "mon.a" in listed
    assert "HEALTH_" in site.ssh("ceph-1", "cephadm shell -- ceph health")
    assert "ceph version" in site.ssh("ceph-1", "cephadm logs --name mon.a")


def test_cephadm_gets_a_cluster_that_was_made_here(site):
    cluster = CephadmCluster(site)
    # Override the image that the test's cephadm helper uses.
    vars(cluster.cephadm)["image"] = private_image(site)
    before = cluster.processes()
    assert_succeeded(site.orchestrator("release"))
    cluster.check_cephadm_has_it(before)
    assert site.ceph("config", "get", "client.rgw.objects.a")["rgw_zone"]["value"] == "objects"
