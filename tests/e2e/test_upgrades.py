"""Three empty Debian hosts get Ceph 16, and are upgraded to 18 and 20 while a client writes.

Debian has one release of Ceph in each suite, so the next suite is the repository of an upgrade.

A finished command has `code`, `out`, `err`, and both outputs as `text`. A `Killer` runs the
orchestrator and kills it up to `most` times; `points` lists where it did.
"""

import json
import re
from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial
from itertools import groupby
from pathlib import Path

import pytest
import yaml

from lab import mirror
from lab.settings import SUITES
from tests.applications import s3_writer, witness
from tests.e2e.production.admin import Admin
from tests.e2e.site import (
    ROOT,
    VENV_BIN,
    CommandResult,
    Site,
    assert_succeeded,
    run_command,
    temporary_lab,
)
from tests.faults import results
from tests.faults.kills import Killer
from tests.waiting import eventually

pytestmark = [pytest.mark.long, pytest.mark.fault, pytest.mark.timeout(3600)]

HOSTS = ("ceph-1", "ceph-2", "ceph-3")
ORDER = ("mon", "mgr", "osd", "mds", "rgw")
EXIT_BLOCKED, CHANGES = 3, 10
FILE = """
import cephfs, os, sys
with cephfs.LibCephFS(conffile="") as files:
    file = files.open("/releases", os.O_RDWR | os.O_CREAT | os.O_APPEND, 0o644)
    files.write(file, sys.argv[1].encode(), -1)
    files.fsync(file, 0)
    print(files.read(file, 0, 100).decode(), end="")
"""


@pytest.fixture(scope="module")
def empty_lab() -> Iterator[Site]:
    with temporary_lab("upgrades", "--empty", "--disks", "1", ceph="16") as site:
        yield replace(site, manifest=site.folder / "cluster.yaml")


def ask_for(site: Site, release: int, *, repository: int = 0, **terms: str) -> Path:
    """Write the manifest for `release`, and select the package repository of a release.

    `limit_to="x"` gives the CephCluster the annotation `ceph-orchestrator/limit-to`.
    """
    cluster, _, files, objects, user, _ = yaml.safe_load_all(
        (ROOT / "examples/demo.yaml").read_text()
    )
    cluster["metadata"]["annotations"] = {
        f"ceph-orchestrator/{name.replace('_', '-')}": value for name, value in terms.items()
    }
    spec = cluster["spec"]
    spec["cephVersion"] = {"image": f"quay.io/ceph/ceph:v{release}"}
    spec["storage"]["devices"].pop()
    spec["monitoring"] = {"metricsDisabled": True}  # Debian's Ceph 18 cannot load this module
    spec["cephConfig"]["global"] |= {
        "osd_pool_default_pg_autoscale_mode": "off",
        "osd_pool_default_pg_num": "4",
    }
    objects["spec"]["gateway"] = {"port": 8080, "instances": 2}
    objects["metadata"]["annotations"] = {
        "ceph-orchestrator/virtual-address": Admin(site).free_address(100)
    }
    site.manifest.write_text(yaml.safe_dump_all([cluster, files, objects, user]))
    named = {"url": mirror.mirror(), "suite": SUITES.get(repository), "trusted": True}
    variables = site.folder / "group_vars" / "all.yml"
    variables.parent.mkdir(exist_ok=True)
    variables.write_text(json.dumps({"ceph_package_repository": named} if repository else {}))
    return site.manifest


def run_without_timeout(site: Site) -> CommandResult:
    """Run `orchestrator run` without the time limit that other commands have."""
    return Killer(site, most=0).until_it_ends(site.manifest, "run")


def run_until_it_waits(site: Site) -> str:
    """Run `orchestrator run`, which must end blocked, and return its text on one line."""
    done = run_without_timeout(site)
    assert done.code == EXIT_BLOCKED, done.text[-3000:]
    return " ".join(done.text.split())


def orchestrator(site: Site, *words: str) -> str:
    """Run a command that has arguments or a subcommand, and return its output."""
    files = ("-f", str(site.manifest), "-i", str(site.inventory))
    command = [str(VENV_BIN / "orchestrator"), *words, *files]
    return assert_succeeded(run_command(command, env=site.environment()))


def running_releases(site: Site) -> dict[str, set[int]]:
    """Return the major releases that run, by daemon type and under "overall"."""
    listed = site.ceph("versions").items()
    return {kind: {int(text.split()[2][:2]) for text in texts} for kind, texts in listed}


def daemon_start_times(site: Site) -> dict[str, float]:
    """Return the time at which each daemon created its admin socket.

    The hosts of a lab share one clock. The times from systemd are not enough, because a mgr
    keeps its process when it restarts itself.
    """
    listed = "\n".join(site.ssh(host, "stat -c '%.3Y %n' /run/ceph/*.asok") for host in HOSTS)
    sockets = re.findall(r"(\S+) /run/ceph/ceph-(?:client\.)?(\S+?)(?:\.\d+\.\d+)?\.asok", listed)
    return {name: float(time) for time, name in sorted(sockets) if type_of(name) in ORDER}


