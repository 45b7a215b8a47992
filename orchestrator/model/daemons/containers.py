"""Facts about Ceph's image and containers on a host, and about cephadm."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any

from orchestrator.model.daemons.supervised import Supervised


class Runtime(StrEnum):
    """The value of the inventory's variable `ceph_runtime`."""

    UNSET = ""
    PACKAGES = "packages"
    PODMAN = "podman"
    DOCKER = "docker"

    @property
    def has_containers(self) -> bool:
        return self in {Runtime.PODMAN, Runtime.DOCKER}


@dataclass(frozen=True, slots=True, kw_only=True)
class Image:
    """An image on a host: the requested `name`, and the digest and Ceph version it resolved to."""

    name: str
    digest: str
    version: str

    def is_called(self, name: str) -> bool:
        """Return whether `name` refers to this image: by the requested name, or by its digest."""
        has_same_digest = "@" in name and name.partition("@")[2] == self.digest.partition("@")[2]
        return name == self.name or has_same_digest


@dataclass(frozen=True, slots=True, kw_only=True)
class OtherContainer(Supervised):
    """A container of a cephadm service that we do not manage. `active` is its unit's state."""

    name: str
    unit: str
    active: str
    uptime: float = field(default=-1.0, compare=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class Containers:
    """The section `containers` in the result of the module ceph_host_info, for one host.

    - `engine`: the container engine that runs the existing containers
    - `image`, `in_use`: the host's Ceph image, and whether new daemons run from it
    - `has_commands`: whether Ceph's commands are set up on the host
    - `pulled`: an image that was pulled but is not used yet
    - `unused`: former images
    - `services`: the cephadm service of each container
    - `made_here`: the containers that have our start script
    - `others`: the containers that we leave alone

    For a take-over from cephadm:

    - `own_confs`: whether containers have their own ceph.conf
    - `obstacles`: the blockers of the take-over
    - `scraped_mgrs`: the mgrs that cephadm's Prometheus scrapes
    """

    engine: str = ""
    has_podman: bool = False
    in_use: bool = False
    has_commands: bool = False
    image: Image | None = None
    pulled: Image | None = None
    unused: tuple[str, ...] = ()
    services: Mapping[str, str] = field(default_factory=dict)
    made_here: tuple[str, ...] = ()
    others: tuple[OtherContainer, ...] = ()
    own_confs: bool = False
    obstacles: tuple[str, ...] = ()
    scraped_mgrs: tuple[str, ...] | None = None

    @property
    def with_our_start_script(self) -> tuple[str, ...]:
        """The names of the containers that we created, as opposed to cephadm."""
        return self.made_here

    @property
    def unmanaged_containers(self) -> tuple[OtherContainer, ...]:
        """The containers of cephadm's other services, which we leave alone."""
        return self.others

    @property
    def unmanaged_names(self) -> list[str]:
        return [container.name for container in self.others]


@dataclass(frozen=True, slots=True, kw_only=True)
class CephadmHost:
    address: str = ""
    labels: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class CephadmService:
    """A service spec of cephadm. `settings` has only the names of its settings, not the values."""

    placement: Mapping[str, Any] = field(default_factory=dict)
    settings: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Cephadm:
    """The state of cephadm while its mgr module is on.

    `obstacles` are the blockers of a take-over.
    """

    hosts: Mapping[str, CephadmHost] = field(default_factory=dict)
    services: Mapping[str, CephadmService] = field(default_factory=dict)
    obstacles: tuple[str, ...] = ()
