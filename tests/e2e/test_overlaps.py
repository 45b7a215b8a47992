"""One operation begins during another, while a client writes. The tests follow each other.

`cuts` starts a run in the background and kills its processes.
"""

import re
import signal
import subprocess
from dataclasses import replace
from functools import partial

import pytest
import yaml

from tests.applications import witness
from tests.e2e import cuts
from tests.e2e.retirement import (
    osd_dump_by_id,
    osd_on,
    run_orchestrator,
    set_move_annotations,
    wait_until_clean,
)
from tests.e2e.site import EXIT_BLOCKED, VENV_BIN, assert_succeeded, run_command, temporary_lab
from tests.waiting import eventually

pytestmark = pytest.mark.long

# Matches the record and the options that a paced move of data sets while it lasts.
BORROWED = "intents/move|initial_weight|balancer/active"


@pytest.fixture(scope="module")
def site():
    """Yield a cluster on three hosts, with data in the pool `witness`."""
    with temporary_lab("overlaps", "--hosts", "3") as lab:
        config = yaml.safe_load(lab.manifest.read_text())["spec"]["cephConfig"]
        config["osd"] |= {"osd_mclock_profile": "high_recovery_ops"}
        path = lab.write_manifest_with(
            "cluster", cephConfig=config, crashCollector={"disable": True}
        )
        site = replace(lab, manifest=path, longest_command=1500)
        if not site.home.exists():
            assert_succeeded(site.orchestrator("run"))
            site.ssh(
                "ceph-1",
                "ceph osd pool create witness 32 --autoscale-mode off;",
                "ceph osd pool application enable witness a;",
                "rados -p witness bench 300 write -b 64K --max-objects 1000 --no-cleanup",
            )
        yield site


@pytest.fixture(autouse=True)
def client(site):
    """Wait until all PGs are clean, then let a client write during the test."""
    wait_until_clean(site)
    with witness.verified_writes(partial(site.ssh, "ceph-1")):
        yield


def command_arguments(site, line):
    """Return the arguments of an orchestrator command, with the site's manifest and inventory."""
    files = ("-f", str(site.manifest), "-i", str(site.inventory))
    return [str(VENV_BIN / "orchestrator"), *line.split(), *files]


def from_elsewhere(site, line):
    """Run a command as a colleague would, who has a state folder of their own."""
    state = {"XDG_STATE_HOME": str(site.folder / "colleague")}
    return run_command(command_arguments(site, line), env=site.environment() | state)


def nodes_with_noout(site):
    """Return the CRUSH nodes that have a flag. Here these are the hosts with `noout`."""
    return sorted(site.ceph("osd dump")["crush_node_flags"])


def stored_keys_and_options(site):
    """Return the names in the mons' config-key store, and all options."""
    return site.ssh("ceph-1", "ceph config-key ls | grep -v history; ceph config dump")


def test_a_colleague_sees_a_rotation_that_was_killed(site):
    keys = {"keyRotationPolicy": "KeyGeneration", "keyGeneration": 2}
    site.write_manifest_with("cluster", security={"cephx": {"daemon": keys}})
    with cuts.start_run(site, site.manifest, "--output", "plain") as process:
        eventually(lambda: "intents/keys/mon/mon.a" in stored_keys_and_options(site), 300)
        process.kill()
        cuts.kill_all(cuts.run_processes(site))
    assert re.search(r"key rotation.* \d+ of \d+", from_elsewhere(site, "status").out)
    assert_succeeded(site.orchestrator("run"))
    assert "key rotation" not in assert_succeeded(from_elsewhere(site, "status"))


def test_a_restart_that_is_under_way_does_not_end_a_maintenance(site):
    def are_up():
        return [osd_dump_by_id(site)[osd]["up"] for osd in osds]

    osds = site.ceph("osd ls-tree ceph-3")
    site.ssh("ceph-1", "ceph osd set-group noup ceph-3")  # so the restart lasts until we end it
    words = command_arguments(site, f"restart {' '.join(f'osd.{osd}' for osd in osds)}")
    with subprocess.Popen(words, env=site.environment()):
        try:
            eventually(are_up, 300, until=lambda up: not any(up), pause=2)
            assert_succeeded(from_elsewhere(site, "host maintenance ceph-3"))
        finally:
            site.ssh("ceph-1", "ceph osd unset-group noup ceph-3")
    eventually(are_up, until=all, pause=2)
    assert_succeeded(site.orchestrator("run"))
    assert nodes_with_noout(site) == ["ceph-3"]

    site.ssh("ceph-3", "systemctl restart 'ceph-osd@*'")
    wait_until_clean(site)
    eventually(are_up, until=all, pause=2)
    assert_succeeded(site.orchestrator("run"))
    assert nodes_with_noout(site) == []