def health_warnings(site: Site) -> list[str]:
    """Return the active health checks, except the warnings about the old key type.

    Every upgrade leaves those warnings behind.
    """
    checks = site.ceph("health")["checks"].items()
    return [
        code
        for code, check in checks
        if not check["muted"] and not code.startswith("AUTH_INSECURE")
    ]


def holds_autoscaler(site: Site, *epoch: str) -> bool:
    """Return whether `noautoscale` is set, now or in this epoch of the OSD map."""
    return "noautoscale" in site.ceph("osd", "dump", *epoch)["flags_set"]


def type_of(daemon: str) -> str:
    return daemon.partition(".")[0]


def append_to_file(site: Site, text: str) -> str:
    """Append text to a file in CephFS, and return the file's whole content."""
    return site.ssh("ceph-1", f"python3 -c '{FILE}' {text}")


def assert_upgraded(site: Site, release: int, name: str) -> None:
    """Assert that all daemons run `release`, restarted in ORDER, and that settings are restored."""
    wanted = {kind: {release} for kind in (*ORDER, "overall")}
    eventually(partial(running_releases, site), until=lambda running: running == wanted, pause=5)
    assert site.ceph("osd", "dump")["require_osd_release"] == name
    osds = site.ceph("osd", "dump")["osds"]
    assert all(holds_autoscaler(site, str(osd["up_from"])) for osd in osds)
    assert not holds_autoscaler(site)
    default = site.ssh("ceph-1", "ceph config get mon osd_pool_default_pg_autoscale_mode")
    assert default.strip() == "off"
    started = daemon_start_times(site)
    types = groupby(sorted(started, key=started.__getitem__), type_of)
    assert tuple(kind for kind, _ in types) == ORDER, started
    assert site.ceph("fs", "get", "files")["mdsmap"]["flags_state"]["allow_standby_replay"]
    assert "nothing to do" in assert_succeeded(site.orchestrator("plan"))


def test_the_plan_for_empty_hosts_lists_packages_and_daemons(empty_lab: Site) -> None:
    plan = empty_lab.orchestrator("plan", manifest=ask_for(empty_lab, 16))

    assert plan.code == CHANGES, plan.text
    for package in ("ceph-mon", "ceph-mgr", "ceph-osd", "ceph-mds", "radosgw"):
        assert re.search(rf"install +{package} +ceph-1 +16\.2\.\d+", plan.out), plan.out
    assert re.search(r"create +mon\.c +ceph-3", plan.out)
    assert "MissingPackage" not in plan.out
    assert empty_lab.ssh("ceph-1", "command -v ceph || true") == ""


def test_empty_hosts_become_a_cluster(empty_lab: Site) -> None:
    ask_for(empty_lab, 16)
    assert_succeeded(run_without_timeout(empty_lab))

    witness.create_pool(partial(empty_lab.ssh, "ceph-1"))
    empty_lab.wait_until_healthy()
    assert running_releases(empty_lab)["overall"] == {16}
    assert append_to_file(empty_lab, "16") == "16"


@pytest.mark.parametrize(
    ("release", "told"),
    [
        (20, "the path is 16 -> 17 -> 19 -> 20"),
        (18, "ceph-1, ceph-2, ceph-3: no repository has Ceph 18 (found: 16.2."),
    ],
)
def test_an_impossible_upgrade_is_refused(empty_lab: Site, release: int, told: str) -> None:
    plan = empty_lab.orchestrator("plan", manifest=ask_for(empty_lab, release))

    assert plan.code == EXIT_BLOCKED, plan.text
    assert told in plan.out


def test_an_upgrade_installs_nothing_before_its_approval_and_its_hours(empty_lab: Site) -> None:
    later, before = datetime.now(UTC) + timedelta(days=3), daemon_start_times(empty_lab)
    hours = f"{later:%a} 02:00-06:00"
    ask_for(empty_lab, 18, repository=18, require_approval="true", restart_hours=hours)

    (plan_id,) = set(re.findall("the plan (p[0-9a-f]{8}) waits", run_until_it_waits(empty_lab)))
    orchestrator(empty_lab, "approve", plan_id)

    assert f"until {later:%a %Y-%m-%d} 02:00 UTC" in run_until_it_waits(empty_lab)
    assert daemon_start_times(empty_lab) == before
    assert all(" 16.2." in empty_lab.ssh(host, "ceph-osd --version") for host in HOSTS)
    assert not holds_autoscaler(empty_lab)


