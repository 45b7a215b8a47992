"""Test the variables that one host gets in a step: its devices and daemons.

A `config_hash` is a daemon's config hash. In `facts.healthy_cluster()`, store-c has mon c and no
other mon.
"""

import pytest
import yaml

from orchestrator.ansible.arguments import host_variables
from orchestrator.model.daemons.resources import DaemonResources
from orchestrator.model.disks.decisions import Mode, WantedDevice
from orchestrator.model.facts import DaemonType
from orchestrator.model.phases import Phase
from orchestrator.model.plan import (
    AbsentStep,
    DataPolicy,
    MgrStep,
    OsdClass,
    OsdHost,
    OsdStep,
    PlacedDaemon,
    RemovedDaemon,
)
from tests.fakes import facts

BASE = {"changes": (), "fsid": facts.OUR_FSID, "mons": facts.MONS, "admin_host": "store-a"}
AMOUNTS = DaemonResources(memory_limit=7, memory_request=5, cpu_limit=1500)


def osd_step_variables(**values):
    """Return the variables of store-d in an OSD step. `values` are fields of its `OsdHost`."""
    host = OsdHost(host="store-d", crush_location="", config_hash="r", **values)
    return host_variables.variables_by_host(
        OsdStep(phase=Phase.OSDS, hosts=(host,), **BASE), facts.healthy_cluster()
    )["store-d"]


def test_device_options_are_plain_values_for_yaml():
    full = WantedDevice(
        path="/dev/sdb",
        mode=Mode.LVM,
        osds_per_device=2,
        encrypted=True,
        metadata_device="/dev/nvme0n1",
        database_size_mb=1024,
        initial_weight="0",
    )

    osd_variables = osd_step_variables(devices=(full,), ignored_uuids=(facts.osd_uuid(3),))

    assert osd_variables["osd_ignored_uuids"] == [facts.osd_uuid(3)]
    assert yaml.safe_load(yaml.safe_dump(osd_variables))["osd_devices"] == [
        {
            "path": "/dev/sdb",
            "mode": "lvm",
            "osds_per_device": 2,
            "encrypted": True,
            "metadata_device": "/dev/nvme0n1",
            "database_size_mb": 1024,
            "initial_weight": "0",
        }
    ]


@pytest.mark.parametrize(
    ("name", "data", "expected"),
    [
        ("c", DataPolicy.ASIDE, True),
        ("c", DataPolicy.DELETE, True),
        ("c", DataPolicy.KEEP, False),
        ("x", DataPolicy.ASIDE, False),
    ],
)
def test_the_keys_leave_a_host_with_its_last_mon_and_its_data(name, data, expected):
    mon = RemovedDaemon(type=DaemonType.MON, id=name, host="store-c", data=data)

    by_host = host_variables.variables_by_host(
        AbsentStep(phase=Phase.MONS, daemons=(mon,), **BASE), facts.healthy_cluster()
    )

    assert by_host["store-c"].get("mon_keys_removed", False) is expected


def test_only_limits_are_given_to_the_supervisor():
    target = PlacedDaemon(id="a", host="store-d", config_hash="r", resources=AMOUNTS)

    by_host = host_variables.variables_by_host(
        MgrStep(phase=Phase.MGRS, targets=(target,), modules=(), **BASE), facts.healthy_cluster()
    )

    limits = {"memory_limit": 7, "cpu_limit": 1500}
    assert by_host["store-d"]["mgr_daemons"] == [{"id": "a", "record": "r", "resources": limits}]


def test_osds_are_limited_by_their_class():
    osd_class = OsdClass(
        config_hash="r.s", resources=AMOUNTS, environment={"POD_MEMORY_LIMIT": "7"}
    )

    osd_variables = osd_step_variables(classes={"": osd_class}, device_classes={3: "ssd"})

    assert osd_variables["osd_resources"] == {
        "": {
            "record": "r.s",
            "resources": {"memory_limit": 7, "cpu_limit": 1500},
            "environment": {"POD_MEMORY_LIMIT": "7"},
        }
    }
    assert osd_variables["osd_known_classes"] == {"3": "ssd"}


def test_a_type_whose_role_takes_nothing_away_goes_with_its_whole_description(monkeypatch):
    """A daemon whose type is not in `REMOVING` goes into the general list `daemon_removed`."""
    monkeypatch.setattr(host_variables, "REMOVING", frozenset({DaemonType.MON}))
    gone = RemovedDaemon(type=DaemonType.MGR, id="b", host="store-b", data=DataPolicy.DELETE)

    by_host = host_variables.variables_by_host(
        AbsentStep(phase=Phase.MONS, daemons=(gone,), **BASE), facts.healthy_cluster()
    )

    assert by_host == {
        "store-b": {
            "daemon_removed": [
                {
                    "type": "mgr",
                    "id": "b",
                    "data": "delete",
                    "data_dir": "/var/lib/ceph/mgr/ceph-b",
                    "state": "absent",
                }
            ]
        }
    }
