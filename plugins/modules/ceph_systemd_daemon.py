"""Runs Ceph daemons as systemd units.

The Ansible roles describe each daemon independently of systemd. This module adds the systemd
details. A daemon's `place` says where it runs: from packages, or in a container. The option
`record` is the hash of its configuration.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_systemd_daemon
short_description: Run Ceph daemons under systemd
version_added: 0.1.0
extends_documentation_fragment:
  - ceph_orchestrator.ceph.changing
  - ceph_orchestrator.ceph.daemons.described
description:
  - Writes C(ceph.conf), creates the daemons' data, writes a drop-in for Ceph's packaged units,
    enables and starts them, and waits until they run. One task covers all daemons of a host.
  - A running daemon is restarted only if its environment or O(daemons[].restart_on) changes, or for
    O(upgraded). It never restarts because of C(ceph.conf).
  - A gateway or NFS server that runs and has failed to open its port is restarted too.
  - If a gateway, MDS or NFS server fails, the daemons of other stores, filesystems and NFS clusters
    are still processed. Daemons are grouped by the part of their id before the first dot, or else
    before the last dash.
  - Writes a state file for each daemon in C(/var/lib/ceph-orchestrator).
  - An absent daemon is stopped and disabled. Its drop-in, its settings in C(ceph.conf) and its
    state file are removed. O(daemons[].data) says what happens to its data.
options:
  descriptions:
    description: The settings from which each config hash (C(record)) was computed. They are stored
      with the hash, so that later plans can show what has changed.
    type: dict
    default: {}
  fsid:
    description:
      - The fsid of the cluster to which absent daemons must belong. If it is empty, any is
        accepted.
    type: str
    default: ""
  conf:
    description: Settings for C(/etc/ceph/ceph.conf) by section. Other lines of it are not changed.
    type: dict
    default: {}
  conf_defaults:
    description: Settings that are written only if the section does not have them.
    type: dict
    default: {}
  daemons:
    description: The daemons.
    required: true
  enabled:
    description:
      - Whether present daemons start with the host. Mons of a new cluster should do so only after
        they have a quorum. Otherwise mons of a failed creation would start again after a reboot.
    type: bool
    default: true
  renewed:
    description:
      - Daemons to redeploy now, such as C(osd.3). They restart with the runtime that
        M(ceph_orchestrator.ceph.ceph_image) has selected for the host. So they get the host's
        image, or switch between packages and a container.
    type: list
    elements: str
    default: []
  upgraded:
    description:
      - Names of daemons, such as V(mon.a), that restart unless they run the installed version.
    type: list
    elements: str
    default: []
  files:
    description: Files that all these daemons need.
    type: list
    elements: dict
    default: []
    suboptions:
      path:
        description: The file.
        type: path
        required: true
      content:
        description: Its text.
        type: str
        required: true
      mode:
        description: Its mode.
        type: str
        default: "0644"
  secrets:
    description: The contents of O(daemons[].given_files), by name and key.
    type: dict
    default: {}
    version_added: 0.2.0
  wait:
    description:
      - Seconds to wait until all daemons run, and until absent ones have stopped.
      - The time does not count while O(daemons[].before_start) still runs for one of them.
    type: float
    default: 60.0
  serve_wait:
    description:
      - Seconds to wait until each MDS, gateway, NFS server and mirror daemon responds to a check
        for its type. With V(0) the module does not wait for that.
    type: float
    default: 0.0
    version_added: 0.2.0
attributes:
  diff_mode:
    description: Shows files and states that would change, without keys.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Run a mgr
  ceph_orchestrator.ceph.ceph_systemd_daemon:
    conf:
      global: {fsid: 0a1b2c3d-1111-4222-8333-444455556666, mon_host: "[v2:192.0.2.1:3300]"}
    daemons:
      - type: mgr
        id: a
        data_dir: /var/lib/ceph/mgr/ceph-a

- name: Remove a mgr
  ceph_orchestrator.ceph.ceph_systemd_daemon:
    fsid: 0a1b2c3d-1111-4222-8333-444455556666
    daemons:
      - type: mgr
        id: b
        state: absent
        data_dir: /var/lib/ceph/mgr/ceph-b
        data: delete
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: rgw.objects.a, code: Failed, message: this host lacks /etc/ldap}]
actions:
  description: What was done, in order.
  returned: always
  type: list
  elements: str
  sample: ["write /etc/ceph/ceph.conf", "enable ceph-mgr@a.service", "start ceph-mgr@a.service"]
daemons:
  description: The state of the daemons after the run.
  returned: always
  type: list
  elements: dict
  sample: [{name: mgr.a, unit: ceph-mgr@a.service, active: true, restarted: false}]
serving:
  description: Daemons that were seen to serve, with O(serve_wait).
  returned: always
  type: list
  elements: str
  sample: [rgw.objects.a]
waiting:
  description: Daemons that need a restart that is not allowed now.
  returned: always
  type: list
  elements: str
  sample: [osd.27]
"""


