"""Test the program that expands an OSD when the OSD starts.

The "new room" is the space by which a device has grown. "The map" is BlueStore's map of free space.
`LAST_WORD` is the path of a pod's termination message. `Layers` holds the link to an OSD's device,
and the sysfs folders of that device, its volume and the disk below.
"""

import importlib.util
import json
from pathlib import Path
from types import SimpleNamespace

import pytest

SCRIPT = Path(__file__).parents[3] / "roles" / "osd" / "files" / "ceph_osd_grow.py"
GIB = 1 << 30
EXTENT = 4 << 20


@pytest.fixture
def program():
    """Load the program as a fresh module, so that a test may replace its functions."""
    spec = importlib.util.spec_from_file_location("ceph_osd_grow", SCRIPT)
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


class Lvm:
    """A fake volume group of 12 GiB with two volumes of 4 GiB.

    The remaining 4 GiB are reserved for a new OSD.

    `disk` is the disk's present size in GiB. The command named in `fails` is interrupted.
    """

    def __init__(self, disk):
        self.disk = disk * GIB
        self.group = 12 * GIB
        self.volumes = {
            name: SimpleNamespace(size=4 * GIB, tags="ceph.type=block") for name in "ab"
        }
        self.fails = ""

    def run(self, name, *arguments):
        """Carry out the LVM command `name`, and return a JSON report of the disk and volumes."""
        if name == self.fails:
            raise InterruptedError
        if name == "lvchange":
            self.volumes[arguments[-1]].tags += f",{arguments[-2]}"
        elif name == "pvresize":
            self.group = self.disk
        elif name == "lvextend":
            self.volumes[arguments[-1]].size += int(arguments[-2]) * EXTENT
        disk = {"vg_name": "g", "pv_count": "1", "pv_size": self.group, "dev_size": self.disk}
        return json.dumps({"report": [{"pv": [disk], "lv": list(map(self.row, self.volumes))}]})

    def row(self, name):
        """Return the volume's entry in LVM's report."""
        return {
            "lv_path": name,
            "lv_dm_path": f"/dev/mapper/{name}",
            "lv_size": self.volumes[name].size,
            "lv_tags": self.volumes[name].tags,
            "vg_size": self.group,
            "vg_free": self.group - sum(volume.size for volume in self.volumes.values()),
            "vg_extent_size": EXTENT,
        }

    def sizes(self):
        """Return the size of each volume in GiB."""
        return [round(volume.size / GIB, 1) for volume in self.volumes.values()]


@pytest.mark.parametrize(("disk", "volume_gib"), [(12, 4), (18, 6)])
def test_each_volume_keeps_its_part_of_the_disk(program, disk, volume_gib):
    lvm = Lvm(disk)
    program.run = lvm.run
    program.grow_volume("a", "/dev/sdb")
    assert lvm.sizes() == [volume_gib, 4]
    for name in "bab":
        program.grow_volume(name, "/dev/sdb")
    assert lvm.sizes() == [volume_gib, volume_gib]


@pytest.mark.parametrize("step", ["lvchange", "pvresize", "lvextend"])
def test_the_next_start_continues_after_an_interruption(program, step):
    lvm = Lvm(18)
    program.run = lvm.run
    lvm.fails = step
    with pytest.raises(InterruptedError):
        program.grow_volume("a", "/dev/sdb")
    lvm.fails = ""
    program.grow_volume("a", "/dev/sdb")
    assert lvm.sizes() == [6, 4]


def test_a_failure_is_noted_with_the_new_sizes(program, tmp_path, monkeypatch):
    # sysfs counts sectors of 512 bytes, so this is 2 GiB.
    (tmp_path / "size").write_text("4194304\n")
    program.NOTES = tmp_path
    program.links = lambda folder: [folder / "block"]
    program.find_layers = lambda link: program.Layers(link, tmp_path, tmp_path, None)
    program.grow = lambda *_arguments: program.run("sh", "-c", "echo no room >&2; exit 5")
    monkeypatch.setattr(Path, "is_block_device", lambda link: link.name == "block")
    monkeypatch.setattr("sys.argv", ["grow", "3"])
    with pytest.raises(SystemExit, match="no room"):
        program.main()
    sizes_file = json.loads((tmp_path / "osd.3.sizes").read_text())
    assert sizes_file == {"sizes": {str(tmp_path): 2 * GIB}, "error": "sh: rc 5: no room"}


