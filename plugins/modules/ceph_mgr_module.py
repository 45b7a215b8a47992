"""Turns mgr modules on and off, even before the first mgr runs.

Each entry of `wanted` is one item of the option `modules`. Its `serves` has the port, scheme and
path of the URL that the mgr module should serve.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_mgr_module
short_description: Turn modules of the Ceph mgr on and off
version_added: 0.1.0
description:
  - Turns mgr modules on or off as listed. Modules that are not listed are not changed.
  - Modules can be turned on before the cluster has a mgr. The first mgr then starts with them and
    needs no restart.
  - A mgr that has just become active may not know its modules yet. The module then tries again for
    up to O(patience) seconds.
  - A module that listens on another address than O(modules[].serves) is turned off and on again,
    because most modules read their options only when they start.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing]
options:
  modules:
    description: The modules.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: The module.
        type: str
        required: true
      enabled:
        description: Whether it must be on.
        type: bool
        default: true
      serves:
        description:
          - The address on which the module must listen, as any of C(port), C(scheme) and C(path). A
            module without an address is still starting, and is left alone.
        type: dict
      restart:
        description: Whether to turn an active module off and on again in any case.
        type: bool
        default: false
      released:
        description: Whether to stop managing the module afterwards. Its saved original state is
          then deleted.
        type: bool
        default: false
      force:
        description: Whether to turn it on although the running mgrs do not know it. They then
          restart, and find a module that was installed after their start.
        type: bool
        default: false
  record:
    description: Whether to save each module's original state in the config-key store, so that the
      orchestrator can undo a change.
    type: bool
    default: false
  patience:
    description: Timeout in seconds for a mgr that does not know a module yet.
    type: float
    default: 20.0
attributes:
  diff_mode:
    description: Shows the modules that would change.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Turn the prometheus module on
  ceph_orchestrator.ceph.ceph_mgr_module:
    modules:
      - {name: prometheus, enabled: true}
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: mgr module rook, code: Failed, message: all mgr daemons do not support it}]
enabled:
  description: Modules that were turned on.
  returned: always
  type: list
  elements: str
  sample: [prometheus]
disabled:
  description: Modules that were turned off.
  returned: always
  type: list
  elements: str
  sample: []
restarted:
  description: Modules that were turned off and on again.
  returned: always
  type: list
  elements: str
  sample: [dashboard]
"""


import errno
import time
from typing import TYPE_CHECKING, Any, NamedTuple
from urllib.parse import urlsplit

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph.ceph_client import CephClient, CephError, read_until
from ..module_utils.cluster import cluster, earlier_values
from ..module_utils.common.failure import Failure, collect_failure, report
from ..module_utils.shared import polling

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence
    from contextlib import AbstractContextManager


_PAUSE = 1.0
_MOVING_SECONDS = 8.0  # how long a mgr may take to change a module's URL, or to stop serving it
_ALWAYS_MANAGED_MODULES = ("dashboard", "prometheus")
"""Every manifest turns these modules on or off, so their original state is not stored."""


class Modules(NamedTuple):
    """The state of the mgr modules.

    - `available`: whether the cluster has an active mgr
    - `active_gid`: changes when the active mgr restarts
    - `services`: the URL that each module serves
    """

    available: bool
    enabled: frozenset[str]
    always_on: frozenset[str]
    active_gid: object = None
    services: dict[str, str] = {}  # noqa: RUF012 - a NamedTuple's default, and never changed


def observe(client: CephClient) -> Modules:
    listed = client.command("mgr module ls")
    dump = client.command("mgr dump")
    return Modules(
        available=bool(dump.get("available")),
        enabled=frozenset(map(_name, listed.get("enabled_modules", ()))),
        always_on=frozenset(map(_name, listed.get("always_on_modules", ()))),
        active_gid=dump.get("active_gid"),
        services=dict(dump.get("services") or {}),
    )


def _name(entry: Any) -> str:  # noqa: ANN401 - a name, or an object that has one
    return str(entry["name"] if isinstance(entry, dict) else entry)


