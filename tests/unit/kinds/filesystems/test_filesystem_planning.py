"""Test the plan for filesystems: their pools and their MDS daemons.

The tests also cover requests that Ceph could never complete.

Hosts are named by their last letter: `a` is store-a. In `mds_host_facts`, `without` names the hosts
that lack ceph-mds, and `ceph_fields` overrides what Ceph reports; None there means unknown.
`facts_with_filesystem(*daemons)` also has the filesystem and its pools. A daemon's `record` is the
hash of the configuration that we applied; it is empty if others set the daemon up.

In a plan, `roles` and `hosts` have the Ansible variables by role and by host. `blocked` has the
reasons why something cannot be done, and `notices` has warnings.
"""

import json
from dataclasses import replace

import pytest

from orchestrator.kinds.filesystems import planning
from orchestrator.kinds.filesystems.mds import Daemons
from orchestrator.kinds.filesystems.spec import FilesystemSpec
from orchestrator.model.facts import (
    AuthEntity,
    DaemonType,
    Filesystem,
    Osd,
    Pool,
    Setting,
)
from orchestrator.model.names import HostName, ObjectKey, OsdId
from orchestrator.model.objects import Child, Objects
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster

FILESYSTEM_SPEC = {
    "metadataPool": {"replicated": {"size": 3}},
    "dataPools": [{"replicated": {"size": 3}}],
    "metadataServer": {"activeCount": 1, "activeStandby": True},
}
FILESYSTEM_POOLS = tuple(
    Pool(id=number, name=name, rule=name, applications=("cephfs",), owner="CephFilesystem=files")
    for number, name in enumerate(("files-metadata", "files-data0"), 1)
)
FILESYSTEM_IN_CEPH = Filesystem(
    name="files",
    metadata_pool="files-metadata",
    data_pools=("files-data0",),
    standby_replay=True,
    ranks=1,
    active=("files-a",),
)


def parse_filesystem_spec(spec):
    """Parse a dict as the spec of a CephFilesystem."""
    return FilesystemSpec.model_validate_json(json.dumps(spec))


def mds_host_facts(*mds, hosts="abc", without="", **ceph_fields):
    """Return the facts of a healthy cluster whose hosts have ceph-mds installed.

    The arguments give MDS daemons, such as `files-a`, together with their hosts.
    """
    cluster_facts = facts.healthy_cluster()
    osds = tuple(
        Osd(
            id=OsdId(osd_id), uuid=facts.osd_uuid(osd_id), up=True, in_=True, host=f"store-{letter}"
        )
        for osd_id, letter in enumerate("abc")
    )
    crush_locations = {f"store-{letter}": {"root": "default"} for letter in "abc"}
    ceph_state = {
        "osds": osds,
        "crush_hosts": crush_locations,
        "pools": (),
        "filesystems": (),
        **ceph_fields,
    }
    host_facts = []
    for host in cluster_facts.hosts.values():
        letter = host.name[-1]
        if letter in hosts:
            binaries = host.binaries if letter in without else (*host.binaries, "ceph-mds")
            local_mds = [daemon for host_letter, daemon in mds if host_letter == letter]
            host_facts.append(replace(host, binaries=binaries, daemons=(*host.daemons, *local_mds)))
    return replace(
        cluster_facts,
        hosts=facts.hosts_by_name(*host_facts),
        cluster=facts.ceph_state(**ceph_state),
    )


def mds_on_host(host_letter, name, **values):
    """Return the host's letter, and the facts of an MDS that is set up for FILESYSTEM_SPEC."""
    spec = parse_filesystem_spec(FILESYSTEM_SPEC)
    mds_planner = Daemons(
        name="files", spec=spec, cluster=make_ceph_cluster().spec, view=facts.healthy_cluster()
    )
    record = mds_planner._entry(name)["record"]
    return host_letter, facts.daemon(DaemonType.MDS, name, **{"record": record, **values})


def facts_with_filesystem(*mds_daemons, **ceph_fields):
    """Return the facts of a cluster whose filesystem matches FILESYSTEM_SPEC."""
    config = tuple(
        Setting(section=f"mds.files-{letter}", name="mds_join_fs", value="files")
        for letter in "abc"
    )
    return mds_host_facts(
        *mds_daemons,
        **{
            "pools": FILESYSTEM_POOLS,
            "filesystems": (FILESYSTEM_IN_CEPH,),
            "config": config,
            **ceph_fields,
        },
    )


BOTH_MDS = (mds_on_host("a", "files-a"), mds_on_host("b", "files-b"))


def make_filesystem(name="files", **spec):
    """Return a CephFilesystem with FILESYSTEM_SPEC and these further fields."""
    return Child(
        key=ObjectKey("CephFilesystem", "rook-ceph", name),
        spec=parse_filesystem_spec({**FILESYSTEM_SPEC, **spec}),
    )


