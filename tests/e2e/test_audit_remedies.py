"""The audit's remedies on a real cluster in bad states. What is printed must be safe to paste."""

import json
import re

import pytest

from tests.e2e import wide_cluster
from tests.waiting import eventually

pytestmark = pytest.mark.long

MIB = 2**20
OPTIONS = (
    f"memstore_device_bytes={128 * MIB}",
    "mon_allow_pool_size_one=true",
    "osd_mon_report_interval=1",
    # With short logs, a new replica needs a backfill, as in a cluster with much data.
    *(f"osd_{bound}_pg_log_entries=2" for bound in ("min", "max")),
    "osd_pg_log_trim_min=1",
)


@pytest.fixture(scope="module")
def cluster():
    with wide_cluster.temporary_cluster("remedies", *OPTIONS, hosts=4, osds_per_host=1) as made:
        made.run("ceph osd unset noout")
        yield made


@pytest.fixture
def pool(cluster):
    cluster.run("ceph osd pool create data 64", "ceph osd pool application enable data rbd")
    cluster.wait_until_clean()
    yield "ceph osd pool set data"
    cluster.run("ceph osd pool rm data data --yes-i-really-really-mean-it")


def findings_by_code(cluster):
    done = cluster.site.cli_through_host(wide_cluster.HOST, "audit", "-o", "json")
    assert done.code in {0, 3, 4}, done.text
    return {finding["code"]: finding for finding in json.loads(done.out)["findings"][::-1]}


def wait_for(cluster, code, condition=bool):
    """Return the finding with this code, once it meets the condition."""
    return eventually(
        lambda: findings_by_code(cluster).get(code),
        until=lambda finding: finding and condition(finding),
    )


def write(cluster, mebibytes):
    options = f"-b {MIB // 16} --max-objects {mebibytes * 16} --no-cleanup"
    cluster.run(f"rados -p data bench 300 write {options}")


def fullest_percent(cluster):
    return max(osd["utilization"] for osd in cluster.site.ceph("osd df")["nodes"])


def states_after_peering(cluster):
    return eventually(
        lambda: {pg["state"] for pg in cluster.site.ceph("pg ls-by-pool data")["pg_stats"]},
        until=lambda states: all("backfill" in state for state in states),
    )


def test_a_single_replica_gets_company_without_stopping_the_pool(cluster, pool):
    cluster.run(f"{pool} size 1 --yes-i-really-mean-it")
    cluster.wait_until_clean()
    write(cluster, 64)
    finding = wait_for(cluster, "TooFewCopies", lambda finding: finding["severity"] == "critical")

    cluster.run("ceph osd set nobackfill", *finding["commands"])
    assert all("active" in state for state in states_after_peering(cluster))
    cluster.write()
    # The obvious command does stop the pool, and the audit says so.
    cluster.run(f"{pool} size 3")
    assert wait_for(cluster, "PoolStopped")["severity"] == "critical"
    cluster.run("ceph osd unset nobackfill")


def test_min_size_is_raised_only_when_the_osds_are_back(cluster, pool):
    cluster.run(f"{pool} min_size 1")
    write(cluster, 4)
    with cluster.stopped([0, 1]):
        finding = wait_for(cluster, "MinSizeTooLow", lambda finding: finding["first"])
        assert (finding["commands"], "osd.0, osd.1" in finding["first"][0]) == ([], True)
        assert (
            "2 of 4 OSDs are down" in findings_by_code(cluster)["RedundancyReduced"]["evidence"][0]
        )
        cluster.write()
        cluster.run(f"{pool} min_size 2")  # what was left out does stop the pool
        wait_for(cluster, "PoolStopped", lambda finding: "data" in finding["affected"])
        cluster.run(f"{pool} min_size 1")
    cluster.wait_until_clean()
    cluster.run(*wait_for(cluster, "MinSizeTooLow", lambda found: found["commands"])["commands"])
    cluster.write()
    assert not {"MinSizeTooLow", "PoolStopped"} & findings_by_code(cluster).keys()


def test_what_ceph_refuses_is_not_printed(cluster, pool):
    cluster.run(f"{pool} size 2", f"{pool} nosizechange true", f"! {pool} size 3")
    finding = wait_for(cluster, "TooFewCopies")
    assert (finding["commands"], "nosizechange" in finding["first"][0]) == ([], True)

    cluster.run("ceph osd set-require-min-compat-client jewel", "! ceph balancer mode upmap")
    cluster.run("ceph osd reweight 0 0.3")
    write(cluster, 48)
    cluster.wait_until_clean()
    finding = wait_for(cluster, "CapacityLostToImbalance")
    assert (finding["commands"], "as old as jewel" in finding["first"][0]) == ([], True)
    cluster.run("ceph osd set-require-min-compat-client luminous")
    cluster.run(*wait_for(cluster, "ReweightsLeftOver")["commands"])
    assert "ReweightsLeftOver" not in findings_by_code(cluster)


def test_settings_are_found_through_a_host_and_through_the_inventory(cluster, pool):
    cluster.run(
        "ceph osd set-full-ratio 0.97",
        "ceph osd set-backfillfull-ratio 0.96",
        "ceph health mute PG_DAMAGED --sticky",
        "ceph osd pool create cache 8",
        "ceph osd tier add data cache",
    )
    codes = ("FullRatiosRaised", "SeriousCheckMuted", "CacheTierInUse")
    cluster.wait_until_clean()
    by_inventory = cluster.site.cli("audit", "-i", str(cluster.site.inventory), "-o", "json")
    assert {*codes} <= {finding["code"] for finding in json.loads(by_inventory.out)["findings"]}
    for code in codes:
        cluster.run(*wait_for(cluster, code)["commands"])
    cluster.run(
        "ceph osd tier remove data cache",
        "ceph osd pool rm cache cache --yes-i-really-really-mean-it",
    )
    assert not {*codes} & findings_by_code(cluster).keys()


def test_a_third_replica_waits_for_capacity_and_then_fills_as_predicted(cluster, pool):
    cluster.run(f"{pool} size 2")
    cluster.wait_until_clean()
    write(cluster, 160)
    finding = wait_for(cluster, "TooFewCopies", lambda finding: finding["first"])
    assert finding["commands"] == []
    assert re.search(r"osd\.\d would be \d+% full", finding["first"][0])

    for osd in (4, 5):
        cluster.add(osd, f"root=default host=sim-{osd}")
    cluster.wait_until_clean()
    eventually(lambda: cluster.site.ceph("df")["stats"]["total_used_raw_bytes"] < 330 * MIB)
    finding = wait_for(cluster, "TooFewCopies", lambda finding: finding["commands"])
    moved, predicted = re.search(r"moves (\S+) MiB.* with (\d+)%", finding["effects"][0]).groups()
    cluster.run(*finding["commands"])
    eventually(lambda: abs(fullest_percent(cluster) - int(predicted)) <= 2)
    cluster.wait_until_clean()
    assert float(moved) == pytest.approx(160, rel=0.05)
    assert fullest_percent(cluster) == pytest.approx(int(predicted), abs=2)
    assert "TooFewCopies" not in findings_by_code(cluster)
