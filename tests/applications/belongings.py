"""What applications have stored before a bad day, and must find afterwards with their old keys.

`_CLIENT` runs on a host. It writes the data if its verb is `write`, and always compares it.
"""

from dataclasses import dataclass
from shlex import quote

from tests.applications.use import PYTHON, Shell

_CLIENT = """
import random, sys
import cephfs, rados, rbd

verb, user, key = sys.argv[1:]
data = random.Random(1).randbytes(5 << 20)
conf = {"key": key, "keyring": "", "client_permissions": "false", "rados_osd_op_timeout": "120"}
with rados.Rados(rados_id=user, conffile="/etc/ceph/ceph.conf", conf=conf) as cluster:
    pool, files = cluster.open_ioctx("images"), cephfs.LibCephFS(rados_inst=cluster)
    files.mount(filesystem_name=b"files")
    if verb == "write":
        pool.write_full("kept", data)
        if "kept" not in rbd.RBD().list(pool):
            rbd.RBD().create(pool, "kept", len(data))
        with rbd.Image(pool, "kept") as image:
            image.write(data, 0)
        files.write(files.open("/kept", "w", 0o644), data, 0)
    assert pool.read("kept", len(data)) == data
    with rbd.Image(pool, "kept") as image:
        assert image.read(0, len(data)) == data
    assert files.read(files.open("/kept", "r"), 0, len(data)) == data
    number = str(cluster.get_instance_id())
    pool.write_full(number, b"new")
    files.write(files.open("/" + number, "w", 0o644), b"new", 0)
    files.shutdown()
    print(number)
"""


@dataclass(frozen=True, slots=True)
class StoredData:
    """An object and an image in the pool `images`, and a file in the filesystem `files`."""

    shell: Shell
    user: str
    key: str

    def write(self) -> None:
        self._run("write")

    def compare(self) -> int:
        """Check the data and write something new. Return the client's global id from the mons."""
        return int(self._run("compare"))

    def _run(self, verb: str) -> str:
        return self.shell(f"{PYTHON} -c {quote(_CLIENT)} {verb} {self.user} {self.key}")
