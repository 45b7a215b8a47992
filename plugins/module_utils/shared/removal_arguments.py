"""Types for the arguments of the modules that remove daemons or destroy data.

Read a key with `[]`, or assign the result of `get` to an annotated variable. Otherwise mypy does
not notice a misspelt key. `tests/contract/test_shared_types.py` compares these types with the
modules' argument specs.
"""

from __future__ import annotations

from typing import Any, Literal, TypedDict

RetirementAction = Literal[
    "check",
    "store",
    "forget",
    "out",
    "restore",
    "destroy",
    "wiped",
    "finish",
    "noout",
    "await_return",
    "hand_over",
    "return",
    "drained",
]
ReplacementStage = Literal["none", "in-progress", "stopped", "ready-for-swap"]


class _RequestAction(TypedDict):
    key: str
    action: RetirementAction


class RetirementOrder(_RequestAction, total=False):
    """An item of the option `orders` of `ceph_retirement`: one action for the stored request `key`.

    - `request`: the request to write, for `store`
    - `weight`: a new CRUSH weight for the OSD, for `out`, `restore` and `finish`
    - `users`: the Ceph users to delete, for `drained`; the daemons to fail over, for `hand_over`
    """

    request: dict[str, Any]
    weight: float
    users: list[str]


class ReplacedOsd(TypedDict):
    """An item of `osds` of `ceph_kubernetes_replacement`."""

    id: str
    stage: ReplacementStage


class _Wipe(TypedDict):
    uuid: str
    data: bool


class WipedOsd(_Wipe):
    """An OSD to wipe for the request `key`. If `data` is false, only its DB and WAL are wiped."""

    key: str


class ForeignOsd(TypedDict):
    """An OSD of the other cluster `fsid`, which is wiped off one `device`."""

    fsid: str
    uuid: str
    device: str


class WipeArguments(_Wipe):
    """The arguments of `ceph_osd_wipe`."""

    fsid: str
    device: str


class SanitizeOptions(TypedDict):
    """How the disks of a deleted cluster are cleared."""

    method: str
    data_source: str
    iteration: int


class SanitizeArguments(SanitizeOptions):
    """The arguments of `ceph_osd_disk`."""

    fsid: str
    devices: list[str]
    osds: list[str]


class DaemonName(TypedDict):
    """An item of `daemons` of `ceph_host_files`."""

    type: str
    id: str


class RemovedId(TypedDict):
    """A mon, mgr or OSD that its Ansible role removes.

    `data` says what happens to its data directory: `keep`, `aside` (rename it) or `delete`.
    """

    id: str
    data: str


class DaemonRemoval(RemovedId):
    """An item of `daemons` of `ceph_systemd_daemon` or `ceph_kubernetes_daemon` that is removed."""

    type: str
    data_dir: str
    state: Literal["absent"]
