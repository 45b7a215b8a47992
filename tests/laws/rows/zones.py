"""Realms, zone groups and zones in one cluster. tests/e2e/small/test_sites.py has two clusters.

tests/laws/cases.py explains the fields of a `KindCases` and its cases. All three rows are variants
of `SITE`, whose client reads one S3 object through the zone's gateway.
"""

import json
from dataclasses import replace
from typing import Any

from tests.laws.cases import Client, Edit, InvalidEdit, KindCases, ManualChange, make_manifest

PORT = 8020
POOL = {"replicated": {"size": 3}}
REALM = make_manifest("CephObjectRealm", "earth")
GROUP = make_manifest("CephObjectZoneGroup", "africa", realm="earth")
ZONE = make_manifest(
    "CephObjectZone",
    "cairo",
    zoneGroup="africa",
    metadataPool=POOL,
    dataPool=POOL,
    preservePoolsOnDelete=False,
)
STORE = make_manifest("CephObjectStore", "cairo-s3", zone={"name": "cairo"}, gateway={"port": PORT})
ADMIN = "radosgw-admin --rgw-realm=earth --rgw-zonegroup=africa --rgw-zone=cairo"
# An endpoint at which no gateway listens.
NOBODY = "http://127.0.0.1:8021"


def s3(client: Client, statements: str) -> str:
    """Run Python statements in which `s3` is a boto3 client and `nile` names the test object."""
    url = f"http://{client.address('rook-ceph-rgw-cairo-s3')}:{PORT}"
    keys = "aws_access_key_id='amira', aws_secret_access_key='sesame'"
    connect = f"import boto3; s3 = boto3.client('s3', 'us-east-1', endpoint_url={url!r}, {keys})"
    return client.python(f"{connect}; nile = dict(Bucket='maps', Key='nile'); {statements}").strip()


def fill(client: Client) -> None:
    """Create the S3 user, its bucket and the test object."""
    user = "--uid=amira --display-name=Amira --access-key=amira --secret=sesame"
    client.sh(f"{ADMIN} user info --uid=amira || {ADMIN} user create {user}")
    s3(client, "s3.create_bucket(Bucket='maps'); s3.put_object(**nile, Body=b'blue')")


def read(client: Client) -> str:
    """Return the content of the test object, after checking that the zone still exists.

    Gateways serve on without their zone. `radosgw-admin` needs what their next start needs.
    """
    client.sh(f"{ADMIN} bucket stats --bucket=maps")
    return s3(client, "print(s3.get_object(**nile)['Body'].read().decode())")


def shape(client: Client) -> Any:
    """Return the multisite configuration in Ceph, with ids and keys reduced to booleans."""
    period, group, zone, users = (
        json.loads(client.sh(f"{ADMIN} {command}"))
        for command in ("period get", "zonegroup get", "zone get", "user list")
    )
    groups = (group, *period["period_map"]["zonegroups"])
    members = [member for group in groups for member in group["zones"]]
    return {
        "members": [(member["id"] == zone["id"], member["endpoints"]) for member in members],
        "master": (period["master_zonegroup"], period["master_zone"]) == (group["id"], zone["id"]),
        "placements": zone["placement_pools"],
        "keys": (bool(zone["system_key"]["access_key"]), "earth-system-user" in users),
    }


SITE = KindCases(
    manifest=ZONE,
    fill=fill,
    empty=f"{ADMIN} user rm --uid=amira --purge-data",
    use=read,
    sees="blue",
    shape=shape,
    daemons=("rgw",),
)
ROWS = [
    replace(
        SITE,
        manifest=REALM,
        served_by=(GROUP, ZONE, STORE),
        edits={"default": Edit(spec={"defaultRealm": True})},
        mistakes={"no scheme": InvalidEdit(spec={"pull": {"endpoint": "cairo:80"}}, says="URL")},
        by_hand={"removed": ManualChange(do=f"{ADMIN} realm rm", says="realm earth")},
    ),
    replace(
        SITE,
        manifest=GROUP,
        needs=(REALM,),
        served_by=(ZONE, STORE),
        mistakes={"other realm": InvalidEdit(spec={"realm": "mars"}, says="mars")},
        by_hand={"removed": ManualChange(do=f"{ADMIN} zonegroup delete", says="zone group africa")},
        lacks={"edits": "its only field cannot change"},
    ),
    replace(
        SITE,
        needs=(REALM, GROUP),
        served_by=(STORE,),
        edits={"endpoints": Edit(spec={"customEndpoints": [f"http://127.0.0.1:{PORT}"]})},
        mistakes={
            "other pools": InvalidEdit(
                spec={
                    "sharedPools": {
                        "metadataPoolName": "cairo.rgw.meta",
                        "dataPoolName": "cairo.rgw.buckets.data",
                    }
                },
                says="Undo the change of spec.sharedPools",
            )
        },
        by_hand={
            "removed": ManualChange(do=f"{ADMIN} zone delete", says="zone cairo"),
            "endpoints": ManualChange(
                do=f"{ADMIN} zone modify --endpoints={NOBODY}; {ADMIN} period update --commit",
                says=f"its endpoints were changed to {NOBODY}",
            ),
            "system user": ManualChange(
                do=f"{ADMIN} user rm --uid=earth-system-user", says="no user has the keys"
            ),
        },
    ),
]
