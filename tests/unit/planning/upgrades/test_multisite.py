"""Test that an upgrade to strict signatures does not cut a zone off from its peers.

`PEERS` maps a gateway to its zone, which has peers; None means that this is unknown. A pinned
daemon stays at its version.
"""

import json
from dataclasses import replace

import pytest

from orchestrator.kinds import upgrading
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model.facts import DaemonType, Setting
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.planning.upgrades import multisite
from tests.fakes import clusters, facts
from tests.unit.planning.upgrades import test_turns
from tests.unit.planning.upgrades.test_turns import (
    CORE_TYPES,
    plan_upgrade,
    upgraded_names,
    with_upgraded,
)

upgrade_facts = test_turns.upgrade_facts
OPTION, CODE = "rgw_sigv4_insecure", "MultisiteSignatures"
PEERS = {"s.a": "paris"}


@pytest.fixture
def site(upgrade_facts):
    """Return the facts of a healthy cluster with the gateway rgw.s.a on store-a."""
    host, gateway = upgrade_facts.hosts["store-a"], facts.daemon(DaemonType.RGW, "s.a", record="r")
    return facts.with_changes(upgrade_facts, replace(host, daemons=(*host.daemons, gateway)))


def stored_option(values):
    """Return `OPTION` as the mons store it, from a map of config sections to values."""
    return tuple(Setting(section=who, name=OPTION, value=value) for who, value in values.items())


@pytest.mark.parametrize(
    ("peers", "in_mons", "in_manifest", "blockers"),
    [
        (PEERS, {}, {}, [CODE]),
        (PEERS, {"client.rgw.other": "true"}, {}, [CODE]),
        (PEERS, {"global": "true", "client.rgw.s": "false"}, {}, [CODE]),
        (PEERS, {"client.rgw": "true"}, {}, []),
        (PEERS, {}, {OPTION: "true"}, []),
        ({}, {}, {}, []),
        (None, {}, {}, ["UpgradeWaits"]),
        (None, {"global": "true"}, {}, []),
    ],
)
def test_a_gateway_with_peers_waits_for_the_option(site, peers, in_mons, in_manifest, blockers):
    fields = {"zone": {"name": "paris"}, "gateway": {"port": 80, "rgwConfig": in_manifest}}
    spec = ObjectStoreSpec.model_validate_json(json.dumps(fields))
    store = Child(key=ObjectKey("CephObjectStore", "rook-ceph", "s"), spec=spec)
    cluster_facts = with_upgraded(
        site, *CORE_TYPES, gateways_with_peers=peers, config=stored_option(in_mons)
    )

    marked = upgrading.mark_daemons(
        Objects(cluster=clusters.make_ceph_cluster(), children=(store,)), cluster_facts
    )

    assert [blocker.code for blocker in marked.upgrade.blockers] == blockers
    ((host, gateway),) = marked.daemons(DaemonType.RGW)
    assert marked.directive(host, gateway).is_pinned == bool(blockers)
    assert marked.hosts == cluster_facts.hosts


def test_the_option_is_announced_before_and_recalled_afterwards(site):
    def note(plan):
        return "".join(reason.message for reason in plan.notices if reason.code == CODE)

    first = plan_upgrade(with_upgraded(site))
    assert upgraded_names(first.changes)
    assert f"ceph config set client.rgw {OPTION} true" in note(first)
    assert "remove it" in note(
        plan_upgrade(
            with_upgraded(site, *CORE_TYPES, "rgw", config=stored_option({"client": "true"}))
        )
    )
    assert note(plan_upgrade(with_upgraded(site, *CORE_TYPES, "rgw"))) == ""


def test_the_option_stays_with_a_version_that_rejects_its_own_requests(site):
    cluster_facts = with_upgraded(
        site, *CORE_TYPES, "rgw", config=stored_option({"client": "true"})
    )
    cluster = replace(cluster_facts.cluster, versions={"rgw": {"ceph version 19.2.6": 1}})
    (note,) = multisite.notices(replace(cluster_facts, cluster=cluster))
    assert "upgraded to 19.2.7 or later, because 19.2.6 can reject" in note.message


def test_a_fault_of_gateways_is_named_only_before_they_get_it(site):
    def advice(*done):
        notices = plan_upgrade(with_upgraded(site, *done)).notices
        return [note.message for note in notices if note.code == "VersionNotAdvised"]

    fault = "Ceph 20.2.4 rejects S3 requests with an unsigned Content-Type"
    assert advice() == [f"{fault}; use 20.2.5 or later"]
    assert advice(*CORE_TYPES, "rgw") == []
