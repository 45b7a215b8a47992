"""Keys are rotated on real hosts while a client writes.

`witness.verified_writes` lets a client write during its block, and fails if an acknowledged write
is lost. Its user is `client.witness`, whose key is not rotated. `cuts` starts a run in the
background and kills its processes.
"""

import json
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.applications import use, witness
from tests.e2e import cuts, runtime
from tests.e2e.site import Site, assert_succeeded, temporary_lab
from tests.waiting import eventually

pytestmark = pytest.mark.long

HOSTS = ("ceph-1", "ceph-2", "ceph-3")
POOL_SPEC = {"replicated": {"size": 3}, "parameters": {"pg_num": "1", "pg_autoscale_mode": "off"}}
WRITE_KEYS_TASK, END_OLD_KEYS_TASK = "Write the new keys into the keyrings", "End the old keys"
"""Task names.

At WRITE_KEYS_TASK the new key is only in Ceph. At END_OLD_KEYS_TASK it is also in the keyrings.
"""


@pytest.fixture(scope="module")
def cluster() -> Iterator[Site]:
    with temporary_lab("keys", "--hosts", "3", "--disks", "1") as site:
        apply_manifest(site, manifest(site, 1))
        witness.create_pool(partial(site.ssh, "ceph-1"))
        yield site


def make_manifest(kind: str, name: str, **spec: Any) -> dict[str, Any]:
    metadata = {"name": name, "namespace": "rook-ceph"}
    return {"apiVersion": "ceph.rook.io/v1", "kind": kind, "metadata": metadata, "spec": spec}


def manifest(site: Site, generation: int, *more: dict[str, Any], mons: int = 3) -> Path:
    """Write a cluster and a CephClient that both ask for this key generation."""
    policy = {"keyRotationPolicy": "KeyGeneration", "keyGeneration": generation}
    path = site.write_manifest_with(
        "keys",
        **(
            {"cephVersion": {"image": f"quay.io/ceph/ceph:v{site.ceph_major}"}}
            if runtime.PODMAN
            else {}
        ),
        mon={"count": mons},
        mgr={"count": 1},
        storage={"useAllNodes": True, "devices": [{"name": "/dev/disk/by-id/lab-disk-a"}]},
        security={"cephx": {"daemon": policy}},
    )
    client = make_manifest("CephClient", "app", caps={"mon": "allow r"}, security={"cephx": policy})
    client["metadata"]["annotations"] = {"ceph-orchestrator/keyring-hosts": "ceph-1"}
    path.write_text(yaml.safe_dump_all([yaml.safe_load(path.read_text()), client, *more]))
    return path


def apply_manifest(site: Site, wanted: Path) -> str:
    """Apply a manifest, which must succeed, and return the output."""
    return assert_succeeded(site.orchestrator("run", "--output", "plain", manifest=wanted))


def keys_by_user(site: Site) -> dict[str, str]:
    """Return the key of each Ceph user, and that of the mons as `mon.`."""
    listed = [*site.ceph("auth", "ls")["auth_dump"], *site.ceph("auth", "get", "mon.")]
    return {user["entity"]: user["key"] for user in listed}


def users_with_same_key(site: Site, before: dict[str, str]) -> set[str]:
    """Return the users that still have the key that they had in `before`."""
    return {user for user, key in keys_by_user(site).items() if before.get(user) == key}


def key_generations(site: Site) -> dict[str, int]:
    """Return the key generation of each group of keys, from the last stored status."""
    status = json.loads((site.home / "status.json").read_text())
    return {name: entry["keyGeneration"] for name, entry in status["cephx"].items()}


def next_generation(site: Site) -> int:
    return max(key_generations(site).values()) + 1


def osd_starts(site: Site) -> list[int]:
    """Return the epoch in which each running OSD came up. A restart changes it."""
    return [osd["up_from"] for osd in site.ceph("osd", "dump")["osds"] if osd["up"]]


def assert_hosts_have_only_valid_keys(site: Site, hosts: tuple[str, ...] = HOSTS) -> None:
    """Check that Ceph knows every key in the hosts' keyrings and OSD labels."""
    script = r"""set -e; sed -n 's/^\s*key = //p' /etc/ceph/*keyring /var/lib/ceph/*/ceph-*/keyring*
        head -c 4096 /dev/disk/by-id/lab-disk-a | grep -aoE 'A[Qg][A-Za-z0-9+/]{36,}=+'"""
    valid = set(keys_by_user(site).values())
    for host in hosts:
        assert set(site.ssh(host, script).split()) <= valid


def assert_daemons_can_log_in_again(site: Site, *daemons: str) -> None:
    """Restart all mons, and check that the daemons log in again.

    A session stays open after its key is replaced. After the restart, only daemons with
    valid keys have sessions.
    """
    for host in HOSTS:
        site.ssh(host, "systemctl reset-failed; systemctl restart 'ceph-mon@*'")
    script = "for mon in a b c; do timeout 20 ceph tell mon.$mon sessions || true; done"
    eventually(
        lambda: site.ssh("ceph-1", script),
        until=lambda text: all(f'"entity_name": "{name}"' in text for name in daemons),
        pause=2,
    )


