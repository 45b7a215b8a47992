"""`adopt` must describe a cluster exactly, or say why it cannot.

A description has `manifests`, `notes` for the admin, and the `blockers` that prevent it.
`facts_before_adoption()` returns the facts of a healthy cluster that we do not
manage yet. `with_host_fields(facts, "ab", ...)` sets fields of store-a and store-b, and
`with_conf_line` gives them a line in ceph.conf. `facts.unreachable_host` is an unreachable host,
and `facts.empty_hosts` has hosts without Ceph.
"""

from dataclasses import replace

import pytest
import yaml

from orchestrator import adoption
from orchestrator.kinds.table import CHILDREN
from orchestrator.model import facts as model
from orchestrator.model.adoption import HostAdoption
from orchestrator.model.facts import DaemonType
from orchestrator.model.manifest import SpecError, parse_manifest
from orchestrator.model.platform import Platform
from orchestrator.planning.handover import file_options
from tests.fakes import facts
from tests.fakes.foreign import ADMIN_USER, facts_before_adoption, with_conf_line, with_host_fields
from tests.fakes.plans import plan_for

RULES = (
    model.CrushRule(name="plain", root="default", failure_domain="host"),
    model.CrushRule(name="odd", root="default", failure_domain="rack", steps=("take default",)),
)


def describe_cluster(cluster_facts, **options):
    """Return the description of a cluster, and assert that it is not refused."""
    description = adoption.describe(cluster_facts, name="ceph", **options)
    assert description.blockers == ()
    return description


def specs_by_name(cluster_facts, **options):
    """Return the spec of each generated manifest, by the resource's name."""
    documents = yaml.safe_load_all(describe_cluster(cluster_facts, **options).manifests)
    return {document["metadata"]["name"]: document["spec"] for document in documents}


def first_plan(cluster_facts, edit=lambda text: text):
    """Return the plan for the generated manifests, after `edit` has changed their text."""
    manifest = parse_manifest(
        edit(describe_cluster(cluster_facts).manifests), source="", kinds=CHILDREN
    )
    return plan_for(manifest.cluster.spec, cluster_facts, children=manifest.children)


def make_pool(name, application="rbd", rule="plain", **values):
    return model.Pool(id=1, name=name, applications=(application,), rule=rule, **values)


def test_counts_release_and_disks_are_those_of_the_cluster_and_no_blank_disk_is_taken():
    spec = specs_by_name(
        with_host_fields(
            facts_before_adoption(),
            "a",
            devices=(facts.osd_disk("sdb", osd_id=0), facts.disk("sdc")),
        )
    )["ceph"]
    assert (spec["mon"]["count"], spec["mgr"]["count"]) == (3, 2)
    assert spec["cephVersion"] == {"image": "quay.io/ceph/ceph:v20.2.4"}
    assert spec["storage"]["nodes"][0]["devices"] == [{"name": "/dev/disk/by-id/wwn-sdb"}]


@pytest.mark.parametrize(
    ("volume", "named"),
    [
        (f"/dev/ceph-1/osd-block-{facts.osd_uuid(0)}", "/dev/disk/by-id/wwn-sdb"),
        ("/dev/vg/data", "/dev/vg/data"),
    ],
)
@pytest.mark.parametrize(
    ("db", "db_devices", "db_named"),
    [
        (f"/dev/ceph-2/osd-db-{facts.osd_uuid(0)}", ("/dev/sdc",), "/dev/disk/by-id/wwn-sdc"),
        ("/dev/db-vg1/db-lv1", ("/dev/sdc",), "/dev/db-vg1/db-lv1"),
        ("/dev/ceph-db/osd-db-1", ("/dev/sdc",), "/dev/ceph-db/osd-db-1"),
        ("/dev/disk/by-partuuid/0a1b2c3d-01", (), "/dev/disk/by-partuuid/0a1b2c3d-01"),
    ],
)
def test_an_osd_on_lvm_is_named_by_its_disk_unless_an_admin_made_the_volume(
    volume, named, db, db_devices, db_named
):
    osd = model.LvmOsd(
        id=0,
        uuid=facts.osd_uuid(0),
        fsid=facts.OUR_FSID,
        path=volume,
        devices=("/dev/sdb",),
        db=db,
        db_devices=db_devices,
        encrypted=True,
    )
    disks = tuple(facts.disk(name, filesystem="LVM2_member") for name in ("sdb", "sdc"))
    node = specs_by_name(
        with_host_fields(facts_before_adoption(), "a", devices=disks, osds_lvm=(osd,))
    )["ceph"]["storage"]["nodes"][0]
    config = {"metadataDevice": db_named, "encryptedDevice": "true"}
    assert node["devices"] == [{"name": named, "config": config}]


