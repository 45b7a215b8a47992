"""The device class and the weight of existing OSDs change when the manifest asks for it.

`site` is the shared lab of three hosts with two disks each, and `initial_run` is the run that has
created its cluster. `plan` exits with 0 if there is nothing to do.
"""

from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.e2e.site import CommandResult, Site, assert_succeeded
from tests.waiting import eventually

pytestmark = pytest.mark.long

# A CRUSH weight far below the one that fits the disk's size.
SMALL_WEIGHT = 0.001


@pytest.fixture(autouse=True, scope="module")
def converged_cluster(site: Site, initial_run: CommandResult) -> None:
    """Run the orchestrator to undo the changes of earlier tests."""
    assert_succeeded(site.orchestrator("run"))


def manifest(site: Site, **storage: Any) -> Path:
    """Write the site's manifest with these fields of `spec.storage` replaced."""
    own = yaml.safe_load(site.manifest.read_text())["spec"]["storage"]
    return site.write_manifest_with("updates", storage={**own, **storage})


def osds_in_tree(site: Site) -> list[dict[str, Any]]:
    """Return the OSDs in `ceph osd tree`."""
    return [node for node in site.ceph("osd", "tree")["nodes"] if node["type"] == "osd"]


def device_classes(site: Site) -> set[str]:
    return {osd["device_class"] for osd in osds_in_tree(site)}


def crush_weight(site: Site, osd: int) -> float:
    return float(next(node["crush_weight"] for node in osds_in_tree(site) if node["id"] == osd))


def test_class_and_weight_change_only_where_the_manifest_allows_it(site: Site) -> None:
    (class_before,), weight_before = device_classes(site), crush_weight(site, 0)
    assert weight_before > SMALL_WEIGHT
    site.ssh("ceph-1", f"ceph osd crush reweight osd.0 {SMALL_WEIGHT}")
    other = {"config": {"deviceClass": "special"}}
    done = site.orchestrator("run", manifest=manifest(site, **other))
    assert "DeviceClassDiffers" in assert_succeeded(done) + done.err
    assert device_classes(site) == {class_before}
    assert crush_weight(site, 0) == pytest.approx(SMALL_WEIGHT, rel=0.1)

    allow = {"allowDeviceClassUpdate": True, "allowOsdCrushWeightUpdate": True}
    allowed = manifest(site, **other, **allow)
    assert_succeeded(site.orchestrator("run", manifest=allowed))
    assert device_classes(site) == {"special"}
    assert crush_weight(site, 0) == pytest.approx(weight_before, rel=0.05)
    assert site.orchestrator("plan", manifest=allowed).code == 0

    back = {"config": {"deviceClass": class_before}, "allowDeviceClassUpdate": True}
    assert_succeeded(site.orchestrator("run", manifest=manifest(site, **back)))
    assert device_classes(site) == {class_before}


# Gives osd.0 a new key in the mons, but not on its host.
REKEY = """
umask 077; file=$(mktemp); key=$(ceph-authtool --gen-print-key)
ceph auth get osd.0 | sed "s|key = .*|key = $key|" > "$file"
ceph auth import -i "$file"; rm "$file"
"""


def test_an_osd_whose_key_was_changed_in_ceph_comes_back_and_stays(site: Site) -> None:
    host = site.ceph("osd", "find", "0")["crush_location"]["host"]

    def is_up() -> bool:
        return any(osd["osd"] == 0 and osd["up"] for osd in site.ceph("osd", "dump")["osds"])

    site.ssh("ceph-1", REKEY)
    site.ssh(host, "systemctl restart --no-block ceph-osd@0")
    eventually(lambda: not is_up(), pause=0.5)
    planned = site.orchestrator("plan")
    assert "its key was changed in Ceph, and its disk remembers the old one" in planned.text
    assert_succeeded(site.orchestrator("run"))
    assert is_up()

    site.ssh(host, "systemctl stop ceph-osd@0 && systemctl start ceph-osd@0")
    eventually(is_up, pause=0.5)
