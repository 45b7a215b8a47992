"""Hosts with OSDs at certain places in the CRUSH map.

`facts.host`, `facts.osd` and `facts.osd_disk` build parts of the facts.
"""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from orchestrator.model.facts import Conf, Facts, Host, Osd
from orchestrator.model.names import OsdId
from tests.fakes import facts

Places = Mapping[str, Mapping[int, str]]
"""The OSDs of each inventory host, each with its CRUSH bucket. "" means not in the CRUSH map."""


def host_with_osds(
    name: str,
    osds: Mapping[int, str],
    *,
    running: bool = True,
    conf: Any = None,
    **host_fields: Any,
) -> Host:
    """Return a host with these OSDs. Its hostname is the short form of `name`, as is usual.

    `conf` has the sections of its ceph.conf, and `host_fields` further fields of the Host.
    """
    short = name.split(".", maxsplit=1)[0]
    bare = facts.host(name, hostname=short, addresses=(), **host_fields)
    state = "active" if running else "failed"
    return replace(
        bare,
        daemons=tuple(facts.osd(osd, bare, active=state) for osd in osds),
        devices=tuple(facts.osd_disk(f"sd{osd}", osd_id=osd) for osd in osds),
        conf=_conf(conf or {}),
    )


def _conf(sections: Mapping[str, Mapping[str, str]]) -> Conf:
    line = sections.get("osd", {}).get("crush_location", "")
    return Conf(
        present=True,
        fsid=facts.OUR_FSID,
        mon_host=facts.MON_HOST,
        crush_location=line,
        sections=sections,
    )


def facts_with_crush_map(*hosts: Host, places: Places, up: bool = True, **more: Any) -> Facts:
    """Return the facts of a cluster with these hosts. `places` gives each OSD's CRUSH bucket."""
    bucket_by_osd = {osd: bucket for own in places.values() for osd, bucket in own.items()}
    osds = tuple(
        Osd(id=OsdId(osd), uuid=facts.osd_uuid(osd), up=up, in_=True, host=bucket)
        for osd, bucket in bucket_by_osd.items()
    )
    above = {bucket: {"root": "default"} for bucket in bucket_by_osd.values() if bucket}
    weights = dict.fromkeys((osd.id for osd in osds), 1.0)
    cluster_fields = {"crush_hosts": above, "crush_weights": weights, "osds": osds, **more}
    return replace(
        facts.empty_hosts(),
        hosts=facts.hosts_by_name(*hosts),
        cluster=facts.ceph_state(**cluster_fields),
    )
