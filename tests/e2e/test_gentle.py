"""A host is added gently, hosts are lost, and all reboot. The tests follow each other.

"Gently" means that only SHARE of the data is misplaced at a time. `cuts` starts a run in the
background and kills its processes.
"""

import json
import re
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial

import pytest
import yaml

from tests.applications import witness
from tests.e2e import cuts
from tests.e2e.retirement import (
    osd_dump_by_id,
    osd_on,
    restarting_when_down,
    run_orchestrator,
    sampling,
    set_move_annotations,
    wait_until_clean,
)
from tests.e2e.site import EXIT_BLOCKED, assert_succeeded, temporary_lab
from tests.e2e.test_keys import POOL_SPEC, make_manifest
from tests.waiting import eventually

pytestmark = pytest.mark.long

HOSTS = ("ceph-1", "ceph-2", "ceph-3", "ceph-4")
CLIENT, SHARE, PGS = "ceph-4", 0.04, 32
RESOURCES = (
    make_manifest(
        "CephFilesystem",
        "files",
        metadataPool=POOL_SPEC,
        dataPools=[POOL_SPEC],
        metadataServer={"activeCount": 1, "activeStandby": True},
    ),
    make_manifest(
        "CephObjectStore",
        "objects",
        metadataPool=POOL_SPEC,
        dataPool=POOL_SPEC,
        gateway={"port": 8000},
    ),
)


@pytest.fixture(scope="module")
def site():
    """Yield a cluster with data on three hosts. The lab's fourth host is still empty."""
    with temporary_lab("gentle", "--hosts", "3", "--disks", "1") as lab:
        config = yaml.safe_load(lab.manifest.read_text())["spec"]["cephConfig"]
        config["global"]["osd_pool_default_pg_autoscale_mode"] = "off"
        config["osd"] |= {"osd_mclock_profile": "high_recovery_ops", "osd_pg_log_trim_min": "1"}
        config["osd"] |= {"osd_min_pg_log_entries": "3", "osd_max_pg_log_entries": "3"}
        path = lab.write_manifest_with(
            "cluster", cephConfig=config, crashCollector={"disable": True}
        )
        path.write_text(yaml.safe_dump_all([yaml.safe_load(path.read_text()), *RESOURCES]))
        site = replace(lab, manifest=path, longest_command=1500)
        if not site.home.exists():
            assert_succeeded(site.orchestrator("run"))
            site.ssh(
                "ceph-1",
                f"ceph osd pool create witness {PGS}; ceph osd pool application enable witness a;",
                "rados -p witness bench 300 write -b 64K --max-objects 3000 --no-cleanup",
            )
            site.lab("up", "--hosts", "4")
        yield site


def up_sets(site):
    """Return the up set of each PG, as the PGs report it."""
    return {pg["pgid"]: set(pg["up"]) for pg in site.ceph("pg ls")["pg_stats"]}


def places_in_the_map(site):
    """Return the up set of each PG, computed from the current OSD map.

    The reports of PGs lag, so they can still show the seconds between weights and upmaps.
    """
    dump = "ceph osd getmap -o /tmp/map && osdmaptool /tmp/map --clear-temp --test-map-pgs-dump"
    rows = (line.split("\t") for line in site.ssh("ceph-1", dump).splitlines() if "\t[" in line)
    return {name: set(json.loads(up)) for name, up, _ in rows}


def test_a_host_is_added_gently_although_runs_are_killed(site):
    wait_until_clean(site)
    before, later = up_sets(site), datetime.now(UTC) + timedelta(hours=3)
    set_move_annotations(site, share=f"{SHARE:.0%}", hours=f"{later:%H}:00-{later:%H}:30")
    forecast = json.loads(site.orchestrator("plan", "-o", "json").out)["data"]
    with witness.verified_writes(partial(site.ssh, "ceph-1")):
        assert "note: DataHeld" in site.orchestrator("run").err
        assert (len(osd_dump_by_id(site)), places_in_the_map(site)) == (4, before)
        assert "norebalance" not in site.ceph("osd dump")["flags"]
        heals_although_nobody_runs(site)
        assert up_sets(site) == before
    with (
        witness.verified_writes(partial(site.ssh, "ceph-1")),
        sampling(lambda: site.ceph("status")["pgmap"].get("misplaced_ratio", 0), 2) as misplaced,
    ):
        set_move_annotations(site, share=f"{SHARE:.0%}")
        for _ in range(2):
            kill_at_next_upmap(site)
        assert_succeeded(run_orchestrator(site, "move pause"))
        assert "paused" in site.orchestrator("run").err
        assert re.search(
            r"move +for osd.3: \d+% done", assert_succeeded(site.orchestrator("status"))
        )
        assert_succeeded(run_orchestrator(site, "move resume"))
        assert_succeeded(site.orchestrator("run"))
        wait_until_clean(site)
    assert 0 < max(misplaced) <= SHARE + 1 / PGS
    assert sum(now != before[pg] for pg, now in up_sets(site).items()) == forecast["moved_pgs"]
    assert site.ceph("osd dump")["pg_upmap"] == []
    left = site.ssh("ceph-1", "ceph config-key ls | grep -v history; ceph config dump")
    assert not re.search("intents/move|initial_weight|balancer/active", left)


