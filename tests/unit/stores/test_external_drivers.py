"""Test what the CSI drivers are told about an external cluster."""

from dataclasses import replace

import pytest

from orchestrator.model.facts import MonMember, Setting
from orchestrator.stores.kubernetes import external_drivers
from tests.fakes import facts

# The addresses of a mon with both protocols, and of one with only msgr2.
BOTH_ADDRESSES = ("v2:192.0.2.2:3300/0", "v1:192.0.2.2:6789/0")
NEW = ("v2:[2001:db8::1]:3300/0",)
MSGR2 = {"network": {"connections": {"requireMsgr2": True}}}
ENCRYPTED = {"network": {"connections": {"encryption": {"enabled": True}}}}


def external_report(*mons, version="20.2.4"):
    """Return what the external cluster reports. The addresses are of mon.b, then of mon.a."""
    members = tuple(
        MonMember(name=name, rank=rank, addrs=addrs)
        for rank, (name, addrs) in enumerate(zip("ba", mons, strict=False))
    )
    versions = {"osd": {f"ceph version {version} (abc) tentacle (stable)": 3}}
    return replace(facts.ceph_state(), mons=members, versions=versions)


@pytest.mark.parametrize(
    ("spec", "mons", "addresses", "options"),
    [
        ({}, [BOTH_ADDRESSES, NEW], ["[2001:db8::1]:3300", "192.0.2.2:6789"], None),
        ({}, [NEW], ["[2001:db8::1]:3300"], {"ms_mode": "prefer-crc"}),
        (ENCRYPTED, [BOTH_ADDRESSES], ["192.0.2.2:3300"], {"ms_mode": "secure"}),
        (
            {"csi": {"cephfs": {"kernelMountOptions": "ms_mode=crc, noatime"}}},
            [BOTH_ADDRESSES],
            ["192.0.2.2:6789"],
            {"ms_mode": "crc"},
        ),
    ],
)
def test_drivers_use_the_protocol_that_the_mons_speak(spec, mons, addresses, options):
    cluster, ceph_state = facts.make_ceph_cluster(**spec), external_report(*mons)
    assert external_drivers.ceph_connection_spec(cluster, ceph_state)["monitors"] == addresses
    mounting = external_drivers.client_profile_spec(cluster, ceph_state)["cephFs"]
    assert mounting.get("kernelMountOptions") == options


@pytest.mark.parametrize(
    ("labels", "version", "expected"),
    [
        (["rack"], "20.2.4", ["rack"]),
        ([], "20.2.4", ["kubernetes.io/hostname", "topology.kubernetes.io/region"]),
        (["rack"], "20.2.0", None),
    ],
)
def test_drivers_read_nearby_unless_data_could_be_lost(labels, version, expected):
    """Read affinity is configured, except for Ceph 20.2.0, where it could lose data."""
    asked = {"enabled": True, "crushLocationLabels": labels}
    cluster = facts.make_ceph_cluster(csi={"readAffinity": asked})
    read_affinity = external_drivers.ceph_connection_spec(
        cluster, external_report(BOTH_ADDRESSES, version=version)
    )["readAffinity"]
    assert (read_affinity and read_affinity["crushLocationLabels"][:2]) == expected


@pytest.mark.parametrize(
    ("spec", "section", "unanswered", "expected"),
    [
        ({}, "osd", (), []),
        (MSGR2, "global", (), []),
        (MSGR2, "client.csi-rbd-node", (), []),
        (MSGR2, "osd", (), [("lacks", "prefer-crc")]),
        (ENCRYPTED, "osd", ("config",), [("may lack", "secure")]),
    ],
)
def test_msgr2_without_a_mode_for_rbd_gets_a_warning(spec, section, unanswered, expected):
    option = Setting(section=section, name="rbd_default_map_options", value="ms_mode=crc")
    ceph_state = replace(external_report(BOTH_ADDRESSES), config=(option,), unanswered=unanswered)
    assert [
        warning.message
        for warning in external_drivers.map_warnings(facts.make_spec(**spec), ceph_state)
    ] == [
        f"spec.network.connections asks for msgr2, and the external cluster {verb} ms_mode in "
        "rbd_default_map_options, without which nodes cannot map RBD volumes. There, run `ceph "
        f"config set global rbd_default_map_options ms_mode={mode}`, or give each StorageClass "
        f"`mapOptions: ms_mode={mode}`"
        for verb, mode in expected
    ]
