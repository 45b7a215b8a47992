"""The facts about the mirroring of a pool, a RADOS namespace or a filesystem."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True, slots=True, kw_only=True)
class ImageGroup:
    """A group of RBD images that have the same mirroring state on both sites.

    `here` and `there` are the states that the local and the peer's rbd-mirror report, such as
    `replaying`, or `down` if there is no report. `name` is the most outdated image of the group,
    and `copied` says how recent its copy is.
    """

    name: str
    here: str
    there: str
    copied: str = ""
    error: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class DirectoryCopy:
    """The state of a mirrored directory at one peer. Fields that do not apply are empty.

    - `copied`: the creation time of the newest snapshot that has reached the peer
    - `waiting`: the creation time of the oldest snapshot that is newer than that
    - `written`: when the copy last changed
    - `foreign`: a snapshot that somebody else created at the peer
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
    """What one cluster reports about its mirrored images or directories.

    `problem` is empty, or a code for what went wrong, which `message` explains: `unreachable`,
    `refused`, `missing`, `unmarked` (the peer's filesystem is not marked as the copy of ours) or
    `silent` (the query gave no answer).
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