def cut_off(site: Site, wanted: Path, user: str, task: str) -> None:
    """Kill a run with all its processes when it begins this task for the user's key."""
    with cuts.start_run(site, wanted, "--output", "plain", "--verbose") as process:
        lines = []
        for line in process.stdout:
            lines.append(line)
            if task in line and any(f"key of {user}" in earlier_line for earlier_line in lines):
                process.kill()
                cuts.kill_all(cuts.run_processes(site))
                return
    pytest.fail("".join(lines))


def test_all_keys_are_rotated_while_a_client_writes(cluster: Site) -> None:
    generation = next_generation(cluster)
    manifest_path, starts = manifest(cluster, generation), osd_starts(cluster)
    with witness.verified_writes(partial(cluster.ssh, "ceph-1")) as client:
        before = keys_by_user(cluster)
        output = apply_manifest(cluster, manifest_path)
    print(f"{client.acknowledged} writes, longest pause {client.longest_pause:.1f} s")  # noqa: T201

    assert users_with_same_key(cluster, before) == {"client.witness"}
    assert "pending" not in cluster.ssh("ceph-1", "ceph auth export")
    assert set(key_generations(cluster).values()) == {generation}
    assert osd_starts(cluster) == starts
    assert_hosts_have_only_valid_keys(cluster)
    files = (path.read_bytes() for path in cluster.state.rglob("*") if path.is_file())
    traces = b"".join([output.encode(), *files])
    assert [user for user, key in keys_by_user(cluster).items() if key.encode() in traces] == []
    assert "keys:" not in apply_manifest(cluster, manifest_path)
    assert_daemons_can_log_in_again(cluster, "osd.0", "osd.1", "osd.2", "mgr.a")


def test_runs_that_are_killed_lock_nobody_out(cluster: Site) -> None:
    manifest_path = manifest(cluster, next_generation(cluster))
    osd = cluster.ceph("osd", "ls-tree", "ceph-1")[0]
    units = {"mon.": "ceph-mon@a", "mgr.a": "ceph-mgr@a", f"osd.{osd}": f"ceph-osd@{osd}"}
    with witness.verified_writes(partial(cluster.ssh, "ceph-1")):
        before = keys_by_user(cluster)
        for user in ("client.admin", *units):
            cut_off(cluster, manifest_path, user, WRITE_KEYS_TASK)
            cut_off(cluster, manifest_path, user, END_OLD_KEYS_TASK)
            if user in units:
                cluster.ssh("ceph-1", f"systemctl reset-failed; systemctl restart {units[user]}")
            for host in HOSTS:
                cluster.ssh(host, "ceph fsid")
            cluster.wait_until_healthy(300)
        apply_manifest(cluster, manifest_path)

    assert users_with_same_key(cluster, before) == {"client.witness"}
    assert_hosts_have_only_valid_keys(cluster)


def test_a_host_that_goes_off_gets_its_keys_when_it_is_back(cluster: Site) -> None:
    """A host that goes down must get its new keys when it is back.

    The test uses the host of the leader mon, because the orchestrator prefers to run Ceph
    commands there.
    """
    manifest_path = manifest(cluster, next_generation(cluster))
    osds_of_the_lost_host = cluster.ceph("osd", "ls-tree", "ceph-1")
    with witness.verified_writes(partial(cluster.ssh, "ceph-2")):
        before = keys_by_user(cluster)
        for user in ("client.admin", "mon."):
            cut_off(cluster, manifest_path, user, "Store the new keys")
            cluster.lab("kill", "ceph-1")
            eventually(lambda: cluster.ssh("ceph-2", "timeout 20 ceph fsid || true"), pause=1)
            done = cluster.orchestrator("run", "--timeout", "1", manifest=manifest_path)
            assert "ceph-1: it gets its new keys when it is back" in " ".join(done.text.split())
            kept = cluster.ssh("ceph-3", f"ceph auth get-key {user}") == before[user]
            assert kept == (user == "mon.")
            if user == "client.admin":  # the OSDs of the other hosts do not wait
                osds = {name for name in before if name.startswith("osd.")}
                ask = "ceph auth get-key {}".format
                old = {name for name in osds if cluster.ssh("ceph-3", ask(name)) == before[name]}
                assert old == {f"osd.{osd}" for osd in osds_of_the_lost_host}
            cluster.lab("start", "ceph-1")
            eventually(lambda: "a,b,c" in cluster.ssh("ceph-2", "ceph mon stat"), 300, pause=2)
        apply_manifest(cluster, manifest_path)

    assert users_with_same_key(cluster, before) == {"client.witness"}
    assert_hosts_have_only_valid_keys(cluster)


def test_an_osd_whose_key_was_changed_in_ceph_comes_back(cluster: Site) -> None:
    osd = cluster.ceph("osd", "ls-tree", "ceph-1")[0]
    cluster.ssh("ceph-1", f"systemctl stop ceph-osd@{osd}; ceph auth rotate osd.{osd}")
    cluster.ssh("ceph-1", f"ceph auth rotate osd.{(osd + 1) % 3}")  # this one keeps running
    eventually(lambda: len(osd_starts(cluster)) == 2, pause=1)

    apply_manifest(cluster, manifest(cluster, next_generation(cluster) - 1))

    assert len(osd_starts(cluster)) == 3
    assert_daemons_can_log_in_again(cluster, "osd.0", "osd.1", "osd.2")