def test_16_becomes_18_with_a_pause_before_the_osds_and_one_host_first(empty_lab: Site) -> None:
    login = json.loads(
        assert_succeeded(
            empty_lab.orchestrator("credentials", "CephObjectStoreUser/alice", "-o", "json")
        )
    )
    ask_for(empty_lab, 18, repository=18, require_approval="true", limit_to="ceph-2")
    before = daemon_start_times(empty_lab)
    with results.recording("upgrade") as result:
        with witness.verified_writes(partial(empty_lab.ssh, "ceph-1")) as client:
            orchestrator(empty_lab, "upgrade", "pause", "--before", "osd")
            assert "UpgradePaused" in run_until_it_waits(empty_lab)
            restarted = {
                type_of(name) for name, _ in daemon_start_times(empty_lab).items() - before.items()
            }
            assert restarted == {"mon", "mgr"}
            assert (running_releases(empty_lab)["mgr"], running_releases(empty_lab)["osd"]) == (
                {18},
                {16},
            )

            orchestrator(empty_lab, "upgrade", "resume")
            assert "edits are limited to ceph-2" in run_until_it_waits(empty_lab)
            osds = empty_lab.ceph("osd", "metadata")
            releases = {osd["hostname"]: osd["ceph_release"] for osd in osds}
            assert releases == {"ceph-1": "pacific", "ceph-2": "reef", "ceph-3": "pacific"}

            ask_for(empty_lab, 18, repository=18, require_approval="true")
            with s3_writer.background_writes(login) as (_, failed_requests):
                assert_succeeded(run_without_timeout(empty_lab))
        # The endpoint is the virtual address, which ends in .100, with port 80.
        assert (failed_requests, login["endpoint"].rpartition(".")[2]) == ([], "100:80")
        result.measure(empty_lab, client)
        assert_upgraded(empty_lab, 18, "reef")
        assert append_to_file(empty_lab, "18") == "1618"


def test_the_plan_shows_the_next_upgrade_with_the_last_times(empty_lab: Site) -> None:
    """The plan tells how long the steps of the previous upgrade took."""
    plan = empty_lab.orchestrator("plan", manifest=ask_for(empty_lab, 20, repository=20))

    assert re.search(r"upgrade +ceph-osd +ceph-3 +18\.\S+ -> 20\.", plan.out), plan.text
    assert plan.out.count("last time (to 18.") >= len(ORDER) - 1, plan.out
    assert "KeysInsecure: Ceph will report HEALTH_ERR" in plan.out


def test_18_becomes_20_although_the_orchestrator_is_killed(empty_lab: Site) -> None:
    killer = Killer(empty_lab, most=12, every=2)
    with results.recording("killed-upgrade") as result:
        with witness.verified_writes(partial(empty_lab.ssh, "ceph-1")) as client:
            assert_succeeded(killer.until_it_ends(ask_for(empty_lab, 20, repository=20), "run"))
        result.kills = killer.points
        result.measure(empty_lab, client)
        assert_upgraded(empty_lab, 20, "tentacle")
        assert append_to_file(empty_lab, "20") == "161820"
        eventually(partial(health_warnings, empty_lab), until=lambda codes: not codes, pause=5)
        result.measure(empty_lab, client)
    assert len(killer.points) == killer.most


@pytest.mark.parametrize("case", ["upgrade", "killed-upgrade"])
def test_no_write_waited_longer_than_for_an_osd_that_hangs(empty_lab: Site, case: str) -> None:
    """No write paused for longer than Ceph needs to notice a hanging OSD."""
    options = ("osd_heartbeat_interval", "osd_heartbeat_grace")
    failover = sum(
        float(empty_lab.ssh("ceph-1", f"ceph config get osd {option}")) for option in options
    )

    assert 0 < results.load_results()[case].longest_pause <= failover


def test_packages_that_are_newer_than_their_daemons_are_named(empty_lab: Site) -> None:
    pretend = '/^CEPH_GIT_NICE_VER/s/".*"/"20.3.1"/'
    empty_lab.ssh("ceph-3", f"sed --in-place=.real '{pretend}' /usr/bin/ceph")
    plan = empty_lab.orchestrator("plan")
    empty_lab.ssh("ceph-3", "mv /usr/bin/ceph.real /usr/bin/ceph")

    assert (
        "VersionsDiffer: ceph-3: Ceph 20.3.1 is installed, but mon.c runs 20.2."
        in assert_succeeded(plan)
    )


def test_the_advice_about_old_keys_ends_their_errors(empty_lab: Site) -> None:
    command = "ceph mon set auth_service_cipher aes256k"
    assert command in " ".join(empty_lab.orchestrator("run").err.split())
    cluster, *others = yaml.safe_load_all(empty_lab.manifest.read_text())
    daemon = {"keyType": "aes256k", "keyRotationPolicy": "KeyGeneration", "keyGeneration": 2}
    cluster["spec"]["security"] = {"cephx": {"daemon": daemon}}
    empty_lab.manifest.write_text(yaml.safe_dump_all([cluster, *others]))

    rotated = run_without_timeout(empty_lab)
    assert_succeeded(rotated)
    assert f"keep working; run `{command}`" in " ".join(rotated.text.split())
    empty_lab.ssh("ceph-1", command)

    health = partial(empty_lab.ceph, "health", "detail")
    eventually(health, until=lambda report: report["status"] != "HEALTH_ERR", pause=5)
    assert "KeysInsecure" not in assert_succeeded(empty_lab.orchestrator("plan"))
    assert append_to_file(empty_lab, ".") == "161820."
