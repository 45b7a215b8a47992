"""Test the output of the device list, for people and for scripts.

`DISK_DECISIONS` says for each disk of store-a whether `useAllDevices` selects it. In a `Listing`,
`skipped_host_messages` has the hosts that were left out, and `unmatched` the manifest's entries
that match nothing.
"""

import io

from rich.console import Console

from orchestrator.console.devices import devices_document, devices_table
from orchestrator.model.disks.device_report import Listing
from orchestrator.model.plan import Reason
from tests.fakes import facts
from tests.fakes.selecting import USE_ALL_DEVICES, decide_disks

DISK_DECISIONS = decide_disks(
    USE_ALL_DEVICES,
    facts.osd_disk("sdb", osd_id=3),
    facts.disk("sdc", model="ST4000"),
    facts.disk("sdd", filesystem="ext4", model="odd [bold]name"),
)
LISTING = Listing(
    devices=DISK_DECISIONS,
    skipped_host_messages=(
        Reason(code="HostUnreachable", host="store-b", message="nothing is done: timed out"),
    ),
    unmatched=(
        Reason(code="NodeNotFound", message="storage.nodes names store-x"),
        Reason(code="DeviceNotFound", host="store-a", message="no device is named [bold]sdx"),
    ),
)


def table_lines():
    """Return the lines of the table that are not empty, with single spaces."""
    out = io.StringIO()
    Console(file=out, width=200).print(devices_table(LISTING))
    return [" ".join(line.split()) for line in out.getvalue().splitlines() if line.strip()]


def test_devices_are_rows_and_other_reasons_are_lines():
    head, _, *rows = table_lines()

    assert head == "HOST DEVICE SIZE MODEL STATE CODE REASON"
    by_id = "store-a /dev/disk/by-id/wwn"
    assert rows == [
        f"{by_id}-sdb 10.0 GiB osd.3 ExistingOsd osd.3, uuid {facts.osd_uuid(3)}",
        f"{by_id}-sdc 10.0 GiB ST4000 selected Selected matched by useAllDevices",
        f"{by_id}-sdd 10.0 GiB odd [bold]name skipped Filesystem holds ext4",
        "store-b: HostUnreachable: nothing is done: timed out",
        "NodeNotFound: storage.nodes names store-x",
        "store-a: DeviceNotFound: no device is named [bold]sdx",
        "help: docs/troubleshooting.md#devices",
        "help: docs/troubleshooting.md#hostunreachable",
        "help: docs/troubleshooting.md#nodenotfound",
        "help: docs/troubleshooting.md#devicenotfound",
    ]


def test_the_document_has_plain_values():
    document = devices_document(LISTING)

    assert document["devices"][0] == {
        "host": "store-a",
        "device": "/dev/disk/by-id/wwn-sdb",
        "path": "/dev/sdb",
        "size": 10737418240,
        "model": "",
        "state": "osd.3",
        "code": "ExistingOsd",
        "reason": f"osd.3, uuid {facts.osd_uuid(3)}",
    }
    assert document["hosts"] == [
        {
            "host": "store-b",
            "code": "HostUnreachable",
            "message": "nothing is done: timed out",
        }
    ]
    assert document["unmatched"] == [
        {"host": None, "code": "NodeNotFound", "message": "storage.nodes names store-x"},
        {"host": "store-a", "code": "DeviceNotFound", "message": "no device is named [bold]sdx"},
    ]
