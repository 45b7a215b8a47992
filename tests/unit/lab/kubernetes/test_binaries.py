"""The cache of Kubernetes binaries must never contain an incomplete download."""

from pathlib import Path

import pytest

from lab.kubernetes import binaries
from lab.proc import LabError


@pytest.fixture(autouse=True)
def cache(monkeypatch, tmp_path):
    """Use an empty cache folder and the default release of Kubernetes."""
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    monkeypatch.delenv("LAB_KUBERNETES", raising=False)


def test_another_release_is_another_folder(monkeypatch):
    before = binaries.folder()
    monkeypatch.setenv("LAB_KUBERNETES", binaries.OLDEST)
    assert binaries.folder() != before
    assert binaries.folder().name.startswith("1.20.3-")


def test_a_missing_program_is_named_with_its_remedy():
    with pytest.raises(LabError, match=r"kubelet 1\.34\.3 is not here; `make kubernetes`"):
        binaries.path("kubelet")


def test_an_existing_folder_is_not_downloaded_again(monkeypatch):
    binaries.folder().mkdir(parents=True)
    monkeypatch.setattr(binaries, "_fetch", lambda wanted: pytest.fail(f"fetched {wanted}"))
    assert binaries.ensure() == binaries.folder()


def test_micromamba_reads_no_settings_of_the_user():
    command = binaries.install_command("micromamba", Path("/prefix"))
    assert command[1:6] == ["create", "--yes", "--quiet", "--no-rc", "--prefix"]
    assert command[-6:-3] == ["--channel", "conda-forge", "--override-channels"]
    assert command[-1] == "kubernetes-client=1.34.3"


def fake_download(*names):
    """Return a fake download function that creates files with the given names."""

    def unpack(_version, _wanted, out):
        for name in names:
            (out / name).touch(mode=0o755)

    return unpack


@pytest.fixture
def without_micromamba(monkeypatch):
    """Hide micromamba, so that the release archive is used, and fake the build of `pause`."""
    monkeypatch.setattr(binaries.shutil, "which", lambda _name: None)
    monkeypatch.setattr(binaries, "_compile_pause", lambda out: (out / "pause").touch(mode=0o755))


@pytest.mark.usefixtures("without_micromamba")
def test_an_incomplete_download_is_not_kept(monkeypatch):
    monkeypatch.setattr(
        binaries.release, "unpack", fake_download("kubectl", "kubelet", "kube-proxy")
    )
    with pytest.raises(LabError, match="came without kube-apiserver, kube-controller-manager"):
        binaries.ensure()
    assert not binaries.fetched()
    assert [path.name for path in binaries.folder().parent.iterdir()] == [".lock"]


@pytest.mark.usefixtures("without_micromamba")
def test_only_the_two_oldest_releases_stay_beside_a_new_one(monkeypatch):
    parent = binaries.folder().parent
    old = ("1.20.3-0123456789ab", "1.21.0-0123456789ab")
    for folder_name in ("0123456789ab", "1.34.3-0123456789ab", *old, "fetch-killed"):
        (parent / folder_name / "out").mkdir(parents=True)
    monkeypatch.setattr(binaries.release, "unpack", fake_download(*binaries.FETCHED))
    assert binaries.ensure() == binaries.folder()
    assert {path.name for path in binaries.folder().iterdir()} == set(binaries.NAMES)
    kept = {".lock", *old, binaries.folder().name}
    assert {path.name for path in parent.iterdir()} == kept