def difference(current: Modules, wanted: Sequence[Mapping[str, Any]]) -> dict[str, bool]:
    """Map each mgr module that must change to True (enable) or False (disable).

    Always-on modules are left out.
    """
    wanted_states = {str(module["name"]): bool(module["enabled"]) for module in wanted}
    return {
        name: enabled
        for name, enabled in wanted_states.items()
        if name not in current.always_on and enabled != (name in current.enabled)
    }


def modules_to_restart(current: Modules, wanted: Sequence[Mapping[str, Any]]) -> list[str]:
    """List the mgr modules that need a restart.

    A module needs a restart if the task asks for it, or if the module serves the wrong URL.
    """
    enabled_modules = [
        module for module in wanted if module["enabled"] and module["name"] in current.enabled
    ]
    return [str(module["name"]) for module in enabled_modules if _must_restart(current, module)]


def _must_restart(current: Modules, module: Mapping[str, Any]) -> bool:
    url = current.services.get(module["name"], "")
    wanted_url = module["serves"] or {}
    if module["restart"]:
        return current.available
    return bool(url) and not _url_matches(url, wanted_url)


def _url_matches(url: str, wanted_parts: Mapping[str, Any]) -> bool:
    parts = urlsplit(url)
    actual = {"port": parts.port, "scheme": parts.scheme, "path": parts.path}
    return all(
        str(actual[part]) == str(wanted_parts[part]) for part in actual if wanted_parts.get(part)
    )


def wait_for_urls(client: CephClient, wanted: Sequence[Mapping[str, Any]]) -> Modules:
    """Wait a few seconds for the mgr modules to serve the desired URLs. Return their state.

    Some modules move to a new URL without a restart.
    """
    return polling.wait_until(
        lambda: observe(client),
        _MOVING_SECONDS,
        _PAUSE,
        done=lambda current: not modules_to_restart(current, _without_forced_restart(wanted)),
    )


def _without_forced_restart(wanted: Sequence[Mapping[str, Any]]) -> list[Mapping[str, Any]]:
    return [module for module in wanted if not module["restart"]]


def restart(
    client: CephClient, names: Sequence[str], before: Modules, *, wait_seconds: float
) -> list[Failure]:
    """Disable and enable the mgr modules, and wait after each step. Return the failures."""

    def read_modules() -> Modules:
        return read_until(time.monotonic() + wait_seconds, client, lambda: observe(client))

    failures: list[Failure] = []
    for name in names:
        with collect_failure(_subject(name), failures):
            client.command("mgr module disable", module=name)
    disabled = _without_failed(names, failures)
    deadline = time.monotonic() + _MOVING_SECONDS
    while time.monotonic() < deadline and _is_disable_pending(read_modules(), disabled, before):
        time.sleep(_PAUSE / 4)
    for name in names:  # even a failed command may have disabled the module
        # Report only the first failure of each module.
        with collect_failure(_subject(name), failures if name in disabled else []):
            _force_enable(client, name)
    enabled = _without_failed(names, failures)
    deadline = time.monotonic() + wait_seconds
    while (
        enabled
        and time.monotonic() < deadline
        and not _are_modules_serving(read_modules(), enabled, before)
    ):
        time.sleep(_PAUSE)
    return failures


def _subject(name: str) -> str:
    return f"mgr module {name}"


def _without_failed(names: Iterable[str], failures: Sequence[Failure]) -> list[str]:
    failed = {failure.object for failure in failures}
    return [name for name in names if _subject(name) not in failed]


def _are_modules_serving(current: Modules, names: Sequence[str], before: Modules) -> bool:
    """Return whether a mgr is active and the restarted modules publish their URLs again."""
    return current.available and all(
        name in current.services for name in names if name in before.services
    )


def _is_disable_pending(current: Modules, names: Sequence[str], before: Modules) -> bool:
    """Return whether the active mgr still serves any of the modules that we just disabled.

    A mgr needs a moment to notice that a module was disabled. It then restarts with a new id.
    """
    is_same_mgr = current.available and current.active_gid == before.active_gid
    return is_same_mgr and any(name in current.services for name in names)


