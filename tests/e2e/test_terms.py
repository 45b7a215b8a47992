"""A team's week on hosts: two writers, approval, hours, one rack first, and a shutdown.

The tests follow each other. Anna and Ben each have a folder with the files, and their own state.
"""

import re
import shutil
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path

import pytest
import yaml

from tests.applications import witness
from tests.e2e.production.admin import DEMO_MANIFESTS, Admin
from tests.e2e.retirement import osd_dump_by_id, osd_on, wait_until_clean
from tests.e2e.site import EXIT_BLOCKED, temporary_lab

pytestmark = pytest.mark.long

HOSTS = ("ceph-1", "ceph-2", "ceph-3", "ceph-4")
FILES = {"CephBlockPool": "pool", "CephFilesystem": "files", "CephObjectStore": "store"}
CEPH_PROCESSES = "pgrep -l 'ceph-(mon|mgr|osd|mds)|radosgw' || true"


@dataclass(frozen=True)
class Writer(Admin):
    name: str

    @property
    def folder(self) -> Path:
        return self.site.folder / self.name

    def try_command(self, line):
        own, dashes, passed = line.partition(" -- ")
        return super().try_command(f"{own} -f manifests -i {self.site.inventory}{dashes}{passed}")

    @property
    def _place(self):
        state = {"XDG_STATE_HOME": str(self.folder / "state")}
        return {"env": self.site.environment() | state, "cwd": self.folder}

    def blocked(self, line):
        """Run a command that must wait for something, and return its text on one line."""
        done = self.try_command(line)
        assert done.code == EXIT_BLOCKED, done.text
        return " ".join(done.text.split())

    def pull(self, other):
        shutil.copytree(other.folder / "manifests", self.folder / "manifests", dirs_exist_ok=True)

    def limit_memory(self, size):
        """Make an edit that restarts each OSD."""
        self.edit_spec("cluster", resources={"osd": {"limits": {"memory": size}}})


@pytest.fixture(scope="module")
def anna():
    with temporary_lab("terms", "--hosts", "4", "--disks", "1") as site:
        anna = Writer(site, "anna")
        if not anna.folder.exists():
            (anna.folder / "manifests").mkdir(parents=True)
            (site.folder / "host_vars").mkdir()
            for host, rack in zip(HOSTS, ("r1", "r2", "r2", "r2"), strict=True):
                labels = {"ceph_labels": {"topology.rook.io/rack": rack}}
                (site.folder / "host_vars" / f"{host}.yml").write_text(yaml.safe_dump(labels))
            for kind, name in {"CephCluster": "cluster", **FILES}.items():
                anna.edit(f"manifests/{name}.yaml", DEMO_MANIFESTS[kind])
            few_pgs = {"osd_pool_default_pg_autoscale_mode": "off", "osd_pool_default_pg_num": "4"}
            disks = DEMO_MANIFESTS["CephCluster"]["spec"]["storage"]["devices"][:1]
            anna.edit_spec("cluster", cephConfig={"global": few_pgs}, storage={"devices": disks})
            anna("run")
            witness.create_pool(partial(site.ssh, "ceph-1"))
        yield anna


@pytest.fixture(scope="module")
def ben(anna):
    ben = Writer(anna.site, "ben")
    ben.pull(anna)
    ben("run")
    return ben


def starts(site):
    """Return the epoch in which each OSD has started, by id."""
    return {number: osd["up_from"] for number, osd in osd_dump_by_id(site).items()}


def restarted(site, before):
    return {number for number, epoch in starts(site).items() if epoch != before[number]}


def quota(site):
    return site.ceph("osd pool get-quota images")["quota_max_objects"]


def test_older_files_do_not_undo_newer_work(anna, ben):
    anna.edit_spec("pool", quotas={"maxObjects": 1000})
    anna("run")

    said = ben.blocked("run")
    assert "has changed spec.quotas.maxObjects of the CephBlockPool/rook-ceph/images" in said
    assert "--overwrite" in said
    assert quota(anna.site) == 1000
    assert "CephBlockPool/rook-ceph/images (version" in " ".join(ben("status").split())

    ben.edit_spec("pool", quotas={"maxObjects": 2000})
    assert "have edits of their own, but would undo that" in ben.blocked("run")
    ben("run --overwrite")
    assert quota(anna.site) == 2000

    anna.pull(ben)
    anna("run")
    anna.edit_spec("pool", quotas=None)  # a revert is an edit like any other
    anna("run")
    assert quota(anna.site) == 0


