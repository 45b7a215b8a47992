"""Gathers facts about a host's containers. This mounts the image once after each boot."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common import host_image, image_view, layout
from ..common.managed_file import HostError
from ..host import container_confs
from ..packages import images
from ..shared import daemon_types
from ..systemd import unit_states
from ..systemd.supervisor import Programs
from . import container_setup, container_unit

if TYPE_CHECKING:
    from collections.abc import Iterator

    from ..systemd.unit_states import Unit


def collect() -> dict[str, Any]:
    """Return the section `containers` of the result of ceph_host_info.

    - `image`: the host's image; `in_use`: whether new daemons run from it
    - `pulled`: an image that was pulled but is not used yet; `unused`: former images
    - `has_commands`: whether the wrapper that runs Ceph's commands in the image is installed
    - `services`: the name of cephadm's service for each container
    - `others`: the units and states of the containers that we leave alone
    - `made_here`: the containers that have our start script
    - `own_confs`: whether any container has its own copy of ceph.conf
    - `blockers`: what blocks a takeover
    """
    saved_images = host_image.read_state_file()
    places = layout.containers()
    if not layout.accepts_containers():
        return {}
    image = _image_if_on_host(saved_images.get("image"))
    # If we have not chosen an image yet, as before an adoption, describe that of the daemons.
    if "image" not in saved_images and (root := host_image.mounted_root()):
        image = images.describe(host_image.name(), host_image.name(), root)
    return {
        "engine": next(layout.engines_in_use(), ""),
        "has_podman": bool(Programs().path_of(layout.PODMAN)),
        "in_use": container_setup.uses_containers(),
        "has_commands": Path(image_view.PROGRAM).exists(),
        "image": image,
        "pulled": _image_if_on_host(saved_images.get("pulled")),
        "unused": images.unused_images(),
        "services": {place.name: cephadm_service_name(place) for place in places},
        "others": _states(
            [place for place in places if place.type != "crash" and not layout.is_managed(place)]
        ),
        "made_here": [place.name for place in places if container_unit.has_our_start_script(place)],
        "own_confs": any(container_confs.is_copy(place.folder / "config") for place in places),
        "obstacles": list(dict.fromkeys(_blockers())),
    }


def _states(places: list[layout.Place]) -> list[dict[str, Any]]:
    units = {}
    with suppress(unit_states.UnitsError):
        listed = unit_states.properties(place.unit for place in places) if places else ()
        units = {properties.get("Id"): unit_states.as_unit(properties) for properties in listed}
    states = []
    for place in places:
        unit = units.get(place.unit, unit_states.Unit("unknown", enabled=False))
        states.append(
            {
                "name": place.name,
                "unit": place.unit,
                "active": unit.active,
                "uptime": unit.running_seconds(),
            }
        )
    return states


def _image_if_on_host(image: dict[str, Any] | None) -> dict[str, Any] | None:
    with suppress(OSError):
        return image if image and image_view.root_of(image["digest"], layout.engine()) else None
    return None


def cephadm_service_name(place: layout.Place) -> str:
    return str(container_unit.read_unit_meta(place).get("service_name") or "")


def _blockers() -> Iterator[str]:
    """Yield the reasons why we cannot manage the containers of this host."""
    if set(layout.engines_in_use()) == set(layout.ENGINES):
        yield (
            "some of its daemons run with Docker, and others with podman; stop them all, and let "
            "cephadm redeploy each"
        )
    elif "docker run " in "".join(map(host_image.ceph_ansible_unit, daemon_types.TYPES)):
        yield "Docker runs its daemons; first run docker-to-podman.yml of ceph-ansible"
    elif (root := host_image.mounted_root()) and not container_setup.uses_containers():
        try:
            images.check_python(host_image.name(), root)
        except HostError as error:
            yield str(error)
    yield from container_confs.conflicts()


def drift(place: layout.Place) -> list[str]:
    """Describe each of the container's files that is missing or was changed.

    Its file `config` must be a symlink. A regular file counts as changed.
    """
    wrong_paths = [] if (place.folder / "config").is_symlink() else [f"{place.folder}/config"]
    try:
        wrong_paths += (file.path for file in container_setup.missing_files([place]))
    except HostError as error:
        return [str(error)]
    return [f"{path}: {'changed' if Path(path).exists() else 'missing'}" for path in wrong_paths]


def why_outdated(place: layout.Place, unit: Unit) -> str:
    """Return why a container must be recreated although its settings are unchanged, or ""."""
    if container_setup.has_old_image(place):
        return "its image is not that of the manifest"
    module = Path(container_unit.ORCH_MODULE, "module.py")
    is_running_mgr = place.is_container and place.type == "mgr" and unit.active == "active"
    if is_running_mgr and module.exists():
        # The host has our mgr module for `ceph orch`. Check whether the running container sees it.
        with suppress(OSError):
            if not any(Path(f"/proc/{pid}/root{module}").exists() for pid in unit.processes()):
                return "its container lacks the module for `ceph orch`"
    return ""


def programs() -> Programs:
    """Return the lookup for Ceph's programs: on the host, or in the image if it uses containers."""
    packaged = layout.CALLER.runtime == "packages" or not layout.accepts_containers()
    return Programs(None if packaged else host_image.mounted_root())
