"""Types for the variables with which a step stops daemons or destroys data.

They are typed because Ansible ignores a misspelt variable, and the role would then skip a check
such as `ok-to-stop`.
"""

from typing import TypedDict

from orchestrator.shared.removal_arguments import DaemonName


class OkToStopVariables(TypedDict, total=False):
    """The daemons that may restart only if an ok-to-stop check ("consent") passes right before."""

    mon_need_consent: list[str]
    osd_restarts_need_consent: bool
    upgrade_consent_osds: list[int]


class AbsentVariables(TypedDict):
    """The mons to remove from the monmap (`mon_unmapped`), and the mgrs' Ceph users to delete.

    Both are removed before the daemons stop.
    """

    mon_unmapped: list[str]
    mgr_removed_users: list[str]


class CleanupVariables(TypedDict):
    """What the deletion of a cluster removes from one host.

    `cleanup_devices` has devices that hold OSDs. `cleanup_osds` has the uuids of OSDs on logical
    volumes.
    """

    cleanup_services: list[str]
    cleanup_daemons: list[DaemonName]
    cleanup_devices: list[str]
    cleanup_osds: list[str]
