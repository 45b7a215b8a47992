"""The simulation is worth something only if it notices a protection that is taken away."""

from unittest import mock

import pytest

from tests.simulation import lives
from tests.simulation.test_lives import CLIENTS, CODED, GENTLE, THREE

pytestmark = pytest.mark.long

UTILS = "ansible_collections.ceph_orchestrator.ceph.plugins.module_utils"
CHECKS = f"{UTILS}.cluster.osds.decommission_checks.Checks"
COMMAND = f"{UTILS}.cluster.osds.decommission_commands.DecommissionCommand"
MOVE = f"{UTILS}.placement.throttled_move.Move"
ORDER = "orchestrator.kinds.daemon_sets.rollout"
HOST_SET = "orchestrator.kinds.daemon_sets.on_hosts.HostSet"
PLANNING = "orchestrator.planning"
GATE = "orchestrator.planning.gate.Gate"


def answer(value):
    """Return a function that ignores its arguments and returns `value`."""
    return lambda *_given, **_named: value


def only_noout(order, request):
    """Stand in for the beginning of a maintenance: set `noout`, but store no request."""
    order._send("osd set-group", flags="noout", who=[request["bucket"]])


# Each entry has: the protection to patch, its replacement, the cluster's shape (see `lives.play`),
# the events (see `lives.of_text`), and a part of the message with which the simulation must fail.
FAULTS = [
    (
        f"{GATE}.blocker",
        answer(None),
        THREE,
        "maintenance:2 restart_mon:0 waiting_run",
        "in main",
    ),
    (
        *(f"{UTILS}.cluster.restart_checks.objection", answer(""), THREE),
        *("edit_mons host_fails_after_look:2 run", "has cost the quorum"),
    ),
    (
        *(f"{UTILS}.cluster.osds.stoppable.check_osds", answer(mock.Mock(ok=True)), THREE),
        *("edit_osds host_fails_after_look:2 run", "has cost PG"),
    ),
    (
        *(f"{GATE}.osd_needing_ok_to_stop", answer(None), THREE),
        *("restart_osd:0 host_fails:2 waiting_run", "would become inactive"),
    ),
    (
        *(f"{CHECKS}.objections_to_stopping", answer(()), (4, 1, 3, False)),
        *("maintenance:0 maintenance:2", "without the hosts in maintenance"),
    ),
    (
        *(f"{CHECKS}.objection_to_destroying", answer(""), (5, 1, 3, False)),
        *("host_fails:4 remove_osd:0 run", "has cost PG"),
    ),
    (
        *(
            f"{COMMAND}._unset_noout",
            answer(None),
            THREE,
        ),
        *("maintenance:2 return_host run", "noout on store-3 is left at rest"),
    ),
    (
        *("orchestrator.planning.upgrades.autoscaler.release_changes", answer(()), THREE),
        *("upgrade run", "noautoscale is left at rest"),
    ),
    (f"{MOVE}._restore_option", answer(None), GENTLE, "add_host run", "balancer"),
    (f"{MOVE}._addition_edits", [], GENTLE, "add_host run host_fails:0 hours_pass", "lacks a copy"),
    (
        *("orchestrator.planning.moves.what_if.LossResult.survives", True, THREE),
        *("host_fails:2 status", "status promises"),
    ),
    (
        *(
            f"{CHECKS}._objection_to_stopping",
            answer(""),
            CODED,
        ),
        *("disk_fails:0 maintenance:4", "has cost PG 2."),
    ),
    (
        *(f"{CHECKS}.objection_to_destroying", answer(""), CODED),
        "host_fails:4 status host_fails:3 host_fails:2 force_osd_out:3 force_osd_out:2 run",
        "has cost the data of PG 2.",
    ),
    (f"{ORDER}._awaited", answer([]), CLIENTS, "edit_servers:0 run", "the CephFS client"),
    (f"{ORDER}._awaited", answer([]), CLIENTS, "break_gateways run run", "the S3 client"),
    (
        *(f"{GATE}._last_of_service_blockers", answer(()), CLIENTS),
        *("maintenance:1 restart_server:2 run", "NFS client, without the hosts in maintenance"),
    ),
    (
        *(f"{HOST_SET}._absences", answer(()), CLIENTS),
        *("server_crashes:1 maintenance:1", "nobody is told"),
    ),
    (
        *(f"{HOST_SET}._repair", answer(None), CLIENTS),
        *("server_crashes:2 server_crashes:5", "only ["),
    ),
    (
        *(f"{PLANNING}.moves.power_off._services_without_spare", answer(()), CLIENTS),
        *("maintenance:1 server_crashes:0 status", "clients need store-2"),
    ),
    (
        *("orchestrator.kinds.daemon_sets.ports.served_port", answer(81), CLIENTS),
        *("edit_gateway_port status", "nothing answers"),
    ),
    (
        *(f"{PLANNING}.daemons.postponed_edits.reasons", answer(()), CLIENTS),
        *("edit_server_count:1 run maintenance:1 edit_servers:1 run", "lacks an edit"),
    ),
    (f"{MOVE}._dispatch", answer(None), GENTLE, "add_host run", "active is set without need"),
    (
        *(
            f"{COMMAND}._begin_maintenance",
            only_noout,
            THREE,
        ),
        *("maintenance:2", "noout on store-3 is set without need"),
    ),
]


@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault[0].rpartition(".")[2])
def test_a_fault_that_is_put_back_is_found(fault):
    name, replacement, shape, events, expected_message = fault
    assert lives.failure(shape, lives.of_text(events)) is None
    with mock.patch(name, replacement):
        assert expected_message in (lives.failure(shape, lives.of_text(events)) or "")
