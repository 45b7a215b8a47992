"""The simulation is worth something only if it notices a protection that is taken away."""

from unittest import mock

import pytest

from tests.simulation import lives
from tests.simulation.test_lives import ERASURE_CODED, THREE_HOSTS, THROTTLED, WITH_CLIENTS

pytestmark = pytest.mark.long

UTILS = "ansible_collections.ceph_orchestrator.ceph.plugins.module_utils"
CHECKS = f"{UTILS}.cluster.osds.decommission_checks.Checks"
COMMAND = f"{UTILS}.cluster.osds.decommission_commands.DecommissionCommand"
MOVE = f"{UTILS}.placement.throttled_move.Move"
ORDER = "orchestrator.kinds.daemon_sets.rollout"
HOST_SET = "orchestrator.kinds.daemon_sets.on_hosts.HostSet"
PLANNING = "orchestrator.planning"
GATE = "orchestrator.planning.gate.Gate"


def always_returning(value):
    """Return a function that ignores its arguments and returns `value`."""
    return lambda *_given, **_named: value


def only_noout(order, request):
    """Stand in for the beginning of a maintenance: set `noout`, but store no request."""
    order._send("osd set-group", flags="noout", who=[request["bucket"]])


# Each entry has: the protection to patch, its replacement, the cluster's shape (see `lives.play`),
# the events (see `lives.parse_events`), and a part of the message with which the simulation must
# fail.
FAULTS = [
    (
        f"{GATE}.blocker",
        always_returning(None),
        THREE_HOSTS,
        "maintenance:2 restart_mon:0 waiting_run",
        "in main",
    ),
    (
        *(f"{UTILS}.cluster.restart_checks.restart_blocker", always_returning(""), THREE_HOSTS),
        *("edit_mons host_fails_after_look:2 run", "has cost the quorum"),
    ),
    (
        *(
            f"{UTILS}.cluster.osds.stoppable.check_osds",
            always_returning(mock.Mock(ok=True)),
            THREE_HOSTS,
        ),
        *("edit_osds host_fails_after_look:2 run", "has cost PG"),
    ),
    (
        *(f"{GATE}.osds_needing_ok_to_stop", always_returning(()), THREE_HOSTS),
        *("restart_osd:0 host_fails:2 waiting_run", "would become inactive"),
    ),
    (
        *(f"{CHECKS}.reasons_not_to_stop", always_returning(()), (4, 1, 3, False)),
        *("maintenance:0 maintenance:2", "without the hosts in maintenance"),
    ),
    (
        *(f"{CHECKS}.why_not_destroy", always_returning(""), (5, 1, 3, False)),
        *("host_fails:4 remove_osd:0 run", "has cost PG"),
    ),
    (
        *(
            f"{COMMAND}._unset_noout",
            always_returning(None),
            THREE_HOSTS,
        ),
        *("maintenance:2 return_host run", "noout on store-3 is left at rest"),
    ),
    (
        *(
            "orchestrator.planning.upgrades.autoscaler.release_changes",
            always_returning(()),
            THREE_HOSTS,
        ),
        *("upgrade run", "noautoscale is left at rest"),
    ),
    (f"{MOVE}._restore_option", always_returning(None), THROTTLED, "add_host run", "balancer"),
    (
        f"{MOVE}._addition_edits",
        [],
        THROTTLED,
        "add_host run host_fails:0 hours_pass",
        "lacks a copy",
    ),
    (
        *("orchestrator.planning.moves.what_if.LossResult.survives", True, THREE_HOSTS),
        *("host_fails:2 status", "status promises"),
    ),
    (
        *(
            f"{CHECKS}._why_not_stop",
            always_returning(""),
            ERASURE_CODED,
        ),
        *("disk_fails:0 maintenance:4", "has cost PG 2."),
    ),
    (
        *(f"{CHECKS}.why_not_destroy", always_returning(""), ERASURE_CODED),
        "host_fails:4 status host_fails:3 host_fails:2 force_osd_out:3 force_osd_out:2 run",
        "has cost the data of PG 2.",
    ),
    (
        f"{ORDER}._must_serve_first",
        always_returning([]),
        WITH_CLIENTS,
        "edit_servers:0 run",
        "the CephFS client",
    ),
    (
        f"{ORDER}._must_serve_first",
        always_returning([]),
        WITH_CLIENTS,
        "break_gateways run run",
        "the S3 client",
    ),
    (
        *(f"{GATE}._last_of_service_blockers", always_returning(()), WITH_CLIENTS),
        *("maintenance:1 restart_server:2 run", "NFS client, without the hosts in maintenance"),
    ),
    (
        *(f"{HOST_SET}._no_daemon_left_warnings", always_returning(()), WITH_CLIENTS),
        *("server_crashes:1 maintenance:1", "nobody is told"),
    ),
    (
        *(f"{HOST_SET}._repair", always_returning(None), WITH_CLIENTS),
        *("server_crashes:2 server_crashes:5", "only ["),
    ),
    (
        *(
            f"{PLANNING}.moves.power_off._services_without_spare",
            always_returning(()),
            WITH_CLIENTS,
        ),
        *("maintenance:1 server_crashes:0 status", "clients need store-2"),
    ),
    (
        *("orchestrator.kinds.daemon_sets.ports.served_port", always_returning(81), WITH_CLIENTS),
        *("edit_gateway_port status", "nothing answers"),
    ),
    (
        *(f"{PLANNING}.daemons.postponed_edits.reasons", always_returning(()), WITH_CLIENTS),
        *("edit_server_count:1 run maintenance:1 edit_servers:1 run", "lacks an edit"),
    ),
    (
        f"{MOVE}._send_upmaps",
        always_returning(None),
        THROTTLED,
        "add_host run",
        "active is set without need",
    ),
    (
        *(
            f"{COMMAND}._begin_maintenance",
            only_noout,
            THREE_HOSTS,
        ),
        *("maintenance:2", "noout on store-3 is set without need"),
    ),
]


@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault[0].rpartition(".")[2])
def test_a_fault_that_is_put_back_is_found(fault):
    name, replacement, shape, events, expected_message = fault
    assert lives.failure_message(shape, lives.parse_events(events)) is None
    with mock.patch(name, replacement):
        assert expected_message in (lives.failure_message(shape, lives.parse_events(events)) or "")
