"""Runs the Ceph commands that remove or replace OSDs, and drain or maintain hosts.

Each such task is stored as a "request" in the config-key store, and takes several steps.

The request and the OSD map are read again before each step, so that no OSD is destroyed by
mistake. For example, the user may have cancelled the request, or a new OSD may have reused the id.

A request's `goal` is `remove`, `replace` or `keep` (cancel the removal) for an OSD, and
`maintenance`, `return` or `drain` for a host. `_old_osd` is the OSD that the request names, or None
once it is destroyed. The module's argument `order` has the request's `key` and the details of the
step.

Other fields of a request:

- `id`: the OSD's id; `was_in`: whether the OSD was marked `in` when the request was made
- `bucket`: the host's CRUSH bucket; `noout`: whether we have set `noout` on that bucket
- `beside_run`: a maintenance began while a run held the lock, and so may have been restarting the
  host's OSDs; `epoch`: only later starts of these OSDs show that the host is back
- `source`: the origin of the request; `node gone` means that the OSD's node was deleted
- `wiped`: the OSD's disks are wiped; `done`: the request has been carried out
"""

from __future__ import annotations

import time
from typing import TYPE_CHECKING, Any

from .. import commands, hand_over, locks, stored_requests
from . import decommission_checks

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from ...ceph.ceph_client import CephClient
    from ...shared.removal_arguments import RetirementAction, RetirementOrder

_DESTROYING_GOALS = ("remove", "replace")