def plan_filesystem(cluster_facts, *others, **spec):
    """Plan the filesystem `files`, and the resources `others`, against these facts."""
    children = (make_filesystem(**spec), *others)
    return planning.plan(Objects(cluster=make_ceph_cluster(), children=children), cluster_facts)


def change_lines(plan):
    """Return the action, subject and host of each change."""
    return [
        f"{change.action} {change.subject} {change.host or ''}".strip() for change in plan.changes
    ]


def metadata_server_fields(**values):
    """Return spec fields that override these values of metadataServer."""
    return {"metadataServer": {**FILESYSTEM_SPEC["metadataServer"], **values}}


def reason_codes(reasons):
    """Return the code of each reason."""
    return [reason.code for reason in reasons]


def test_a_new_filesystem_gets_pools_and_daemons_on_different_hosts_in_one_run():
    plan = plan_filesystem(mds_host_facts())
    assert change_lines(plan) == [
        "create pool files-metadata",
        "create pool files-data0",
        "create mds.files-a store-a",
        "create mds.files-b store-b",
        "create filesystem files",
    ]
    assert list(plan.roles) == ["pools", "mds", "filesystems"]
    assert plan.roles["filesystems"]["filesystems_wanted"] == [
        {
            "name": "files",
            "metadata_pool": "files-metadata",
            "data_pools": ["files-data0"],
            "max_mds": 1,
            "standby_replay": True,
            "standbys_wanted": 1,
        }
    ]
    assert [
        entry["id"] for variables in plan.hosts.values() for entry in variables["mds_daemons"]
    ] == [
        "files-a",
        "files-b",
    ]
    assert (plan.blocked, plan.notices) == ((), ())


def test_a_filesystem_as_described_needs_nothing():
    plan = plan_filesystem(facts_with_filesystem(*BOTH_MDS))
    assert (plan.changes, plan.roles, plan.hosts, plan.blocked, plan.notices) == (
        (),
        {},
        {},
        (),
        (),
    )


def test_a_stopped_mds_is_started_again():
    plan = plan_filesystem(
        facts_with_filesystem(BOTH_MDS[0], mds_on_host("b", "files-b", active="failed"))
    )
    assert change_lines(plan) == ["start mds.files-b store-b"]
    assert list(plan.hosts) == ["store-b"]


def test_more_active_mds_get_more_daemons():
    plan = plan_filesystem(
        facts_with_filesystem(*BOTH_MDS), **metadata_server_fields(activeCount=2)
    )
    assert change_lines(plan) == [
        "create mds.files-c store-c",
        "create mds.files-d store-a",
        "set max_mds of filesystem files",
        "set standbys_wanted of filesystem files",
    ]
    assert reason_codes(plan.notices) == ["MdsTogether"]


def test_fewer_mds_leave_with_their_users_and_options():
    filesystem = replace(FILESYSTEM_IN_CEPH, max_mds=2, standbys_wanted=2)
    plan = plan_filesystem(
        facts_with_filesystem(*BOTH_MDS, mds_on_host("c", "files-c"), filesystems=(filesystem,))
    )
    assert change_lines(plan)[-1] == "remove mds.files-c store-c"
    assert plan.hosts == {"store-c": {"mds_removed": [{"id": "files-c"}]}}
    variables = plan.roles["filesystems"]
    assert variables["mds_removed_users"] == ["mds.files-c"]
    assert variables["mds_removed_settings"] == [{"section": "mds.files-c", "name": "mds_join_fs"}]


def test_mds_that_others_have_set_up_stay():
    assert (
        plan_filesystem(
            facts_with_filesystem(*BOTH_MDS, mds_on_host("c", "files-c", record=""))
        ).changes
        == ()
    )


def test_the_cache_gets_its_share_of_the_memory():
    """The MDS cache gets half of the memory limit."""
    plan = plan_filesystem(
        mds_host_facts(), **metadata_server_fields(resources={"limits": {"memory": "8Gi"}})
    )
    values = {setting["name"]: setting["value"] for setting in plan.roles["mds"]["mds_settings"]}
    assert values == {"mds_join_fs": "files", "mds_cache_memory_limit": str(4 * 1024**3)}
    limit = {"memory_limit": 8 * 1024**3}
    assert plan.hosts[HostName("store-a")]["mds_daemons"][0]["resources"] == limit


def test_without_the_package_nothing_is_made_and_the_hosts_are_named():
    plan = plan_filesystem(mds_host_facts(without="abc"))
    assert reason_codes(plan.blocked) == ["FilesystemImpossible"]
    assert reason_codes(plan.notices) == ["MdsPlacement", *["MissingPackage"] * 3]
    assert (plan.changes, plan.roles) == ((), {})


