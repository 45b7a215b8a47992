"""One realm in two clusters, from the manifests of docs/multisite.md.

The tests follow each other, and the last one deletes all resources.

`east` and `west` are clusters on one host each. A site's documents are, by index: 0 realm, 1
zonegroup, 2 zone, 3 store, 4 user. FAST_SYNC_OPTIONS has options that speed up the sync. Exit code
3 means that the command is blocked.
"""

import copy
import json
import re
import shlex
from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any

import pytest
import yaml
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.rgw import zone_peers
from botocore.exceptions import ClientError

from lab import hosts
from lab.settings import Lab
from tests import guides
from tests.applications import sites
from tests.applications.sites import FAST_SYNC_OPTIONS, read_when_synced
from tests.contract.paths import ROOT
from tests.e2e.site import assert_succeeded
from tests.e2e.small_clusters import Documents, SmallCluster
from tests.waiting import eventually

pytestmark = pytest.mark.long

PORT = 8000
REALM = ("CephObjectZoneGroup/europe", "CephObjectRealm/world")
PARIS = ("CephObjectStore/paris-s3", "CephObjectZone/paris", *REALM)
BERLIN = ("CephObjectStore/berlin-s3", "CephObjectZone/berlin", *REALM)
MARIE, OTTO = "CephObjectStoreUser/marie", "CephObjectStoreUser/otto"
SALES = ("CephObjectStoreAccount/sales", "CephObjectStoreUser/bob")
# The folders of a host in which a test searches for leaked keys.
PLACES = "/var/log /var/lib/ceph-orchestrator /root /tmp"
SPY = "/usr/local/bin/radosgw-admin"
"""A script that logs its arguments in /root. A test searches this log for keys."""


@dataclass(frozen=True)
class Zone:
    """A zone of the realm, with its cluster and the manifests that define it."""

    name: str
    cluster: SmallCluster
    documents: Documents

    @property
    def url(self) -> str:
        return f"http://{self.cluster.address}:{PORT}"

    def ask(self, verb: str, *words: str) -> Any:
        """Run a command of the orchestrator with this zone's manifests."""
        return self.cluster.orchestrator(verb, *words, documents=self.documents)

    def admin(self, command: str) -> Any:
        """Run `radosgw-admin` in this zone, and return its parsed answer."""
        return json.loads(self.admin_text(command))

    def admin_text(self, command: str) -> str:
        names = f"--rgw-realm=world --rgw-zonegroup=europe --rgw-zone={self.name}"
        return self.cluster.ssh(f"radosgw-admin {command} {names}")

    def endpoints(self) -> dict[str, list[str]]:
        """Return the endpoints of every zone, according to this zone's period."""
        (group,) = self.admin("period get")["period_map"]["zonegroups"]
        return {zone["name"]: zone["endpoints"] for zone in group["zones"]}

    def pools(self) -> list[str]:
        return [
            pool for pool in self.cluster.ceph("osd", "pool", "ls") if pool.startswith(self.name)
        ]

    def replication(self) -> dict[str, str]:
        """Return the entry of `status.replication` that `orchestrator status` shows."""
        (entry,) = json.loads(self.ask("status", "-o", "json").out)["status"]["replication"]
        return dict(entry)

    def until(self, health: str) -> dict[str, str]:
        """Wait until the replication has this health, and return its status entry."""
        return eventually(self.replication, 300, until=lambda now: now["health"] == health, pause=5)

    def s3(self, keys: dict[str, str]) -> Any:
        return sites.s3_client(self.url, keys["access_key"], keys["secret_key"])


@pytest.fixture(scope="module", autouse=True)
def prepared_clusters(east: SmallCluster, west: SmallCluster) -> Iterator[None]:
    """Install SPY and set the options of FAST_SYNC_OPTIONS in both clusters."""
    script = r'#!/bin/sh\necho "$@" >> /root/arguments\nexec /usr/bin/radosgw-admin "$@"\n'
    quick = "; ".join(
        f"ceph config set client {name} {value}" for name, value in FAST_SYNC_OPTIONS.items()
    )
    for cluster in (east, west):
        cluster.ssh(f"set -e; printf '{script}' > {SPY}; chmod +x {SPY}; {quick}")
    yield
    west.write_inventory()
    for cluster in (east, west):
        cluster.ssh(f"rm {SPY}", *(f"; ceph config rm client {name}" for name in FAST_SYNC_OPTIONS))


