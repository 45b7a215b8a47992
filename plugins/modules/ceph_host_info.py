"""Gathers facts about a host for planning.

If the host's mon is the leader, facts about the whole cluster are added.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_host_info
short_description: Gather facts about a Ceph host and, on the leading mon's host, the cluster
version_added: 0.1.0
author: The ceph-orchestrator authors (@ceph-orchestrator)
description:
  - Gathers all facts about a host in one call. It changes nothing.
  - Finds Ceph's daemons by their data directories, their state files and their systemd units.
  - Lists every block device with its stable name and its BlueStore label.
  - Also describes the cluster if the host's mon is the leader of a quorum. With O(speaks), a peon
    mon is enough.
  - Devices, the resolver and the cluster may hang, so each has a time limit. If it is exceeded, the
    result has an error.
  - The result never has keys. Secret values of options are shown as digests.
extends_documentation_fragment: [ceph_orchestrator.ceph.reading]
options:
  timeout:
    description:
      - Seconds that Ansible waits for the result. After that the host counts as unreachable. With
        O(package_query) it waits half an hour longer. V(0) means no limit.
    type: int
    default: 120
  device_timeout:
    description: Seconds that reading one device may take.
    type: float
    default: 5.0
  cluster_timeout:
    description:
      - Seconds for connecting to the cluster. The same limit applies again to all queries together.
    type: float
    default: 10.0
  digests:
    description:
      - Digests of secrets by name and key, from the filter
        P(ceph_orchestrator.ceph.digests#filter). They are returned unchanged. If an option's value
        is one of these secrets, only its digest is shown.
    type: dict
    default: {}
  certificates:
    description: The result of P(ceph_orchestrator.ceph.certificates#filter). It is only returned.
    type: dict
    default: {}
  secret_facts:
    description:
      - The facts of P(ceph_orchestrator.ceph.secrets#lookup), in place of O(digests) and
        O(certificates). They also say which Secrets cannot be read.
    type: dict
    default: {}
    version_added: 0.2.0
  restarting_osds:
    description:
      - OSDs that need a restart. They are checked in this order until one may stop. Other OSDs of
        the same failure domain are added, as long as all placement groups would stay active.
    type: list
    elements: int
    default: []
  restarting_at_once:
    description: The highest number of OSDs that may be restarted together.
    type: int
    default: 20
  grown_osds:
    description: Whether to list OSDs that are larger than their CRUSH weight says.
    type: bool
    default: false
  thorough:
    description: Whether to read all objects. By default, each run reads only a sample of long
      lists, such as S3 users.
    type: bool
    default: false
  question:
    description:
      - A what-if query about data placement. It has one of the keys C(lose), C(each) and C(edits).
      - C(lose) names OSDs and CRUSH buckets that fail together. C(each) names bucket types, such as
        C(host), and simulates the failure of each single bucket. With C(each), the key C(healings)
        limits for how many buckets of each type the recovery is simulated. With C(only_overfull),
        those are skipped whose recovery cannot fill an OSD up to C(backfillfull_ratio). The key
        C(groups) lists, by type and name, the items that fail together in place of one bucket.
      - C(edits) lists changes of the maps. Edits with the same C(key) are evaluated together. If
        they are C(forced), the results include them even if they are harmful.
      - The key C(ratios) may override C(backfillfull_ratio) and C(full_ratio).
      - An edit of an C(osd) has C(weight), C(reweight), C(device_class) or C(location). A new OSD
        has a C(size) in bytes, and needs no id. An edit of a C(bucket) has C(location). An edit of
        a C(pool) has C(copies), C(pg_num) or C(rule), and C(steps) if the rule is new.
      - With the key C(details) instead, the result has the facts that only an audit needs.
    type: dict
    default: {}
  runtime:
    description:
      - Whether to report the programs and the version of the packages or of the image. By default,
        the host's current runtime decides.
      - With V(podman) or V(docker), the containers of cephadm and ceph-ansible count as daemons,
        not as another cluster.
    type: str
    choices: [packages, podman, docker]
  speaks:
    description:
      - Whether to describe the cluster even if the host's mon is a peon. This helps if the leader's
        host is unreachable or is not in the inventory.
    type: bool
    default: false
  package_query:
    description:
      - With the keys C(names) and C(release), the repositories are asked for the versions of these
        packages. That takes seconds, and writes a cache. The key C(others) names packages that are
        not a part of Ceph. With C(resolve), such as V(20), the installation of each version with
        that prefix is tried in a dry run.
    type: dict
    default: {}
  package_repository:
    description: A further repository to ask, as for M(ceph_orchestrator.ceph.ceph_packages).
    type: raw
requirements:
  - python3-rados, on hosts of mons
"""

