"""Adapts the crash collector and log rotation to a host that runs Ceph in containers."""

from __future__ import annotations

import os
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from ..common import host_image, layout
from ..host import found_services
from ..systemd import systemctl
from . import container_facts, container_setup, removal

if TYPE_CHECKING:
    from .service_setup import Service


def collector() -> layout.Place:
    """Return the crash collector's container, or where it would be created."""
    new = layout.Place("crash", os.uname().nodename.partition(".")[0], layout.conf_fsid())
    return next((place for place in layout.containers() if place.type == "crash"), new)


def facts(errors: list[str]) -> list[dict[str, Any]]:
    place = collector()
    if not (layout.accepts_containers() and host_image.name()):
        services, faults = found_services.collect(errors), ["it is a container"] * bool(place.image)
    else:
        services = found_services.collect(errors, place.unit)
        faults = container_facts.drift(place) if place.image else []
        faults += ["its image is not that of the manifest"] * container_setup.has_old_image(place)
    for service in services:
        if service["name"] == "crash" and service["record"]:
            service["drifted"] += faults
        elif service["name"] == "crash":
            service["keyring"] |= (place.folder / "keyring").exists()
    return services


def for_containers(service: Service) -> Service:
    """Return the service with the unit and log paths for containers, if the host uses them."""
    if not container_setup.uses_containers():
        return service
    if service.name == "crash":
        return replace(service, unit=collector().unit, folders=(), as_found=False)
    logs = f"/var/log/ceph/{layout.conf_fsid()}/"
    files = (
        replace(
            file,
            content=file.content.replace("/var/log/ceph/", logs).replace(
                "su root ceph", "su root root"
            ),
        )
        for file in service.files
    )
    return replace(service, files=tuple(files))


def prepare_collector() -> None:
    """Set up the crash collector's container, and disable the package's unit."""
    place = collector()
    container_setup.ensure([place])
    if container_setup.has_old_image(place):
        systemctl.run("stop", [place.unit])
        container_setup.switch_to_host_image(place)
    former = layout.UNITS.glob("*.wants/ceph-crash*.service")
    systemctl.run("disable", sorted({link.name for link in former}), "--now")


def remove_collector() -> None:
    place = collector()
    if place.image:
        systemctl.run("disable", [place.unit], "--now")
        for folder in (layout.UNITS / f"{place.unit}.d", place.folder):
            removal.delete_tree(folder)
