"""Test what plan and status make of the realms and zones that Ceph really has.

`DOCUMENTS` has the manifests of the first site: realm world, zone group europe, zone paris and its
store.
"""

from dataclasses import replace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.sites import sync_status
from pydantic import TypeAdapter

from orchestrator.kinds import dependents, zones
from orchestrator.model.applications.realms import Realm, Source, Zone
from orchestrator.model.facts import Setting
from tests.applications import sites as guide
from tests.unit.kinds.test_site_planning import (
    ZONE_POOLS,
    changed_subjects,
    markers_after_first_run,
    parse_objects,
    plan_sites,
    site_facts,
)

NOON = "2026-01-31T12:00:00Z"
DOCUMENTS = guide.first_site_manifests()
DOCUMENTS[2]["spec"]["customEndpoints"] = ("http://paris",)
PARIS = Zone(checked=NOON, endpoints=("http://paris",), sources=())
WORLD = Realm(groups=("europe",), members={"paris": "europe", "berlin": "europe"})
BEHIND = (
    "data is behind on 1 shards\noldest incremental change not applied: 2026-01-31T{}:00.1+0100"
)


def reported_realm(**changes):
    """Return the realm as Ceph reports it, with these fields of the zone paris replaced."""
    return replace(WORLD, zones={"paris": replace(PARIS, **changes)})


def facts_after_first_run(realm):
    """Return the facts after the first run, with `realm` as Ceph's report of the realm."""
    return site_facts(
        *ZONE_POOLS,
        made=markers_after_first_run(DOCUMENTS),
        realms={"world": realm} if realm else {},
    )


@pytest.mark.parametrize(
    ("realm", "changed"),
    [
        (reported_realm(), []),
        (None, []),
        (reported_realm(read_only=True), []),
        (reported_realm(other_keys=True), []),
        (Realm(exists=False), ["realm world"]),
        (replace(WORLD, groups=()), ["zone group europe"]),
        (WORLD, ["zone paris"]),
        (reported_realm(endpoints=()), ["zone paris"]),
        (reported_realm(has_keys=False), ["zone paris"]),
        (reported_realm(lacks_user=True), ["zone paris"]),
    ],
)
def test_a_change_by_hand_is_in_the_plan_although_the_record_agrees(realm, changed):
    assert changed_subjects(plan_sites(DOCUMENTS, facts_after_first_run(realm))) == changed


@pytest.mark.parametrize(
    ("printed", "expected"),
    [
        ("syncing\ndata is caught up with source", [("OK", NOON)]),
        ("init\nfull sync: 0/0 shards\ndata is caught up with source", [("Stuck", "")]),
        (BEHIND.format("12:58"), [("Syncing", "2026-01-31T11:58:00Z")]),
        (BEHIND.format("12:30"), [("Stuck", "2026-01-31T11:30:00Z")]),
        ("syncing\n2 shards are recovering", [("Syncing", "")]),
        ("failed to retrieve sync info: (5) Input/output error", [("Stuck", "")]),
        ("words of a later release", [("Unknown", "")]),
        ("not syncing from zone", []),
    ],
)
def test_health_and_last_copy_follow_from_sync_status(printed, expected):
    head = "  metadata sync no sync (zone is master)\n      data sync source: 4f-1a (berlin)\n   "
    progress = sync_status.parse(head + printed)[1]["berlin"]
    source = TypeAdapter(Source).validate_python({"zone": "berlin", **progress})
    states = zones.ZONE.replication_states(
        parse_objects(DOCUMENTS).children[2],
        facts_after_first_run(reported_realm(sources=(source,))),
    )
    assert [(state.health, state.last_copy) for state in states] == expected


def test_a_deletion_names_the_zones_of_other_sites():
    *parents, zone = parse_objects(DOCUMENTS[:3]).children
    reasons = {
        zones.REALM.remove(parent, facts_after_first_run(reported_realm())).changes[0].reason
        for parent in parents
    }
    assert reasons == {"this cluster forgets it; other sites keep it for berlin"}
    (notice,) = dependents.notices(zones.ZONE, zone, facts_after_first_run(reported_realm()))
    assert notice.message.endswith("and lose it: the peer zone berlin")


@pytest.mark.parametrize(("store", "expected"), [("paris-s3", "true"), ("other", None)])
def test_sync_that_the_mons_switch_off_is_switched_on_in_ceph_conf(store, expected):
    off = Setting(section=f"client.rgw.{store}.a", name="rgw_run_sync_thread", value="false")
    (variables,) = plan_sites(DOCUMENTS, site_facts(config=(off,))).steps[0].hosts.values()
    assert variables["rgw_daemons"][0]["settings"].get(off.name) == expected


def test_the_plan_says_that_gateways_of_a_restored_realm_need_a_restart():
    assert "Restart them after the run" in str(
        plan_sites(DOCUMENTS, facts_after_first_run(Realm(exists=False)))
    )
