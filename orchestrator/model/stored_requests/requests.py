"""The stored requests of restarts, reboots, throttled backfills and upgrades.

Each request is a JSON document in the mons' config-key store. "Its key" is its key in that store.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Self

from orchestrator.model.formats.raw import Raw, items_at, mapping_at, number_at, text_at


@dataclass(frozen=True, slots=True)
class RestartRequest:
    """A request to restart the daemon that its key names.

    `for_certificate` is true if the dashboard has a new certificate, and nobody ran `restart`.
    """

    for_certificate: bool = False

    @classmethod
    def parse(cls, document: Raw) -> Self:
        return cls(for_certificate=document.get("certificate") is True)


@dataclass(frozen=True, slots=True, kw_only=True)
class RebootRequest:
    """A request to reboot the host that its key names.

    - `names`: the hosts that the reboot command was given
    - `hooks`: the values of the command's options `before` and `after`
    - `if_needed`: whether the command had `--if-needed`
    - `boot`: identifies the host's boot before the reboot. It is stored just before the reboot.
    - `daemons`: the daemons that were serving on the host at that time
    - `marks_maintenance`: a reboot puts the host into maintenance with a second request, which
      notes that a reboot made it (`HostRequest.for_reboot`). Release 0.2 did not write that note,
      so this field is False for a reboot that it began.
    """

    names: tuple[str, ...] = ()
    hooks: tuple[str, ...] = ()
    if_needed: bool = False
    boot: str = ""
    daemons: tuple[str, ...] = ()
    marks_maintenance: bool = True

    @classmethod
    def parse(cls, document: Raw) -> Self:
        # Release 0.2 stored `boot` without `marks`.
        is_legacy_format = "boot" in document and "marks" not in document
        return cls(
            names=items_at(document, "names", str),
            hooks=items_at(document, "hooks", str),
            if_needed=document.get("if_needed") is True,
            boot=text_at(document, "boot"),
            daemons=items_at(document, "daemons", str),
            marks_maintenance=not is_legacy_format,
        )

    @property
    def document(self) -> dict[str, Any]:
        document: dict[str, Any] = {"names": list(self.names), "hooks": list(self.hooks)}
        if self.if_needed:
            document["if_needed"] = True
        if self.boot:  # the reboot has begun
            document |= {"marks": True, "boot": self.boot, "daemons": list(self.daemons)}
        return document


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredMove:
    """The stored state of a throttled backfill, for planning. The module `ceph_move` writes it.

    - `share`, `hours`: the share of objects that may be misplaced, and the allowed hours
    - `replaced`: the ids of OSDs that return to service, because they were drained or their ids
      are reused
    - `options`: the previous value of each Ceph option that was changed, by "SECTION/NAME"
    """

    share: float = 1.0
    hours: str = ""
    replaced: tuple[int, ...] = ()
    options: Mapping[str, str | None] = field(default_factory=dict)

    @classmethod
    def parse(cls, document: Raw) -> Self:
        share = number_at(document, "share")
        return cls(
            share=1.0 if share is None else share,
            hours=text_at(document, "hours"),
            replaced=items_at(document, "replaced", int),
            options=mapping_at(document, "options"),
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class MoveRequest:
    """An admin's request for the throttled backfill. Its `state` is `pause` or `undo`."""

    state: str

    @classmethod
    def parse(cls, document: Raw) -> Self:
        return cls(state=text_at(document, "wish"))


@dataclass(frozen=True, slots=True, kw_only=True)
class UpgradePause:
    """A request to pause the upgrade `before` a type of daemon, or at once if that is empty."""

    before: str

    @classmethod
    def parse(cls, document: Raw) -> Self:
        return cls(before=text_at(document, "before"))


@dataclass(frozen=True, slots=True)
class AutoscalerHold:
    """The note that an upgrade has set the flag `noautoscale`, and so must unset it."""

    @classmethod
    def parse(cls, _document: Raw) -> Self:
        return cls()


@dataclass(frozen=True, slots=True)
class Shutdown:
    """The note that the cluster is shut down. `note` says by whom, and when."""

    note: str

    @classmethod
    def parse(cls, document: Raw) -> Self:
        return cls(text_at(document, "note"))
