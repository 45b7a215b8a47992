"""Disks and hosts are removed from a real cluster while a client writes and checks data.

A finished command has `code`, `out`, `err`, and both outputs as `text`. Exit code 3 means blocked.
"""

import re
from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from typing import Any

import pytest
import yaml

from tests.applications import use, witness
from tests.e2e.retirement import (
    LAB_DISK_PREFIX,
    device_row,
    osd_dump_by_id,
    osd_on,
    restarting_when_down,
    run_orchestrator,
    set_move_annotations,
    wait_until_clean,
)
from tests.e2e.site import Site, assert_succeeded, temporary_lab
from tests.waiting import eventually


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    """Yield three hosts with one OSD each. Pools have two copies, so one OSD can be removed."""
    with temporary_lab("retirement", "--hosts", "3", "--disks", "1") as lab:
        config = yaml.safe_load(lab.manifest.read_text())["spec"]["cephConfig"]
        config["global"]["osd_pool_default_size"] = "2"
        config["osd"]["osd_mclock_profile"] = "high_recovery_ops"
        manifest = lab.write_manifest_with(
            "cluster", cephConfig=config, mgr={"count": 1}, crashCollector={"disable": True}
        )
        cluster = replace(lab, manifest=manifest)
        assert_succeeded(cluster.orchestrator("run"))
        witness.create_pool(partial(cluster.ssh, "ceph-1"))
        yield cluster


@pytest.fixture(autouse=True)
def _client(site: Site) -> Iterator[None]:
    with witness.verified_writes(partial(site.ssh, "ceph-1")):
        yield


def has_label(site: Site, host: str, letter: str) -> bool:
    """Return whether the disk with this letter begins with a BlueStore label."""
    return site.ssh(host, f"head -c 9 {LAB_DISK_PREFIX}{letter}") == "bluestore"


def flagged_buckets(site: Site) -> list[str]:
    """Return the CRUSH buckets that have flags.

    Assert that `noout` is not set cluster-wide.
    """
    dump = site.ceph("osd", "dump")
    assert "noout" not in dump["flags"]
    return list(dump["crush_node_flags"])


def crush_host_names(site: Site) -> set[str]:
    """Return the names of the hosts in the CRUSH map."""
    return {node["name"] for node in site.ceph("osd", "tree")["nodes"] if node["type"] == "host"}


def test_a_new_disk_gets_the_id_of_the_one_that_it_replaces(site: Site) -> None:
    osd, before = osd_on(site, "ceph-2"), osd_dump_by_id(site)
    done = run_orchestrator(site, f"osd replace {osd} --yes --wait")
    assert_succeeded(done)
    assert "OsdAwaitsDisk" in done.err
    assert "destroyed" in osd_dump_by_id(site)[osd]["state"]

    site.lab("add-disk", "ceph-2", "--size", "8G")
    assert_succeeded(site.orchestrator("run"))
    after = osd_dump_by_id(site)
    assert after.keys() == before.keys()
    assert (after[osd]["up"], after[osd]["in"]) == (1, 1)
    assert after[osd]["uuid"] != before[osd]["uuid"]
    weights = {node["id"]: node.get("crush_weight") for node in site.ceph("osd", "tree")["nodes"]}
    assert weights[osd] == pytest.approx(8 / 1024, rel=0.05)
    assert has_label(site, "ceph-2", "a")
    assert device_row(site, "ceph-2", "a")["code"] == "RemovedOsd"


def test_a_drain_that_would_overfill_a_host_is_refused(site: Site) -> None:
    site.ssh("ceph-1", "rados -p witness bench 300 write -b 1M --max-objects 150 --no-cleanup")
    eventually(lambda: site.ceph("df")["stats"]["total_used_raw_ratio"] > 0.016, 120, pause=2)
    site.ssh("ceph-1", "ceph osd set-backfillfull-ratio 0.02")
    try:
        refused = run_orchestrator(site, f"osd drain {osd_on(site, 'ceph-2')} --check")
    finally:
        site.ssh("ceph-1", "ceph osd set-backfillfull-ratio 0.9; rados -p witness cleanup")
    assert (refused.code, "Ceph stops moving data at 2%" in refused.err) == (3, True), refused.text


