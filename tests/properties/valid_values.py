"""Two valid values for each field that does not take any word or any number.

The tables go by a pattern for the field's path. The first that matches counts.
"""

import json
import re

from tests.properties.foreign_text.slots import Slot


def _policy(name):
    return json.dumps({"Version": "2012-10-17", "Id": name, "Statement": []})


def _lifecycle(days):
    return json.dumps(
        {"Rules": [{"Status": "Enabled", "Prefix": "", "Expiration": {"Days": days}}]}
    )


_VALUES = {
    r"cleanupPolicy.confirmation": ("", "yes-really-destroy-data"),
    r"migration.confirmation": ("", "yes-really-migrate-osds"),
    r"updateStore": ("", "yes-really-update-store"),
    r"interval$|periodicity": ("1h", "24h"),
    r"startTime": ("2030-01-01T14:00:00", "2030-01-01T15:00:00"),
    r"Retention.*duration": ("24h", "4w"),
    r"\.memory$|[mM]ax\w*Size$|\.quota$": ("4Gi", "8Gi"),
    r"stripeUnit": ("4Ki", "16Ki"),
    r"osdsPerDevice|initialWeight|parameters.(min_size|pg_num|target)|Config.\w*Objects": (
        "2",
        "4",
    ),
    r"dataChunks|crushNumFailureDomains": (2, 3),
    r"codingChunks|crushOSDsPer": (1, 2),
    r"replicasPerFailureDomain": (1, 2),
    r"pinning.distributed": (0, 1),
    r"floatingMon.name": ("c", "d"),
    r"stretchCluster.failureDomainLabel": ("topology.kubernetes.io/zone", "topology.rook.io/rack"),
    r"addressRanges": ("192.0.2.0/24", "192.0.2.0/25"),
    r"network.provider": ("", "host"),
    r"Expressions\[\].operator": ("In", "NotIn"),
    r"tolerations\[\].operator": ("Equal", "Exists"),
    r"\.effect$": ("NoSchedule", "NoExecute"),
    r"whenUnsatisfiable": ("DoNotSchedule", "ScheduleAnyway"),
    r"node(Affinity|Taints)Policy": ("Honor", "Ignore"),
    r"logLevel": ("NIV_WARN", "NIV_INFO"),
    r"securityTypes": ("none", "sys"),
    r"pull.endpoint|customEndpoints": ("http://a.example", "http://b.example"),
    r"implicitTenants": ("s3", "swift"),
    r"accountID": (f"RGW{1:017}", f"RGW{2:017}"),
    r"bucketPolicy": (_policy("a"), _policy("b")),
    r"bucketLifecycle": (_lifecycle(1), _lifecycle(2)),
    r"snapshotSchedules.*path": ("/a", "/b"),
}


def two_values(slot: Slot):
    """Return two values for a slot, or functions that make them of the sample in it."""
    schema = slot.schemas[-1]
    if listed := [pair for pattern, pair in _VALUES.items() if re.search(pattern, slot.name)]:
        return listed[0]
    if choices := sorted(filter(None, schema.get("enum", ()))):
        return choices[0], choices[-1]
    return {
        "boolean": (False, True),
        "integer": (lambda old: old, lambda old: old + 2),
        "number": (0.9, 0.91),
    }.get(schema.get("type"), (lambda old: old, lambda old: f"{old}2"))