def heals_although_nobody_runs(site):
    """Stop an old OSD, check that Ceph restores its copies on the new osd.3, and start it again.

    No run is active meanwhile. Only the new host can take the copies of an old one.
    """
    lost = osd_on(site, "ceph-3")
    site.ssh("ceph-1", "ceph config set mon mon_osd_down_out_interval 5")
    site.ssh("ceph-3", f"systemctl stop ceph-osd@{lost}")
    eventually(lambda: not osd_dump_by_id(site)[lost]["in"], 120)
    eventually(lambda: all(3 in up and len(up) == 3 for up in up_sets(site).values()), 120)
    wait_until_clean(site)
    site.ssh("ceph-1", "ceph config rm mon mon_osd_down_out_interval")
    site.ssh("ceph-3", f"systemctl start ceph-osd@{lost}")
    eventually(lambda: all(lost in up for up in up_sets(site).values()), 120)
    wait_until_clean(site)


def test_no_mon_restarts_while_the_host_of_another_may_be_switched_off(site):
    assert_succeeded(run_orchestrator(site, "host maintenance ceph-3"))
    refused = run_orchestrator(site, "restart mon.a osd.0")
    assert (refused.code, "ceph-3 is in maintenance" in refused.err) == (EXIT_BLOCKED, True), (
        refused.text
    )
    assert "must wait" in run_orchestrator(site, "host reboot ceph-2 --check").out
    status = assert_succeeded(site.orchestrator("status"))
    assert "host return ceph-3" in status
    assert "restart" not in status

    cluster, *others = yaml.safe_load_all(site.manifest.read_text())
    cluster["spec"]["resources"] = {"mon": {"limits": {"memory": "3Gi"}}}
    site.manifest.write_text(yaml.safe_dump_all([cluster, *others]))
    planned = json.loads(site.orchestrator("plan", "-o", "json").out)
    assert (planned["steps"], [reason["code"] for reason in planned["blocked"]]) == (
        [],
        ["RestartWaits", "HostInMaintenance"],  # for the mon on ceph-3, and for the others
    )
    with witness.verified_writes(partial(site.ssh, "ceph-1")):
        assert_succeeded(run_orchestrator(site, "host return ceph-3 --yes"))
    assert_succeeded(site.plan_when_unblocked())


def kill_at_next_upmap(site):
    """Start a run, and kill it as soon as it has changed the upmap entries."""
    before = site.ceph("osd dump")["pg_upmap"]
    with cuts.start_run(site, site.manifest, "--output", "plain") as process:
        eventually(lambda: site.ceph("osd dump")["pg_upmap"] != before, 300)
        process.kill()
        cuts.kill_all(cuts.run_processes(site))


@pytest.fixture(scope="module")
def client(site):
    """Give CLIENT the admin's keyring, and return a function that runs commands there."""
    keyring = "/etc/ceph/ceph.client.admin.keyring"
    site.ssh(CLIENT, f"echo '{site.ssh('ceph-1', 'cat', keyring)}' > {keyring}")
    return partial(site.ssh, CLIENT)


def host_of(site, kind):
    """Return the hosts of all daemons of this type."""
    rows = json.loads(site.orchestrator("daemons", "-o", "json").out)["daemons"]
    return [row["host"] for row in rows if row["type"] == kind]


def answering_services(client, gateway):
    """Return which of "pools", "filesystems" and "gateways" answer a client in 20 seconds."""
    asks = {
        "pools": "rados -p witness ls",
        "filesystems": "python3 -c 'import cephfs; cephfs.LibCephFS(conffile=\"\").mount()'",
        "gateways": f"python3 -c 'import urllib.request as u; u.urlopen(\"http://{gateway}:8000\")'",
    }
    script = (
        f"(timeout -s KILL 20 {command} >/dev/null 2>&1 && echo {kind}) &"
        for kind, command in asks.items()
    )
    return set(client(*script, "wait").split())


def status_text(site):
    """Return the output of `orchestrator status` as one line."""
    return " ".join(site.orchestrator("status").out.split())


