"""Test the download of an official Kubernetes release from a local test server."""

import hashlib
import io
import tarfile
import threading
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

import pytest

from lab.kubernetes import release
from lab.proc import LabError


class Quiet(SimpleHTTPRequestHandler):
    def log_message(self, *words):
        pass


@pytest.fixture
def site(monkeypatch, tmp_path):
    """Serve a folder over HTTP in place of the release site. It holds one archive."""
    folder = tmp_path / "site"
    folder.mkdir()
    server = ThreadingHTTPServer(("127.0.0.1", 0), partial(Quiet, directory=str(folder)))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    monkeypatch.setattr(release, "SITE", f"http://127.0.0.1:{server.server_port}")
    monkeypatch.setattr(release.platform, "machine", lambda: "x86_64")
    (folder / "v1.34.3").mkdir()
    archive = folder / "v1.34.3" / "kubernetes-server-linux-amd64.tar.gz"
    archive.write_bytes(
        tar_archive({"kubernetes/server/bin/kubelet": b"one", "kubernetes/LICENSES": b""})
    )
    digest = hashlib.sha512(archive.read_bytes()).hexdigest()
    archive.with_name(f"{archive.name}.sha512").write_text(f"{digest}\n")
    yield archive
    server.shutdown()
    server.server_close()


def tar_archive(files):
    """Return a gzipped tar archive of `files`, which maps names to contents."""
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode="w:gz") as archive:
        for name, content in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(content)
            archive.addfile(member, io.BytesIO(content))
    return out.getvalue()


@pytest.mark.usefixtures("site")
def test_the_named_programs_are_taken_out_and_can_be_run(tmp_path):
    release.unpack("1.34.3", ("kubelet",), tmp_path)
    assert (tmp_path / "kubelet").read_bytes() == b"one"
    assert (tmp_path / "kubelet").stat().st_mode & 0o777 == 0o755
    assert not (tmp_path / "LICENSES").exists()


def test_an_archive_with_another_sum_is_refused(site, tmp_path):
    site.write_bytes(tar_archive({"kubernetes/server/bin/kubelet": b"another"}))
    with pytest.raises(LabError, match="was published for it"):
        release.unpack("1.34.3", ("kubelet",), tmp_path)
    assert not (tmp_path / "kubelet").exists()


@pytest.mark.usefixtures("site")
def test_a_release_that_cannot_be_had_names_the_other_way(tmp_path):
    with pytest.raises(LabError, match=r"404.*install micromamba"):
        release.unpack("1.99.0", ("kubelet",), tmp_path)
