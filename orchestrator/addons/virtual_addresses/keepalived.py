"""Describes keepalived, which moves a virtual IP among hosts."""

from orchestrator.addons import wanted
from orchestrator.addons.virtual_addresses.address import CONFINED_SETTING, Address, is_confined
from orchestrator.addons.virtual_addresses.ports import Ports
from orchestrator.addons.wanted import Addon
from orchestrator.model.facts import Host

_NFS_TIMEOUT = 8
"""How many seconds the address waits for a restarting NFS server. A crashed one takes longer."""
_UNICAST_SETTING = {"VRRP from": "peers"}
"""The entry for `shown_settings` by which a later run recognizes a setup with unicast."""
_SCRIPTS = "/usr/libexec/keepalived/ceph-orchestrator"
"""Under Red Hat's SELinux policy, only a script in keepalived's folder may restart a server."""


def _uses_multicast(host: Host, name: str) -> bool:
    """Return whether an earlier release configured keepalived for multicast, without a peer.

    We leave that as it is while there is only one host: the change to unicast would drop the
    address for some seconds, and restart the NFS server.
    """
    return any(
        addon.name == name
        and len(addon.peers) == 1
        and _UNICAST_SETTING.keys() - addon.hashed_settings.keys()
        for addon in host.addons
    )


def addon(address: Address, ports: Ports, host: Host, watched_unit: str, runtime_dir: str) -> Addon:
    name = f"keepalived.{address.service}"
    cidr = address.host_cidr(host)
    conf = f"{wanted.folder(name)}/keepalived.conf"
    runtime_name = f"ceph-{name}"
    reason = f"one host of {address.service} has the address {address.ip}"
    files: dict[str, str] = {}
    confined = is_confined(host, name)
    # Only for NFS: keepalived runs `follow` to make the server active, or let it stand by.
    follow = probe = ""
    multicast = len(address.keepalived_addresses) == 1 and _uses_multicast(host, name)
    if not address.is_store:
        reason += "; the servers then restart, and all but one stand by"
        text = wanted.render(
            "follow.sh", unit=watched_unit, run=runtime_name, cluster=address.child.key.name
        )
        script = f"{_SCRIPTS}/{name}" if confined else f"{wanted.folder(name)}/follow.sh"
        files[script] = f"#!/usr/bin/bash\n{text}" if confined else text
        follow = script if confined else f"/usr/bin/bash {script}"
        probe = f"nfs://{wanted.endpoint(address.ip, ports.of_nfs)}"
    files[conf] = wanted.render(
        "keepalived.conf",
        follow=follow,
        address=address.ip,
        prefix=cidr.partition("/")[2],
        interface=host.interfaces[cidr],
        router=address.router_id,
        own=address.keepalived_addresses[host.name],
        peers=address.keepalived_addresses,
        multicast=multicast,
        # keepalived gives up the address after this many checks have not found this folder.
        sign=runtime_dir,
        failed_checks=3 if address.is_store else _NFS_TIMEOUT,
    )
    unit = wanted.render(
        "unit",
        about=f"the address of {address.service}",
        order=(f"After={watched_unit}",),
        confined=confined,
        command=(
            "/usr/sbin/keepalived",
            "--dont-fork",
            "--vrrp",
            f"--use-file={conf}",
            f"--pid=/run/{runtime_name}/main",
            f"--vrrp_pid=/run/{runtime_name}/vrrp",
        ),
        service=(
            f"RuntimeDirectory={runtime_name}",
            "KillMode=mixed",
            "ExecReload=/bin/kill -HUP $MAINPID",
            *([f"ExecStopPost=-/usr/bin/bash {script} standby"] if follow else ()),
        ),
    )
    return Addon(
        name=name,
        host=host,
        reason=reason,
        shown_settings={
            "address": address.ip,
            **({} if multicast else _UNICAST_SETTING),
            **(CONFINED_SETTING if confined else {}),
        },
        packages=("keepalived",),
        unit=unit,
        files=files,
        probe=probe,
        protocol="vrrp",
        peers=address.keepalived_addresses,
    )
