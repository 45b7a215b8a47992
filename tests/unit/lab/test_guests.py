"""Test the podman and kernel arguments for lab hosts that run their own kernel."""

from types import SimpleNamespace

import pytest

from lab import guests, hosts, labs
from lab.proc import LabError
from lab.settings import Lab, Options


@pytest.fixture
def lab(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    found = Lab.at(tmp_path / "lab")
    found.remember(Options(own_kernel=True))
    found.disks.mkdir()
    for letter in "ab":
        (found.disks / f"ceph-1-{letter}.img").touch()
    return found


def test_the_disks_of_the_lab_come_after_the_guest_s_own(lab):
    assert guests.disk_names(lab, "ceph-1") == {"a": "ubdb", "b": "ubdc"}


def test_a_guest_is_a_host_with_another_first_process(lab):
    words = " ".join(hosts.create_command(lab, "ceph-1", "image:1", "10.224.0.11"))

    assert f"--name {lab.id}-ceph-1 " in words
    assert f"--volume {guests.folder()}:/guest:ro" in words
    assert words.endswith(
        "image:1 /usr/local/lib/lab/guest.sh ubdb=/disks/ceph-1-a.img ubdc=/disks/ceph-1-b.img"
    )


def test_a_guest_that_does_not_answer_is_not_up_yet(lab, monkeypatch):
    monkeypatch.setattr(guests.keys, "answers", lambda _address: False)
    monkeypatch.setattr(
        guests.podman, "attempt", lambda *words: SimpleNamespace(returncode=1, words=words)
    )

    assert guests.ready(lab, "name", "10.224.0.11").words == ("exec", "name", "false")


@pytest.mark.usefixtures("lab")
def test_a_new_disk_for_one_release_keeps_those_of_the_others(monkeypatch):
    monkeypatch.setattr(guests.images, "ensure_recipe", lambda recipe: recipe.image)
    monkeypatch.setattr(guests.podman, "run", lambda *_words, **_options: "")
    for suite in ("trixie", "bookworm"):
        guests.ensure(guests.images.recipe(suite))

    assert [
        guests.folder(guests.images.recipe(one)).exists() for one in ("forky", "trixie", "bookworm")
    ] == [True] * 3


def test_guests_keep_their_disks(lab, monkeypatch):
    monkeypatch.setattr(labs.os, "geteuid", lambda: 0)
    (lab.dir / "hosts" / "ceph-1").mkdir(parents=True)
    with pytest.raises(LabError, match="can get no more disks"):
        labs.add_disk(lab, "ceph-1", None)
