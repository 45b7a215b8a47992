"""Test how often Ceph is queried.

The environment has priority, then the spec, then Rook's defaults.
"""

import pytest

from orchestrator.controller.background.health_intervals import Intervals, intervals
from tests.fakes.clusters import make_ceph_cluster


def health_check_spec(**daemons):
    """Return the `healthCheck` of a CephCluster with these entries in `daemonHealth`."""
    return make_ceph_cluster(healthCheck={"daemonHealth": daemons}).spec.health_check


def test_rooks_defaults():
    assert intervals(health_check_spec(), {}) == Intervals(status=60.0, mon=45.0, osd=60.0)


def test_the_spec_is_used():
    health_check = health_check_spec(
        status={"interval": "2m"}, mon={"interval": "30s"}, osd={"interval": "1h"}
    )

    assert intervals(health_check, {}) == Intervals(status=120.0, mon=30.0, osd=3600.0)


def test_the_environment_wins():
    environment = {
        "ROOK_CEPH_STATUS_CHECK_INTERVAL": "10s",
        "ROOK_MON_HEALTHCHECK_INTERVAL": "5s",
    }
    health_check = health_check_spec(status={"interval": "2m"}, mon={"interval": "30s"})

    assert intervals(health_check, environment) == Intervals(status=10.0, mon=5.0, osd=60.0)


@pytest.mark.parametrize("text", ["", "soon", "0s", "-5s"])
def test_invalid_intervals_are_ignored(text):
    environment = {"ROOK_CEPH_STATUS_CHECK_INTERVAL": text}

    assert intervals(health_check_spec(status={"interval": "90s"}), environment).status == 90.0


def test_no_interval_is_shorter_than_a_second():
    assert intervals(health_check_spec(mon={"interval": "1ms"}), {}).mon == 1.0


def test_a_check_that_is_disabled_is_off_whatever_the_environment_says():
    health_check = health_check_spec(
        status={"disabled": True}, mon={"disabled": True}, osd={"disabled": True}
    )

    assert intervals(health_check, {"ROOK_MON_HEALTHCHECK_INTERVAL": "5s"}) == Intervals(
        status=None, mon=None, osd=None
    )
