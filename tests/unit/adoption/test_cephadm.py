"""`adopt -f` translates the specs of cephadm, and takes no disk that they would not take."""

import pytest
import yaml
from click.testing import CliRunner

from orchestrator.adoption import cephadm
from orchestrator.cli import cli
from orchestrator.model.manifest import SpecError
from orchestrator.model.spec import sizes

HOSTS = """\
{hostname: a1, addr: 192.0.2.1, labels: [_admin, edge], status: ''}
---
{service_type: host, hostname: a2, labels: [edge], location: {rack: r1}}
---
{service_type: host, hostname: ba}
---
{service_type: host, hostname: a4, labels: [_no_schedule]}
"""
SERVICES = (
    (
        "service_type: ingress, spec: {backend_service: rgw.s3, virtual_ip: 192.0.2.9/24,"
        " frontend_port: 81, monitor_password: hunter2}"
    ),
    "service_type: rgw, service_id: s3, placement: {label: edge}, spec: {rgw_frontend_port: 8080}",
    "service_type: mds, service_id: files",
    "service_type: nfs, service_id: shares, placement: {hosts: ['ba:192.0.2.3=x']}",
    "service_type: rbd-mirror",
    "service_type: cephfs-mirror",
    "service_type: prometheus, placement: {count: 1}",
    "service_type: grafana",
)


def translate_specs(*specs):
    """Translate these specs. Return the manifests by kind, and the whole translation.

    The translation has the texts `manifests`, `inventory` and `notes` (remarks for the admin).
    """
    text = "".join(f"---\n{{{spec}}}\n" for spec in specs)
    translation = cephadm.translate({"hosts.yaml": HOSTS, "specs.yaml": text}, "ceph")
    assert "Correct line" not in translation.notes
    return {
        document["kind"]: document for document in yaml.safe_load_all(translation.manifests)
    }, translation


def translate_osd_specs(*specs, placement="{hosts: [a1]}"):
    """Translate these OSD specs. Return `storage.nodes` of the CephCluster, and the notes."""
    kinds, translation = translate_specs(
        *(
            f"service_type: osd, service_id: {n}, placement: {placement}, {spec}"
            for n, spec in enumerate(specs)
        )
    )
    return kinds["CephCluster"]["spec"].get("storage", {}).get("nodes", []), translation.notes


def test_services_become_resources_and_the_rest_is_named():
    kinds, translation = translate_specs(*SERVICES)
    store = kinds["CephObjectStore"]
    assert (len(kinds), kinds["CephCluster"]["spec"]["mon"]) == (6, {"count": 3})
    assert store["spec"]["gateway"].items() >= {"port": 8080, "instances": 2}.items()
    assert list(store["metadata"]["annotations"].values()) == ["192.0.2.9/24", "81"]
    assert "'values': ['ba']" in str(kinds["CephNFS"])
    assert "topology.rook.io/rack: r1" in translation.inventory
    for words in (
        "grafana: left out",
        "translated: monitor_password",
        "a1: not translated: _admin",
    ):
        assert words in translation.notes
    assert "hunter2" not in str(translation)


@pytest.mark.parametrize("pattern", ["'a*'", "{pattern: a, pattern_type: regex}"])
def test_a_filter_goes_to_the_hosts_of_its_pattern(pattern):
    spec = "spec: {data_devices: {rotational: false}, encrypted: true, filter_logic: AND}"
    config = {"encryptedDevice": "true", "rotational": "0", "wholeDisks": "true"}
    selection = {"useAllDevices": True, "config": config}
    storage_nodes, _ = translate_osd_specs(spec, placement=f"{{host_pattern: {pattern}}}")
    assert storage_nodes == [{"name": name, **selection} for name in ("a1", "a2")]


def test_an_osd_spec_without_a_placement_is_for_no_host():
    assert translate_osd_specs("data_devices: {all: true}", placement="{}")[0] == []


def test_the_paths_of_two_specs_keep_their_own_settings():
    fast = "data_devices: {paths: [/dev/sdc]}, db_devices: {paths: [/dev/sdd]}"
    assert translate_osd_specs("data_devices: {paths: [/dev/sdb]}", fast)[0][0]["devices"] == [
        {"name": "/dev/sdb"},
        {"name": "/dev/sdc", "config": {"metadataDevice": "/dev/sdd"}},
    ]


@pytest.mark.parametrize(
    ("specs", "config"),
    [
        (["data_devices: {all: 'true', limit: 0}, extra_container_args: [-v]"], {}),
        (["data_devices: {rotational: 1}", "data_devices: {rotational: 0}"], {}),
        (
            ["data_devices: {rotational: 1}, db_devices: {rotational: 0}, block_db_size: 60G"],
            {"rotational": "1", "metadataRotational": "0", "databaseSizeMB": "61440"},
        ),
        (
            ["data_devices: {model: ST}, wal_devices: {paths: [/dev/sdd]}"],
            {"model": "ST", "walDevice": "/dev/sdd"},
        ),
    ],
)
def test_the_usual_specs_give_whole_disks(specs, config):
    assert translate_osd_specs(*specs)[0][0]["config"] == {**config, "wholeDisks": "true"}


def test_named_disks_are_spread_over_named_database_devices():
    data = "[/dev/sda, /dev/sdb, {path: /dev/sdc, crush_device_class: slow}]"
    (node,), _ = translate_osd_specs(
        f"data_devices: {{paths: {data}}}, db_devices: {{paths: [/dev/x, /dev/y]}}"
    )
    assert [device["config"] for device in node["devices"]] == [
        {"metadataDevice": "/dev/x"},
        {"metadataDevice": "/dev/x"},
        {"metadataDevice": "/dev/y", "deviceClass": "slow"},
    ]