import time
from dataclasses import replace
from typing import TYPE_CHECKING, Any, cast

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common import layout, managed_file, program, records
from ..module_utils.common.failure import ANY_ERROR, Failure, report_messages
from ..module_utils.daemon import (
    container_setup,
    conversion,
    daemon_description,
    daemon_setup,
    daemon_upgrade,
    removal,
    secret_files,
    serving_setup,
)
from ..module_utils.shared import daemon_types

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence

    from ..module_utils.shared.removal_arguments import DaemonRemoval

_RESULT_LIST_KEYS = ("actions", "daemons", "serving", "waiting", "diff")
_TYPES_GROUPED_BY_RESOURCE = ("mds", "nfs", "rgw")
_STEP_OPTIONS = {
    "argv": {"type": "list", "elements": "str", "required": True},
    "creates": {"type": "path", "required": True},
    "staging": {"type": "path", "default": ""},
}
_FILE = {
    "path": {"type": "path", "required": True},
    "content": {"type": "str", "required": True},
    "mode": {"type": "str", "default": "0644"},
}
_DAEMON: dict[str, dict[str, Any]] = {
    "type": {"type": "str", "choices": list(daemon_types.TYPES), "required": True},
    "id": {"type": "str", "required": True},
    "record": {"type": "str", "default": ""},
    "program": {"type": "str", "default": ""},
    "data_dir": {"type": "path", "required": True},
    "owner": {"type": "str", "default": "ceph"},
    "init": {"type": "list", "elements": "dict", "default": [], "options": _STEP_OPTIONS},
    "before_start": {"type": "list", "elements": "dict", "default": [], "options": _STEP_OPTIONS},
    "environment": {"type": "dict", "default": {}},
    "settings": {"type": "dict", "default": {}},
    "resources": {"type": "dict", "default": {}, "options": daemon_description.LIMITS},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "data": {"type": "str", "choices": ["keep", "aside", "delete"], "default": "keep"},
    "restart": {"type": "bool", "default": True},
    "restart_on": {"type": "str", "default": ""},
    "given_files": {"type": "dict", "default": {}},
    "mounts": {"type": "dict", "default": {}},
    "about": {"type": "dict", "default": {}},
}


def _with_location(entry: dict[str, Any], params: dict[str, Any]) -> Mapping[str, Any]:
    """Return the entry with the host's paths for the daemon's place.

    An existing daemon changes between packages and a container only if it is listed in the module's
    parameter `renewed`, which names the daemons to redeploy now.
    """
    kind, name = entry["type"], entry["id"]
    fsid = params["fsid"] or (params["conf"].get("global") or {}).get("fsid") or layout.conf_fsid()
    # `layout` uses this fsid to find the folders of containers if ceph.conf has none.
    layout.CALLER.fsid = fsid
    if entry["state"] == "absent":
        return _with_location_for_removal(cast("DaemonRemoval", entry))
    may_convert = f"{kind}.{name}" in params["renewed"]
    return daemon_description.translate_to_host_paths(
        entry, container_setup.target_place(kind, name, fsid, may_convert=may_convert)
    )


def _with_location_for_removal(entry: DaemonRemoval) -> Mapping[str, Any]:
    place = layout.find_daemon(entry["type"], entry["id"])
    # Rename the folder. Otherwise cephadm would list it, and the next OSD with this id would reuse
    # its start script.
    if place.is_container and entry["type"] == "osd" and entry["data"] == removal.KEEP:
        entry = {**entry, "data": removal.ASIDE}
    return daemon_description.translate_to_host_paths(entry, place)


