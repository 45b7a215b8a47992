"""Changes a host's files for a take-over from cephadm, or for the way back.

The option `state` selects the step. For the take-over, `pinned` saves the targets of Prometheus,
and `joined` makes the containers read the host's ceph.conf. For the way back, `parted` gives each
container its own ceph.conf again, and `open` authorizes cephadm's SSH key.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_cephadm_host
short_description: Take a host from cephadm, or give it back
version_added: 0.2.0
description:
  - Runs the per-host steps, between the cluster-wide steps of
    M(ceph_orchestrator.ceph.ceph_cephadm). No daemon stops. In check mode nothing is done.
extends_documentation_fragment: [ceph_orchestrator.ceph.changing]
options:
  fsid:
    description: The fsid of the cluster.
    type: str
    required: true
  state:
    description:
      - For a takeover, V(pinned) saves the targets of Prometheus, and V(joined) makes the
        containers read the host's ceph.conf.
      - For the way back, V(parted) gives each container its own ceph.conf and its cephadm service
        again, and V(open) authorizes cephadm's SSH key.
    type: str
    choices: [pinned, joined, parted, open]
    required: true
  mgrs:
    description: Address and port of the metrics of each mgr.
    type: list
    elements: str
    default: []
  active_mgr:
    description: The address of the active mgr.
    type: str
    default: ""
  services:
    description: The cephadm service to which each container belongs.
    type: dict
    default: {}
  user:
    description: The user as whom cephadm logs in.
    type: str
    default: root
  public_key:
    description: The SSH key with which cephadm logs in.
    type: str
    default: ""
attributes:
  diff_mode:
    description: There is no diff.
    support: none
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Take a host from cephadm, or give it back
  ceph_orchestrator.ceph.ceph_cephadm_host:
    fsid: 0a1b2c3d-1111-4222-8333-444455556666
    state: joined
"""

RETURN = r"""
actions:
  description: What was done.
  returned: success
  type: list
  elements: str
  sample: [write /etc/ceph/ceph.conf]
settings:
  description: With O(state=parted), the options that daemons have only from ceph.conf. They may be
    secret.
  returned: success
  type: dict
  sample: {client.rgw.store.a: {rgw_zone: store}}
"""


from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cephadm import hosts, prometheus
from ..module_utils.common import layout, managed_file, records
from ..module_utils.daemon import adoption
from ..module_utils.host import container_confs

if TYPE_CHECKING:
    from collections.abc import Mapping


def _use_host_conf() -> list[str]:
    """Merge the containers' copies of ceph.conf into the host's, and link them to it."""
    if why := next(container_confs.conflicts(), ""):
        raise managed_file.HostError(why)
    if not records.recorded_daemons():  # we manage no daemon here yet, so save the original state
        for file in adoption.original_state_files():
            managed_file.write(file)
    return container_confs.merge_and_link()


def _run_step(params: Mapping[str, Any]) -> list[str]:
    if params["state"] == "pinned":
        return prometheus.freeze_targets(params["mgrs"], params["active_mgr"])
    if params["state"] == "joined":
        return _use_host_conf()
    if params["state"] == "parted":
        # Also write each daemon's service to its `unit.meta`, or cephadm might remove the daemon.
        return [
            *container_confs.split_into_copies(),
            *hosts.write_service_names(params["services"]),
        ]
    # The state is `open`. First undo the state `pinned`.
    return [
        *hosts.authorize_ssh_key(params["user"], params["public_key"]),
        *prometheus.restore_target_discovery(),
    ]


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    params = module.params
    layout.CALLER.fsid = params["fsid"]  # tells `layout` the fsid, which the host's files may lack
    if (conf_fsid := layout.conf_fsid()) not in ("", params["fsid"]):
        raise managed_file.HostError(
            f"{layout.CONF} names the cluster {conf_fsid}, not {params['fsid']}"
        )
    actions = [] if module.check_mode else _run_step(params)
    # `settings` are the options that daemons would lose when cephadm rewrites their config files.
    settings = hosts.options_only_in_conf() if params["state"] == "parted" else {}
    return {"changed": bool(actions), "actions": actions, "settings": settings}


def main() -> None:
    states = ["pinned", "joined", "parted", "open"]
    module = AnsibleModule(
        argument_spec={
            "fsid": {"type": "str", "required": True},
            "state": {"type": "str", "choices": states, "required": True},
            "mgrs": {"type": "list", "elements": "str", "default": []},
            "active_mgr": {"type": "str", "default": ""},
            "services": {"type": "dict", "default": {}},
            "user": {"type": "str", "default": "root"},
            "public_key": {"type": "str", "default": "", "no_log": False},
        },
        supports_check_mode=True,
    )
    managed_file.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
