"""Test the podman and kernel arguments for lab hosts that run their own kernel.

Such a host is called a guest. It runs User Mode Linux, whose disks are ubda, ubdb and so on.
"""

from types import SimpleNamespace

import pytest

from lab import guests, hosts, labs
from lab.proc import LabError
from lab.settings import Lab, Options


@pytest.fixture
def lab(tmp_path, monkeypatch):
    """Return a lab of guests, in which ceph-1 has the disks a and b."""
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    guest_lab = Lab.at(tmp_path / "lab")
    guest_lab.remember(Options(own_kernel=True))
    guest_lab.disks.mkdir()
    for letter in "ab":
        (guest_lab.disks / f"ceph-1-{letter}.img").touch()
    return guest_lab


def test_the_disks_of_the_lab_come_after_the_guest_s_own(lab):
    assert guests.disk_names(lab, "ceph-1") == {"a": "ubdb", "b": "ubdc"}


def test_a_guest_is_a_host_with_another_first_process(lab):
    command = " ".join(hosts.create_command(lab, "ceph-1", "image:1", "10.224.0.11"))

    assert f"--name {lab.id}-ceph-1 " in command
    assert f"--volume {guests.folder()}:/guest:ro" in command
    assert command.endswith(
        "image:1 /usr/local/lib/lab/guest.sh ubdb=/disks/ceph-1-a.img ubdc=/disks/ceph-1-b.img"
    )


def test_a_guest_that_does_not_answer_is_not_up_yet(lab, monkeypatch):
    """Without an answer over ssh, the result is that of `false` in the guest's container."""
    monkeypatch.setattr(guests.keys, "answers", lambda _address: False)
    monkeypatch.setattr(
        guests.podman,
        "attempt",
        lambda *arguments: SimpleNamespace(returncode=1, command=arguments),
    )

    assert guests.ready(lab, "name", "10.224.0.11").command == ("exec", "name", "false")


@pytest.mark.usefixtures("lab")
def test_a_new_disk_for_one_release_keeps_those_of_the_others(monkeypatch):
    """Building the system disk for one Debian suite does not delete those of other suites."""
    monkeypatch.setattr(guests.images, "ensure_recipe", lambda recipe: recipe.image)
    monkeypatch.setattr(guests.podman, "run", lambda *_arguments, **_options: "")
    for suite in ("trixie", "bookworm"):
        guests.ensure(guests.images.recipe(suite))

    assert [
        guests.folder(guests.images.recipe(suite)).exists()
        for suite in ("forky", "trixie", "bookworm")
    ] == [True] * 3


def test_guests_keep_their_disks(lab, monkeypatch):
    monkeypatch.setattr(labs.os, "geteuid", lambda: 0)
    (lab.dir / "hosts" / "ceph-1").mkdir(parents=True)
    with pytest.raises(LabError, match="can get no more disks"):
        labs.add_disk(lab, "ceph-1", None)