EXAMPLES = r"""
- name: Gather facts about the host
  ceph_orchestrator.ceph.ceph_host_info:
  register: looked

- name: Show who leads
  ansible.builtin.debug:
    msg: "{{ looked.cluster.quorum_names }}"
  when: looked.cluster is not none
"""

RETURN = r"""
host:
  description: Facts about the host itself.
  returned: always
  type: dict
  contains:
    hostname:
      description: The host name in the kernel.
      type: str
      sample: ceph-1
    fqdn:
      description: The full name. It is the same as I(hostname) if the resolver does not answer.
      type: str
      sample: ceph-1.example.com
    addresses:
      description: Addresses with prefix, without loopback and link-local ones.
      type: list
      elements: str
      sample: [10.1.2.3/24, 10.1.2.9/24]
    moving_addresses:
      description:
        - Those of I(addresses) that may move to another host or disappear, such as secondary,
          temporary and deprecated ones.
      type: list
      elements: str
      sample: [10.1.2.9/24]
    reached_at:
      description:
        - The address to which Ansible connected. Without a network connection it is the address of
          the default route. It is empty if neither is known.
      type: str
      sample: 10.1.2.3
    boot_ticks:
      description: When the first process started, in clock ticks after the kernel.
      type: str
      sample: "12"
    wants_reboot:
      description: Whether C(/run/reboot-required) exists, or a kernel was installed since the boot.
      type: bool
      sample: false
    boot_id:
      description: The kernel's id of this boot. It changes with every reboot.
      type: str
      sample: 7f1c2b1e-5f0e-4a53-9c3b-0d8f2f5f6a11
    ceph_version:
      description: The installed release, or an empty string if Ceph is not fully installed.
      type: str
      sample: 20.2.4
    containers:
      description:
        - Empty, unless O(runtime) names an engine or the host has had an image from
          M(ceph_orchestrator.ceph.ceph_image).
        - C(engine) runs the containers that exist. C(has_podman) says whether podman is installed.
        - C(image) is the host's image, and C(in_use) says whether new daemons run from it.
          C(pulled) is an image that was pulled but is not used yet, and C(unused) lists former
          images. C(has_commands) says whether Ceph's commands are set up on the host.
        - C(services) has cephadm's service of each container. C(made_here) are those with our
          script, and C(others) has the units and states of those that are left alone.
        - For a takeover from cephadm, C(own_confs) says whether containers have their own
          ceph.conf, C(blockers) lists the blockers, and C(scraped_mgrs) lists the mgrs that
          cephadm's Prometheus scrapes.
      type: dict
      sample: {}
    packages:
      description:
        - C(manager) is V(apt), V(dnf) or empty. C(ours) says whether the role C(packages) has
          installed here. C(unfinished) is the version whose installation has begun and not ended.
        - C(offers) is the answer to O(package_query), or null. Its C(missing) has those of
          C(others) that are neither installed nor offered.
      type: dict
      sample:
        manager: apt
        ours: true
        unfinished: ""
        offers:
          versions: {20.2.4: {ceph-mon: 20.2.4-1}}
          others: {nfs-ganesha: 6.5-5}
          installed: {ceph-mon: 18.2.7-1}
          error: ""
    binaries:
      description: Ceph's programs that are installed.
      type: list
      elements: str
      sample: [ceph, ceph-mon, ceph-mgr, ceph-osd, ceph-volume]
    conf:
      description:
        - The content of /etc/ceph/ceph.conf.
        - C(crush_location) is empty if the file does not have it, and null if the file cannot be
          read.
        - C(ours) says how much of the file the roles wrote, V(all), some V(lines) or V(nothing).
        - C(sections) has all options of the file. A secret is shown as its digest.
      type: dict
      sample:
        crush_location: root=default host=ceph-1
        fsid: 0a1b2c3d-1111-4222-8333-444455556666
        mon_host: "[v2:10.1.2.3:3300,v1:10.1.2.3:6789]"
        ours: lines
        present: true
        sections: {osd: {crush_location: root=default host=ceph-1}}
    conf_mark:
      description:
        - Identifies a shared /etc/ceph/ceph.conf. Hosts with the same value share one file, as over
          NFS.
        - It is V(proxmox) if the file is in /etc/pve, and empty on the host's own root file system.
      type: str
      sample: nfs4:131075
    running_options:
      description:
        - For each running daemon, the options that it takes neither from the mons nor from the
          defaults. C(source) is V(file), V(cmdline), V(env) or V(override).
      type: dict
      sample: {osd.0: {osd_max_scrubs: {value: "2", source: file}}}
    adoption:
      description:
        - C(recorded) says whether the host has a copy of ceph.conf from before an adoption.
          C(moved) has the options that were removed from the file since then.
        - C(dependent_osds) cannot start without the roles' drop-in. C(start_commands) lists other
          drop-ins of OSDs with an ExecStartPre, and C(other_units) services such as NFS.
      type: dict
      sample: {recorded: false, moved: {}, dependent_osds: [], other_units: [], start_commands: []}
    mgr_modules:
      description: The mgr modules that are installed.
      type: list
      elements: str
      sample: [balancer, dashboard, prometheus]
    secrets:
      description: The digests from O(digests).
      type: dict
      sample:
        rook-ceph-dashboard-password:
          password: sha256:f52fbd32b2b3b86ff88ef6c490628285f482af15ddcb29541f94bcf526a3f6c7
    certificates:
      description: The value of O(certificates).
      type: dict
      sample: {}
    served_certificates:
      description: The certificate of each RGW and haproxy with HTTPS, as PEM, by their names.
      type: dict
      sample: {}
    unreadable_secrets:
      description: The Secrets that cannot be used, each with the cause, from O(secret_facts).
      type: dict
      sample: {}
    smartctl:
      description: Whether that program is installed.
      type: bool
      sample: true
    system:
      description:
        - C(needrestart) says whether that program is installed.
        - C(selinux) says whether SELinux enforces, and C(limits_haproxy) whether its boolean
          C(haproxy_connect_any) is off then.
        - C(ignored_groups) has the uuids of the OSDs in each volume group that LVM's devices file
          hides.
      type: dict
      sample: {needrestart: true, selinux: false, limits_haproxy: false, ignored_groups: {}}
    interfaces:
      description: The name of the interface of each address.
      type: dict
      sample: {10.1.2.3/24: eth0}
    addons:
      description: What M(ceph_orchestrator.ceph.ceph_addon) has set up, with the state of each.
      type: list
      elements: dict
      sample: []
    admin_keyring:
      description: Whether the host has the keyring of client.admin.
      type: bool
      sample: true
    put_aside:
      description:
        - Removed daemons whose data directory was renamed instead of deleted. C(fsid) is their
          cluster. It is empty if the folder's name does not contain it.
      type: list
      elements: dict
      sample:
        - {type: mon, id: d, fsid: 0a1b2c3d-1111-4222-8333-444455556666}
    recovering:
      description: Whether an unfinished recovery has created its first mon on this host.
      type: bool
      sample: false
    shutdown:
      description: Who has shut the cluster down and when, if that holds this host's daemons.
      type: str
      sample: ""
    crash_dumps:
      description: The number of crash reports, whether the cluster has received them or not.
      type: int
      sample: 0
    memory_bytes:
      description: Memory of the machine.
      type: int
      sample: 25769803776
    processors:
      description: How many logical processors it has.
      type: int
      sample: 16
    daemons:
      description:
        - Every mon, mgr and OSD that has a data directory, a state file or a systemd unit.
        - C(active) is systemd's state, or C(unknown) if systemd does not answer.
        - C(record) is the hash of the description with which the daemon was last set up. C(drifted)
          lists files that are missing or have changed since then.
        - C(version) is the version that the process runs. It is empty if that does not answer.
        - A container has its C(unit) and C(image), and in C(outdated) why it needs a new start.
        - C(cannot_start) says why a running daemon could not start again, or that it is masked.
        - Mons also have C(mon_state), C(monmap) and C(monmap_epoch), from the running mon or else
          from its store. The epoch is 0 if the mon was never in a quorum, and -1 if it is unknown.
        - C(running_seconds) says how long a mon's process has run, and C(monmap_age) how many
          seconds ago the map changed. Both are -1 if unknown.
        - An OSD's C(changed_at) is the Unix time at which the roles last changed its unit, or null.
        - C(uptime) and C(memory_bytes) are the age in seconds and the size of any daemon's process.
        - C(unreached) lists members to which a running mon without a quorum cannot connect.
        - OSDs also have C(key_digest), the digest of their key. It shows whether the key has
          changed. C(grown) says that a device has grown since the OSD started, and C(growth_error)
          why the OSD could not be expanded at that start.
        - MDS, gateways, NFS servers and mirror daemons have C(running_seconds) too. C(not_serving)
          says why a running daemon does not serve, and C(stuck) says that waiting will not help.
        - C(problem) says why neither a mon nor its store could be read. C(store) is then C(refused)
          if the store can be repaired, C(broken) if it cannot, and otherwise empty.
      type: list
      elements: dict
      sample:
        - type: mon
          id: a
          data: true
          keyring: true
          active: active
          enabled: true
          record: 5f1d0c2a
          described: {memory_limit: 2 GiB}
          drifted: []
          fsid: 0a1b2c3d-1111-4222-8333-444455556666
          osd_uuid: ""
          version: 20.2.4
          mon_state: leader
          monmap_epoch: 2
          monmap: [{name: a, addr: 10.1.2.3, addrs: ["v2:10.1.2.3:3300/0"]}]
          running_seconds: 86400.5
          uptime: 86400.5
          memory_bytes: 412090368
          unit: ""
          image: ""
          outdated: ""
          cannot_start: ""
          monmap_age: 86412.8
          unreached: []
          problem: ""
          store: ""
        - type: osd
          id: "0"
          data: true
          keyring: true
          active: active
          enabled: true
          record: 77aa01b3
          described: {}
          version: 20.2.4
          drifted: ["/etc/systemd/system/ceph-osd@0.service.d/orchestrator.conf: missing"]
          fsid: 0a1b2c3d-1111-4222-8333-444455556666
          osd_uuid: 11111111-0000-4000-8000-000000000001
    other_clusters:
      description:
        - Clusters with daemons on this host that Ceph's packaged units don't run. C(keeper) is
          C(cephadm), C(ceph-ansible) (in containers) or C(Rook). For a packaged cluster with
          another name than C(ceph) it is C(another name).
        - C(fsid) is empty if it is unknown.
      type: list
      elements: dict
      sample:
        - fsid: 9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff
          keeper: cephadm
          path: /var/lib/ceph/9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff
          daemons: [mon.ceph-1, osd.3]
          running: true
    mon_ports:
      description:
        - Programs that listen on the mons' ports, if no packaged mon runs here.
        - C(program) is empty if it is unknown.
      type: list
      elements: dict
      sample: [{address: 10.1.2.3, port: 3300, program: ceph-mon}]
    held_ports:
      description:
        - All TCP ports on which something listens. An empty C(address) stands for all addresses.
        - C(program) and C(daemon) name the owner, if it is known and if it is a daemon of Ceph.
        - With C(listens=false), a gateway or an NFS server takes the port at its next start.
      type: list
      elements: dict
      sample: [{port: 80, address: "", program: radosgw, daemon: rgw.objects.a, listens: true}]
    firewalls:
      description: Which of V(firewalld) and V(ufw) are turned on.
      type: list
      elements: str
      sample: [firewalld]
    closed_ports:
      description:
        - The ranges of TCP ports that firewalld closes in at least one active zone, or that ufw
          does not open for everybody.
      type: list
      elements: str
      sample: [1-3299/tcp, 3301-65535/tcp]
    devices:
      description:
        - Every block device except RAM disks.
        - C(osd) is its BlueStore label. The id is -1 if the label names no OSD.
        - C(error) says why a device could not be read. Such a device must be left alone.
        - C(by_id) is a name that stays the same after a reboot, or the path if there is none.
        - C(signatures) lists what was found on the device. It is read only if nothing else is known
          about the device. C(filesystem) and C(partition_table) have the first one of each kind.
        - C(udev_partition_scheme) is the type of the table that lists a partition.
        - C(unfinished) means that making an OSD was interrupted there. The module
          M(ceph_orchestrator.ceph.ceph_osd) cleans it up, and makes the OSD again if the device is
          still wanted.
        - If the label is overwritten but a copy of it exists, C(error) names the OSD.
      type: list
      elements: dict
      sample:
        - name: sdb
          path: /dev/sdb
          type: disk
          size: 480103981056
          by_id: /dev/disk/by-id/wwn-0x5000c500a1b2c3d4
          links: [/dev/disk/by-id/wwn-0x5000c500a1b2c3d4, /dev/disk/by-path/pci-0000:00:17.0-ata-2]
          rotational: true
          read_only: false
          removable: false
          model: ST480
          serial: ZA10000A
          vendor: ATA
          wwn: "0x5000c500a1b2c3d4"
          filesystem: ceph_bluestore
          partition_table: ""
          udev_partition_scheme: ""
          signatures: []
          multipath_member: false
          mountpoints: []
          holders: []
          children: []
          parent: ""
          osd:
            id: 0
            uuid: 11111111-0000-4000-8000-000000000001
            fsid: 0a1b2c3d-1111-4222-8333-444455556666
            description: main
          unfinished: false
          error: ""
    osds_lvm:
      description:
        - OSDs of any cluster on logical volumes, according to the volumes' tags. They are read only
          if a volume may belong to an OSD.
        - C(path) is the data volume, and C(devices) are the disks that hold it. C(db) and C(wal)
          are the OSD's other volumes.
      type: list
      elements: dict
      sample:
        - id: 1
          uuid: 11111111-0000-4000-8000-000000000002
          fsid: 0a1b2c3d-1111-4222-8333-444455556666
          path: /dev/ceph-aa11/osd-block-1
          devices: [/dev/sdc]
          device_class: hdd
          encrypted: false
          db: /dev/ceph-bb22/osd-db-1
          db_devices: [/dev/nvme0n1]
          wal: ""
    volumes_error:
      description: Why C(osds_lvm) is unknown. It is empty if the list could be read.
      type: str
      sample: ""
    services:
      description:
        - Services that the host runs beside its daemons. C(crash) is Ceph's service that sends
          crash reports to the cluster, for which it needs its C(keyring). C(logrotate) rotates
          Ceph's logs.
        - C(stays) lists what existed before the service was set up. This is left in place when the
          service is removed.
      type: list
      elements: dict
      sample:
        - name: crash
          installed: true
          active: active
          enabled: true
          unit: ceph-crash.service
          uptime: 3600.0
          keyring: true
          record: 5f1d0c2a
          described: {memory_limit: 2 GiB}
          drifted: []
          stays: [ceph-crash.service]
    keyrings:
      description:
        - Keyrings that the role C(clients) has written for applications. C(keys) has a digest of
          each user's key. It is empty if the file is gone.
      type: list
      elements: dict
      sample:
        - path: /etc/ceph/ceph.client.app.keyring
          keys:
            client.app: sha256:f52fbd32b2b3b86ff88ef6c490628285f482af15ddcb29541f94bcf526a3f6c7
    bucket_files:
      description: The digest of each file that the role C(buckets) has written, by its claim.
      type: dict
      sample:
        shop/photos: sha256:f52fbd32b2b3b86ff88ef6c490628285f482af15ddcb29541f94bcf526a3f6c7
    unfinished:
      description:
        - Interrupted attempts to make an OSD, also on disks that were removed since. The module
          M(ceph_orchestrator.ceph.ceph_osd) completes them or cleans them up, whatever devices it
          gets.
      type: list
      elements: dict
      sample:
        - name: 6c3c9d0e-8f59-4c5e-a2a5-8d6ffb0c2a44
          by_id: /dev/disk/by-id/wwn-0x5000c500a1b2c3d5
          device: /dev/sdd
          size: 480103981056
          fsid: 0a1b2c3d-1111-4222-8333-444455556666
          mode: raw
          uuids: [11111111-0000-4000-8000-000000000003]
    lock:
      description:
        - Who holds the cluster's lock, according to the lock file of this host. The lock ends after
          C(seconds_left) unless it is renewed. It is null if nobody holds the lock.
      type: dict
      sample: {owner: root@admin-1, id: 4f0c1d2e3a4b, seconds_left: 287.4}
    errors:
      description: The facts that could not be gathered, and why.
      type: list
      elements: str
      sample: []
cluster:
  description:
    - Ceph's view of the cluster. It is null unless this host's mon leads a quorum, or follows the
      leader and O(speaks) is set.
    - If a command fails, its section is missing and C(errors) names the command.
    - C(status) and C(versions) are Ceph's own JSON. C(df) is its part C(stats), with the number of
      objects in each pool of the users that has any.
    - C(auth) has users without their keys. OSDs and clients have the digest of their key as
      C(key_digest).
    - C(owned) lists the settings, mutes and users that the roles manage.
    - C(dashboard) describes the dashboard, and is null while that is off. C(password) is the digest
      of the password that the roles set.
    - C(safe_to_destroy) lists OSDs that are down and out and that Ceph no longer needs. It is null
      if no mgr answers.
    - C(stopped_pgs) counts the PGs that serve no client, by the id of their pool. It is null if no
      mgr answers.
    - C(request_states) says for each OSD that is being removed why it must not be destroyed yet,
      and for each host in maintenance whether it lacks noout and whether its OSDs have restarted.
    - C(osd_usage) has the size and the used bytes of each OSD. It is null while all pools are
      nearly empty, and empty if no mgr answers.
    - C(object_stores) has the settings of the users, accounts, buckets and topics that were created
      here, or null for each that Ceph has lost. Keys and passwords appear only as digests.
    - C(grown_osds) lists OSDs that are larger than their CRUSH weight says, both in TiB. It needs
      O(grown_osds), and is null if no mgr answers.
    - C(full_ratios) has the limits at which OSDs count as full. C(required_osd_release) is the
      oldest release that OSDs may have. C(pg_limit) is the value of C(mon_max_pg_per_osd).
    - C(ok_to_stop) has the answers about O(restarting_osds). C(osds) may be stopped together
      with C(osd). C(answered) is false after a timeout, which is no refusal.
  returned: always
  type: dict
  sample:
    fsid: 0a1b2c3d-1111-4222-8333-444455556666
    quorum_names: [a]
    mons: [{name: a, rank: 0, addrs: ["v2:10.1.2.3:3300/0", "v1:10.1.2.3:6789/0"]}]
    status: {health: {status: HEALTH_OK}}
    versions: {mon: {"ceph version 20.2.4 (0123abcd) tentacle (stable)": 1}}
    df:
      total_bytes: 480103981056
      total_used_bytes: 1048576
      total_avail_bytes: 480102932480
      pools: {rbd: 7}
    osds:
      - id: 0
        uuid: 11111111-0000-4000-8000-000000000001
        up: true
        in: true
        host: ceph-1
        device_class: hdd
    crush_hosts: {ceph-1: {rack: r1, root: default}}
    crush_links: {ceph-1: [{root: fast}]}
    osd_flags: {"": [noscrub], ceph-1: [noout]}
    crush_weights: {"0": 0.4366}
    failure_domains: [host]
    crush_rules: [{name: images, root: default, device_class: ssd, failure_domain: host}]
    pools:
      - id: 2
        name: images
        erasure_coded: false
        size: 3
        min_size: 2
        pg_num: 32
        rule: images
        profile: ""
        applications: [rbd]
        max_bytes: 0
        max_objects: 0
        parameters: {pg_autoscale_mode: "on", pg_num: "32"}
        stored: 4096
    filesystems:
      - id: 1
        name: files
        metadata_pool: files-metadata
        data_pools: [files-data0]
        max_mds: 1
        standby_replay: true
        standbys_wanted: 1
        ranks: 1
        active: [files-a]
    intents: {}
    made: {CephObjectStoreUser/objects/alice: 41f484b412b23624}
    object_stores: {names: [zone objects], stores: {objects: {users: {alice: null}}}}
    safe_to_destroy: [7]
    stopped_pgs: {"2": 5}
    mirroring: {}
    cephadm: null
    files: {}
    rados_namespaces: {}
    gateways_with_peers: null
    realms: {}
    request_states: {host/store-a: {objection: "", lacks_noout: false, restarted: false}}
    osd_usage: {"0": {size: 960193626112, used: 412316860416}}
    forecast: {pools: [{name: images, pgs: 32, moved_pgs: 9, moved_bytes: 4096}], harms: {}}
    move: {osds: [3], waiting_pgs: 7, moving_pgs: 2, bytes_left: 4096, due: false}
    grown_osds: [{id: 0, weight: 0.4366, size: 0.8732}]
    full_ratios: {nearfull: 0.85, backfillfull: 0.9, full: 0.95}
    required_osd_release: tentacle
    pg_limit: 250
    mgr:
      available: true
      active: a
      address: 10.1.2.3
      ports: [6800, 6801]
      standbys: [b]
      services: {prometheus: "http://10.1.2.3:9283/"}
    mutes: [{code: OSDMAP_FLAGS, sticky: true}]
    owned: {settings: {mon: {mon_data_avail_warn: "5"}}, secrets: {}, mutes: [OSDMAP_FLAGS]}
    dashboard: {certificate: true, users: [admin], password: ""}
    mgr_modules: {enabled: [prometheus], always_on: [balancer], available: [alerts, prometheus]}
    config: [{section: global, mask: "", name: mon_data_avail_warn, value: "5"}]
    auth: [{entity: mgr.a, caps: {mon: profile mgr}}]
    locks: [{owner: root@admin-1, id: 4f0c1d2e3a4b, seconds_left: 287.4}]
    ok_to_stop:
      - {osd: 27, ok: false, answered: true, osds: [], reason: pg 11.3 would become inactive}
      - {osd: 26, ok: true, answered: true, osds: [26, 28], reason: ""}
    errors: []
"""


