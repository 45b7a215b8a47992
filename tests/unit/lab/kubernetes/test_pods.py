"""Test the container images for the lab's pods.

`pods.load` loads an image into those of the given nodes that lack it, and returns these nodes.
"""

import io
import tarfile
import tomllib

import pytest

from lab.kubernetes import nodes, pods, scratch
from lab.settings import Lab


@pytest.fixture
def lab(tmp_path, monkeypatch):
    """Return a lab with a fake podman, and the list of podman calls.

    The fake podman reports a different id for each image.
    """
    lab = Lab(tmp_path)
    for folder in ("images", "state/node-1", "state/node-2"):
        (tmp_path / folder).mkdir(parents=True)
    calls = []

    def run(*arguments, **_settings):
        calls.append(arguments)
        return f"id-of-{arguments[-1]}" if arguments[:2] == ("image", "inspect") else ""

    monkeypatch.setattr(pods.podman, "run", run)
    return lab, calls


def test_the_pause_image_holds_one_program():
    with tarfile.open(fileobj=io.BytesIO(scratch.root_filesystem({"pause": b"ELF"}))) as archive:
        (member,) = archive.getmembers()
        assert (member.name, member.mode, member.size) == ("pause", 0o755, 3)


def test_containerd_has_the_name_of_the_pause_image():
    settings = tomllib.loads((nodes.FILES / "containerd.toml").read_text())
    assert settings["plugins"]["io.containerd.grpc.v1.cri"]["sandbox_image"] == pods.PAUSE


def test_an_image_goes_to_the_nodes_that_lack_it(lab):
    lab, calls = lab
    assert pods.load(lab, ["node-1"], "one") == ["node-1"]
    assert pods.load(lab, ["node-1", "node-2"], "one") == ["node-2"]
    containers = [arguments[1] for arguments in calls if arguments[0] == "exec"]
    assert containers == [lab.container("node-1"), lab.container("node-2")]


def test_a_rebuilt_image_goes_to_all_nodes(lab, monkeypatch):
    lab, _calls = lab
    pods.load(lab, ["node-1", "node-2"], "one")
    monkeypatch.setattr(pods.podman, "run", lambda *_arguments, **_settings: "another id")
    assert pods.load(lab, ["node-1", "node-2"], "one") == ["node-1", "node-2"]


def test_nodes_share_layers_but_no_database(tmp_path):
    lab = Lab(tmp_path)
    state = tmp_path / "state"
    first = state / "node-1/containerd/overlayfs"
    second = state / "node-2/containerd/overlayfs"
    first.mkdir(parents=True)
    for name in ("layer", "metadata.db"):
        (first / name).write_text(name)
    (state / "node-1/images.json").write_text('{"one": "1"}')

    pods.share(lab, "node-1", "node-2")
    (first / "metadata.db").write_text("changed")

    assert (second / "layer").samefile(first / "layer")
    assert (second / "metadata.db").read_text() == "metadata.db"
    assert pods.loaded(lab, "node-2") == {"one": "1"}
