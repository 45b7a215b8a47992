"""Helpers for the status tests: a reachable cluster and its status."""

from dataclasses import replace
from datetime import UTC, datetime

from orchestrator import status
from orchestrator.model.plan import MonStep, Plan, Reason
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster

NOW = datetime(2030, 1, 2, 3, 4, 5, tzinfo=UTC)
NOW_AS_TEXT = "2030-01-02T03:04:05Z"
STEP_FIELDS = {"changes": (), "fsid": facts.OUR_FSID, "mons": (), "admin_host": "store-a"}
MON_STEP = MonStep(targets=(), new_cluster=True, **STEP_FIELDS)
READY_CONDITION = status.end_of_pass_condition(Plan(), None)
TENTACLE_VERSION = "ceph version 20.2.4 (0123abcd) tentacle (stable)"
HOST_UNREACHABLE = Reason(
    code="HostUnreachable", host="store-c", message="nothing is done: timed out"
)


def running_cluster_facts(health="HEALTH_OK", **ceph_fields):
    """Return the facts of a running cluster. `ceph_fields` replaces fields of what Ceph reports."""
    values = {
        "status": {"health": {"status": health, "checks": {}}},
        "versions": {
            "mon": {TENTACLE_VERSION: 3},
            "overall": {TENTACLE_VERSION: 8},
            "later": {TENTACLE_VERSION: 1},
        },
        "df": {"total_bytes": 300, "total_used_raw_bytes": 10, "total_avail_bytes": 290},
    }
    return replace(facts.healthy_cluster(), cluster=facts.ceph_state(**{**values, **ceph_fields}))


def build_status(cluster_facts, condition=READY_CONDITION, previous=None, now=NOW, **spec):
    """Return the CephCluster's status for the facts `cluster_facts` and the `previous` status."""
    wanted = make_ceph_cluster(**spec)
    return status.build_status(wanted, cluster_facts, condition, previous or {}, now)


def condition_of_type(cluster_status, kind):
    """Return the condition of the type `kind` from a CephCluster's status."""
    return next(entry for entry in cluster_status["conditions"] if entry["type"] == kind)
