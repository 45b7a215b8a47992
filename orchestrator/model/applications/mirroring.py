"""The facts about the mirroring of a pool, a RADOS namespace or a filesystem."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True, slots=True, kw_only=True)
class ImageGroup:
    """All images with the same two states. `name` and `copied` describe the most outdated one.

    `here` and `there` are what the rbd-mirror of this cluster and that of the peer report, such as
    `replaying`. It is `down` if none reports.
    """

    name: str
    here: str
    there: str
    copied: str = ""
    error: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class DirectoryCopy:
    """The copy of a directory at one peer. A field is empty if there is no such thing.

    - `copied`: when the newest snapshot that has arrived was taken
    - `waiting`: when the oldest snapshot after that one was taken
    - `written`: when the copy last changed
    - `foreign`: a snapshot that somebody has made at the peer
    - `is_missing`: this cluster has no such directory
    """

    path: str
    copied: str = ""
    waiting: str = ""
    written: str = ""
    foreign: str = ""
    is_missing: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Copies:
    """The answer of one cluster about copies.

    `problem` is empty, `unreachable`, `refused`, `missing`, `unmarked` or `silent`.
    """

    problem: str = ""
    message: str = ""
    groups: tuple[ImageGroup, ...] = ()
    directories: tuple[DirectoryCopy, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Mirrored:
    """The mirroring state of one pool, RADOS namespace or filesystem, as Ceph reports it.

    This covers only mirroring that the orchestrator has set up.

    - `checked`: when Ceph was asked
    - `token`: a digest of the bootstrap token for peers; empty if the token's Ceph user is missing
    - `error`: why the state could not be read; the other fields are then unknown
    - `drifted`: mirroring settings that we applied earlier, but that are now missing in Ceph
    - `lost_peers`: for each peer that is now missing in Ceph, the name of the peer's Secret
    - `info`, `summary`, `schedules`, `daemons`: Ceph's output, for the resource's status
    - `directories`: all mirrored directories, also those that somebody else has added
    - `copies`: what this cluster knows about the copies of images
    - `peers`: what each peer answers, by its uuid
    """

    checked: str = ""
    token: str = ""
    error: str = ""
    drifted: tuple[str, ...] = ()
    lost_peers: tuple[str, ...] = ()
    info: Mapping[str, Any] = field(default_factory=dict)
    summary: Mapping[str, Any] = field(default_factory=dict)
    schedules: tuple[Mapping[str, Any], ...] = ()
    daemons: tuple[Mapping[str, Any], ...] = ()
    directories: tuple[str, ...] = ()
    copies: Copies = Copies()
    peers: Mapping[str, Copies] = field(default_factory=dict)

    @property
    def images(self) -> int:
        """The number of mirrored images, or 0 if the number is unknown."""
        return sum((self.summary.get("states") or {}).values())