import os
import signal
import time
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cephadm import prometheus
from ..module_utils.cluster import locks
from ..module_utils.common import layout
from ..module_utils.daemon import (
    adoption,
    container_facts,
    container_services,
    found_daemons,
    running_options,
    served_certificates,
)
from ..module_utils.disk import devices, lvm_list
from ..module_utils.host import (
    addresses,
    boots,
    bucket_files,
    ceph_install,
    client_keyrings,
    file_paths,
    firewall,
    found_addons,
    held_units,
    listeners,
    other_clusters,
    shared_files,
    system,
)
from ..module_utils.osd import prepare_records
from ..module_utils.packages import installation
from ..module_utils.systemd.supervisor import Programs
from ..module_utils.views import questions

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..module_utils.mon import monmap


_RESOLVER_SECONDS = 1.0
_LVM_SECONDS = 20.0


def observe(
    device_timeout: float,
    cluster_timeout: float,
    secret_digests: Mapping[str, Any] | None = None,
    extra_queries: questions.ExtraQueries = questions.NO_EXTRA_QUERIES,
    *,
    speaks: bool = False,
) -> dict[str, Any]:
    """Gather all facts about the host and its cluster.

    Normally, only the host of the leader mon queries the cluster. With `speaks=True`, any host
    whose mon is in quorum queries it. `extra_queries` has the OSDs to check with `ok-to-stop`, and
    the switches for other optional queries. `secret_digests` has digests by Secret name and key.

    The function fails only if the host's disks cannot be listed.
    """
    errors: list[str] = []
    daemons, mon_views = found_daemons.collect(errors)
    listening = listeners.held_ports()
    found_daemons.fill_serving(daemons, listening)
    held_ports = (*listening, *found_daemons.reserved_ports(daemons, listening))
    disks = devices.collect(device_timeout, errors)
    unfinished = _find_unfinished_osds(disks)
    conf = ceph_install.conf_facts(errors)
    labels = [device.osd for device in disks if device.osd]
    found_daemons.fill_osd_uuids(daemons, labels, conf["fsid"])
    lvm_osds, lvm_errors = _lvm_osds(disks)
    errors += lvm_errors
    machine = _machine_facts(errors)
    are_lvm_osds_unknown = (
        bool(lvm_errors) and not lvm_osds and "ceph-volume" in machine["binaries"]
    )
    host = {
        **machine,
        "secrets": secret_digests or {},
        "certificates": {},
        "unreadable_secrets": {},
        "served_certificates": served_certificates.collect(daemons, listening),
        "conf": conf,
        "conf_mark": shared_files.shared_file_id(ceph_install.CONF),
        "running_options": running_options.collect(
            f"{daemon.type}.{daemon.id}" for daemon in daemons if daemon.active == "active"
        ),
        "adoption": adoption.facts(errors),
        "daemons": [daemon.result() for daemon in daemons],
        "other_clusters": other_clusters.collect(errors),
        "mon_ports": [] if _has_active_mon(daemons) else listeners.collect(),
        "held_ports": [port.result() for port in held_ports],
        "system": system.collect(disks, errors),
        "firewalls": firewall.running_firewalls(),
        "closed_ports": firewall.closed_ranges(errors),
        "devices": [device.result() for device in disks],
        "osds_lvm": [osd.result() for osd in lvm_osds],
        "volumes_error": "; ".join(lvm_errors) if are_lvm_osds_unknown else "",
        "unfinished": unfinished,
        "services": container_services.facts(errors),
        "addons": found_addons.collect(errors),
        "keyrings": client_keyrings.collect(),
        "bucket_files": bucket_files.collect(),
        "lock": locks.describe_host_lock(time.time()),
        "errors": errors,
    }
    reporting_mons = {
        name: view for name, view in mon_views.items() if view.leads or (speaks and view.follows)
    }
    return {
        "host": host,
        "cluster": _cluster(reporting_mons, cluster_timeout, secret_digests or {}, extra_queries),
    }