def _prepare_runtimes(module: AnsibleModule, daemons: list[daemon_description.Daemon]) -> list[str]:
    """Move daemons between packages and containers, and give containers their scripts."""
    # `layout.find_daemon` is the place where a daemon is now, and `daemon.place` where it should
    # be.
    moving = [
        daemon for daemon in daemons if daemon.place != layout.find_daemon(daemon.type, daemon.id)
    ]
    serving_setup.check_certificates(moving)
    for daemon in moving:
        conversion.check(daemon)
    places = [daemon.place for daemon in daemons]
    actions = [f"put {daemon.name} into {daemon.data_dir}" for daemon in moving]
    actions += [f"write {file.path}" for file in container_setup.missing_files(places)]
    if not module.check_mode:
        for daemon in daemons:
            if daemon in moving:
                conversion.move(daemon)
            conversion.fix_folder_owner(daemon)
        container_setup.ensure(places)
    return actions


class _DaemonGroup:
    """A group of daemons, such as the gateways of one store. A failure stops only its group."""

    def __init__(self, module: AnsibleModule, entries: Sequence[dict[str, Any]]) -> None:
        self._module, self._entries = module, entries
        self._absent: list[daemon_description.Daemon] = []
        self._wanted: list[daemon_description.Daemon] = []
        # `start` replaces this function. Until then it is `dict`, which returns an empty result.
        self._finish: Callable[[], dict[str, Any]] = dict
        self.results: list[dict[str, Any]] = []
        self.failures: list[Failure] = []

    def run_step(self, step: Callable[[_DaemonGroup], None]) -> None:
        """Run the step, unless an earlier step of this group has failed."""
        try:
            if not self.failures:
                step(self)
        except ANY_ERROR as error:
            names = [f"{entry['type']}.{entry['id']}" for entry in self._entries]
            self.failures = [Failure(name, error) for name in names or ["ceph.conf"]]

    def read(self) -> None:
        params = self._module.params
        files = [daemon_description.parse_file(entry) for entry in params["files"]]
        for entry in (_with_location(entry, params) for entry in self._entries):
            if entry["state"] == "absent":
                self._absent.append(daemon_description.parse(entry))
            else:
                daemon_files = secret_files.files(entry, params["secrets"])
                self._wanted.append(daemon_description.parse(entry, [*files, *daemon_files]))

    def remove(self) -> None:
        if self._absent:
            self.results.append(_remove_daemons(self._module, self._absent))

    def start(self) -> None:
        # A group without any daemons still writes ceph.conf.
        if self._wanted or not self._absent:
            self._finish = _start_daemons(self._module, self._wanted)

    def wait(self) -> None:
        self.results.append(self._finish())


def _group_of(entry: Mapping[str, Any]) -> tuple[str, ...]:
    """Return a daemon's group: (type, resource) for `objects.a` or `files-a`, or else ()."""
    name = entry["id"]
    resource = name.partition(".")[0] if "." in name else name.rpartition("-")[0]
    return (entry["type"], resource) if entry["type"] in _TYPES_GROUPED_BY_RESOURCE else ()


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    entries: dict[tuple[str, ...], list[dict[str, Any]]] = {}
    for entry in module.params["daemons"]:
        entries.setdefault(_group_of(entry), []).append(entry)
    groups = [_DaemonGroup(module, group_entries) for group_entries in entries.values()]
    if not groups:
        groups = [_DaemonGroup(module, [])]  # without daemons, only ceph.conf is written
    # Run each step for all groups before the next step. Removed daemons then free their ports
    # first, and new daemons start together.
    for step in (_DaemonGroup.read, _DaemonGroup.remove, _DaemonGroup.start, _DaemonGroup.wait):
        for group in groups:
            group.run_step(step)
    parts = [part for group in groups for part in group.results]
    result: dict[str, Any] = {"changed": any(part.get("changed", False) for part in parts)}
    for key in _RESULT_LIST_KEYS:
        result[key] = [item for part in parts for item in part.get(key, ())]
    if failures := [failure for group in groups for failure in group.failures]:
        module.fail_json(**report_messages(failures), **result)
    return result


def _remove_daemons(
    module: AnsibleModule, daemons: list[daemon_description.Daemon]
) -> dict[str, Any]:
    removal.check(daemons, module.params["fsid"])
    state = removal.observe(daemons)
    changes = removal.difference(state, daemons)
    diff = removal.diff(state, changes)
    if not module.check_mode:
        serving_setup.kill_gateways_without_ports(
            [daemon for daemon in daemons if daemon.unit in changes.stop]
        )
        removal.apply(changes, module.params["wait"], module.params["fsid"])
    still_running = set(changes.stop) if module.check_mode else set()
    return {
        "changed": bool(changes.actions()),
        "actions": changes.actions(),
        "daemons": [
            {"name": daemon.name, "unit": daemon.unit, "active": daemon.unit in still_running}
            for daemon in daemons
        ],
        "diff": diff,
    }