def test_a_gentle_drain_tells_its_consequences_and_leaves_nothing_behind(site: Site) -> None:
    """A throttled drain prints how much it moves, and cleans up its upmaps and its request."""
    osd = osd_on(site, "ceph-3")
    set_move_annotations(site, share="30%")
    site.ssh("ceph-1", "ceph config set mgr mgr/balancer/sleep_interval 3600; ceph balancer on")
    output = assert_succeeded(run_orchestrator(site, f"osd drain {osd} --yes --wait -o plain"))
    set_move_annotations(site)
    assert re.search(r"moves .* in [1-9] of \d+ PGs", output)
    assert "throttled drain" in output
    assert (osd_dump_by_id(site)[osd]["in"], site.ceph("osd dump")["pg_upmap"]) == (0, [])
    assert not site.ceph(f"pg ls-by-osd {osd}").get("pg_stats")
    # The balancer has slept through the move. A running mgr remembers only values that were set.
    assert "+ mgr/mgr/balancer/active = true" in site.ssh("ceph-1", "ceph config log 2")
    eventually(lambda: site.ceph("balancer status")["active"], 120, pause=2)
    assert "intents/move" not in site.ssh("ceph-1", "ceph config-key ls")
    assert_succeeded(run_orchestrator(site, f"osd cancel {osd} --yes"))
    # Until the OSDs report their new PGs, the next test would take the old states for clean.
    eventually(lambda: site.ceph(f"pg ls-by-osd {osd}").get("pg_stats"), 120, pause=2)


def test_a_host_whose_loss_is_survived_reboots(site: Site) -> None:
    wait_until_clean(site)
    assert "clients are served" in assert_succeeded(
        run_orchestrator(site, "what-if --lose host/ceph-3")
    )
    with restarting_when_down(site, "ceph-3") as down:
        assert_succeeded(run_orchestrator(site, "host reboot ceph-3 --yes"))
    assert [names for names in down if names] == [["ceph-3"]]
    assert (flagged_buckets(site), osd_dump_by_id(site)[osd_on(site, "ceph-3")]["up"]) == ([], 1)


@pytest.mark.long
def test_maintenance_is_for_one_host_and_ends_when_it_is_back(site: Site) -> None:
    wait_until_clean(site)
    osd = osd_on(site, "ceph-3")
    started = osd_dump_by_id(site)[osd]["up_from"]
    assert_succeeded(run_orchestrator(site, "host maintenance ceph-3"))
    second = run_orchestrator(site, "host maintenance ceph-2")
    assert (second.code, "mon.b, mon.c may not stop" in second.err) == (3, True), second.text
    assert flagged_buckets(site) == ["ceph-3"]

    site.ssh("ceph-3", "systemctl stop ceph-osd.target ceph-mon.target")
    eventually(lambda: "c" not in site.ceph("status")["quorum_names"], 300, pause=2)
    assert "HostInMaintenance" in assert_succeeded(site.orchestrator("plan"))
    site.lab("kill", "ceph-3")
    site.lab("start", "ceph-3")
    eventually(lambda: osd_dump_by_id(site)[osd]["up_from"] > started, 300, pause=2)
    eventually(lambda: "c" in site.ceph("status")["quorum_names"], 300, pause=2)
    assert_succeeded(site.orchestrator("run"))
    assert flagged_buckets(site) == []