@pytest.mark.parametrize("port", ["", "9443", "443"])
def test_a_dashboard_keeps_tls_port_and_users_and_the_admin_keeps_its_caps(port):
    setting = model.Setting(section="mgr", name="mgr/dashboard/ssl_server_port", value=port)
    cluster_facts = facts_before_adoption(
        config=(setting,) if port else (),
        mgr=replace(
            facts.ceph_state().mgr, services={"dashboard": f"https://192.0.2.1:{port or 8443}/"}
        ),
        mgr_modules=model.MgrModules(enabled=("dashboard",), always_on=("balancer",)),
        dashboard=model.Dashboard(certificate=True, users=("boss",)),
    )
    assert specs_by_name(cluster_facts)["ceph"]["dashboard"] == {
        "enabled": True,
        "ssl": True,
        "port": int(port or 8443),
    }
    _record, *steps = first_plan(cluster_facts).steps
    reasons = {change.reason for step in steps for change in step.changes}
    assert reasons == {"it was not set up by this manifest yet"}


def test_networks_keep_their_spelling_so_that_the_file_does_not_block_the_plan():
    cluster_facts = with_conf_line(
        facts_before_adoption(), "abc", "global", "public_network", "192.0.2.0/24, 10.0.0.0/8"
    )
    assert specs_by_name(cluster_facts)["ceph"]["network"] == {
        "addressRanges": {"public": ["192.0.2.0/24", "10.0.0.0/8"]}
    }


def test_mons_with_only_v2_give_clients_no_new_option():
    cluster_facts = facts_before_adoption(
        mons=tuple(replace(mon, addrs=mon.addrs[:1]) for mon in facts.ceph_state().mons)
    )
    assert specs_by_name(cluster_facts)["ceph"]["network"] == {
        "connections": {"requireMsgr2": True}
    }
    assert "set" not in {change.action for change in first_plan(cluster_facts).changes}


def test_pools_that_a_manifest_would_change_are_left_out_and_named():
    coded = make_pool("cold", erasure_coded=True, data_chunks=2)
    cluster_facts = facts_before_adoption(
        crush_rules=RULES, pools=(coded, make_pool("own", rule="odd"), make_pool("Big 1"))
    )
    assert list(specs_by_name(cluster_facts)) == ["ceph", "cold"]
    assert specs_by_name(cluster_facts)["cold"]["erasureCoded"] == {
        "dataChunks": 2,
        "codingChunks": 1,
    }
    assert "- CephBlockPool own: " in describe_cluster(cluster_facts).notes
    assert "- CephBlockPool Big 1: metadata.name must be" in describe_cluster(cluster_facts).notes


def test_a_name_that_kubernetes_refuses_is_kept_on_hosts_with_an_annotation():
    cluster_facts = facts_before_adoption(crush_rules=RULES, pools=(make_pool("My_pool"),))
    assert [change.subject for change in first_plan(cluster_facts).steps[-1].changes] == [
        "pool My_pool"
    ]
    with pytest.raises(SpecError, match="must be a DNS name"):
        first_plan(cluster_facts, lambda text: text.replace("keep-name", "other"))
    with pytest.raises(SpecError, match="must be a DNS name"):
        parse_manifest(
            describe_cluster(cluster_facts).manifests,
            source="",
            kinds=CHILDREN,
            platform=Platform.KUBERNETES,
        )


def test_only_users_of_applications_become_clients():
    names = ("app", "bootstrap-rbd", "osd-lockbox.1234", "rgw.a")
    users = (model.AuthEntity(entity=f"client.{name}", caps={"mon": "allow r"}) for name in names)
    assert list(specs_by_name(facts_before_adoption(auth=(ADMIN_USER, *users)))) == ["ceph", "app"]


def with_services():
    """Return the facts of a cluster that also has a filesystem, two MDSs and two RGWs."""
    pools = (
        make_pool("fs_meta", "cephfs"),
        make_pool("fs_data", "cephfs"),
        make_pool("default.rgw.meta", "rgw"),
    )
    files = model.Filesystem(name="cephfs", metadata_pool="fs_meta", data_pools=("fs_data",))
    cluster_facts = facts_before_adoption(crush_rules=RULES, pools=pools, filesystems=(files,))
    for letter in "ab":
        servers = (
            facts.daemon(model.DaemonType(kind), f"store-{letter}") for kind in ("mds", "rgw")
        )
        cluster_facts = with_host_fields(
            cluster_facts,
            letter,
            daemons=(*cluster_facts.hosts[f"store-{letter}"].daemons, *servers),
        )
    return with_host_fields(
        cluster_facts, "abc", binaries=(*facts.CEPH_PROGRAMS, "ceph-mds", "radosgw")
    )


def test_no_second_mds_gateway_zone_or_pool_is_made():
    assert list(specs_by_name(with_services())) == ["ceph", "cephfs", "default"]
    step = first_plan(with_services()).steps[-1]
    assert {change.action for change in step.changes} == {"update"}
    assert "object_stores" not in step.roles


def test_mds_and_gateways_can_be_added():
    def add_daemons(text):
        return (
            text.replace("activeCount: 1", "activeCount: 3")
            .replace("instances: 2", "instances: 3")
            .replace(
                "  annotations:\n",
                "  annotations:\n    ceph-orchestrator/take-over: yes-change-its-settings\n",
            )
        )

    plan = first_plan(with_services(), add_daemons)
    assert [change.subject for change in plan.steps[-1].changes if change.action == "create"] == [
        "mds.cephfs-a",
        "rgw.default.a",
    ]