def _has_active_mon(daemons: Sequence[found_daemons.Daemon]) -> bool:
    return any(daemon.type == "mon" and daemon.active == "active" for daemon in daemons)


def _find_unfinished_osds(disks: Sequence[devices.Device]) -> list[dict[str, Any]]:
    """List interrupted OSD preparations, and mark the affected disks as unfinished.

    Such a disk has a BlueStore label (`disk.osd`) with a preparation's uuid, but no OSD id (< 0).
    """
    records = [record.result() for record in prepare_records.all_records()]
    unfinished_uuids = {uuid for record in records for uuid in record["uuids"]}
    for disk in disks:
        disk.unfinished = bool(
            disk.osd and disk.osd["id"] < 0 and disk.osd["uuid"] in unfinished_uuids
        )
    return records


def _lvm_osds(disks: Sequence[devices.Device]) -> tuple[list[lvm_list.LvmOsd], list[str]]:
    """Return the OSDs on logical volumes, and any errors from listing them.

    The list comes from ceph-volume, which is slow. So ceph-volume runs only if the host has
    LVM devices that might hold an OSD.
    """
    errors: list[str] = []
    osds = lvm_list.list_osds(_LVM_SECONDS, errors) if lvm_list.may_hold_osds(disks) else []
    return osds, errors


