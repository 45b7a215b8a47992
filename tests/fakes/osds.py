"""Turns the OSD changes of a plan into short texts that tests can compare.

`found` is the facts to plan for, and `spec` has fields of the CephCluster's spec.
"""

from dataclasses import replace

from orchestrator.model.facts import Facts, StopAnswer
from orchestrator.planning.osds import osds
from tests.fakes import facts

SDC = "/dev/disk/by-id/wwn-sdc"
ALL = {"useAllNodes": True, "useAllDevices": True}


def lines(found, **spec):
    """Return one list for each planned OSD step, with a line for each of its changes."""
    return [
        [
            f"{change.action} {change.subject} on {change.host}: {change.reason}"
            for change in step.changes
        ]
        for step in osds.plan_osds(facts.context(found, **spec)).steps
    ]


def notices(found, **spec):
    """Return the code and host of each notice of the OSD planner."""
    return [
        (notice.code, notice.host)
        for notice in osds.plan_osds(facts.context(found, **spec)).notices
    ]


def blocked(found, **spec):
    """Return the code and host of each reason that blocks the OSD planner."""
    return [
        (reason.code, reason.host)
        for reason in osds.plan_osds(facts.context(found, **spec)).blocked
    ]


def with_disks(found: Facts, name, *disks):
    """Return the facts with more disks on the host `name`."""
    host = found.hosts[name]
    return facts.changed(found, replace(host, devices=(*host.devices, *disks)))


def stoppable(osd, *together):
    """Return Ceph's answer that `osd` may stop, together with these other OSDs."""
    return StopAnswer(osd=osd, ok=True, osds=(osd, *together))