class Ceph:
    """Fake Ceph programs for an OSD whose device has grown from 4 to 6 GiB.

    `free` has the start and end of each free extent. `expanded` collects the options of each call
    of bluefs-bdev-expand.
    """

    def __init__(self, version, free):
        self.version = version
        self.free = free
        self.expanded = []

    def run(self, *arguments, output=None):
        if arguments[0] == "ceph-osd":
            return f"ceph version {self.version} (0123) stable".encode()
        if "free-dump" in arguments:
            extents = [
                {"offset": hex(start), "length": hex(end - start)} for start, end in self.free
            ]
            output.write(json.dumps({"extents": extents}, indent=4).encode())
        if "bluefs-bdev-expand" in arguments:
            self.expanded.append(arguments[5:])
        return b""


@pytest.fixture
def grow(program, tmp_path):
    """Return a function that grows BlueStore from 4 to 6 GiB with the given fake `Ceph`."""

    def with_ceph(ceph, *, in_database=False):
        (tmp_path / "block").write_bytes(bytes(90) + b"bfm_size\x0a\0\0\0%d\x06" % (4 * GIB))
        program.run = ceph.run
        program.has_map_in_database = lambda _folder: in_database
        program.grow_bluestore(tmp_path, 6 * GIB + 512)

    return with_ceph


@pytest.mark.parametrize(
    ("version", "free"),
    [
        ("18.2.7", [(GIB, 6 * GIB)]),
        ("19.2.3", [(4 * GIB, 5 * GIB), (5 * GIB, 6 * GIB)]),
    ],
)
def test_bluestore_takes_room_that_is_all_free(grow, version, free):
    ceph = Ceph(version, free)
    grow(ceph)
    assert ceph.expanded == [("--bluestore_allocator=bitmap",)]


def test_a_map_in_the_database_needs_no_check_and_stays_there(grow):
    ceph = Ceph("20.2.4", [])
    grow(ceph, in_database=True)
    assert ceph.expanded == [
        ("--bluestore_allocator=bitmap", "--bluestore_allocation_from_file=false")
    ]


@pytest.mark.parametrize(
    ("version", "free", "reason"),
    [
        ("20.2.4", [(GIB, 5 * GIB), (5 * GIB + 4096, 6 * GIB)], "data in the new room"),
        ("20.2.4", [(GIB, 4 * GIB)], "data in the new room"),
        ("20.2.4", [], "data in the new room"),
        ("18.2.7", [(4 * GIB - EXTENT, 6 * GIB)], "needs 256 MiB free in the old room"),
        ("19.2.2", [(GIB, 6 * GIB)], "upgrade Ceph"),
    ],
)
def test_bluestore_is_not_touched_if_the_tool_could_harm_it(program, grow, version, free, reason):
    ceph = Ceph(version, free)
    with pytest.raises(program.GrowthError, match=reason):
        grow(ceph)
    assert ceph.expanded == []


def test_an_osd_whose_devices_did_not_grow_starts_no_program(program, tmp_path):
    volume = tmp_path / "holders" / "dm-0"
    volume.mkdir(parents=True)
    (tmp_path / "size").write_text(str(4 * GIB // 512))
    (volume / "size").write_text(str((4 * GIB - EXTENT) // 512))
    # A BlueStore label has the device's size at byte 82.
    (tmp_path / "block").write_bytes(bytes(82) + (4 * GIB - EXTENT).to_bytes(8, "little"))
    started = []
    program.run = lambda *arguments, **_options: started.append(arguments)
    program.grow([program.Layers(tmp_path / "block", volume, volume, tmp_path)], tmp_path)
    assert started == []


@pytest.mark.parametrize(
    ("gibibytes", "free", "expansions", "termination_message"),
    [
        (4, [], 0, ""),
        (6, [(GIB, 6 * GIB)], 1, ""),
        (6, [(GIB, 5 * GIB)], 0, "it has data in the new room already"),
    ],
)
def test_a_pod_has_the_same_guard_and_starts_all_the_same(  # noqa: PLR0917
    program, tmp_path, monkeypatch, gibibytes, free, expansions, termination_message
):
    """In a pod, an unsafe expansion is skipped and reported, and the program does not fail."""
    with (tmp_path / "block").open("wb") as device:
        device.write(bytes(82) + (4 * GIB).to_bytes(8, "little"))
        device.truncate(gibibytes * GIB)
    ceph = Ceph("20.2.4", free)
    program.LAST_WORD = tmp_path / "last word"
    program.LAST_WORD.touch()
    program.run = ceph.run
    program.has_map_in_database = lambda _folder: False
    monkeypatch.setattr("sys.argv", ["-c", "bluefs-bdev-expand", "--path", str(tmp_path)])

    program.main()

    assert len(ceph.expanded) == expansions
    assert program.LAST_WORD.read_text().partition(",")[0] == termination_message


def test_a_number_in_the_label_ends_at_its_length(program):
    assert program.number_in(b"bfm_size\4\0\0\0" + b"4096" + b"17", b"bfm_size") == 4096