def _machine_facts(errors: list[str]) -> dict[str, Any]:
    hostname, fqdn = addresses.hostname_and_fqdn(_RESOLVER_SECONDS)
    host_addresses = addresses.collect()
    packages = installation.facts()
    programs = container_facts.programs()
    return {
        "hostname": hostname,
        "fqdn": fqdn,
        "addresses": sorted({address.text for address in host_addresses}),
        "moving_addresses": sorted({address.text for address in host_addresses if address.moves}),
        "interfaces": addresses.interface_names(host_addresses),
        "reached_at": addresses.connection_address(host_addresses),
        "boot_id": addresses.boot_id(),
        "boot_ticks": boots.pid1_start_ticks(),
        "wants_reboot": boots.wants_reboot(),
        "ceph_version": "" if packages["unfinished"] else programs.version(errors),
        "packages": packages,
        "containers": {**container_facts.collect(), **prometheus.facts()},
        "binaries": ceph_install.programs(programs),
        "smartctl": bool(Programs().path_of("smartctl")),
        "mgr_modules": programs.mgr_modules(),
        "admin_keyring": ceph_install.ADMIN_KEYRING.is_file(),
        "put_aside": found_daemons.removed_with_kept_data(),
        "recovering": file_paths.RECOVERY.exists(),
        "shutdown": str(held_units.read().get("note", "")),
        "crash_dumps": len(file_paths.crash_dumps()),
        "memory_bytes": os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE"),
        "processors": os.cpu_count() or 0,
    }