@pytest.mark.parametrize(
    ("size", "disk", "is_taken"),
    [
        ("2TB:", 2000398934016, False),
        (":2TB", 2000398934016, True),
        ("3.64TB", 4000787030016, True),
        ("4TB", 4000787030016, False),
        ("1TB:", 1000204886016, False),
        ("1TB:", 1000 << 30, True),
        ("400G:1500G", 1600321314816, True),
        ("447.13G", 480103981056, True),
    ],
)
def test_a_size_means_what_ceph_volume_prints(size, disk, is_taken):
    (node,), _ = translate_osd_specs(f"data_devices: {{size: '{size}'}}")
    assert sizes.parse(node["config"]["size"]).holds(disk) is is_taken


def test_an_ingress_keeps_https_and_its_port():
    kinds, translation = translate_specs(
        "service_type: rgw, service_id: s3, placement: {label: edge}, rgw_frontend_port: 443",
        "service_type: ingress, placement: {hosts: [ba]}, backend_service: rgw.s3,"
        " virtual_ip: 192.0.2.9/24, frontend_port: 443, ssl_cert: hunter2",
    )
    store = kinds["CephObjectStore"]
    gateway = store["spec"]["gateway"]
    assert ("port" in gateway, gateway["securePort"]) == (False, 7480)
    assert store["metadata"]["annotations"]["ceph-orchestrator/virtual-secure-port"] == "443"
    assert store["metadata"]["annotations"]["ceph-orchestrator/virtual-hosts"] == "ba"
    assert "hunter2" not in str(translation)


@pytest.mark.parametrize(
    ("spec", "words"),
    [
        ("data_devices: {size: '2T:'}", "binary in cephadm"),
        ("data_devices: {rotational: 1, limit: 2}", "cephadm may take others"),
        ("data_devices: {rotational: 1}, db_devices: {model: PRO}", "more disks may match"),
        ("data_devices: {rotational: 1}, db_devices: {rotational: 0}", "a disk gets no OSD while"),
    ],
)
def test_a_filter_that_can_choose_other_disks_says_so(spec, words):
    assert words in translate_osd_specs(spec)[1]
    assert words not in translate_osd_specs("data_devices: {rotational: 1}")[1]


def test_an_ingress_with_several_addresses_names_that_field():
    _, translation = translate_specs(
        "service_type: rgw, service_id: s3",
        "service_type: ingress, backend_service: rgw.s3, virtual_ips_list: [192.0.2.9/24]",
    )
    assert "of virtual_ips_list, choose one" in translation.notes


def test_mgrs_on_eight_hosts_give_a_valid_manifest():
    hosts = (f"service_type: host, hostname: m{number}" for number in range(8))
    kinds, translation = translate_specs(
        *hosts, "service_type: mgr, placement: {host_pattern: 'm*'}"
    )
    assert kinds["CephCluster"]["spec"]["mgr"] == {"count": 5}
    assert "5 is the most, not 8" in translation.notes


def test_unmanaged_mons_keep_their_hosts():
    hosts = "[{hostname: a2, name: '', network: ''}]"
    kinds, _ = translate_specs(f"service_type: mon, unmanaged: true, placement: {{hosts: {hosts}}}")
    spec = kinds["CephCluster"]["spec"]
    assert (spec["mon"], "'values': ['a2']" in str(spec["placement"])) == ({"count": 1}, True)


@pytest.mark.parametrize(
    ("specs", "words"),
    [
        (["data_devices: {all: true}, unmanaged: true"], "unmanaged"),
        (["data_devices: {all: true}, preview_only: true"], "preview_only"),
        (["data_devices: {all: false}"], "data_devices"),
        (["data_devices: {all: true, actuators: 2}"], "data_devices"),
        (["data_devices: {rotational: '0'}"], "data_devices"),
        (["data_devices: {size: '1.5T:'}"], "data_devices"),
        (["data_devices: {all: true}, db_devices: {paths: [/dev/sdb, /dev/sdc]}"], "db_devices"),
        (["data_devices: {rotational: 1}, db_devices: {rotational: 0}, db_slots: 6"], "db_slots"),
        (["data_devices: {rotational: 1, size: '2T:'}", "data_devices: {rotational: 0}"], "beside"),
        (["data_devices: {all: true}", "data_devices: {paths: [/dev/sdb]}"], "beside another"),
    ],
)
def test_what_does_not_translate_whole_takes_no_disk(specs, words):
    storage_nodes, notes = translate_osd_specs(*specs)
    assert (storage_nodes, words in notes) == ([], True)


@pytest.mark.parametrize(
    ("spec", "words"),
    [
        ("service_type: osd, placement: {lable: x}", "placement.lable"),
        (
            "service_type: mon, placement: {host_pattern: {pattern: (, pattern_type: regex}}",
            "host_pattern",
        ),
        ("kind: CephCluster", "service_type"),
    ],
)
def test_a_mistake_is_named_with_its_place(spec, words):
    with pytest.raises(SpecError, match=rf"specs.yaml:2.*{words}"):
        translate_specs(spec)


def test_the_command_needs_hosts_and_overwrites_nothing(tmp_path):
    def adopt(text):
        return CliRunner().invoke(cli, ["adopt", "-f", "-", "-o", str(tmp_path)], input=text)

    assert "has no hosts" in adopt("service_type: mon").output
    assert [adopt(HOSTS).exit_code, adopt(HOSTS).exit_code] == [0, 2]
    assert "ansible_host: 192.0.2.1" in (tmp_path / "inventory.yml").read_text()