@pytest.mark.long
def test_a_removal_waits_for_the_data_and_can_be_taken_back(site: Site) -> None:
    wait_until_clean(site)
    osd, before = osd_on(site, "ceph-3"), site.ceph("osd", "tree")
    assert run_orchestrator(site, f"osd remove {osd}").code == 2  # nobody can be asked
    refused = run_orchestrator(site, f"osd remove {osd} {osd_on(site, 'ceph-2')} --yes")
    assert (refused.code, "has no place to go" in refused.err) == (3, True), refused.text
    assert site.ceph("osd", "tree") == before

    site.ssh("ceph-1", "ceph osd set norecover; ceph osd set nobackfill")
    begun = run_orchestrator(site, f"osd remove {osd} --yes")
    assert (begun.code, "OsdDraining" in begun.err) == (0, True), begun.text
    assert (osd_dump_by_id(site)[osd]["up"], osd_dump_by_id(site)[osd]["in"]) == (1, 0)
    site.ssh("ceph-3", f"systemctl stop ceph-osd@{osd}")
    eventually(lambda: not osd_dump_by_id(site)[osd]["up"], 300, pause=2)
    assert "OsdDraining" in site.orchestrator("run", "--timeout", "0").text
    eventually(lambda: osd_dump_by_id(site)[osd]["up"], 300, pause=2)
    assert_succeeded(run_orchestrator(site, f"osd cancel {osd} --yes"))
    site.ssh("ceph-1", "ceph osd unset norecover; ceph osd unset nobackfill")
    assert site.ceph("osd", "tree") == before


@pytest.mark.long
def test_a_removed_disk_stays_unused_although_it_is_blank(site: Site) -> None:
    """A zapped disk gets a new OSD only after `osd forget`."""
    osd = osd_on(site, "ceph-3")
    assert "OsdDrained" in run_orchestrator(site, f"osd drain {osd} --yes --wait").err
    assert (osd_dump_by_id(site)[osd]["up"], osd_dump_by_id(site)[osd]["in"]) == (1, 0)
    assert_succeeded(run_orchestrator(site, f"osd remove {osd} --zap --yes --wait"))
    assert osd not in osd_dump_by_id(site)
    assert not has_label(site, "ceph-3", "a")
    assert f"osd forget {osd}" in device_row(site, "ceph-3", "a")["reason"]
    assert_succeeded(run_orchestrator(site, f"osd forget {osd} --yes"))
    assert osd_dump_by_id(site)[osd_on(site, "ceph-3")]["up"]


@pytest.mark.long
def test_a_host_that_never_comes_back_is_taken_out(site: Site) -> None:
    site.lab("up", "--hosts", "4")
    site.write_manifest_with("cluster", mgr={"count": 2})
    assert_succeeded(site.orchestrator("run"))
    wait_until_clean(site)
    osd = osd_on(site, "ceph-2")
    assert site.ceph("mgr", "metadata", "b")["hostname"] == "ceph-2"
    site.lab("kill", "ceph-2")
    eventually(lambda: not osd_dump_by_id(site)[osd]["up"], 300, pause=2)
    assert_succeeded(run_orchestrator(site, "host drain ceph-2 --yes --wait"))
    assert osd not in osd_dump_by_id(site)
    assert "ceph-2" not in crush_host_names(site)
    assert [mon["name"] for mon in site.ceph("mon", "dump")["mons"]] == ["a", "c", "d"]
    users = {user["entity"] for user in site.ceph("auth", "ls")["auth_dump"]}
    assert not users & {"mgr.b", f"osd.{osd}"}
    assert "nothing to do" in assert_succeeded(site.orchestrator("plan"))


def break_disk(site: Site, host: str, letter: str) -> int:
    """Kill the OSD, and leave a disk without any copy of its label."""
    wait_until_clean(site)
    osd = osd_on(site, host)
    site.ssh(host, f"systemctl stop ceph-osd@{osd}; blkdiscard --force {LAB_DISK_PREFIX}{letter}")
    site.ssh(host, f"udevadm trigger --settle {LAB_DISK_PREFIX}{letter}")
    return osd


@pytest.mark.long
def test_a_dead_disk_whose_copies_have_no_other_place_needs_force(site: Site) -> None:
    site.ssh("ceph-1", "ceph osd pool set witness size 3")
    osd = break_disk(site, "ceph-3", "a")
    refused = run_orchestrator(site, f"osd replace {osd} --yes")
    assert (refused.code, "--force is the normal way" in refused.err) == (3, True), refused.text
    assert_succeeded(run_orchestrator(site, f"osd replace {osd} --force --yes --wait"))
    assert site.ceph("osd", "ls-tree", "ceph-3") == [osd]
    wait_until_clean(site)
    site.ssh("ceph-1", "ceph osd pool set witness size 2")


