"""The table of the requests and records in the mons' config-key store.

`Cluster.intents` has their raw JSON documents by key, and only this package reads it. All other
code reads the typed values of `Cluster.requests`. A row of the table is a class attribute of
`StoredRequests`. On an instance it gives the parsed values, and on the class the key to write:

    cluster.requests.reboots["store-a"].boot
    StoredRequests.reboots.key("store-a")

Fields written by a newer release are ignored. If a value must be written back or published, it
keeps the complete JSON in its field `document`. An invalid OSD or host request is skipped and
listed in `unreadable_keys`. In all other documents, a field of the wrong type counts as missing.
"""

from collections.abc import Iterable, Mapping
from functools import cached_property
from typing import Any

from orchestrator.model.descriptions import Applied
from orchestrator.model.formats.raw import Raw, text_at
from orchestrator.model.stored_requests import records, requests, retirements
from orchestrator.model.stored_requests.retirements import HostRequest, OsdRequest, Request
from orchestrator.model.stored_requests.rows import Key, Prefix
from orchestrator.shared import stored


class StoredRequests:
    """Our entries in the mons' config-key store. Each row below is parsed on first access.

    A `Key` row is one document. A `Prefix` row maps the rest of each key with that prefix to its
    document. If the mons did not list the documents, `are_known` is false and all rows are empty.
    """

    # Requests, which are open until they are carried out or canceled.
    osds = Prefix(retirements.OSD_PREFIX, OsdRequest.parse)  # by "ID/UUID"
    hosts = Prefix(retirements.HOST_PREFIX, HostRequest.parse)
    rebuild = Key(retirements.REBUILD_KEY, retirements.RebuildRequest.parse)
    restarts = Prefix("restart/", requests.RestartRequest.parse)  # by daemon
    reboots = Prefix("reboot/", requests.RebootRequest.parse)  # by host
    move = Key(stored.MOVE_STATE_KEY, requests.StoredMove.parse)
    move_request = Key(stored.MOVE_REQUEST, requests.MoveRequest.parse)
    upgrade_pause = Key("upgrade/pause", requests.UpgradePause.parse)
    shutdown = Key(stored.SHUTDOWN_KEY, requests.Shutdown.parse)
    autoscaler_hold = Key(stored.AUTOSCALER_KEY, requests.AutoscalerHold.parse)

    # Records of what was done or found.
    cephx_keys = Prefix("keys/", records.KeyRecord.parse)  # by "GROUP" or "GROUP/USER"
    upgrade_times = Prefix("upgrade/times/", records.UpgradeTimes.parse)  # by "VERSION/TYPE"
    confirmed_fields = Key("fields/confirmed", records.parse_field_names)
    applied = Prefix("applied/", Applied.parse)  # by the label of an object
    approved = Prefix("approved/", records.Approved.parse)  # by the label of an object
    last_reboot = Key("reboots/last", records.LastReboot.parse)
    last_backup = Key("backup/last", records.LastBackup.parse)
    adoption = Key("adoption/cluster", records.AdoptionRecord.parse)
    cephadm = Key(stored.CEPHADM_KEY, records.CephadmRecord.parse)
    earlier_values = Prefix(stored.EARLIER_VALUES, records.EarlierValues.parse)  # by scope
    losses = Prefix("lost/", records.Loss.parse)  # by "OWNER/SUBJECT"
    certificates = Prefix("certificate/", records.CertificateNote.parse)  # by object store
    mirroring = Prefix("mirroring/", records.MirroringRecord.parse)  # by "pool/NAME" and so on

    def __init__(self, documents: Mapping[str, Raw] | None) -> None:
        self.are_known = documents is not None
        self._documents: Mapping[str, Raw] = documents or {}

    @cached_property
    def unreadable_keys(self) -> tuple[str, ...]:
        """The sorted keys of the invalid OSD requests and host requests."""
        prefixes = (StoredRequests.osds.prefix, StoredRequests.hosts.prefix)
        keys = {key for key in self._documents if key.startswith(prefixes)}
        readable: tuple[Request, ...] = (*self.osds.values(), *self.hosts.values())
        return tuple(sorted(keys - {request.key for request in readable}))

    def has_goal_of(self, request: Request) -> bool:
        """Return whether the stored document with this key has the same goal, such as `remove`.

        This reads the raw JSON, so it also works for a document that is otherwise invalid.
        """
        return text_at(self._documents, request.key, "goal") == request.goal

    def documents_after(self, added: Iterable[Request], removed: Iterable[str]) -> dict[str, Any]:
        """Return all documents, with `added` stored and the keys in `removed` deleted."""
        removed_keys = set(removed)
        kept = {
            key: document for key, document in self._documents.items() if key not in removed_keys
        }
        return kept | {request.key: request.document for request in added}


UNKNOWN = StoredRequests(None)
