"""The simulation tells the truth: its lives, played on real hosts, lead to the same states.

The lives follow each other on one cluster, and on one model.

A "life" is a sequence of events, each written as `name` or `name:number`. `Simulation` plays it on
the simulation's model of Ceph, and `Played` on real hosts. After each event `run`, both must have
the same `State`.
"""

from collections import Counter
from dataclasses import dataclass
from unittest import mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import stored_requests
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.placement import maps

from tests.e2e import bad_days
from tests.e2e.site import EXIT_BLOCKED, assert_succeeded, temporary_lab
from tests.fakes.machines.commands import Crush
from tests.fakes.machines.placement import SIZE
from tests.simulation import lives
from tests.simulation.life import Simulation
from tests.waiting import eventually

pytestmark = pytest.mark.long

LIVES = {
    "an edit meets a maintenance": "maintenance:2 edit_mons run return_host:2 run",
    "a restart meets a lost host": "restart_osd:0 host_fails:2 run host_returns:2 run",
    "a recovery meets a maintenance": "maintenance:1 stores_fail:0 recover return_host:1 run",
}
POOL = "ceph osd pool create data 32 --autoscale-mode off && rbd pool init data"
"""As in the model, each OSD has PGs."""

OPERATIONS = ("host", "osd", "reboot", "restart", "move")


@dataclass(frozen=True)
class State:
    """What the test compares. Hosts go by their last character, the same in lab and model."""

    mons: int
    quorum: list[str]
    osds_up: Counter
    noout: list[str]
    requests: list[str]
    has_all_copies: bool
    is_converged: bool


def kinds_of(requests):
    """Return the operation of each stored request, such as "restart" for `restart/osd.0`."""
    return sorted(kind for key in requests if (kind := key.partition("/")[0]) in OPERATIONS)


def simulated_state(life):
    """Return the state of the model."""
    ceph = life.ceph
    assert len(ceph.data.active()) == len(ceph.data.copies)
    return State(
        mons=len(ceph.members_in_map),
        quorum=sorted(host.name[-1] for host, mon in ceph.units("mon") if mon.id in ceph.quorum()),
        osds_up=Counter(osd.host[-1] for osd in ceph.data.osds.values() if osd.up),
        noout=sorted(name[-1] for name in ceph.data.noout),
        requests=kinds_of(ceph.requests()),
        has_all_copies=all(len(acting) == SIZE for _, acting in ceph.data.sets()),
        is_converged=life.workstation().plan()[0].converged,
    )


class Played:
    """The events of `Simulation` on real hosts. The number is that of a host, from 0."""

    def __init__(self, site):
        self._site, self._manifest = site, site.manifest

    def _command(self, *words):
        files = ("-f", str(self._manifest), "-i", str(self._site.inventory))
        return self._site.cli(*words, *files)

    def run(self, _number):
        done = self._command("run", "--timeout=30")
        assert done.code in {0, EXIT_BLOCKED}, done.text

    def maintenance(self, number):
        assert_succeeded(self._command("host", "maintenance", bad_days.HOSTS[number], "--yes"))

    def return_host(self, number):
        assert_succeeded(self._command("host", "return", bad_days.HOSTS[number], "--yes"))

    def edit_mons(self, _number):
        limits = {"mon": {"limits": {"memory": "8Gi"}}}
        self._manifest = self._site.write_manifest_with("edited", resources=limits)

    def restart_osd(self, number):
        """Store a request to restart the host's first OSD, which the next run carries out."""
        osd = min(self._site.ceph("osd", "ls-tree", bad_days.HOSTS[number]))
        self._site.ssh(
            "ceph-1", f"ceph config-key set {stored_requests.PREFIX}restart/osd.{osd} '{{}}'"
        )

    def host_fails(self, number):
        """Cut the host's power, and wait until Ceph has marked its OSDs down.

        The model's event `host_fails_after_look` is the case in which Ceph has not noticed yet.
        """
        self._site.lab("kill", host := bad_days.HOSTS[number])
        eventually(lambda: not self._osds_up()[host[-1]], 120, pause=2)

    def host_returns(self, number):
        self._site.lab("start", bad_days.HOSTS[number])

    def stores_fail(self, _number):
        """Remove the stores of all mons but the first, and wait until the plan advises `recover`.

        Until its lease ends, the first mon still calls itself the leader.
        """
        for host in bad_days.HOSTS[1:]:
            self._site.ssh(host, bad_days.REMOVE_MON_STORE)
        eventually(lambda: "recover" in self._command("plan").text, 120, pause=2)

    def recover(self, _number):
        """Recover the quorum. The mon of a host in maintenance is made when that host is back."""
        done = self._command("recover", "--yes", "--timeout=30")
        assert (done.code in {0, EXIT_BLOCKED}, "has a quorum" in done.text) == (True, True), (
            done.text
        )

    def _osds_up(self):
        """Count the OSDs that are up on each host."""
        places = {osd["id"]: osd["hostname"][-1] for osd in self._site.ceph("osd", "metadata")}
        return Counter(
            places[osd["osd"]] for osd in self._site.ceph("osd", "dump")["osds"] if osd["up"]
        )

    def state(self):
        ceph = self._site.ceph
        status, dump = ceph("status"), ceph("osd", "dump")
        hosts = {mon["name"]: mon["hostname"][-1] for mon in ceph("mon", "metadata")}
        stored = ceph("config-key", "dump", stored_requests.PREFIX)
        return State(
            mons=status["monmap"]["num_mons"],
            quorum=sorted(hosts[name] for name in status["quorum_names"]),
            osds_up=self._osds_up(),
            noout=sorted(
                host[-1] for host, flags in dump["crush_node_flags"].items() if "noout" in flags
            ),
            requests=kinds_of(key.removeprefix(stored_requests.PREFIX) for key in stored),
            has_all_copies=all(
                pgs["state_name"] == "active+clean" for pgs in status["pgmap"]["pgs_by_state"]
            ),
            is_converged=self._command("plan").code == 0,
        )


@pytest.fixture(scope="module")
def model_and_real_cluster():
    """Yield the model and a real cluster, each with three hosts, three mons and six OSDs."""
    with temporary_lab("lives", "--hosts", "3") as site, mock.patch.object(maps, "CrushMap", Crush):
        assert_succeeded(site.orchestrator("run"))
        site.ssh("ceph-1", POOL)
        site.wait_until_healthy()
        yield Simulation(hosts=3, disks=2, mons=3, gently=False), Played(site)


@pytest.mark.parametrize("name", LIVES)
def test_each_run_ends_as_in_the_model(model_and_real_cluster, name):
    life, played = model_and_real_cluster
    for event, number in lives.parse_events(LIVES[name]):
        life.play([(event, number)])
        getattr(played, event)(number)
        if event == "run":
            life.ceph.wait(60)
            expected = simulated_state(life)
            print(event, expected)  # noqa: T201 - shown if the test fails
            eventually(played.state, 90, until=expected.__eq__, pause=5)
    assert expected.is_converged
