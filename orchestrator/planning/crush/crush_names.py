"""Finds the bucket in the CRUSH map that belongs to each host.

A host owns the bucket that contains its OSDs. The bucket's name may differ from the
host's name. For example, Ceph uses the short hostname for a bucket, but the
orchestrator usually uses the full inventory name.

Two hosts never share a bucket. Otherwise several copies of the same data could be on
one host.
"""

from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property

from orchestrator.model.facts import DaemonType, Facts, Host, LvmOsd, OsdLabel, Setting
from orchestrator.model.mons import endpoints
from orchestrator.model.names import HostName, OsdId

LOCATION = "crush_location"
UPDATE = "osd_crush_update_on_start"
DECIDING = (LOCATION, "crush_location_hook", UPDATE)
"""The options that decide where an OSD is placed when it starts."""

NO_HOST = ""
"""The bucket name for an OSD that is in the CRUSH map, but not under a host bucket."""


def crush_name(text: str) -> str:
    """Return the name in a form that CRUSH allows.

    As in Rook, each dot becomes a dash.
    """
    return text.replace(".", "-")


@dataclass(frozen=True, kw_only=True)
class Buckets:
    """Finds the bucket in the CRUSH map for each host of the inventory.

    `host.platform.has_inventory` is false in Kubernetes. There, a bucket is always named after its
    node, so hosts are matched only by name.
    """

    facts: Facts

    def bucket_name(self, host: Host) -> str:
        """Return the name of the host's bucket.

        If the host has no bucket yet, this is the name of the bucket that its first OSD will
        create.
        """
        return self.bucket_by_host.get(host.name) or self._new_bucket_name(host)

    def _new_bucket_name(self, host: Host) -> str:
        short = _short_name(host)
        is_unique = short not in self._owners and self._short_name_counts[short.lower()] == 1
        use_short_name = self._uses_short_names and is_unique and host.platform.has_inventory
        return short if use_short_name else crush_name(str(host.name))

    @cached_property
    def _short_name_counts(self) -> Counter[str]:
        return Counter(_short_name(host).lower() for host in self.facts.hosts.values())

    @cached_property
    def _uses_short_names(self) -> bool:
        """Whether existing buckets use short names, such as `a` for the host `a.example.com`."""
        has_short_name = has_full_name = False
        for host in self.facts.hosts.values():
            bucket = self.bucket_by_host.get(host.name)
            short = _short_name(host)
            full = crush_name(str(host.name))
            if bucket and short != full:
                has_short_name |= bucket == short
                has_full_name |= bucket == full
        return has_short_name and not has_full_name

    def parent_buckets(self, host: Host) -> Mapping[str, str] | None:
        """Return the CRUSH buckets above the host, such as `{"rack": "r1", "root": "default"}`.

        Return None if the host is not in the CRUSH map.
        """
        cluster = self.facts.cluster
        name = self.bucket_by_host.get(host.name)
        return cluster.crush_hosts.get(name) if cluster and name else None

    def buckets_with_osds(self, host: Host) -> frozenset[str]:
        """Return the CRUSH buckets that contain this host's OSDs.

        An OSD is ignored if its disk was moved here from another host and the OSD has not
        started yet. Such an OSD is still in the bucket of its old host.
        """
        own_names = {name.lower() for name in _possible_bucket_names(host)}
        stopped_osd_buckets = (
            self._disk_bucket_counts[host.name] - self._running_bucket_counts[host.name]
        )
        settled = {
            name
            for name in stopped_osd_buckets
            if self._owners.get(name, host.name) == host.name or name.lower() in own_names
        }
        return frozenset(settled | self._running_bucket_counts[host.name].keys())

    def osds(self, host: Host) -> Mapping[OsdId, str]:
        """Return the OSDs whose disks are in this host, each with its bucket."""
        # An OSD is found by the BlueStore label on a disk, or by the tags of a logical volume.
        labels: list[OsdLabel | LvmOsd] = [disk.osd for disk in host.devices if disk.osd]
        uuids = {label.id: label.uuid for label in (*labels, *host.osds_lvm)}
        return {
            osd: self._bucket_by_osd_uuid[uuid]
            for osd, uuid in uuids.items()
            if uuid in self._bucket_by_osd_uuid
        }

    def is_called(self, host: Host, bucket: str) -> bool:
        """Return whether the bucket is named after this host and belongs to no other host."""
        names = {name.lower() for name in _possible_bucket_names(host)}
        return bucket.lower() in names and self._owners.get(bucket, host.name) == host.name

    @cached_property
    def options(self) -> tuple[Setting, ...]:
        """The options in the mons that decide where OSDs are placed in the CRUSH map."""
        config = self.facts.cluster.config if self.facts.cluster else ()
        return tuple(option for option in config if option.name in DECIDING)

    @cached_property
    def _owners(self) -> Mapping[str, HostName]:
        return {bucket: name for name, bucket in self.bucket_by_host.items()}

    @cached_property
    def bucket_by_host(self) -> Mapping[HostName, str]:
        """The bucket of each host that is in the CRUSH map.

        Hosts are matched with buckets first by their running OSDs, then by the OSDs on their disks,
        and last by name.
        """
        owners: dict[str, HostName] = {}
        unmatched_hosts = {host.name: host for host in self.facts.hosts.values()}
        for match in (self._match_by_osds, self._match_by_disks, self._match_by_name):
            for name, bucket in match(unmatched_hosts):
                if name in unmatched_hosts and bucket not in owners:
                    owners[bucket] = name
                    del unmatched_hosts[name]
        return {name: bucket for bucket, name in owners.items()}

    def _match_by_osds(
        self, unmatched_hosts: Mapping[HostName, Host]
    ) -> list[tuple[HostName, str]]:
        """Return a (host, bucket) pair for each bucket with a running OSD of one of these hosts.

        Buckets that are named after their host come first, and then those with more of its OSDs.
        """
        matches = []
        for name, host in unmatched_hosts.items():
            for bucket, count in self._running_bucket_counts[name].items():
                if bucket != NO_HOST and host.platform.has_inventory:
                    has_other_name = bucket not in _possible_bucket_names(host)
                    rank = (has_other_name, -count)
                    matches.append((rank, name, bucket))
        matches.sort(key=lambda match: match[0])
        return [(name, bucket) for _, name, bucket in matches]

    def _match_by_disks(
        self, unmatched_hosts: Mapping[HostName, Host]
    ) -> list[tuple[HostName, str]]:
        """Find possible CRUSH buckets for the hosts that have no bucket yet.

        Return a (host, bucket) pair if the bucket contains an OSD from that host's disks. Skip
        a bucket that is named after another host, because the disk may have come from there.
        """
        matches = []
        for name, host in unmatched_hosts.items():
            if not host.platform.has_inventory:
                continue
            named_and_largest_first = sorted(
                self._disk_bucket_counts[name].items(),
                key=lambda pair: (pair[0] not in self._host_by_bucket_name, -pair[1]),
            )
            for bucket, _ in named_and_largest_first:
                if bucket != NO_HOST and self._host_by_bucket_name.get(bucket, name) == name:
                    matches.append((name, bucket))
        return matches

    def _match_by_name(
        self, unmatched_hosts: Mapping[HostName, Host]
    ) -> list[tuple[HostName, str]]:
        return [
            (name, bucket)
            for bucket, name in self._host_by_bucket_name.items()
            if name in unmatched_hosts
        ]

    @cached_property
    def _host_by_bucket_name(self) -> Mapping[str, HostName]:
        """Maps each CRUSH bucket to the host with the matching name.

        A host's full name has priority over a short name. If a bucket matches two hosts
        equally well, the bucket is left out.
        """
        cluster = self.facts.cluster
        listed = (*cluster.crush_hosts, *self._bucket_by_osd_uuid.values()) if cluster else ()
        present = {name.lower(): name for name in listed if name}
        candidates: dict[str, list[tuple[int, HostName]]] = {}
        for host in self.facts.hosts.values():
            for position, name in enumerate(_possible_bucket_names(host)):
                if name.lower() in present:
                    rank = 0 if position == 0 else 1  # the inventory name, or any other name
                    candidates.setdefault(present[name.lower()], []).append((rank, host.name))
        host_by_bucket: dict[str, HostName] = {}
        for bucket, matches in candidates.items():
            best_rank = min(rank for rank, _ in matches)
            best = {name for rank, name in matches if rank == best_rank}
            if len(best) == 1:
                host_by_bucket[bucket] = best.pop()
        return host_by_bucket

    @cached_property
    def _bucket_by_osd_uuid(self) -> Mapping[str, str]:
        """The bucket of each OSD in the CRUSH map, by the OSD's uuid."""
        cluster = self.facts.cluster
        if cluster is None or "osds" in cluster.failed_queries:
            return {}
        # `osd.host` is the OSD's host bucket. An OSD without one counts only if it is up, and
        # only if the CRUSH map lists any hosts. Its bucket is then NO_HOST.
        has_crush_map = bool(cluster.crush_hosts)
        return {
            osd.uuid: osd.host for osd in cluster.osds if osd.host or (has_crush_map and osd.up)
        }

    @cached_property
    def _running_bucket_counts(self) -> Mapping[HostName, Counter[str]]:
        """For each host, how many of its running OSDs are in each bucket."""
        return {
            host.name: Counter(self._buckets(set(_running_osd_uuids(host))))
            for host in self.facts.hosts.values()
        }

    @cached_property
    def _disk_bucket_counts(self) -> Mapping[HostName, Counter[str]]:
        """For each host, how many of the OSDs on its disks are in each bucket."""
        return {
            host.name: Counter(self._buckets(set(_osd_uuids_on_disks(host))))
            for host in self.facts.hosts.values()
        }

    def _buckets(self, uuids: set[str]) -> Iterator[str]:
        return (
            self._bucket_by_osd_uuid[uuid] for uuid in uuids if uuid in self._bucket_by_osd_uuid
        )

    @cached_property
    def hosts_sharing_a_bucket(self) -> Mapping[HostName, str]:
        """Hosts whose next OSD would be put into another host's bucket.

        Each value is a message that explains the conflict and how to fix it.
        """
        owners = {bucket.lower(): name for bucket, name in self._owners.items()}
        conflicts: dict[HostName, str] = {}
        for host in self.facts.hosts.values():
            if host.name in self.bucket_by_host:
                continue
            osd_buckets = (
                self.buckets_with_osds(host) - {NO_HOST} if host.platform.has_inventory else ()
            )
            current_bucket = min(osd_buckets, default="")
            bucket = current_bucket or self.bucket_name(host)
            owner = owners.setdefault(bucket.lower(), host.name)
            if owner != host.name:
                verb = "are" if current_bucket else "would be"
                why = f"its OSDs {verb} in {bucket} of the CRUSH map"
                conflicts[host.name] = (
                    f"{why}, and that is the host {owner}; {_remedy(host, current_bucket)}"
                )
        return conflicts