def test_a_single_mds_is_told():
    """A filesystem without a standby MDS gets a warning."""
    assert reason_codes(
        plan_filesystem(mds_host_facts(), **metadata_server_fields(activeStandby=False)).notices
    ) == ["MdsNoStandby"]


def test_mds_go_to_the_hosts_of_their_group():
    """The inventory group `mdss` limits the hosts that get an MDS."""
    cluster_facts = mds_host_facts()
    host = replace(cluster_facts.hosts[HostName("store-c")], groups=("mdss",))
    plan = plan_filesystem(facts.with_changes(cluster_facts, host))
    assert set(plan.hosts) == {"store-c"}


def test_an_anti_affinity_of_rooks_examples_keeps_them_apart():
    label = {"matchExpressions": [{"key": "app", "operator": "In", "values": ["rook-ceph-mds"]}]}
    term = {"labelSelector": label, "topologyKey": "kubernetes.io/hostname"}
    apart = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
    plan = plan_filesystem(
        mds_host_facts(), **metadata_server_fields(activeCount=2, placement=apart)
    )
    assert len(plan.hosts) == 3
    assert "MdsPlacement" in reason_codes(plan.notices)


def test_an_mds_that_may_be_on_a_silent_host_is_not_made_twice():
    cluster_facts = facts_with_filesystem(
        BOTH_MDS[0], auth=(AuthEntity(entity="mds.files-b", caps={}),)
    )
    assert (
        plan_filesystem(
            facts.with_changes(cluster_facts, facts.unreachable_host("store-b"))
        ).changes
        == ()
    )


@pytest.mark.parametrize(
    ("spec", "name"),
    [
        ({"dataPools": [{"name": "a", "replicated": {"size": 3}}]}, "files-a"),
        (
            {
                "preservePoolNames": True,
                "metadataPool": {"name": "meta", "replicated": {"size": 3}},
                "dataPools": [{"name": "a", "replicated": {"size": 3}}],
            },
            "a",
        ),
    ],
    ids=["name", "whole-name"],
)
def test_pools_have_rooks_names(spec, name):
    assert plan_filesystem(mds_host_facts(), **spec).changes[1].subject == f"pool {name}"


def test_what_ceph_did_not_tell_is_not_taken_for_nothing():
    """If Ceph's filesystems are unknown, the plan must not assume that there are none."""
    assert reason_codes(plan_filesystem(mds_host_facts(filesystems=None)).blocked) == [
        "FilesystemsUnknown"
    ]


def test_a_filesystem_that_cannot_be_made_does_not_hold_up_the_others():
    ssd = {"dataPools": [{"replicated": {"size": 3}, "deviceClass": "ssd"}]}
    plan = plan_filesystem(mds_host_facts(), make_filesystem("other", **ssd))
    assert reason_codes(plan.blocked) == ["PoolImpossible"]
    assert "create filesystem files" in change_lines(plan)
    assert not any("other" in line for line in change_lines(plan))


def test_mds_are_kept_running_while_a_new_pool_has_no_place():
    cluster_facts = facts_with_filesystem(BOTH_MDS[0], mds_on_host("b", "files-b", active="failed"))
    more = [
        *FILESYSTEM_SPEC["dataPools"],
        {"replicated": {"size": 3}, "deviceClass": "ssd", "name": "b"},
    ]
    plan = plan_filesystem(cluster_facts, dataPools=more)
    assert reason_codes(plan.blocked) == ["PoolImpossible"]
    assert change_lines(plan) == ["start mds.files-b store-b"]


def test_a_pool_without_places_holds_up_its_filesystem():
    """One host in the CRUSH map is too few for the replicas."""
    plan = plan_filesystem(mds_host_facts(crush_hosts={"store-a": {"root": "default"}}))
    assert "PoolImpossible" in reason_codes(plan.blocked)
    assert not any("filesystem" in line for line in change_lines(plan))


@pytest.mark.parametrize(
    ("filesystems", "command"),
    [
        ((), "ceph fs new files files-metadata files-data0 --force --recover"),
        (
            (replace(FILESYSTEM_IN_CEPH, reopened_by=("joinable true",)),),
            "ceph fs set files joinable true",
        ),
    ],
)
def test_a_filesystem_that_was_closed_or_removed_by_hand_waits_for_the_admin(filesystems, command):
    pools = tuple(replace(pool, stored=4096) for pool in FILESYSTEM_POOLS)
    child = Child(
        key=ObjectKey("CephFilesystem", "rook-ceph", "files"),
        spec=parse_filesystem_spec(FILESYSTEM_SPEC),
    )
    cluster_facts = facts_with_filesystem(*BOTH_MDS, pools=pools, filesystems=filesystems)
    plan = planning.plan(Objects(cluster=make_ceph_cluster(), children=(child,)), cluster_facts)
    assert "filesystems" not in plan.roles
    assert command in plan.blocked[0].message