@pytest.fixture(scope="module")
def paris(east: SmallCluster) -> Zone:
    """Create the master zone in `east`, with the user marie and the account sales."""
    documents = [*sites.first_site_manifests(), *sites.account_manifests("paris-s3")]
    east.run(documents)
    return Zone("paris", east, documents)


@pytest.fixture(scope="module")
def realm_keys(paris: Zone) -> dict[str, str]:
    """Return the keys of the realm's system user, with which a second site pulls the realm."""
    path = paris.cluster.folder / "realm.yml"
    assert_succeeded(paris.ask("credentials", "CephObjectRealm/world", "--file", str(path)))
    return dict(yaml.load(path.read_text(), yaml.BaseLoader)["ceph_secrets"]["world-keys"])  # noqa: S506 - it makes only strings


@pytest.fixture(scope="module")
def berlin(west: SmallCluster, paris: Zone, realm_keys: dict[str, str]) -> Zone:
    """Create the secondary zone in `west`, with the user otto. Keep the output in sites.out."""
    documents = sites.second_site_manifests(paris.url)
    documents[2]["spec"]["preservePoolsOnDelete"] = False
    west.write_inventory(ceph_secrets={"world-keys": realm_keys})
    (west.folder / "sites.out").write_text(west.run(documents))
    return Zone("berlin", west, documents)


@pytest.fixture(scope="module")
def keys_of_marie(paris: Zone) -> dict[str, str]:
    """Return the S3 keys of the user marie."""
    return dict(paris.admin("user info --uid=marie")["keys"][0])


def test_both_zones_know_each_other_and_a_second_run_has_nothing_to_do(
    paris: Zone, berlin: Zone
) -> None:
    assert paris.endpoints() == berlin.endpoints() == {"paris": [paris.url], "berlin": [berlin.url]}
    for zone in (paris, berlin):
        assert zone.until("OK")["lastCopy"]
        assert (
            assert_succeeded(zone.ask("plan")).strip()
            == f"rook-ceph/{zone.cluster.name}: nothing to do"
        )


def test_an_upgrade_would_find_the_gateways_with_peers(paris: Zone, berlin: Zone) -> None:
    for zone in (paris, berlin):
        answers = [zone.admin("period get")], zone.cluster.ceph("service", "dump")
        assert set(zone_peers.gateways_with_peers(*answers).values()) == {zone.name}


def test_users_and_objects_arrive_on_the_other_side(
    paris: Zone, berlin: Zone, keys_of_marie: dict[str, str]
) -> None:
    here, there = paris.s3(keys_of_marie), berlin.s3(keys_of_marie)
    sites.retry_until_synced(lambda: here.create_bucket(Bucket="photos"))
    here.put_object(Bucket="photos", Key="tower", Body=b"from paris")
    assert read_when_synced(there, "tower") == b"from paris"
    there.put_object(Bucket="photos", Key="gate", Body=b"from berlin")
    assert read_when_synced(here, "gate") == b"from berlin"
    there.create_bucket(Bucket="drafts")
    here.head_bucket(Bucket="drafts")


def test_a_user_of_the_second_site_is_made_by_the_master_zone(paris: Zone, berlin: Zone) -> None:
    otto = paris.admin("user info --uid=otto")
    assert otto["caps"] == [{"type": "usage", "perm": "read"}]
    assert (otto["user_quota"]["enabled"], otto["user_quota"]["max_objects"]) == (True, 100000)
    keys = json.loads(assert_succeeded(berlin.ask("credentials", OTTO, "-o", "json")))
    assert keys["endpoint"] == berlin.url
    for zone in (paris, berlin):
        assert sites.retry_until_synced(zone.s3(keys).list_buckets)["Owner"]["ID"] == "otto"


def test_an_account_has_its_root_user_and_its_user(paris: Zone) -> None:
    keys = json.loads(assert_succeeded(paris.ask("credentials", SALES[0], "-o", "json")))
    account_id = paris.admin("user info --uid=bob")["account_id"]
    client = paris.s3(keys)
    client.create_bucket(Bucket="offers")
    owner = client.get_bucket_acl(Bucket="offers")["Owner"]["ID"]
    client.delete_bucket(Bucket="offers")
    assert owner == account_id


