"""Explains why a disk or host has no OSD, although the manifest selects it.

Each device has a `Decision`. Its flag `is_impossible` means that the device is skipped because of
an error in the manifest. `selected_by` names the manifest's field that selects the device; it is
empty if none does. A `Selector` is `spec.storage` for one host.
"""

from collections.abc import Collection, Iterator, Sequence

from orchestrator.model.disks.decisions import Decision, State
from orchestrator.model.facts import Host
from orchestrator.model.plan import Reason
from orchestrator.model.spec import patterns
from orchestrator.planning.disks.selectors import Selector
from orchestrator.shared.wording import join_limited

SHOWN = 8
"""How many reasons or names one message lists. A host can have hundreds of devices."""


def impossible_setting_reasons(decisions: Sequence[Decision]) -> Iterator[Reason]:
    """Report settings of the manifest that are impossible for a device.

    If several devices of a host have the same problem, it is reported once.
    """
    reported = set()
    for decision in decisions:
        # A problem of the metadata device is not about the field that selects the data device.
        field_prefix = "" if decision.code.startswith("Metadata") else f"{decision.selected_by}: "
        if decision.is_impossible and (decision.code, decision.reason) not in reported:
            reported.add((decision.code, decision.reason))
            yield Reason(
                code=decision.code, host=decision.host, message=f"{field_prefix}{decision.reason}"
            )


def unused_device_notices(
    host: Host, selector: Selector, decisions: Sequence[Decision], optional: Collection[str]
) -> Iterator[Reason]:
    """Report the host's devices that stay unused, although the manifest selects them.

    A host without any usable device gets a special message. `optional` lists devices that may be
    missing without a warning.
    """
    missed = [
        decision
        for decision in decisions
        if decision.is_skipped_despite_selection and not decision.is_impossible
    ]
    if decisions and all(decision.state is State.SKIPPED for decision in decisions):
        yield _no_devices_reason(host, _reasons(decisions))
    elif missed:
        text = f"not used: {_reasons(missed)}"
        yield Reason(code="DevicesSkipped", host=host.name, message=text)
    yield from missing_device_notices(host, selector, optional)


def missing_device_notices(
    host: Host, selector: Selector, optional: Collection[str] = ()
) -> Iterator[Reason]:
    """Say that the host has no devices at all, or lacks devices that the manifest names."""
    if not host.devices and host.platform.places_daemons:
        # A user's command in Kubernetes knows only the disks that the operator has scanned.
        yield _no_devices_reason(host, "it has no block devices, or they are not scanned yet")
        return
    if not host.devices:
        yield _no_devices_reason(host, "it has no block devices")
    missing_names = [
        name for name in selector.unmatched_names(host.devices) if name not in optional
    ]
    yield from _missing_device_reasons(host, missing_names)


def _no_devices_reason(host: Host, why: str) -> Reason:
    text = f"no device of this host is used: {why}"
    return Reason(code="NoDevices", host=host.name, message=text)


def _reasons(decisions: Sequence[Decision]) -> str:
    why = "; ".join(
        f"{decision.disk.stable_path}: {decision.reason}" for decision in decisions[:SHOWN]
    )
    more = f"; and {len(decisions) - SHOWN} more" if len(decisions) > SHOWN else ""
    return f"{why}{more}"


def _missing_device_reasons(host: Host, missing_names: Sequence[str]) -> Iterator[Reason]:
    """Report device names in the manifest for which the host has no device.

    A common mistake is a pattern in `devices[].name`. Patterns do not work there, so the
    message explains that.
    """
    if missing_names:
        text = f"no device of this host is named {join_limited(missing_names)}"
        if any(patterns.looks_like_regex(name) for name in missing_names):
            text += "; a name is taken literally, deviceFilter is the field for a pattern"
        yield Reason(code="DeviceNotFound", host=host.name, message=text)


def unlisted_osd_notices(
    host: Host, decisions: Sequence[Decision], excluded: str = ""
) -> Iterator[Reason]:
    """Report OSDs whose devices are not selected by the manifest. These OSDs keep running.

    If the host is excluded from new OSDs, pass the reason in `excluded`.
    """
    selected_osds = {osd for decision in decisions if decision.selected_by for osd in decision.osds}
    present = {osd for decision in decisions for osd in decision.osds}
    names = [f"osd.{osd}" for osd in sorted(present - selected_osds)]
    if not names:
        return
    if excluded:  # the manifest may still select the devices, as on a node that was briefly down
        text = f"this host keeps {join_limited(names)}, but gets no new OSD: {excluded}"
    else:
        text = (
            f"the manifest does not ask for the devices of {join_limited(names)}; "
            "an OSD keeps running until you remove it"
        )
    yield Reason(code="OsdNotInManifest", host=host.name, message=text)