def test_options_are_taken_only_on_request():
    cluster_facts = with_conf_line(facts_before_adoption(), "abc", "osd", "osd_max_scrubs", "2")
    assert "cephConfig" not in specs_by_name(cluster_facts)["ceph"]
    assert specs_by_name(cluster_facts, take_options=True)["ceph"]["cephConfig"] == {
        "osd": {"osd_max_scrubs": "2"}
    }
    unused = with_host_fields(cluster_facts, "abc", running_options={})
    assert "may be obsolete): osd_max_scrubs" in describe_cluster(unused, take_options=True).notes


@pytest.mark.parametrize(
    ("line", "reason"),
    [
        (("ab", "osd", "osd_max_scrubs", "2"), "a daemon would get another value"),
        (("abc", "global", "rgw_keystone_admin_password", "sha256:12"), "it is a secret"),
        (
            ("abc", "osd", "osd_class_load_list", '"a'),
            "its value has a variable, a quote or an escape",
        ),
        (("abc", "global", "rbd_cache", "true"), "it would reach clients on other hosts"),
        (("abc", "client", "rbd_cache", "true"), "it is set for a client or an RGW"),
        (("abc", "osd", "osd_max_backfills", "2"), "OSDs with mClock remove it from the mons"),
    ],
)
def test_an_option_that_cannot_move_is_named_with_the_reason(line, reason):
    description = describe_cluster(
        with_conf_line(facts_before_adoption(), *line), take_options=True
    )
    assert line[2] not in description.manifests
    assert f"({reason}): {line[2]}" in description.notes


def test_variables_of_ceph_ansible_are_named_once_and_others_not_at_all():
    names = ("monitor_address", "disable_transparent_hugepage", "my_own")
    notes = describe_cluster(facts_before_adoption(), variables=names).notes
    assert [notes.count(f"`{name}`") for name in names] == [1, 1, 0]


def kept_by(keeper):
    """Return the facts of a host with a mon of another cluster, which `keeper` manages."""
    other = model.OtherCluster(
        fsid=facts.FOREIGN_FSID, keeper=keeper, path="/x", daemons=("mon.a",)
    )
    return with_host_fields(facts.empty_hosts("store-a"), "a", other_clusters=(other,))


PORT = model.Listener(address="192.0.2.1", port=3300, program="ceph-mon")
V1_ONLY_MONS = tuple(replace(mon, addrs=mon.addrs[1:]) for mon in facts.ceph_state().mons)
TWO_VERSIONS = {"overall": {"ceph version 18.2.7 (a)": 1, "ceph version 20.2.4 (b)": 1}}
# A part of each refusal's message, with the facts that cause it.
FACTS_BY_REFUSAL = {
    "stopped or not the only one": kept_by("cephadm"),
    "are stopped": kept_by("ceph-ansible"),
    "is not called ceph": kept_by("another name"),
    "Rook has made": kept_by("Rook"),
    "listens on port 3300": with_host_fields(facts.empty_hosts("store-a"), "a", mon_ports=(PORT,)),
    "no reachable host has a mon": facts.empty_hosts("store-a"),
    "no quorum": replace(facts_before_adoption(), cluster=None),
    "connection timed out": facts.with_changes(
        facts_before_adoption(), facts.unreachable_host("store-c")
    ),
    "mon.c, osd.2: part of the cluster": with_host_fields(facts_before_adoption(), "c", daemons=()),
    "mon.c is out of quorum": facts_before_adoption(quorum_names=("a", "b")),
    "enable-msgr2": facts_before_adoption(mons=V1_ONLY_MONS),
    "finish the upgrade": facts_before_adoption(versions=TWO_VERSIONS),
    "did not answer": facts_before_adoption(pools=None),
    "FileStore": with_host_fields(facts_before_adoption(), "a", devices=()),
    "cephx is off": with_conf_line(
        facts_before_adoption(), "a", "global", "auth_cluster_required", "none"
    ),
    "ExecStartPre": with_host_fields(
        facts_before_adoption(), "a", adoption=HostAdoption(start_commands=("/a.conf",))
    ),
    "would start osd.0": facts.with_daemon_fields(
        facts_before_adoption(), "store-a", model.DaemonType.OSD, active="inactive"
    ),
}


@pytest.mark.parametrize("message", FACTS_BY_REFUSAL)
def test_what_is_not_understood_is_refused_with_the_reason(message):
    description = adoption.describe(FACTS_BY_REFUSAL[message], name="ceph")
    assert message in description.blockers[0].message
    assert not description.manifests


def test_only_the_mons_apply_the_section_of_a_service():
    _, mgr = facts.healthy_cluster().daemons(DaemonType.MGR)[0]
    mds = replace(mgr, type=DaemonType.MDS, id="files.a")
    values = {"mds.files": "1", "mds": "2"}
    assert file_options.value_for(mds, values, {}) == "2"
    assert file_options.value_for(mds, {}, values) == "1"