def apply(
    client: CephClient, changes: Mapping[str, bool], *, force: bool, wait_seconds: float
) -> None:
    until = time.monotonic() + wait_seconds
    for name, enabled in changes.items():
        if not enabled:
            client.command("mgr module disable", module=name)
        elif force:
            _force_enable(client, name)
        else:
            _enable(client, name, until)


def _force_enable(client: CephClient, name: str) -> None:
    try:
        client.command("mgr module enable", module=name, force=True)
    except CephError as error:
        if error.errno != errno.EINVAL:
            raise
        # Before Quincy, the option `force` is a string, not a boolean.
        client.command("mgr module enable", module=name, force="--force")


def _enable(client: CephClient, name: str, deadline: float) -> None:
    while not _try_enable(client, name, last=time.monotonic() > deadline):
        time.sleep(_PAUSE)


def _try_enable(client: CephClient, name: str, *, last: bool) -> bool:
    """Try to enable a mgr module, and return whether it worked.

    The mgr may not know the module yet. Then the result is False, so that the caller can retry.
    With `last=True`, CephError is raised instead.
    """
    try:
        client.command("mgr module enable", module=name)
    except CephError as error:
        if last or error.errno != errno.ENOENT:
            raise
        return False
    return True


def _recording(
    client: CephClient, changes: Mapping[str, bool], wanted: Sequence[Mapping[str, Any]]
) -> AbstractContextManager[None]:
    """Return a context that first stores the modules' original states (1 is on, 0 is off).

    On success it deletes the stored state of `released` modules, which we no longer manage.
    """
    after = {name: int(on) for name, on in changes.items() if name not in _ALWAYS_MANAGED_MODULES}
    before = {name: 1 - state for name, state in after.items()}
    released = [entry["name"] for entry in wanted if entry["released"]]
    return earlier_values.saving_original_values(client, "mgr-modules", before, after, released)


def _change_modules(
    client: CephClient, current: Modules, changes: Mapping[str, bool], parameters: Mapping[str, Any]
) -> list[Failure]:
    """Turn each mgr module on or off, and return the failures.

    With the option `record`, a module's original state is saved first.
    """
    failures: list[Failure] = []
    for name, entry in {entry["name"]: entry for entry in parameters["modules"]}.items():
        change = {name: changes[name]} if name in changes else {}
        recorded = change if parameters["record"] else {}
        with collect_failure(_subject(name), failures), _recording(client, recorded, [entry]):
            force = entry["force"] or not current.available
            apply(client, change, force=force, wait_seconds=parameters["patience"])
    return failures


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    wanted, wait_seconds = module.params["modules"], module.params["patience"]
    if module.check_mode and cluster.lacks_connection_files():
        current = Modules(available=False, enabled=frozenset(), always_on=frozenset())
        return _result(difference(current, wanted), restarts=[])
    failures: list[Failure] = []
    with cluster.connect(module.params) as client:
        current = observe(client) if module.check_mode else wait_for_urls(client, wanted)
        changes = difference(current, wanted)
        restarts = modules_to_restart(current, wanted)
        if not module.check_mode:
            failures += _change_modules(client, current, changes, module.params)
            failures += restart(client, restarts, current, wait_seconds=wait_seconds)
    applied = {name: changes[name] for name in _without_failed(changes, failures)}
    result = _result(applied, _without_failed(restarts, failures))
    if failures:
        module.fail_json(**report(failures), **result)
    return result


def _result(changes: Mapping[str, bool], restarts: list[str]) -> dict[str, Any]:
    return {
        "changed": bool(changes or restarts),
        "restarted": restarts,
        "enabled": [name for name, on in changes.items() if on],
        "disabled": [name for name, on in changes.items() if not on],
        "diff": {
            "before": {name: not on for name, on in changes.items()},
            "after": dict(changes),
        },
    }


def main() -> None:
    entry = {
        "name": {"type": "str", "required": True},
        "enabled": {"type": "bool", "default": True},
        "released": {"type": "bool", "default": False},
        "serves": {"type": "dict"},
        "restart": {"type": "bool", "default": False},
        "force": {"type": "bool", "default": False},
    }
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "record": {"type": "bool", "default": False},
            "modules": {"type": "list", "elements": "dict", "required": True, "options": entry},
            "patience": {"type": "float", "default": 20.0},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