def test_the_keys_of_the_realm_are_in_no_log_and_no_argument(
    paris: Zone, berlin: Zone, realm_keys: dict[str, str]
) -> None:
    key = realm_keys["secret-key"]
    assert "realm pull" in berlin.cluster.ssh("cat /root/arguments")
    assert key not in (berlin.cluster.folder / "sites.out").read_text()
    for cluster in (paris.cluster, berlin.cluster):
        stored = [path for path in cluster.state.rglob("*") if path.is_file()]
        assert stored
        assert not [path for path in stored if key.encode() in path.read_bytes()]
        search = f"grep -rlF {key} {PLACES}; journalctl | grep -cF {key}; true"
        assert cluster.ssh(search).split() == ["0"]


def test_a_master_zone_with_peers_is_not_deleted(paris: Zone, berlin: Zone) -> None:
    refused = paris.ask("delete", MARIE, *SALES, *PARIS, "--yes")
    assert refused.code == 3
    assert "zone paris: paris is the master of the zones berlin" in " ".join(refused.out.split())
    assert sorted(paris.endpoints()) == [berlin.name, paris.name]


def test_wrong_keys_are_named_and_change_nothing(
    paris: Zone, berlin: Zone, realm_keys: dict[str, str]
) -> None:
    west = berlin.cluster
    west.write_inventory(ceph_secrets={"world-keys": {**realm_keys, "secret-key": "mistaken"}})
    refused = berlin.ask("run", "--output", "plain")
    west.write_inventory(ceph_secrets={"world-keys": realm_keys})
    assert refused.code != 0
    assert f"the master zone at {paris.url} refuses the keys" in " ".join(refused.text.split())
    assert berlin.admin("zone get")["system_key"]["secret_key"] == realm_keys["secret-key"]
    west.run(berlin.documents)


def test_a_wrong_port_to_pull_from_is_named(paris: Zone, berlin: Zone) -> None:
    realm = sites.second_site_manifests(f"http://{paris.cluster.address}:{PORT + 1}")[0]
    refused = replace(berlin, documents=[realm, *berlin.documents[1:]]).ask("run")
    assert "Check host and port in spec.pull.endpoint" in " ".join(refused.text.split())
    assert "nothing to do" in assert_succeeded(berlin.ask("plan"))


def test_a_wrong_endpoint_does_not_replace_one_that_works(paris: Zone, berlin: Zone) -> None:
    documents = copy.deepcopy(list(berlin.documents))
    documents[2]["spec"]["customEndpoints"] = [f"http://{berlin.cluster.address}:{PORT + 1}"]
    refused = replace(berlin, documents=documents).ask("run")
    assert "Correct spec.customEndpoints" in " ".join(refused.text.split())
    assert paris.endpoints()["berlin"] == [berlin.url]
    assert "nothing to do" in assert_succeeded(berlin.ask("plan"))


def test_a_run_that_was_cut_off_before_its_commit_is_finished(paris: Zone, berlin: Zone) -> None:
    documents = copy.deepcopy(list(berlin.documents))
    documents[2]["spec"]["customEndpoints"] = endpoints = [berlin.url, f"{berlin.url}/"]
    documents[4]["spec"] |= {"displayName": "Otto L.", "quotas": {}, "capabilities": {}}
    west = berlin.cluster
    west.ssh(f"""sed -i '2i case "$*" in *--commit*) kill -9 $PPID; exit 1;; esac' {SPY}""")
    cut = west.orchestrator("run", documents=documents)
    west.ssh(f"sed -i 2d {SPY}")
    assert (cut.code != 0, paris.endpoints()["berlin"]) == (True, [berlin.url])

    west.run(documents)
    assert paris.endpoints()["berlin"] == endpoints
    otto = paris.admin("user info --uid=otto")
    assert (otto["display_name"], otto["caps"], otto["user_quota"]["enabled"]) == (
        "Otto L.",
        [],
        False,
    )
    west.run(berlin.documents)


def test_sync_that_rook_had_switched_off_is_on_again(
    paris: Zone, berlin: Zone, keys_of_marie: dict[str, str]
) -> None:
    """Rook stores the option in the mons, where it outlives the field of the manifest."""
    west, option = berlin.cluster, "client.rgw.berlin-s3.a rgw_run_sync_thread"
    documents = copy.deepcopy(list(berlin.documents))
    documents[3]["spec"]["gateway"]["disableMultisiteSyncTraffic"] = True
    west.ssh(f"ceph config set {option} false")
    west.run(documents)
    paris.s3(keys_of_marie).put_object(Bucket="photos", Key="bridge", Body=b"late")
    assert berlin.until("Syncing")["lastCopy"]
    assert "bridge" not in str(berlin.admin("bucket list --bucket=photos"))

    west.run(berlin.documents)
    assert read_when_synced(berlin.s3(keys_of_marie), "bridge") == b"late"
    west.ssh(f"ceph config rm {option}")
    west.run(berlin.documents)