def _cluster(
    views: dict[str, monmap.MonView],
    timeout: float,
    secret_digests: Mapping[str, Any],
    extra_queries: questions.ExtraQueries,
) -> dict[str, Any] | None:
    """Query the cluster through the first mon in `views`, which has each mon's own status by id."""
    if not views:
        return None
    from ..module_utils.views import cluster_view  # noqa: PLC0415 - imported only where needed

    mon_id, view = next(iter(views.items()))
    secrets = {digest for keys in secret_digests.values() for digest in keys.values()}
    return cluster_view.collect(view, timeout, _keyrings(mon_id), secrets, extra_queries)


def _keyrings(mon_id: str) -> list[tuple[str, str]]:
    """List the (user, keyring path) pairs to try when connecting to the cluster.

    client.admin comes first. The mon's own keyring is the fallback.
    """
    keyring_by_user = {
        "client.admin": ceph_install.ADMIN_KEYRING,
        "mon.": found_daemons.data_dir("mon", mon_id) / "keyring",
    }
    return [(name, str(keyring)) for name, keyring in keyring_by_user.items() if keyring.is_file()]


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "timeout": {"type": "int", "default": 120},
            "device_timeout": {"type": "float", "default": 5.0},
            "cluster_timeout": {"type": "float", "default": 10.0},
            "digests": {"type": "dict", "default": {}},
            "certificates": {"type": "dict", "default": {}},
            "secret_facts": {"type": "dict", "default": {}, "no_log": False},
            "restarting_osds": {"type": "list", "elements": "int", "default": []},
            "restarting_at_once": {"type": "int", "default": 20},
            "grown_osds": {"type": "bool", "default": False},
            "thorough": {"type": "bool", "default": False},
            "question": {"type": "dict", "default": {}},
            "package_query": {"type": "dict", "default": {}},
            "package_repository": {"type": "raw"},
            "runtime": {"type": "str", "choices": ["packages", "podman", "docker"]},
            "speaks": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    params = module.params
    layout.CALLER.runtime = params["runtime"] or ""
    extra_queries = questions.ExtraQueries(
        params["restarting_osds"],
        params["restarting_at_once"],
        grown=params["grown_osds"],
        thorough=params["thorough"],
        question=params["question"],
    )
    query = params["package_query"]
    available_packages = (
        installation.available_versions(query, params["package_repository"]) if query else None
    )
    # End this process after the timeout, because the caller has stopped waiting by then. Otherwise
    # each fact gathering would leave one more hanging process on the host.
    signal.alarm(max(0, params["timeout"]))
    try:
        facts = observe(
            params["device_timeout"],
            params["cluster_timeout"],
            params["secret_facts"].get("secrets", params["digests"]),
            extra_queries,
            speaks=params["speaks"],
        )
    except devices.DeviceError as error:
        module.fail_json(msg=f"The disks of this host cannot be listed: {error}")
    finally:
        signal.alarm(0)
    facts["host"] |= {"certificates": params["certificates"], **params["secret_facts"]}
    if available_packages:
        facts["host"]["packages"]["offers"] = available_packages
    module.exit_json(changed=False, **facts)


if __name__ == "__main__":
    main()