def filesystem_and_store() -> tuple[dict[str, Any], ...]:
    """Return a filesystem with two MDS, and an object store with two RGWs."""
    server, gateway = {"activeCount": 1, "activeStandby": True}, {"port": 8000, "instances": 2}
    return (
        make_manifest(
            "CephFilesystem",
            "files",
            metadataPool=POOL_SPEC,
            dataPools=[POOL_SPEC],
            metadataServer=server,
        ),
        make_manifest(
            "CephObjectStore",
            "objects",
            metadataPool=POOL_SPEC,
            dataPool=POOL_SPEC,
            gateway=gateway,
        ),
    )


def test_mds_and_gateways_get_new_keys_and_the_mds_stays_active(cluster: Site) -> None:
    shell, generation = partial(cluster.ssh, "ceph-1"), next_generation(cluster)
    more = filesystem_and_store()
    assert "keys:" not in apply_manifest(cluster, manifest(cluster, generation - 1, *more))
    with witness.verified_writes(shell):
        before, active = keys_by_user(cluster), use.active_mds(shell)["gid"]
        apply_manifest(cluster, manifest(cluster, generation, *more))

    assert users_with_same_key(cluster, before) == {"client.witness"}
    assert use.active_mds(shell)["gid"] == active
    assert_hosts_have_only_valid_keys(cluster)
    daemons = [user for user in before if user.startswith(("mds.", "client.rgw."))]
    assert len(daemons) == 4
    assert_daemons_can_log_in_again(cluster, *daemons)


def test_the_last_rgw_waits_for_the_host_of_its_peer_and_both_get_keys(cluster: Site) -> None:
    more, generation = filesystem_and_store(), next_generation(cluster)
    apply_manifest(cluster, manifest(cluster, generation - 1, *more))
    listed = cluster.orchestrator(
        "daemons", "--type=rgw", "-o", "json", manifest=manifest(cluster, generation - 1, *more)
    )
    hosts = {row["id"]: row["host"] for row in json.loads(assert_succeeded(listed))["daemons"]}
    staying, leaving = sorted(hosts, key=hosts.get)  # Ceph's commands run on the first host
    pid = partial(cluster.ssh, hosts[staying], "pidof radosgw")
    before, pid_before = keys_by_user(cluster), pid()
    cluster.lab("kill", hosts[leaving])
    eventually(lambda: len(cluster.ceph("quorum_status")["quorum_names"]) == 2, pause=2)

    done = cluster.orchestrator("run", "--timeout=1", manifest=manifest(cluster, generation, *more))

    assert f"client.rgw.{staying}: it must restart" in " ".join(done.text.split())
    assert pid() == pid_before
    cluster.lab("start", hosts[leaving])
    eventually(lambda: len(cluster.ceph("quorum_status")["quorum_names"]) == 3, 300, pause=2)
    apply_manifest(cluster, manifest(cluster, generation, *more))
    assert users_with_same_key(cluster, before) == {"client.witness"}


def test_a_running_osd_takes_keys_of_other_types(cluster: Site) -> None:
    osd = f"osd.{cluster.ceph('osd', 'ls-tree', 'ceph-1')[0]}"
    cluster.ssh("ceph-1", "ceph mon set auth_allowed_ciphers aes,aes256k")
    given = {"ceph_targets": "ceph-1", "ceph_admin_host": "ceph-1", "facts_hosts": "ceph-1"}
    given |= {"keys_group": "osd", "keys_users": [osd], "keys_live": [osd]}
    # `start` is how a key of that type begins in base64.
    for generation, key_type, start in ((100, "aes", "AQ"), (101, "aes256k", "Ag")):
        asked = {**given, "keys_generation": generation, "keys_type": key_type}
        assert_succeeded(cluster.playbook("keys.yml", "--extra-vars", json.dumps(asked)))
        assert keys_by_user(cluster)[osd].startswith(start)
        assert_daemons_can_log_in_again(cluster, osd)


@pytest.mark.parametrize("release", ["18"] if runtime.PODMAN else ["18", "16"])
def test_older_releases_rotate_what_they_can_and_name_the_rest(release: str) -> None:
    with temporary_lab(f"keys-{release}", "--hosts", "1", "--disks", "1", ceph=release) as site:
        apply_manifest(site, manifest(site, 1, mons=1))
        before = keys_by_user(site)

        done = site.orchestrator("run", manifest=manifest(site, 2, mons=1))

        expected = {
            "18": ("the mons keep their key", {"mon."}),
            "16": ("upgrade to Ceph 18 or later", set(before)),
        }
        text, kept = expected[release]
        assert text in " ".join(done.text.split())
        assert (done.code == 0) == (release == "18"), done.text
        assert users_with_same_key(site, before) == kept
        assert_hosts_have_only_valid_keys(site, HOSTS[:1])
