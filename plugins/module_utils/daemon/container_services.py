"""Adapts the crash collector and log rotation to a host that runs Ceph in containers.

`place.image` is empty until the daemon's container has been set up.
"""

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


def crash_collector_place() -> layout.Place:
    """Return the crash collector's container, or where it would be created."""
    default_place = layout.Place("crash", os.uname().nodename.partition(".")[0], layout.conf_fsid())
    return next((place for place in layout.containers() if place.type == "crash"), default_place)


def facts(errors: list[str]) -> list[dict[str, Any]]:
    """Return the facts about the host's services, including the crash collector's container."""
    place = crash_collector_place()
    # The host is configured for containers, and has a Ceph image.
    if layout.accepts_containers() and host_image.name():
        services = found_services.collect(errors, place.unit)
        drift = container_facts.drift(place) if place.image else []
        if container_setup.has_old_image(place):
            drift.append("its image is not that of the manifest")
    else:  # the host uses packages, so the collector should not be a container
        services = found_services.collect(errors)
        drift = ["it is a container"] if place.image else []
    for service in services:
        if service["name"] != "crash":
            continue
        # `record` is the hash of the settings that we applied, `drifted` lists what has changed
        # since then, and `keyring` says whether the collector has a keyring.
        is_set_up_by_us = bool(service["record"])
        if is_set_up_by_us:
            service["drifted"] += drift
        else:
            service["keyring"] |= (place.folder / "keyring").exists()
    return services


def adapt_to_containers(service: Service) -> Service:
    """Return the service with the unit and log paths for containers, if the host uses them."""
    if not container_setup.uses_containers():
        return service
    if service.name == "crash":
        # A removal always stops the container, even if it ran before our setup.
        return replace(
            service, unit=crash_collector_place().unit, folders=(), restore_unit_state=False
        )
    # Adapt the logrotate configuration: containers log to a folder named after the fsid.
    logs = f"/var/log/ceph/{layout.conf_fsid()}/"
    files = []
    for file in service.files:
        content = file.content.replace("/var/log/ceph/", logs)
        content = content.replace("su root ceph", "su root root")
        files.append(replace(file, content=content))
    return replace(service, files=tuple(files))


def prepare_collector() -> None:
    """Set up the crash collector's container, and disable the package's unit."""
    place = crash_collector_place()
    container_setup.ensure([place])
    if container_setup.has_old_image(place):
        systemctl.run("stop", [place.unit])
        container_setup.switch_to_host_image(place)
    packaged_units = layout.UNITS.glob("*.wants/ceph-crash*.service")
    systemctl.run("disable", sorted({link.name for link in packaged_units}), "--now")


def remove_collector() -> None:
    place = crash_collector_place()
    if place.image:
        systemctl.run("disable", [place.unit], "--now")
        for folder in (layout.UNITS / f"{place.unit}.d", place.folder):
            removal.delete_tree(folder)
