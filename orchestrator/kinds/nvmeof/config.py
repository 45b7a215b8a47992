"""Builds the text of nvmeof.conf for one gateway. The defaults are the same as in Rook."""

from orchestrator.kinds.nvmeof.spec import NvmeofGatewaySpec

Sections = dict[str, dict[str, object]]

_DEFAULTS: Sections = {
    "gateway": {
        "addr": "@@POD_IP@@",  # the pod fills this in when it starts
        "enable_auth": False,
        "enable_monitor_client": True,
        "enable_spdk_discovery_controller": False,
        "encryption_key": "/etc/ceph/encryption.key",
        "max_gws_in_grp": 16,
        "max_ns_to_change_lb_grp": 8,
        "rebalance_period_sec": 7,
        "state_update_interval_sec": 5,
        "state_update_notify": True,
        "state_update_timeout_in_msec": 2000,
        "verify_listener_ip": False,
    },
    "discovery": {"addr": "0.0.0.0"},  # noqa: S104 - every address of the pod
    "ceph": {"config_file": "/etc/ceph/ceph.conf", "id": "admin"},
    "mtls": {
        "client_cert": "./client.crt",
        "client_key": "./client.key",
        "server_cert": "./server.crt",
        "server_key": "./server.key",
    },
    "spdk": {
        "bdevs_per_cluster": 32,
        "mem_size": 4096,
        "rpc_socket": "/var/tmp/spdk.sock",  # noqa: S108 - in the container
        "tgt_path": "/usr/local/bin/nvmf_tgt",
        "timeout": 60.0,
    },
}


def _line(name: str, value: object) -> str:
    """Return one line for Python's configparser. `%` is doubled to prevent interpolation."""
    return f"{name} = {str(value).replace('%', '%%')}\n"


def text(gateway: str, spec: NvmeofGatewaySpec) -> str:
    from_spec: Sections = {
        "gateway": {"name": gateway, "group": spec.group, "port": spec.ports.gateway_port},
        "discovery": {"port": spec.ports.discovery_port},
        "ceph": {"pool": spec.pool},
        "monitor": {"port": spec.ports.monitor_port},
    }
    merged: Sections = {}
    for layer in (_DEFAULTS, from_spec, spec.nvmeof_config):
        for section, options in layer.items():
            # The gateway treats option names as case-insensitive, and refuses duplicate names.
            merged.setdefault(section, {}).update({key.lower(): options[key] for key in options})
    section_texts = []
    for section, values in sorted(merged.items()):
        lines = (_line(name, values[name]) for name in sorted(values))
        section_texts.append(f"[{section}]\n" + "".join(lines))
    return "\n".join(section_texts)