def _with_stored_state(
    daemons: list[daemon_description.Daemon], descriptions: Mapping[str, Any]
) -> list[daemon_description.Daemon]:
    """Complete the daemons from their state files, and add the settings behind each config hash.

    These settings are stored with the hash, so that a later plan can show what has changed.
    """
    completed: list[daemon_description.Daemon] = []
    for daemon in map(daemon_setup.fill_from_state_file, daemons):
        stored = records.read(daemon.type, daemon.id)
        settings = stored.settings_to_store(daemon.config_hash, descriptions)
        completed.append(replace(daemon, hashed_settings=settings))
    return completed


def _start_daemons(
    module: AnsibleModule, wanted_daemons: list[daemon_description.Daemon]
) -> Callable[[], dict[str, Any]]:
    """Set the daemons up. Return a function that waits for them and returns the result."""
    all_daemons = _with_stored_state(wanted_daemons, module.params["descriptions"])
    waiting = daemon_setup.daemons_with_postponed_restart(all_daemons)  # they may not restart now
    daemons = [daemon for daemon in all_daemons if daemon not in waiting]
    program.require(sorted({daemon.program for daemon in daemons}))
    conf = daemon_setup.Conf(module.params["conf"], module.params["conf_defaults"])
    prepared = _prepare_runtimes(module, daemons)
    state = daemon_setup.observe(conf, daemons)
    daemon_setup.check(state, daemons)
    changes = daemon_setup.difference(state, daemons, enabled=module.params["enabled"])
    # A daemon in `upgraded` restarts unless it runs the installed version. One in `renewed` always
    # restarts.
    upgraded = [daemon.name for daemon in daemons if daemon.name in module.params["upgraded"]]
    outdated = set(daemon_upgrade.outdated_units(upgraded))
    outdated |= {daemon.unit for daemon in daemons if daemon.name in module.params["renewed"]}
    changes.restart += sorted(outdated - {*changes.start, *changes.restart})
    serving_setup.check_certificates(changes.daemons_to_start(daemons))
    diff = daemon_setup.diff(state, changes)
    start_time = time.time()
    if not module.check_mode:
        for daemon in daemons:
            if daemon.unit in outdated:
                container_setup.switch_to_host_image(daemon.place)
        daemon_setup.begin(changes, daemons)
    restarted = set() if module.check_mode else set(changes.restart)
    started = restarted | (set() if module.check_mode else set(changes.start))
    result = {
        "changed": bool(prepared or changes.actions()),
        "actions": [*prepared, *changes.actions()],
        "daemons": [
            {
                "name": daemon.name,
                "unit": daemon.unit,
                "active": state.units[daemon.unit].running or daemon.unit in started,
                "restarted": daemon.unit in restarted,
            }
            for daemon in daemons
        ],
        "waiting": [daemon.name for daemon in waiting],
        "diff": diff,
    }

    def finish() -> dict[str, Any]:
        if module.check_mode:
            return result
        daemon_setup.finish(changes, daemons, module.params["wait"], start_time)
        daemon_upgrade.wait_for_installed_version(upgraded, module.params["wait"])
        seconds = module.params["serve_wait"]
        return {
            **result,
            "serving": serving_setup.wait(daemons, seconds, start_time) if seconds else [],
        }

    return finish


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "descriptions": {"type": "dict", "default": {}},
            "conf": {"type": "dict", "default": {}},
            "conf_defaults": {"type": "dict", "default": {}},
            "fsid": {"type": "str", "default": ""},
            "daemons": {"type": "list", "elements": "dict", "required": True, "options": _DAEMON},
            "enabled": {"type": "bool", "default": True},
            "files": {"type": "list", "elements": "dict", "default": [], "options": _FILE},
            "secrets": {"type": "dict", "default": {}, "no_log": True},
            "renewed": {"type": "list", "elements": "str", "default": []},
            "upgraded": {"type": "list", "elements": "str", "default": []},
            "wait": {"type": "float", "default": 60.0},
            "serve_wait": {"type": "float", "default": 0.0},
        },
        supports_check_mode=True,
    )
    managed_file.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
