"""The manifests of docs/mirroring.md, and an application that writes to the mirrored data."""

import json
import shlex
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Protocol

from lab.proc import LabError
from tests import guides
from tests.contract.paths import ROOT
from tests.e2e.site import assert_succeeded
from tests.e2e.small_clusters import Documents, SmallCluster
from tests.waiting import eventually

POOL, FILESYSTEM, SENDING_POOL, SENDING_FILESYSTEM, NAMESPACE = guides.manifests_in_page(
    "mirroring.md"
)[2:]
IMAGE = "vms/disk"
DIRECTORY = "/work"
# Options that make the mirror daemons notice changes sooner.
SHORT_INTERVALS = {
    "rbd_mirror_pool_replayers_refresh_interval": "2",
    "rbd_mirror_image_state_check_interval": "2",
    "cephfs_mirror_directory_scan_interval": "1",
}

# The bindings are compiled for the Python of Ceph's own programs, which may not be `python3`.
_PYTHON = "$(sed -n '1s/^#!//p' /usr/bin/ceph)"
# Preambles of the programs that `MirroredData` runs on a host. They define `disk`, or `fs` and
# `names`.
_WITH_DISK = """
import rados, rbd
cluster = rados.Rados(conffile=""); cluster.connect()
disk = rbd.Image(cluster.open_ioctx("vms"), "disk", read_only=not writes)
"""
_WITH_FILES = """
import cephfs
fs = cephfs.LibCephFS(conffile="", conf={"client_permissions": "false"})  # a pod is not root
fs.mount(filesystem_name=filesystem)
def names(path):
    folder = fs.opendir(path)
    listed = [entry.d_name.decode() for entry in iter(lambda: fs.readdir(folder), None)]
    return [name for name in listed if not name.startswith(".")]
"""


def command_from_guide(command: str) -> str:
    """Return the command, after checking that the guide still contains it."""
    assert command in (ROOT / "docs/mirroring.md").read_text(encoding="utf-8")
    return command


def guide_blocks(heading: str) -> list[list[tuple[str, str]]]:
    """Return the shell blocks below a heading. Each line is a command and its cluster."""
    page = (ROOT / "docs/mirroring.md").read_text(encoding="utf-8")
    section = page.split(f"# {heading}\n")[1].split("\n#")[0]
    blocks = (part.split("```")[0] for part in section.split("```sh\n")[1:])
    return [list(map(_command_and_comment, block.splitlines())) for block in blocks]


def _command_and_comment(line: str) -> tuple[str, str]:
    command, _, comment = line.partition(" # ")
    return command, comment


def peer_token(cluster: SmallCluster, name: str, documents: Documents) -> str:
    """Return the token with which a peer mirrors the resource `name`, such as `KIND/NAME`."""
    return assert_succeeded(
        cluster.orchestrator("credentials", name, "--peer-token", documents=documents)
    ).strip()


def retry_until(condition: Callable[[], object]) -> None:
    """Wait for a condition. A command that fails counts as "not yet"."""

    def result_or_error() -> object:
        try:
            return condition()
        except (AssertionError, LabError) as error:
            return error

    eventually(
        result_or_error,
        240,
        until=lambda answer: answer and not isinstance(answer, Exception),
        pause=1,
    )


class Shell(Protocol):
    """A shell on a machine that has Ceph's commands and the admin key."""

    def ssh(self, *command: str) -> str: ...


def set_client_options(cluster: Shell, options: Mapping[str, str]) -> None:
    lines = ["[client]", *(f"{name} = {value}" for name, value in options.items())]
    cluster.ssh(f"printf '%s\\n' {shlex.join(lines)} | ceph config assimilate-conf -i -")


@dataclass(frozen=True, slots=True)
class MirroredData:
    """The test's RBD image and CephFS directory in one cluster.

    A write returns when Ceph has acknowledged it.
    """

    cluster: Shell
    filesystem: str = "projects"

    def write_disk(self, block: int, text: str) -> None:
        """Write the text into the image, at an offset of `block` MiB."""
        self._run_with_disk(
            f"disk.write({text.encode()!r}, {block << 20}); disk.flush()", writes=True
        )

    def read_disk(self, block: int) -> str:
        return str(
            self._run_with_disk(f"answer = disk.read({block << 20}, 64).rstrip(bytes(1)).decode()")
        )

    def write_file(self, name: str, text: str) -> None:
        self._run_with_files(
            f"{DIRECTORY[1:]!r} in names('/') or fs.mkdir({DIRECTORY!r}, 0o755)\n"
            f"file = fs.open('{DIRECTORY}/{name}', 'w', 0o644)\n"
            f"fs.write(file, {text.encode()!r}, 0); fs.fsync(file, False); fs.close(file)"
        )

    def files(self) -> dict[str, str]:
        """Return the text of each file in the directory, by name."""
        read = f"fs.read(fs.open('{DIRECTORY}/' + name, 'r'), 0, 64).decode()"
        return dict(
            self._run_with_files(f"answer = {{name: {read} for name in names({DIRECTORY!r})}}")
        )

    def snapshot(self, name: str) -> None:
        self._run_with_files(f"fs.mkdir('{DIRECTORY}/.snap/{name}', 0o755)")

    def snapshots(self) -> list[str]:
        return list(self._run_with_files(f"answer = names('{DIRECTORY}/.snap')"))

    def remove_snapshot(self, name: str) -> None:
        self._run_with_files(f"fs.rmdir('{DIRECTORY}/.snap/{name}')")

    def remove_snapshots(self) -> None:
        self._run_with_files(
            f"for name in names('{DIRECTORY}/.snap'): fs.rmdir('{DIRECTORY}/.snap/' + name)"
        )

    def _run_with_disk(self, code: str, *, writes: bool = False) -> Any:
        return self._run_python(f"writes = {writes}{_WITH_DISK}{code}\ndisk.close()")

    def _run_with_files(self, code: str) -> Any:
        # A client that ends without `shutdown` blocks others for a minute.
        body = "".join(f"    {line}\n" for line in code.splitlines())
        start = f"filesystem = {self.filesystem!r}{_WITH_FILES}"
        return self._run_python(f"{start}try:\n{body}finally:\n    fs.shutdown()")

    def _run_python(self, code: str) -> Any:
        """Run the code in the cluster, and return the value that it assigns to `answer`."""
        program = f"import json\nanswer = None\n{code}\nprint(json.dumps(answer))"
        return json.loads(self.cluster.ssh(_PYTHON, "-c", shlex.quote(program)))
