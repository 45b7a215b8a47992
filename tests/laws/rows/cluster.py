"""The CephCluster: its options, mgr modules and daemons. The client needs mon, mgr and OSD.

tests/laws/cases.py explains the fields of a `KindCases` and its cases. The client stores the text
"kept" there, and must always read it back.
"""

from tests.laws.cases import (
    MORE_MEMORY,
    DeferredRestart,
    Edit,
    InvalidEdit,
    KindCases,
    ManualChange,
    make_manifest,
)
from tests.laws.rows.pools import SHARED_POOL

ROWS = [
    KindCases(
        manifest=make_manifest(
            "CephCluster",
            "laws",
            cephConfig={"osd": {"osd_max_scrubs": "2"}},
            storage={"backfillFullRatio": 0.91},
            # A pod restarts for a new key, and the pools here have a single copy.
            skipUpgradeChecks=True,
        ),
        needs=[SHARED_POOL],
        fill="printf kept | rados --pool law-shared put note -",
        empty="rados --pool law-shared rm note",
        use="""ceph osd df > /dev/null; rados --pool law-shared setxattr note used yes
            rados --pool law-shared get note -""",
        sees="kept",
        shape="""ceph osd dump | grep full_ratio
            ceph config get osd osd_max_scrubs; ceph config get osd osd_scrub_begin_hour
            ceph mgr module ls | grep -E '^(alerts|iostat|prometheus) '
            ceph health --format json | grep -c OSD_NEARFULL || true
            for user in mgr.a osd.0 client.crash; do ceph auth get $user | grep caps; done""",
        daemons=["mon", "mgr", "osd"],
        held_back={
            "memory": DeferredRestart(spec={"resources": {"mgr": MORE_MEMORY}}, daemon="mgr")
        },
        edits={
            "settings": Edit(
                spec={
                    "cephConfig": {"osd": {"osd_max_scrubs": None, "osd_scrub_begin_hour": "3"}},
                    "storage": {"nearFullRatio": 0.8, "backfillFullRatio": None},
                    "healthCheck": {"muteHealthWarning": {"OSD_NEARFULL": {"policy": "mute"}}},
                }
            ),
            "modules": Edit(
                spec={
                    "mgr": {
                        "modules": [
                            {"name": "alerts", "enabled": True},
                            {"name": "iostat", "enabled": False},
                        ]
                    }
                }
            ),
        },
        mistakes={
            "good and bad option": InvalidEdit(
                spec={
                    "cephConfig": {"osd": {"osd_max_scrubs": "few", "osd_scrub_begin_hour": "3"}}
                },
                says="osd_max_scrubs",
            ),
            "ratios out of order": InvalidEdit(
                spec={"storage": {"backfillFullRatio": 0.99}}, says="0.99"
            ),
        },
        by_hand={
            "settings": ManualChange(
                do="""ceph config rm osd osd_max_scrubs; ceph osd set-backfillfull-ratio 0.93
                    ceph mgr module disable prometheus""",
                says="0.91 instead of 0.93",
            ),
            "users": ManualChange(do="ceph auth rm mgr.a; ceph auth rm client.crash", says="mgr.a"),
            "user of an OSD": ManualChange(do="ceph auth rm osd.0", says="user osd.0"),
            "stopped OSD": ManualChange(do="systemctl stop ceph-osd@0", says="osd.0", only="hosts"),
        },
    )
]
