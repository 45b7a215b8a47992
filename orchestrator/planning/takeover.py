"""Reports what the orchestrator changes on hosts when it adopts an existing cluster.

Adoption restarts no daemon. Another tool started the daemons, so we cannot tell whether a
restart is needed.
"""

from collections.abc import Iterator, Sequence

from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.plan import Reason
from orchestrator.planning.context import Context
from orchestrator.planning.crush import crush_line
from orchestrator.planning.handover import as_found

KEYRINGS_TEXT = "/etc/ceph/ceph.mon.keyring and /etc/ceph/ceph.client.admin.keyring"
NOTES_TEXT = "notes in /var/lib/ceph-orchestrator"
UNCHANGED_TEXT = (
    "A copy of ceph.conf is kept. Names, addresses, keys, caps, option values and places in the "
    "CRUSH map stay as they are, and so do MDS and RGWs that no manifest names"
)
PROGRAM_TEXT = "a program in /usr/local/libexec/ceph-orchestrator that finds the disks of OSDs"
MAX_NAMED_OSDS = 2


def notices(context: Context, facts: Facts) -> Iterator[Reason]:
    """Yield a notice for each host on which we adopt running daemons.

    `facts` must describe the cluster as it is now, before any step of the plan has run.

    If another tool has built the cluster and we have not yet changed a host (`is_untouched`), all
    its daemons are adopted. There is no notice in Kubernetes, or for a host whose
    whole ceph.conf we have written.
    """
    if not facts.cluster:
        return
    is_cluster_adopted = as_found.is_adopted(facts)
    for host in facts.hosts.values():
        adopts_all_types = is_cluster_adopted and as_found.is_untouched(host)
        candidates = [  # `kept` types are those of the CephCluster itself: mons, mgrs and OSDs
            daemon
            for daemon in host.daemons
            if adopts_all_types or daemon.type.traits.belongs_to_cluster
        ]
        # A daemon has a `config_hash` once we have set it up.
        newly_adopted = [
            daemon for daemon in candidates if daemon.running and not daemon.config_hash
        ]
        is_conf_ours = host.conf.ours == "all"
        is_always_ours = host.platform.owns_all_daemons
        if newly_adopted and not is_always_ours and not is_conf_ours:
            written = "; ".join((*_files_to_write(context, host, newly_adopted), NOTES_TEXT))
            text = (
                f"a run takes over {_format_daemons(newly_adopted)} without a restart. "
                f"What is written there: {written}. "
                f"{UNCHANGED_TEXT if adopts_all_types else 'All else stays as it is'}"
            )
            yield Reason(code="TakenOver", host=host.name, message=text)


def _format_daemons(daemons: Sequence[Daemon]) -> str:
    osds: list[str] = [daemon.name for daemon in daemons if daemon.type is DaemonType.OSD]
    others = [daemon.name for daemon in daemons if daemon.type is not DaemonType.OSD]
    if len(osds) > MAX_NAMED_OSDS:
        osds = [f"{len(osds)} OSDs"]
    return ", ".join((*others, *osds))


def _files_to_write(
    context: Context, host: Host, adopted_daemons: Sequence[Daemon]
) -> Iterator[str]:
    changed_options = list(_changed_conf_options(context, host))
    if changed_options:
        yield f"{', '.join(changed_options)} in /etc/ceph/ceph.conf"
    yield "a drop-in orchestrator.conf for the unit of each"
    # Only a daemon in a container has a `unit` in the facts.
    if any(daemon.unit for daemon in adopted_daemons):
        yield "a file unit.more for each, which its unit.run reads"
    kinds = {daemon.type for daemon in adopted_daemons}
    if DaemonType.MON in kinds:
        yield KEYRINGS_TEXT
    if DaemonType.OSD in kinds:
        yield PROGRAM_TEXT


def _changed_conf_options(context: Context, host: Host) -> Iterator[str]:
    """Yield the names of the ceph.conf options that change when the host is adopted."""
    wanted_mon_host = ",".join(mon.addrs for mon in context.mons if mon.address)
    crush_location = crush_line.desired_location(context.spec, context.disk_inventory.buckets, host)
    if host.conf.fsid != context.fsid:
        yield "fsid"
    if host.conf.mon_host != wanted_mon_host:
        yield "mon_host"
    if crush_location and host.conf.crush_location not in {None, crush_location}:
        yield "crush_location"
    for mon in context.mons:
        section = host.conf.sections.get(f"mon.{mon.name}", {})
        if mon.host == host.name and section.get("public_addrv") != mon.addrs:
            yield f"public_addrv of mon.{mon.name}"