def test_what_if_tells_what_clients_see_when_hosts_are_cut_off(site, client):
    wait_until_clean(site)
    status = status_text(site)
    assert "the loss of any one OSD" in status
    assert "the loss of one host can stop rgw" in status
    (gateway,) = host_of(site, "rgw")
    worst = json.loads(run_orchestrator(site, "what-if -o json").out)
    assert [loss["survives"] for loss in worst["losses"]] == [True, False]
    assert worst["losses"][1]["lost"] == [f"host/{gateway}"]
    lost = []
    for host in (gateway, min({*HOSTS} - {gateway})):
        lost.append(host)
        done = run_orchestrator(site, f"what-if --lose host/{host} -o json")
        (forecast,) = json.loads(done.out)["losses"]
        assert (done.code, forecast["quorum"]) == (EXIT_BLOCKED, len(lost) == 1)
        assert (f"{gateway} is unreachable" in done.err) == (len(lost) == 2)
        site.lab("kill", host)
        staying = {kind for kind, stopped in forecast["stopped"].items() if not stopped}
        eventually(lambda: answering_services(client, gateway), 300, until=staying.__eq__)
        if len(lost) == 1:
            eventually(lambda: "can end the mons' quorum" in status_text(site), 120)
            eventually(
                lambda: run_orchestrator(site, "what-if --level osd").code == EXIT_BLOCKED, 120
            )
    for host in lost:
        site.lab("start", host)
    eventually(lambda: len(answering_services(client, gateway)) == 3, 300)


def test_hosts_reboot_in_turn_and_one_that_stays_off_stops_the_rest(site, client, tmp_path):
    wait_until_clean(site)
    for hook in ("before", "after"):
        task = {"ansible.builtin.shell": f"echo {hook} >> /root/hooks"}
        play = {"hosts": "all", "gather_facts": False, "tasks": [task]}
        (tmp_path / f"{hook}.yml").write_text(yaml.safe_dump([play]))
    assert "no host asks" in assert_succeeded(
        run_orchestrator(site, "host reboot --all --if-needed")
    )
    for host in HOSTS[:3]:
        site.ssh(host, "touch /run/reboot-required")
    hooks = f"--before {tmp_path}/before.yml --after {tmp_path}/after.yml"
    command = f"host reboot --all --if-needed --yes {hooks}"
    states = "timeout 10 ceph pg stat || true"
    with witness.verified_writes(client), sampling(lambda: client(states), 3) as pg_states:
        stopped = run_orchestrator(site, f"{command} --timeout 60")
        assert (stopped.code, stopped.out.count("rebooting")) == (EXIT_BLOCKED, 1), stopped.text
        assert "reboot" in site.orchestrator("status").out
        with restarting_when_down(site, *HOSTS) as down:
            output = stopped.out + assert_succeeded(run_orchestrator(site, command))
    assert sorted(names for names in down if names) == [[host] for host in HOSTS[:3]]
    assert "handing over" in output
    assert not re.search("peered|down|incomplete", "".join(pg_states))
    assert {site.ssh(host, "cat /root/hooks") for host in HOSTS} == {"before\nafter\n"}
    assert site.ceph("osd dump")["crush_node_flags"] == {}
    assert "about" in run_orchestrator(site, "host reboot --all --check").out


def test_a_playbook_for_other_hosts_stops_the_reboot(site, tmp_path):
    (hook := tmp_path / "before.yml").write_text("- {hosts: web, tasks: [ping: {}]}")
    done = run_orchestrator(site, f"host reboot {CLIENT} --yes --before {hook}")
    assert (done.code, "write `hosts: all`" in done.err) == (1, True), done.text
    assert "rebooting" not in done.out
    assert f"given up: {CLIENT}" in assert_succeeded(run_orchestrator(site, "host reboot --cancel"))
    assert site.ceph("osd dump")["crush_node_flags"] == {}


def test_the_hosts_of_a_rack_reboot_together(site):
    rack = (max({*HOSTS[1:3]} - {*host_of(site, "rgw")}), CLIENT)
    shell = partial(site.ssh, "ceph-1")
    for host in HOSTS:
        shell(f"ceph osd crush move {host} root=default rack=r{'' if host in rack else host}")
    shell(
        "ceph osd crush rule create-replicated racks default rack;",
        "for pool in $(ceph osd pool ls); do ceph osd pool set $pool crush_rule racks; done",
    )
    wait_until_clean(site)
    assert_succeeded(run_orchestrator(site, "what-if --lose rack/r"))
    before = osd_dump_by_id(site)
    states = sampling(lambda: shell("timeout 10 ceph pg stat || true"), 3)
    with witness.verified_writes(shell), states as pg_states, restarting_when_down(site, *rack):
        output = assert_succeeded(run_orchestrator(site, f"host reboot {' '.join(rack)} --yes"))
    assert f"{', '.join(rack)}: rebooting" in output
    assert sum(
        osd["up_from"] > before[osd_id]["up_from"] for osd_id, osd in osd_dump_by_id(site).items()
    ) == len(rack)
    assert not re.search("peered|down|incomplete", "".join(pg_states))