def test_a_saved_plan_does_no_more_than_it_shows(anna):
    anna.edit_spec("pool", quotas={"maxObjects": 3000})
    anna.try_command("plan --save read.json")
    anna.edit_spec("pool", quotas={"maxObjects": 4000})

    assert "has changed: spec.quotas.maxObjects" in anna.blocked("run --plan read.json")
    assert quota(anna.site) == 0

    anna.edit_spec("pool", quotas={"maxObjects": 3000})
    anna("run --plan read.json")
    assert quota(anna.site) == 3000


def test_an_edit_waits_for_approval_for_its_hours_and_behind_one_rack(anna):
    site, later = anna.site, datetime.now(UTC) + timedelta(days=3)
    before = starts(site)
    anna.annotate(
        "cluster", require_approval="true", restart_hours=f"{later:%a} 02:00-06:00", limit_to="r1"
    )
    anna.limit_memory("8Gi")
    anna.edit_spec("cluster", cephConfig={"osd": {"osd_max_scrubs": "2"}})

    said = anna.blocked("run")
    assert "restarts 4 daemons" in said
    (plan_id,) = set(re.findall("the plan (p[0-9a-f]{8}) waits", said))
    assert "does not wait for approval" in anna.blocked("approve p00000000")
    anna(f"approve {plan_id}")

    site.ssh("ceph-2", "systemctl stop ceph-mon@b")
    assert f"until {later:%a %Y-%m-%d} 02:00 UTC" in anna.blocked("run")
    assert len(site.ceph("quorum_status")["quorum"]) == 3, "a repair does not wait"
    assert restarted(site, before) == set()

    anna.annotate("cluster", restart_hours=f"{datetime.now(UTC):%a}-{later:%a} 00:00-24:00")
    assert "edits are limited to r1" in anna.blocked("run")
    assert restarted(site, before) == {first := osd_on(site, "ceph-1")}
    scrubs = {osd: site.ceph(f"config get osd.{osd} osd_max_scrubs") for osd in before}
    assert {osd for osd in scrubs if scrubs[osd] == 2} == {first}

    anna.annotate("cluster", limit_to=None)
    anna("run")
    assert restarted(site, before) == set(before)
    options = [option for option in site.ceph("config dump") if option["name"] == "osd_max_scrubs"]
    assert [(option["mask"], option["value"]) for option in options] == [("", "2")]
    anna.annotate("cluster", require_approval=None, restart_hours=None)
    anna("run")


def test_a_named_osd_is_rebuilt_after_its_data_has_moved(anna):
    site = anna.site
    before, number = osd_dump_by_id(site), osd_on(site, "ceph-4")
    with witness.verified_writes(partial(site.ssh, "ceph-1")):
        assert "move away and back" in " ".join(anna(f"osd rebuild {number} -y --wait").split())

    after = osd_dump_by_id(site)
    assert [osd for osd in after if after[osd]["uuid"] != before[osd]["uuid"]] == [number]
    assert {(osd["up"], osd["in"]) for osd in after.values()} == {(1, 1)}
    anna("plan")


def test_a_shutdown_outlasts_a_power_cut_and_another_workstation_starts_it(anna):
    site = anna.site
    wait_until_clean(site)
    site.ssh("ceph-1", "echo kept | rados --pool witness put letter -")
    site.ssh("ceph-1", "ceph osd set noscrub")  # the admin's own flag must stay
    with witness.verified_writes(partial(site.ssh, "ceph-3")):
        named = anna.try_command("shutdown --check").text
    assert f"client.witness at {anna.address('ceph-3')}" in named
    assert "client.admin" not in named
    places = site.ceph("pg ls")["pg_stats"]

    anna("shutdown --yes")
    for host in HOSTS:
        site.lab("kill", host)
    for host in ("ceph-3", "ceph-1", "ceph-2"):
        site.lab("start", host)
    carl = Writer(site, "carl")
    carl.pull(anna)

    assert "nothing starts until `orchestrator start`" in carl.blocked("run")
    assert "was shut down by" in " ".join(carl.try_command("status").text.split())
    assert [site.ssh(host, CEPH_PROCESSES) for host in HOSTS[:3]] == [""] * 3

    assert "ceph-4 does not answer" in carl.try_command("start --yes").text
    assert site.ssh("ceph-1", "rados --pool witness get letter -") == "kept\n"
    assert {"noout", "noscrub", "nobackfill"} & {*site.ceph("osd dump")["flags_set"]} == {"noscrub"}

    site.lab("start", "ceph-4")
    site.ssh("ceph-1", "ceph osd unset noscrub")
    carl("run")
    site.wait_until_healthy(300)
    wait_until_clean(site)  # Ceph warns of an undersized PG only after a minute
    assert [pg["acting"] for pg in site.ceph("pg ls")["pg_stats"]] == [
        pg["acting"] for pg in places
    ]
    carl("plan")
