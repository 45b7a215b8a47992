"""Test the files of containers, on a folder that stands for a host of cephadm.

A `layout.Place` gives a daemon's paths: `folder` on the host, and `inside` in its container. It has
an fsid only for a container. `unit.run` is the start script, and the last of the `daemon_files`.
The hook is the line in it that sources our additions from `unit.more`.
"""

import json
import subprocess
from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cephadm import state
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    image_view,
    layout,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import (
    container_facts,
    container_unit,
    conversion,
    daemon_description,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import container_confs
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.packages import images

from tests.privileges import needs_root

FSID = "0a1b2c3d-1111-4222-8333-444455556666"
CONF = f"[global]\nfsid = {FSID}\nmon_host = 10.0.0.1\n"
SCRIPT = "set -e\npodman run --name activate image\npodman run --cpus=2 image -n osd.1\n"


@pytest.fixture
def osd_place(tmp_path, monkeypatch):
    """Create a host with three containers of cephadm, and return the Place of osd.1."""
    for name in ("DATA", "RUN", "UNITS", "CONF"):
        monkeypatch.setattr(layout, name, tmp_path / name)
    monkeypatch.setattr(layout.CALLER, "runtime", "podman")
    monkeypatch.setattr(layout.CALLER, "fsid", "")
    for name in ("osd.1", "osd.2", "nfs.shares.0.0.host.abcdef"):
        (folder := layout.DATA / FSID / name).mkdir(parents=True)
        (folder / "unit.run").write_text(SCRIPT)
        (folder / "config").write_text(CONF)
    return layout.Place("osd", "1", FSID)


def test_a_host_has_daemons_of_both_runtimes(osd_place):
    (layout.DATA / "osd/ceph-3").mkdir(parents=True)
    units = [osd_place.unit, f"ceph-{FSID}@osd.2.service", "ceph-osd@3.service"]
    assert [place.unit for place in layout.daemons_with_data_folder()] == units
    assert (
        layout.to_host_path(f"{osd_place.folder_in_container}/keyring")
        == f"{osd_place.folder}/keyring"
    )


def test_containers_of_another_cluster_are_not_ours(osd_place):
    layout.CONF.write_text(CONF.replace("0a1b", "ffff"))
    assert (layout.daemons_with_data_folder(), layout.parse_unit_name(osd_place.unit)) == ([], None)


@needs_root
def test_an_option_of_one_container_stays_its_own(osd_place):
    """`join` merges the containers' config files into one ceph.conf."""
    (osd_place.folder / "config").write_text(f"{CONF}[osd]\ncrush location = host=fast\n")
    container_confs.merge_and_link()
    text = (osd_place.folder / "config").read_text()
    assert text == layout.CONF.read_text()
    assert container_confs.effective_options("osd.1", text) == {"crush_location": "host=fast"}
    assert container_confs.effective_options("osd.2", text) == {}


@pytest.mark.usefixtures("osd_place")
def test_an_option_that_only_the_host_has_is_refused():
    layout.CONF.write_text(f"{CONF}[osd.2]\ncrush location = root=other\n")
    assert [why[:31] for why in container_confs.conflicts()] == ["osd.2 would get crush_location "]


@pytest.fixture
def in_docker(osd_place):
    """Make all containers start with Docker, and return the Place of osd.1."""
    for place in layout.containers():
        (place.folder / "unit.run").write_text(SCRIPT.replace("podman", "/usr/bin/docker"))
    return osd_place


def test_the_containers_that_exist_decide_on_the_engine(in_docker):
    facts = container_facts.collect()
    assert (facts["engine"], facts["obstacles"], layout.engine()) == ("docker", [], "docker")
    (in_docker.folder / "unit.run").write_text(SCRIPT)
    assert "with Docker, and others with podman" in container_facts.collect()["obstacles"][0]


def test_docker_runs_in_the_foreground_and_never_makes_a_missing_file(in_docker):
    unit = container_unit.cluster_files(FSID)[0].content
    assert ("Type=simple" in unit, "time-sync.target docker.service" in unit) == (True, True)
    script = container_unit.daemon_files(in_docker, "image", (167, 167))[-1].content
    assert not {"podman", "--detach", "--cgroups=split"} & {*script.split()}
    assert "--default-log-to-stderr=true" in script
    assert f"{in_docker.folder}/config" in script.partition("ls -dL")[2].partition("\n")[0]


@pytest.mark.parametrize(
    ("root", "layers"),
    [
        ("overlay / overlay rw,lowerdir=/l/init:/l/2:/l/1,upperdir=/u 0 0", ["/l/2", "/l/1"]),
        ("overlay / overlay rw,lowerdir+=/init,lowerdir+=/1,upperdir=/u 0 0", ["/1"]),
        ("pool/docker/7 / zfs rw,xattr 0 0", []),
    ],
)
def test_the_layers_of_an_image_in_docker(root, layers):
    assert image_view.layers_in(f"{root}\nproc /proc proc rw 0 0") == layers


def test_cephadms_script_gets_additions_as_plain_text_and_comes_back(osd_place):
    hooked = container_unit.add_hook(SCRIPT)
    assert container_unit.remove_hook(hooked) == SCRIPT
    (osd_place.folder / "unit.run").write_text('podman() { printf "%s|" "$@"; echo; }\n' + hooked)
    more = container_unit.unit_more_file(
        osd_place, ["--env=A=$(b) 'c"], ["/usr", "/no/such file"], ()
    )
    (osd_place.folder / "unit.more").write_text(more.content)
    assert subprocess.check_output(
        ["bash", osd_place.folder / "unit.run"], text=True
    ).splitlines() == [
        "run|--name|activate|image|",
        "run|--env=A=$(b) 'c|--volume=/usr:/usr:ro|--cpus=2|image|-n|osd.1|",
    ]


def test_what_a_container_writes_is_labelled_for_selinux(osd_place):
    script = container_unit.daemon_files(osd_place, "image", (167, 167))[-1].content
    volumes = [word for word in script.split() if word.startswith("--volume") and FSID in word]
    assert [volume[-2:] for volume in volumes] == [":z"] * 5


@pytest.mark.parametrize("tail", ["", ":v20", "@sha256:1", ":v20@sha256:1"])
def test_a_port_is_no_tag(tail):
    assert images.repository(f"host:5000/ceph{tail}") == "host:5000/ceph"


@pytest.mark.parametrize(
    ("keys", "words"),
    [
        ({"upgrade_state": {"target_name": "image"}}, "upgrade is under way"),
        ({"spec.mds.a": {"spec": {}, "deleted": "now"}}, "mds.a is being removed"),
        ({"inventory": {"a": {"status": "maintenance"}}}, "a is in maintenance"),
    ],
)
def test_unfinished_work_of_cephadm_is_named(keys, words):
    (why,) = state.takeover_blockers({name: json.dumps(keys[name]) for name in keys}, [])
    assert words in why


def test_no_container_stops_for_a_package_that_is_missing(osd_place, monkeypatch):
    unknown = {"ceph-osd@1.service": conversion.systemctl.Unit("ceph-osd@1.service")}
    monkeypatch.setattr(conversion.systemctl, "show", lambda _units: unknown)
    with pytest.raises(conversion.HostError, match="left as it is: systemd knows no ceph-osd@1"):
        conversion.check(daemon_description.Daemon("osd", "1", "", "", "", fsid=""))


def test_service_and_extra_arguments_outlive_the_way_to_packages_and_back(osd_place, monkeypatch):
    extra = ["-e TZ=UTC", {"argument": "--label=a b"}]
    meta = {"service_name": "osd.fast", "extra_container_args": extra}
    (osd_place.folder / "unit.meta").write_text(json.dumps(meta))
    monkeypatch.setattr(
        conversion.systemctl,
        "show",
        lambda units: {unit: conversion.systemctl.Unit(unit) for unit in units},
    )
    monkeypatch.setattr(conversion.container_setup, "make_cluster_folders", lambda _fsid: None)
    for fsid in ("", FSID):
        conversion.move(daemon_description.Daemon("osd", "1", "", "", "", fsid=fsid))
        assert layout.find_daemon("osd", "1").fsid == fsid
    assert container_facts.cephadm_service_name(osd_place) == "osd.fast"
    assert (
        " -e TZ=UTC '--label=a b' image "
        in container_unit.daemon_files(osd_place, "image", (1, 1))[-1].content
    )


@pytest.mark.usefixtures("osd_place")
def test_a_container_of_ceph_ansible_keeps_its_user_after_the_mon_has_moved(monkeypatch):
    """The user ceph has the uid 167 in the image, and 64045 on the host."""
    layout.UNITS.mkdir()
    (layout.UNITS / "ceph-mgr@.service").write_text("ExecStart=/usr/bin/podman run image")
    monkeypatch.setattr(
        images.host_image, "read_state_file", lambda: {"image": {"uid": 167, "gid": 167}}
    )
    monkeypatch.setattr("pwd.getpwnam", lambda _name: SimpleNamespace(pw_uid=64045))
    monkeypatch.setattr("grp.getgrnam", lambda _name: SimpleNamespace(gr_gid=64045))
    folders = (layout.Place(kind, "a").folder for kind in ("mgr", "mds"))
    assert [
        images.host_image.uid_gid_for_file("ceph", folder / "keyring")[0] for folder in folders
    ] == [
        167,
        64045,
    ]