@pytest.mark.long
def test_the_unit_of_a_dead_disk_goes_after_a_purge_by_hand(site: Site) -> None:
    osd = break_disk(site, "ceph-3", "a")
    site.ssh("ceph-3", f"mkswap {LAB_DISK_PREFIX}a")  # so that no new OSD takes the id and the unit
    assert f"orchestrator osd replace {osd}" in site.orchestrator("plan").out
    site.ssh("ceph-1", f"ceph osd purge {osd} --force")
    done = site.orchestrator("run")
    assert (done.code, "OsdDiskMissing" in done.text) == (0, False), done.text
    assert site.ssh("ceph-3", f"systemctl is-enabled ceph-osd@{osd} || true") == "disabled\n"


def only_on(*hosts: str) -> dict[str, Any]:
    """Return a placement that allows only these hosts."""
    term = {"key": "kubernetes.io/hostname", "operator": "In", "values": list(hosts)}
    required = {"nodeSelectorTerms": [{"matchExpressions": [term]}]}
    return {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": required}}


def with_services_on(site: Site, *hosts: str) -> Site:
    """Add a filesystem and an object store. Their daemons and the only mgr run on these hosts."""
    place = only_on(*hosts)
    one_group = {"pg_num": "1", "pg_num_min": "1", "pg_autoscale_mode": "off"}
    pool = {"replicated": {"size": 2}, "parameters": one_group}
    by_kind = {
        resource["kind"]: resource
        for resource in yaml.safe_load_all(use.RESOURCES_FILE.read_text())
    }
    files, store = by_kind["CephFilesystem"], by_kind["CephObjectStore"]
    files["spec"].update(metadataPool=pool, dataPools=[pool])
    store["spec"].update(metadataPool=pool, dataPool=pool)
    files["spec"]["metadataServer"]["placement"] = store["spec"]["gateway"]["placement"] = place
    path = site.write_manifest_with("services", mgr={"count": 1}, placement={"mgr": place})
    path.write_text(yaml.safe_dump_all([yaml.safe_load(path.read_text()), files, store]))
    return replace(site, manifest=path)


def daemon_types(site: Site, host: str) -> list[str]:
    """Return the type of each daemon that has a unit on the host."""
    units = site.ssh(host, "systemctl list-units --plain --quiet 'ceph-*@*'")
    return sorted(re.findall(r"^ceph-(\w+)@", units, re.MULTILINE))


@pytest.mark.long
def test_a_host_returns_and_takes_the_daemons_of_a_drained_one(site: Site) -> None:
    site, shell = with_services_on(site, "ceph-2", "ceph-3"), partial(site.ssh, "ceph-1")
    site.lab("start", "ceph-2")
    site.lab("add-disk", "ceph-3")
    inventory = yaml.safe_load(site.inventory.read_text())
    inventory["all"]["children"]["mgrs"]["hosts"]["ceph-3"] = None
    site.inventory.write_text(yaml.safe_dump(inventory))
    assert_succeeded(site.orchestrator("run"))
    assert daemon_types(site, "ceph-3") == ["mds", "mds", "mgr", "mon", "osd", "radosgw"]
    assert_succeeded(run_orchestrator(site, "host return ceph-2 --yes --wait"))

    def drain(_active_mds: str) -> None:
        done = run_orchestrator(site, "host drain ceph-3 --yes --wait")
        assert (done.code, "HostDrained" in done.err) == (0, True), done.text

    # Drain the host while a client writes files, and then read the acknowledged files.
    use.run_files_client(shell, "read", use.write_files_while_the_mds_dies(shell, drain))
    assert daemon_types(site, "ceph-3") == []
    assert daemon_types(site, "ceph-2") == ["mds", "mds", "mgr", "mon", "radosgw"]
    assert "ceph-3" not in crush_host_names(site)
    status = site.ceph("status")
    assert (status["quorum_names"], status["mgrmap"]["available"]) == (["a", "d", "e"], True)
    request = "import urllib.request as web; print(web.urlopen('http://localhost:8000').read())"
    assert "ListAllMyBucketsResult" in site.ssh("ceph-2", f'python3 -c "{request}"')
