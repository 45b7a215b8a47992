"""Pools, their namespaces and their users, each with a client that writes and reads an image.

tests/laws/cases.py explains the fields of a `KindCases` and its cases. In short, `fill` stores
data, `use` must then return `sees`, and `says` is expected in the plan or the refusal.
"""

from tests.laws.cases import Client, Edit, InvalidEdit, KindCases, ManualChange, make_manifest

SHARED_POOL = make_manifest("CephBlockPool", "law-shared", replicated={"size": 1})
SURE = "--yes-i-really-really-mean-it"
CAPS = {"mon": "profile rbd", "osd": "profile rbd pool=law-shared"}


def with_image(place: str) -> dict[str, str]:
    """Return fields of `KindCases` whose client uses an RBD image in this pool or namespace."""
    return {
        "fill": f"echo kept | rbd import --no-progress - {place}/kept",
        "empty": f"rbd rm --no-progress {place}/kept",
        "use": f"rbd image-meta set {place}/kept used yes; rbd export {place}/kept - | head -c 4",
        "sees": "kept",
    }


def read_and_write(client: Client) -> str:
    """Use the CephClient's key. Return "reads and writes", or "reads" if it may not write.

    The word "reads" is the content of the object `note`.
    """
    given = client.credentials("CephClient/law-app", "rook-ceph-client-law-app")
    key = given.get("userKey") or given["CEPH_KEY"]
    return client.sh(
        f"""printf '[client.law-app]\\nkey = {key}\\n' > /tmp/law-app.keyring
        app='rados --id law-app --keyring /tmp/law-app.keyring --pool law-shared'
        $app get note -
        if $app setxattr note used yes 2>/dev/null; then echo ' and writes'; fi"""
    ).strip()


ROWS = [
    KindCases(
        manifest=make_manifest(
            "CephBlockPool",
            "law-images",
            replicated={"size": 1},
            parameters={"compression_mode": "passive"},
        ),
        **with_image("law-images"),
        # The autoscaler chooses the number of placement groups.
        shape="""ceph osd pool get law-images all | grep -vE '^pgp?_num:'
            ceph osd pool get-quota law-images | sed 's/(current.*//'
            ceph osd pool application get law-images
            ceph config dump | grep -c 'rbd_stats_pools.*law-images' || true""",
        daemons=["osd"],
        edits={
            "more fields": Edit(
                spec={
                    "quotas": {"maxSize": "1Gi", "maxObjects": 1000},
                    "enableRBDStats": True,
                    "parameters": {
                        "csum_type": "xxhash32",
                        "compression_required_ratio": "0.7",
                        "nosizechange": "true",
                        "pg_autoscale_mode": "warn",
                    },
                }
            ),
            "fewer fields": Edit(spec={"parameters": None}),
        },
        mistakes={
            "good and bad parameter": InvalidEdit(
                spec={"parameters": {"compression_algorithm": "zstd", "csum_type": "crc33"}},
                says="crc33",
            ),
            "class without disks": InvalidEdit(
                spec={"deviceClass": "tape", "enableCrushUpdates": True}, says="tape"
            ),
        },
        by_hand={
            "parameter": ManualChange(
                do="ceph osd pool set law-images compression_mode force",
                says="passive instead of force",
            ),
            "removed": ManualChange(
                do=f"ceph osd pool rm law-images law-images {SURE}",
                says="pool law-images",
                loses_data=True,
            ),
        },
    ),
    KindCases(
        manifest=make_manifest(
            "CephBlockPoolRadosNamespace", "law-team", blockPoolName="law-shared"
        ),
        needs=[SHARED_POOL],
        **with_image("law-shared/law-team"),
        shape="rbd namespace ls law-shared",
        daemons=["osd"],
        mistakes={
            "unknown pool": InvalidEdit(spec={"blockPoolName": "law-typo"}, says="blockPoolName")
        },
        by_hand={
            "removed": ManualChange(
                do="rbd rm law-shared/law-team/kept; rbd namespace remove law-shared/law-team",
                says="namespace law-team",
                loses_data=True,
            ),
            "pool removed": ManualChange(
                do=f"ceph osd pool rm law-shared law-shared {SURE}",
                says="pool law-shared, namespace law-team of pool law-shared are gone",
                loses_data=True,
            ),
        },
        lacks={"edits": "only its mirroring can change, and that needs a second cluster"},
    ),
    KindCases(
        manifest=make_manifest("CephClient", "law-app", caps=CAPS),
        needs=[SHARED_POOL],
        fill="printf reads | rados --pool law-shared put note -",
        empty="rm -f /tmp/law-app.keyring; rados --pool law-shared rm note",
        use=read_and_write,
        sees="reads and writes",
        shape="ceph auth get client.law-app | grep caps",
        daemons=["mon"],
        edits={
            "other caps": Edit(
                spec={"caps": {"osd": "allow r pool=law-shared", "mgr": "allow r"}}, sees="reads"
            )
        },
        mistakes={
            "misspelt cap": InvalidEdit(
                spec={"caps": {"osd": "allow rw pol=law-shared"}}, says="pol="
            ),
            "other Secret": InvalidEdit(
                spec={"secretName": "rook-csi-rbd-node"},
                says="is immutable",
                only="kubernetes",
            ),
        },
        by_hand={
            "caps": ManualChange(
                do="ceph auth caps client.law-app mon 'allow r'", says="caps of user"
            ),
            "removed": ManualChange(
                do="ceph auth rm client.law-app", says="old key no longer works", loses_data=True
            ),
        },
    ),
]
