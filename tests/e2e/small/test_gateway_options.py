"""A running RGW has the options of the manifest, whatever they mean in ceph.conf."""

import json
import re
from collections.abc import Iterator
from typing import Any

import pytest

from tests.e2e.site import assert_succeeded
from tests.e2e.small_clusters import SmallCluster
from tests.laws.cases import make_manifest
from tests.laws.rows.object_stores import POOL_SPEC

pytestmark = pytest.mark.long

# Each value has a character that is special in ceph.conf.
OPTIONS = {
    "rgw_keystone_admin_project": "ab;cd",
    "rgw_ldap_searchfilter": "(memberOf=cn=s3#eu,dc=x)",
    "rgw_ldap_binddn": "cn=Doe\\, J",
    "rgw_ldap_searchdn": "'tis",
    "rgw_ldap_dnattr": '"quoted"',
    "rgw_keystone_admin_domain": "ends with\\",
    "rgw_keystone_admin_password": "hunter2;#",
}


def manifests(options: dict[str, str]) -> list[dict[str, Any]]:
    return [
        make_manifest("CephBlockPool", "texts", application="rgw", **POOL_SPEC),
        make_manifest(
            "CephObjectStore",
            "texts",
            sharedPools={"metadataPoolName": "texts", "dataPoolName": "texts"},
            gateway={"port": 8082, "rgwConfig": options},
        ),
    ]


@pytest.fixture(scope="module")
def cluster(east: SmallCluster) -> Iterator[SmallCluster]:
    """The cluster `east` with a store whose `rgwConfig` is `OPTIONS`."""
    east.run(manifests(OPTIONS))
    yield east
    assert_succeeded(east.orchestrator("delete", "--yes", "CephObjectStore/texts"))
    east.ssh("rados", "purge", "texts", "--yes-i-really-really-mean-it")
    assert_succeeded(east.orchestrator("delete", "--yes", "CephBlockPool/texts"))


def test_the_gateway_has_each_value_and_the_plan_is_empty(cluster):
    running = json.loads(cluster.ssh("ceph daemon /run/ceph/*rgw.texts.a*.asok config show"))
    assert {name: running[name] for name in OPTIONS} == OPTIONS
    assert_succeeded(cluster.orchestrator("plan", documents=manifests(OPTIONS)))


def test_a_new_password_leaves_no_digest_in_the_plan_or_the_files_of_runs(cluster):
    edited = manifests(OPTIONS | {"rgw_keystone_admin_password": "hunter3"})
    planned = cluster.orchestrator("plan", "--diff", documents=edited)
    assert "rgw_keystone_admin_password (secret)" in planned.text
    assert "hunter" not in planned.text
    events = [path.read_text() for path in cluster.state.rglob("job_events/*.json")]
    assert events
    assert not re.search("(?<!@)sha256:[0-9a-f]", "".join((planned.text, *events)))


def test_a_line_break_is_refused_before_any_host_is_asked(cluster):
    edited = manifests({"rgw_ldap_uri": "a\n[global]\nfsid = b"})
    refused = cluster.orchestrator("run", documents=edited)
    # 2 is the exit code for an invalid manifest.
    assert refused.code == 2
    assert "spec.gateway.rgwConfig.rgw_ldap_uri" in refused.text