def follow_guide(step: int, at: Zone, *, new: Zone, old: Zone) -> None:
    """Run the commands of one step of the guide, which promotes berlin in place of paris."""
    section = (ROOT / "docs" / sites.PAGE).read_text().partition(f"\n### {step}. ")[2]
    script = section.partition("```sh\n")[2].partition("```")[0]
    assert script
    names = {"http://berlin.example.com:8000": new.url, "berlin": new.name, "paris": old.name}
    script = re.sub("|".join(names), lambda match: names[match[0]], script)
    at.cluster.ssh("timeout 280 bash -ec", shlex.quote(script))


def promote_to_master(new: Zone, old: Zone, keys: dict[str, str]) -> None:
    """Make `new` the master by steps 1 and 2 of the guide, and write an object there."""
    for step in (1, 2):
        follow_guide(step, new, new=new, old=old)
    client, bucket = new.s3(keys), f"of-{new.name}"
    sites.retry_until_synced(lambda: client.create_bucket(Bucket=bucket))
    sites.retry_until_synced(lambda: client.put_object(Bucket=bucket, Key="news", Body=b"promoted"))


def bring_back(new: Zone, old: Zone, keys: dict[str, str]) -> None:
    """Let `old` follow the new master by steps 3 to 5. It must refuse writes until step 5."""
    client, bucket = old.s3(keys), f"of-{new.name}"
    follow_guide(3, old, new=new, old=old)
    sites.retry_until_synced(client.list_buckets)
    with pytest.raises(ClientError, match="AccessDenied"):
        client.put_object(Bucket="photos", Key="tower", Body=b"too early")
    follow_guide(4, old, new=new, old=old)
    assert client.get_object(Bucket=bucket, Key="news")["Body"].read() == b"promoted"
    follow_guide(4, new, new=old, old=new)
    follow_guide(5, old, new=new, old=old)
    sites.retry_until_synced(lambda: client.put_object(Bucket=bucket, Key="reply", Body=b"back"))
    assert "nothing to do" in assert_succeeded(old.ask("plan"))


def test_a_lost_master_is_replaced_as_the_guide_says_and_gets_all_it_has_missed(
    paris: Zone, berlin: Zone, keys_of_marie: dict[str, str]
) -> None:
    berlin.until("OK")
    east = paris.cluster
    hosts.vanish(Lab.at(east.site.folder), east.host)
    try:
        assert berlin.until("Stuck")["lastCopy"]
        plan = " ".join(assert_succeeded(berlin.ask("plan")).split())
        assert f"zone paris does not answer at {paris.url}" in plan
        promote_to_master(berlin, paris, keys_of_marie)
    finally:
        east.site.lab("start", east.host)
    bring_back(berlin, paris, keys_of_marie)


def test_the_old_master_is_promoted_again(
    paris: Zone, berlin: Zone, keys_of_marie: dict[str, str]
) -> None:
    paris.until("OK")
    promote_to_master(paris, berlin, keys_of_marie)
    bring_back(paris, berlin, keys_of_marie)


def test_an_account_of_the_second_site_stays_while_it_has_buckets(
    paris: Zone, berlin: Zone
) -> None:
    account = sites.account_manifests("berlin-s3")[0]
    account["metadata"]["name"], name = "support", "CephObjectStoreAccount/support"
    site = replace(berlin, documents=[*berlin.documents, account])
    site.cluster.run(site.documents)
    client = paris.s3(json.loads(assert_succeeded(site.ask("credentials", name, "-o", "json"))))
    client.create_bucket(Bucket="tickets")
    eventually(lambda: "tickets" in site.admin("bucket list"), pause=2)
    assert "buckets: [tickets]" in " ".join(site.ask("delete", name, "--yes").out.split())
    client.delete_bucket(Bucket="tickets")
    eventually(lambda: "tickets" not in site.admin("bucket list"), pause=2)
    assert_succeeded(site.ask("delete", name, "--yes"))
    assert len(paris.admin("account list")) == 1


