"""Describes haproxy, and `drain`, which takes an RGW out of haproxy before the RGW stops."""

import json

from orchestrator.addons import wanted
from orchestrator.addons.virtual_addresses.address import CONFINED_SETTING, Address, is_confined
from orchestrator.addons.virtual_addresses.ports import Ports
from orchestrator.addons.wanted import Addon
from orchestrator.kinds.object_stores.rgw import options
from orchestrator.model import certificates
from orchestrator.model.daemons import supervisor
from orchestrator.model.facts import Host


def runtime_dir(address: Address) -> str:
    return f"/run/ceph-haproxy-{address.child.key.name}"


def _socket(address: Address) -> str:
    return f"{runtime_dir(address)}/socket"


def proxy(address: Address, all_ports: Ports, host: Host) -> Addon:
    name = f"haproxy.{address.service}"
    ports = all_ports.of_haproxy
    spec = address.child.spec
    conf = f"{wanted.folder(name)}/haproxy.cfg"
    pem = f"{wanted.folder(name)}/certificate.pem"
    secret_keys = dict.fromkeys(certificates.secret_keys(all_ports.secret, address.facts))
    tls_pairs = (setting.partition("=") for setting in options.tls_settings(spec).split())
    tls = {key: value for key, _, value in tls_pairs}
    text = wanted.render(
        "haproxy.cfg",
        port=ports["port"],
        secure_port=ports["secure_port"],
        address=address.ip,
        own=address.haproxy_addresses[host.name],
        peers={ip: all_ports.by_host[peer] for peer, ip in address.rgw_addresses.items()},
        socket=_socket(address),
        certificate=pem,
        lowest_tls="TLSv1.3" if "no_tlsv1_2" in tls.get("ssl_options", "") else "TLSv1.2",
        ciphers=tls.get("ssl_ciphers"),
        suites=tls.get("ssl_ciphersuites"),
    )
    service = (
        "Type=notify",
        "KillMode=mixed",
        "SuccessExitStatus=143",
        f"RuntimeDirectory={runtime_dir(address).removeprefix('/run/')}",
        "ExecReload=/bin/kill -USR2 $MAINPID",
    )
    command = ("/usr/sbin/haproxy", "-Ws", "-f", conf)
    confined = is_confined(host, name)
    return Addon(
        name=name,
        host=host,
        reason=f"it spreads the requests to {address.ip} over the RGWs",
        shown_settings={
            "address": address.ip,
            **ports,
            **all_ports.shown,
            **(CONFINED_SETTING if confined else {}),
        },
        packages=("haproxy",),
        unit=wanted.render(
            "unit",
            about=f"haproxy for {address.service}",
            command=command,
            service=service,
            confined=confined,
        ),
        files={conf: text},
        # The plan describes the certificate if it differs from the one that haproxy serves.
        secret_changes_text=certificates.describe_if_new(
            all_ports.secret if ports["secure_port"] else "",
            host.served_certificates.get(name, ""),
            address.facts,
        ),
        # The host builds this file from the values of these keys of the Secret.
        given_files={pem: tuple(secret_keys)} if ports["secure_port"] else {},
        check=("/usr/sbin/haproxy", "-c", "-f", conf),
        probe=f"http://{wanted.endpoint(address.haproxy_addresses[host.name], ports['port'])}/",
        ports=[port for port in (ports["port"], ports["secure_port"]) if port],
        peers=address.rgw_addresses,
    )


def drain(address: Address, ports: Ports, host: Host, gateway_unit: str) -> Addon:
    """Return the add-on that takes the host's RGW out of haproxy before each stop.

    systemd's ordering of units triggers it, so it also covers a restart by hand.
    """
    name = f"drain.{address.service}"
    folder = wanted.folder(name)
    drain_settings = {
        "socket": _socket(address),
        "own": address.rgw_addresses[host.name],
        "peers": list(address.haproxy_addresses.values()),
        "ports": [port for port in ports.by_host[host.name] if port],
    }
    proxy_unit = supervisor.addon_unit(f"haproxy.{address.service}")
    return Addon(
        name=name,
        host=host,
        reason="it takes the RGW out of haproxy before each stop",
        unit=wanted.render("drain", gateway=gateway_unit, proxy=proxy_unit, folder=folder),
        files={
            f"{folder}/drain.py": wanted.source("drain.py"),
            f"{folder}/drain.json": json.dumps(drain_settings),
        },
        peers=address.rgw_addresses,
    )