def test_an_interrupted_reboot_leaves_a_colleagues_maintenance_alone(site):
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    words = command_arguments(site, "host reboot ceph-2 ceph-3 --yes")
    with subprocess.Popen(words, env=site.environment(), text=True, **pipes) as process:
        first = next(line for line in process.stdout if "rebooting" in line).partition(":")[0]
        next(line for line in process.stdout if f"{first} is unreachable" in line)
        process.send_signal(signal.SIGINT)
        assert "the same command goes on" in process.communicate(timeout=120)[0]
    (second,) = {"ceph-2", "ceph-3"} - {first}
    assert "orchestrator host reboot --all" in site.orchestrator("status").out

    site.lab("start", first)
    eventually(lambda: len(site.ceph("status")["quorum_names"]) == 3, 300, pause=2)
    assert_succeeded(from_elsewhere(site, f"host maintenance {second} --force"))
    refused = run_orchestrator(site, "host reboot --all --check")
    assert (refused.code, f"{second}: " in refused.err) == (EXIT_BLOCKED, True), refused.text
    assert_succeeded(run_orchestrator(site, "host reboot --cancel"))
    assert nodes_with_noout(site) == [second]
    assert_succeeded(from_elsewhere(site, f"host return {second} --yes"))
    assert nodes_with_noout(site) == []


def test_a_cancelled_replacement_is_done_when_nothing_of_it_is_left(site):
    osd = osd_on(site, "ceph-2")
    set_move_annotations(site, share="5%")
    site.ssh("ceph-1", "ceph osd set nobackfill; ceph osd set norecover")
    assert_succeeded(run_orchestrator(site, f"osd replace {osd} --yes"))
    assert "intents/move" in stored_keys_and_options(site)
    site.ssh("ceph-1", "ceph osd unset nobackfill; ceph osd unset norecover")
    assert_succeeded(run_orchestrator(site, f"osd cancel {osd} --yes --wait"))
    assert not re.search(BORROWED, stored_keys_and_options(site))
    assert (osd_dump_by_id(site)[osd]["weight"], site.ceph("osd dump")["pg_upmap"]) == (1, [])


def test_the_copies_of_a_dead_host_are_restored_after_an_undo(site):
    site.lab("up", "--hosts", "4")
    with cuts.start_run(site, site.manifest, "--output", "plain") as process:
        eventually(lambda: site.ceph("osd ls-tree default")[7:], 300, pause=2)
        eventually(lambda: "misplaced_objects" in site.ceph("status")["pgmap"], 300)
        assert_succeeded(from_elsewhere(site, "move pause"))
        assert "paused" in process.communicate(timeout=300)[0]
    assert_succeeded(run_orchestrator(site, "move undo"))
    site.orchestrator("run", "--timeout", "30")

    lost = site.ceph("osd ls-tree ceph-3")
    site.lab("kill", "ceph-3")
    eventually(lambda: not any(osd_dump_by_id(site)[osd]["up"] for osd in lost), 120, pause=2)
    assert "the loss of any one" not in site.orchestrator("status").out.replace("WARNING: the", "")
    site.ssh("ceph-1", "ceph config set mon mon_osd_down_out_interval 5")
    eventually(lambda: not any(osd_dump_by_id(site)[osd]["in"] for osd in lost), 120, pause=2)
    eventually(lambda: has_all_copies(site, lost), 300, pause=2)  # nobody runs

    drained = run_orchestrator(site, "host drain ceph-3 --yes --wait")
    assert_succeeded(drained)
    assert not re.search("no place to go|no such host|no host of the inventory", drained.text)
    assert osd_dump_by_id(site).keys().isdisjoint(lost)
    assert has_all_copies(site, lost)


def has_all_copies(site, lost):
    """Return whether every PG has three copies on OSDs other than the `lost` ones."""
    pgs = site.ceph("pg ls")["pg_stats"]
    return all(len({*pg["acting"]} - {*lost}) == 3 and "degraded" not in pg["state"] for pg in pgs)