def test_a_zone_with_the_only_copy_of_an_object_keeps_its_pools(
    paris: Zone, berlin: Zone, keys_of_marie: dict[str, str]
) -> None:
    client = berlin.s3(keys_of_marie)
    for name in ("_under", "a b+c/ä%20"):
        client.put_object(Bucket="photos", Key=name, Body=b"odd")
        read_when_synced(paris.s3(keys_of_marie), name)
    paris.admin_text("bucket sync disable --bucket=drafts")
    status = "bucket sync status --bucket=drafts"
    eventually(lambda: "disabled" in berlin.admin_text(status), 180, pause=2)
    client.put_object(Bucket="drafts", Key="novel", Body=b"only in berlin")

    refused = berlin.ask("delete", OTTO, *BERLIN, "--yes")
    assert refused.code == 3
    assert "buckets: [drafts (only here: 'novel')]" in " ".join(refused.out.split())
    assert client.get_object(Bucket="drafts", Key="novel")["Body"].read() == b"only in berlin"


def remove_pools(cluster: SmallCluster, *names: str) -> None:
    """Remove pools and our records of them, or later pools of these names would count as new."""
    for name in names:
        cluster.ssh(f"ceph osd pool rm {name} {name} --yes-i-really-really-mean-it")
        cluster.ssh(f"ceph config-key rm ceph-orchestrator/intents/earlier/pool/{name}")


def test_a_secondary_zone_is_deleted_and_then_the_master(
    paris: Zone, berlin: Zone, keys_of_marie: dict[str, str]
) -> None:
    berlin.documents[2]["metadata"]["annotations"] = {"ceph-orchestrator/lose-buckets": "drafts"}
    assert_succeeded(berlin.ask("delete", OTTO, *BERLIN, "--yes"))
    assert (paris.endpoints(), berlin.pools()) == ({"paris": [paris.url]}, [])
    assert sorted(paris.admin("user list")) == ["bob", "marie", "root-sales", "world-system-user"]

    client = paris.s3(keys_of_marie)
    assert read_when_synced(client, "gate") == b"from berlin"
    for bucket in (entry["Name"] for entry in client.list_buckets()["Buckets"]):
        for s3_object in client.list_objects_v2(Bucket=bucket).get("Contents", ()):
            client.delete_object(Bucket=bucket, Key=s3_object["Key"])
        client.delete_bucket(Bucket=bucket)
    assert_succeeded(paris.ask("delete", MARIE, *SALES, *PARIS, "--yes"))
    kept = paris.pools()
    assert len(kept) == 7
    remove_pools(paris.cluster, *kept)
    for zone in (paris, berlin):
        keys = "ceph config-key ls | grep -v config-history/"  # Ceph's own log of options
        left = zone.cluster.ssh(f"{keys}; ceph auth ls; systemctl list-units")
        assert re.findall("world|europe|paris|berlin", left) == []


def test_a_deleted_zone_comes_back_in_shared_pools(east: SmallCluster) -> None:
    """A deleted zone can be created again in shared pools.

    At that time, the realm's period still names the deleted zone as its master.
    """
    # Manifests 10 to 12 of the guide are two pools and a zone that shares them.
    first, shared = sites.first_site_manifests(), guides.manifests_in_page(sites.PAGE)[10:13]
    first[2]["spec"]["preservePoolsOnDelete"] = False
    east.run(first[:3])
    assert_succeeded(east.orchestrator("delete", PARIS[1], "--yes", documents=first[:3]))

    cold = {"name": "cold", "metadataPoolName": "s3-meta", "dataPoolName": "s3-data"}
    shared[2]["spec"]["sharedPools"]["poolPlacements"] = [cold]
    zone = Zone("paris", east, [*first[:2], *shared, *first[3:]])
    east.run(zone.documents)
    client = zone.s3(zone.admin("user info --uid=marie")["keys"][0])
    places = {"warm": "europe", "cold": "europe:cold"}
    for bucket, place in places.items():
        client.create_bucket(Bucket=bucket, CreateBucketConfiguration={"LocationConstraint": place})
        client.put_object(Bucket=bucket, Key="tower", Body=b"from paris")
    stored = east.ssh("rados --pool s3-data ls --all | cut -f1").split()
    assert (sorted(stored), zone.pools()) == (["paris.buckets.data", "paris.cold.data"], [])

    for bucket in places:
        client.delete_object(Bucket=bucket, Key="tower")
        client.delete_bucket(Bucket=bucket)
    assert_succeeded(zone.ask("delete", MARIE, *PARIS, "--yes"))
    remove_pools(east, "s3-meta", "s3-data")
