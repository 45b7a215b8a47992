"""Turns the OSD changes of a plan into short texts that tests can compare."""

from dataclasses import replace

from orchestrator.model.facts import Facts, StopAnswer
from orchestrator.planning.osds import osds
from tests.fakes import facts

SDC_BY_ID = "/dev/disk/by-id/wwn-sdc"
USE_ALL_DEVICES = {"useAllNodes": True, "useAllDevices": True}


def osd_changes_by_step(cluster_facts, **spec):
    """Return one list for each planned OSD step, with a line for each of its changes."""
    return [
        [
            f"{change.action} {change.subject} on {change.host}: {change.reason}"
            for change in step.changes
        ]
        for step in osds.plan_osds(facts.planner_context(cluster_facts, **spec)).steps
    ]


def osd_notices(cluster_facts, **spec):
    """Return the code and host of each notice of the OSD planner."""
    return [
        (notice.code, notice.host)
        for notice in osds.plan_osds(facts.planner_context(cluster_facts, **spec)).notices
    ]


def osd_blockers(cluster_facts, **spec):
    """Return the code and host of each reason that blocks the OSD planner."""
    return [
        (reason.code, reason.host)
        for reason in osds.plan_osds(facts.planner_context(cluster_facts, **spec)).blocked
    ]


def with_extra_disks(cluster_facts: Facts, name, *disks):
    """Return the facts with more disks on the host `name`."""
    host = cluster_facts.hosts[name]
    return facts.with_changes(cluster_facts, replace(host, devices=(*host.devices, *disks)))


def ok_to_stop_answer(osd, *together):
    """Return Ceph's answer that `osd` may stop, together with these other OSDs."""
    return StopAnswer(osd=osd, ok=True, osds=(osd, *together))