def _remedy(host: Host, current_bucket: str) -> str:
    if not current_bucket:
        return "give one of the two another name in the inventory"
    name = crush_name(str(host.name))
    return f"`ceph osd crush set osd.N WEIGHT root=default host={name}` gives each another place"


def _possible_bucket_names(host: Host) -> tuple[str, ...]:
    """Return all possible names of the CRUSH bucket of `host`.

    The inventory name comes first, because the orchestrator uses it. The other names, such
    as the short hostname, are for buckets that Ceph or an admin has created.

    In Kubernetes, only the node name is returned, because every tool uses that name.
    """
    if not host.platform.has_inventory:
        return (crush_name(str(host.name)),)
    hostnames = (host.hostname.split(".")[0], crush_name(host.fqdn), crush_name(host.hostname))
    return tuple(
        name for name in (crush_name(str(host.name)), _short_name(host), *hostnames) if name
    )


def _short_name(host: Host) -> str:
    name = str(host.name)
    return crush_name(name) if endpoints.is_address(name) else name.split(".", maxsplit=1)[0]


def _running_osd_uuids(host: Host) -> Iterator[str]:
    return (osd.osd_uuid for osd in host.daemons_of(DaemonType.OSD) if osd.running and osd.osd_uuid)


def _osd_uuids_on_disks(host: Host) -> Iterator[str]:
    yield from (disk.osd.uuid for disk in host.devices if disk.osd)
    yield from (osd.uuid for osd in host.osds_lvm)