class DecommissionCommand:
    """One step of a stored request for an OSD or a host, such as marking the OSD out.

    The attribute `change_log` lists the Ceph commands that were sent. In check mode (`check`),
    they are only listed.
    """

    def __init__(self, client: CephClient, order: RetirementOrder, *, check: bool) -> None:
        self._client = client
        self._order = order
        self._check = check
        self._key = order["key"]
        self._users: list[str] = order.get("users") or []
        requests = stored_requests.read_all(client)  # all stored requests, by key
        self._checks = decommission_checks.Checks(client, requests, client.command("osd dump"))
        self._request = requests.get(self._key, {})
        self._old_osd = self._checks.old_osd(self._request)
        self.change_log: list[str] = []

    def objection(self) -> str:
        """Return why the OSD must not be stopped and destroyed now, or an empty text."""
        if self._request.get("goal") not in _DESTROYING_GOALS or not self._old_osd:
            return f"{self._key}: the request or its OSD is gone"
        reason = self._checks.why_not_destroy(self._request)
        return f"osd.{self._request['id']}: {reason}" if reason else ""

    def store(self) -> None:
        """Store a new or changed request. Raise RefusedError if it is unsafe or comes too late."""
        request = self._order["request"]
        if request["goal"] == "maintenance":
            self._begin_maintenance(request)
        elif request["goal"] == "keep" and not self._checks.old_osd(request):
            raise RefusedError(f"osd.{request['id']} is destroyed already")
        elif request["goal"] == "drain" and self._request.get("noout"):
            # The maintenance is over. If the host dies now, Ceph must be free to restore its data.
            self._unset_noout()
            self._store_request({**request, "noout": False})
        else:
            self._store_request(request)

    def _begin_maintenance(self, request: Mapping[str, Any]) -> None:
        """Check that the host's daemons may stop, store the request, and set `noout`."""
        reason = "" if request["force"] else "; ".join(self._checks.reasons_not_to_stop(request))
        if reason:
            other_hosts = {maintenance.get("host", "") for maintenance in self._checks.maintenances}
            other_hosts -= {request.get("host"), ""}
            remedy = (
                f"First end the maintenance of {', '.join(sorted(other_hosts))}"
                if other_hosts
                else "Wait until the cluster has recovered, add the daemons that it lacks "
                "(for an MDS: activeStandby), or use --force"
            )
            raise RefusedError(f"{reason}. {remedy}")
        is_noout_set_by_us = bool(self._request.get("noout"))
        claims = self._client.command("config-key dump", key=locks.PREFIX)
        is_locked = bool(locks.describe_cluster_locks(claims, time.time()))
        self._store_request(
            {
                **request,
                "epoch": self._checks.dump["epoch"],
                "noout": is_noout_set_by_us,
                # `host reboot` holds the lock itself.
                "beside_run": is_locked and not request.get("for_reboot"),
            }
        )
        self.set_noout()

    def await_return(self) -> None:
        """Let restarts of the host's OSDs end its maintenance from now on.

        The caller holds the lock, so no step that was planned before the maintenance still runs.
        """
        if self._request.get("beside_run"):
            epoch = self._checks.dump["epoch"]
            self._store_request({**self._request, "epoch": epoch, "beside_run": False})

    def forget(self) -> None:
        """Delete the stored request."""
        if self._request:
            self._send("config-key rm", key=f"{stored_requests.PREFIX}{self._key}")

    def mark_out(self) -> None:
        if self._old_osd and self._request["goal"] != "keep":
            self._set_weight()
            if self._old_osd["in"]:
                self._send("osd out", ids=[str(self._request["id"])])

    def restore(self) -> None:
        """Undo a cancelled removal: restore the OSD's weight and `in` state. Delete the request."""
        if self._old_osd and self._request["goal"] != "keep":
            return
        if self._old_osd:
            self._set_weight()
            if self._request["was_in"] and not self._old_osd["in"]:
                self._send("osd in", ids=[str(self._request["id"])])
        self.forget()

    def destroy(self) -> None:
        """Purge an OSD that is being removed. Mark it as destroyed if it is being replaced.

        This method does not check that the data is safe, because Ceph cannot check a stopped OSD
        while data is moving. The caller must do that check first, and then stop the OSD.
        """
        request = self._request
        if request.get("goal") not in _DESTROYING_GOALS or request["done"]:
            return
        if self._old_osd and self._old_osd["in"]:
            raise RefusedError(f"osd.{request['id']} was marked in again, so it is not destroyed")
        if self._old_osd and self._old_osd["up"]:
            self._send("osd down", ids=[str(request["id"])])
        if request["goal"] == "remove":
            self._purge()
        elif self._old_osd:
            self._send("osd destroy-actual", id=request["id"], yes_i_really_mean_it=True)

    def _purge(self) -> None:
        osd = self._request["id"]
        if self._old_osd or "destroyed" in self._checks.osds.get(osd, {}).get("state", ()):
            self._send("osd purge-actual", id=osd, yes_i_really_mean_it=True)
        if self._request["source"] == "node gone":
            self._remove_empty_bucket()
        self._set_request_flag("done")

    def note_wipe(self) -> None:
        self._set_request_flag("wiped")

    def finish_replacement(self) -> None:
        """Once the new OSD is up, set its weight and mark the request as done."""
        new_osd = self._checks.osds.get(self._request.get("id"))
        is_replaced = new_osd and new_osd["up"] and not self._old_osd
        if is_replaced and not self._request["done"]:
            self._set_weight()
            # A finished request names the old disk, but a rebuild leaves none.
            if self._request["source"] == "rebuild" and not self._request.get("claim"):
                self.forget()
            else:
                self._set_request_flag("done")

    def set_noout(self) -> None:
        """Set `noout` on the CRUSH bucket of a host in maintenance, if the flag is missing.

        First, note in the stored maintenance request that we are setting the flag. The note
        survives an interrupted run. After the maintenance, the note tells us to remove the flag.
        An admin's own `noout` has no note, so it stays.
        """
        bucket = self._request.get("bucket")
        if bucket and self._request["goal"] == "maintenance" and not self._checks.has_noout(bucket):
            self._set_request_flag("noout")
            self._send("osd set-group", flags="noout", who=[bucket])

    def hand_over(self) -> None:
        """Fail over the host's active mgr and MDS daemons to standbys on other hosts."""
        for command in hand_over.failover_commands(self._client, self._users):
            self._send(command.prefix, **command.arguments)

    def return_host(self) -> None:
        """End a maintenance: remove our `noout`, and delete the request."""
        if self._request.get("goal") in ("maintenance", "return"):
            self._unset_noout()
            self.forget()

    def finish_drain(self) -> None:
        """Remove a drained host's `noout`, CRUSH bucket and Ceph users. Mark the request done."""
        if self._request.get("goal") == "drain" and not self._request["done"]:
            self._unset_noout()
            self._remove_empty_bucket()
            for user in self._users:
                self._send("auth rm", entity=user)
            self._set_request_flag("done")

    def _unset_noout(self) -> None:
        if self._request["noout"] and self._checks.has_noout(self._request["bucket"]):
            self._send("osd unset-group", flags="noout", who=[self._request["bucket"]])

    def _remove_empty_bucket(self) -> None:
        for node in self._client.command("osd tree")["nodes"]:
            if node["name"] == self._request["bucket"] and node.get("children") == []:
                self._send("osd crush remove", name=node["name"])

    def _set_weight(self) -> None:
        weight: float | None = self._order.get("weight")
        if weight is not None:
            self._send("osd crush reweight", name=f"osd.{self._request['id']}", weight=weight)

    def _set_request_flag(self, field: str) -> None:
        if self._request:
            self._store_request({**self._request, field: True})

    def _store_request(self, request: Mapping[str, Any]) -> None:
        if request != self._request:
            self.change_log.append(f"config-key set {stored_requests.PREFIX}{self._key}")
            if not self._check:
                stored_requests.put(self._client, self._key, request)
            self._request = dict(request)

    def _send(self, prefix: str, **arguments: Any) -> None:  # noqa: ANN401 - JSON
        self.change_log.append(commands.Command(prefix, arguments).command_line)
        if not self._check:
            self._client.command(prefix, **arguments)


ACTIONS: Mapping[RetirementAction, Callable[[DecommissionCommand], None]] = {
    "store": DecommissionCommand.store,
    "forget": DecommissionCommand.forget,
    "out": DecommissionCommand.mark_out,
    "restore": DecommissionCommand.restore,
    "destroy": DecommissionCommand.destroy,
    "wiped": DecommissionCommand.note_wipe,
    "finish": DecommissionCommand.finish_replacement,
    "noout": DecommissionCommand.set_noout,
    "await_return": DecommissionCommand.await_return,
    "hand_over": DecommissionCommand.hand_over,
    "return": DecommissionCommand.return_host,
    "drained": DecommissionCommand.finish_drain,
}


class RefusedError(Exception):
    """A step of a request is not safe now."""
