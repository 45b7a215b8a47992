"""The cases of filesystems, subvolume groups and NFS.

tests/laws/cases.py explains the fields of a `KindCases` and its cases. In short, `fill` stores
data, `use` must then return `sees`, and `says` is expected in the plan or the refusal.
"""

import json
import shlex

from tests.applications.use import PYTHON
from tests.laws.cases import (
    MORE_MEMORY,
    Client,
    DeferredRestart,
    Edit,
    InvalidEdit,
    KindCases,
    ManualChange,
    make_manifest,
)

POOL = {"replicated": {"size": 3, "requireSafeReplicaSize": True}}
DATA, COLD = POOL | {"name": "data"}, POOL | {"name": "cold"}
FILESYSTEM = make_manifest(
    "CephFilesystem", "home", metadataPool=POOL, dataPools=[DATA], metadataServer={"activeCount": 1}
)
DESTROY = """
ceph fs fail home --yes-i-really-mean-it || ceph fs fail home
ceph fs rm home --yes-i-really-mean-it
for pool in home-metadata home-data; do
  ceph osd pool rm $pool $pool --yes-i-really-really-mean-it
done
"""


def in_filesystem(statements: str, name: str = "home") -> str:
    """Return a script that runs one line of Python, in which `fs` is a mount of libcephfs."""
    program = f"""
import cephfs
root = dict(client_mount_uid="0", client_mount_gid="0", client_permissions="false")
fs = cephfs.LibCephFS(conffile="", conf=root)
fs.mount(filesystem_name=b"{name}")
def write(path, text): fd = fs.open(path, "w", 0o644); fs.write(fd, text, 0); fs.close(fd)
def read(path): return fs.read(fs.open(path, "r"), 0, 99).decode()
try: {statements}
finally: fs.shutdown()
"""
    return f"timeout 30 {PYTHON} -c {shlex.quote(program)}"


def _filesystem_shape(client: Client) -> list[object]:
    """Return the settings of the MDS map that the manifest controls."""
    mdsmap = json.loads(client.sh("ceph fs get home -f json"))["mdsmap"]
    return [mdsmap[name] for name in ("max_mds", "flags", "standby_count_wanted")]


_FILESYSTEM = KindCases(
    manifest=FILESYSTEM,
    fill=in_filesystem("write('/note', b'kept')"),
    use=in_filesystem("write('/scratch', b'new'); print(read('/note'))"),
    sees="kept",
    shape=_filesystem_shape,
    daemons=["mds"],
    held_back={
        "memory": DeferredRestart(spec={"metadataServer": {"resources": MORE_MEMORY}}, daemon="mds")
    },
    edits={
        "standby": Edit(spec={"metadataServer": {"activeStandby": True}}),
        "two ranks": Edit(spec={"metadataServer": {"activeCount": 2}}),
    },
    mistakes={
        "renamed pool": InvalidEdit(spec={"dataPools": [COLD]}, says="give it its old name again"),
        "tiny memory": InvalidEdit(
            spec={"metadataServer": {"resources": {"limits": {"memory": "4Mi"}}}}, says="memory"
        ),
    },
    by_hand={
        "down": ManualChange(do="ceph fs set home down true", says="max_mds of filesystem home"),
        "removed": ManualChange(do=DESTROY, says="filesystem home", loses_data=True),
    },
)

_GROUP = KindCases(
    manifest=make_manifest(
        "CephFilesystemSubVolumeGroup", "team", filesystemName="home", quota="1Gi"
    ),
    needs=[FILESYSTEM],
    fill=in_filesystem("fs.chown('/volumes/team', 7, 7); write('/volumes/team/note', b'kept')"),
    empty=in_filesystem("fs.unlink('/volumes/team/note')"),
    use=in_filesystem("print(read('/volumes/team/note'), fs.stat('/volumes/team').st_uid)")
    + "; ceph fs subvolumegroup info home team | sed -n 's/.*bytes_quota.: //p' | tr -d '\",'",
    # The note's text, the owner that `fill` has set, and the quota in bytes.
    sees="kept 7\n1073741824",
    shape=in_filesystem(
        "print([fs.getxattr('/volumes/team', 'ceph.dir.' + name)"
        " for name in ('pin', 'pin.distributed', 'pin.random', 'layout.pool')])"
    ),
    edits={
        "no quota": Edit(spec={"quota": None}, sees="kept 7\ninfinite"),
        "pinned": Edit(spec={"pinning": {"export": 0}}),
    },
    mistakes={
        "short pool name": InvalidEdit(
            spec={"quota": "2Gi", "dataPoolName": "data"}, says="Write one of home-data"
        ),
        "pin above the limit": InvalidEdit(
            spec={"quota": "2Gi", "pinning": {"random": 0.5}}, says="subvolumegroup pin"
        ),
    },
    by_hand={
        "resized": ManualChange(
            do="ceph fs subvolumegroup resize home team infinite", says="instead of no limit"
        ),
        "removed": ManualChange(
            do=in_filesystem("fs.unlink('/volumes/team/note'); fs.rmdir('/volumes/team')"),
            says="group team",
            loses_data=True,
        ),
    },
    lacks={"daemons": "the MDS of its filesystem serve it"},
)

DOCS = {"pseudoPath": "/docs", "filesystemName": "home", "path": "/docs"}
NESTED = {"pseudoPath": "/docs/old", "filesystemName": "home", "path": "/archive"}


def _use_nfs(client: Client) -> list[str]:
    """Return the size of the note in each export, and whether a new file is accepted.

    For 90 seconds after a restart a server opens no file, and asks its clients to wait.
    """
    address = client.address("rook-ceph-nfs-office-a")
    return client.sh(f"""
        url() {{ echo "nfs://{address}$1?version=4&uid=0&gid=0"; }}
        for path in /docs /docs/old; do
          timeout 20 nfs-ls "$(url $path)" | awk '$6 == "note" {{ print $5 }}'
        done
        new=$(url /docs/$(date +%s%N))
        case $(timeout 20 nfs-cp /etc/passwd "$new" 2>&1) in
          *copied*) timeout 20 nfs-cat "$new" | cmp - /etc/passwd; echo writable;;
          *NFS4ERR_GRACE*) echo in-grace;;
          *NFS4ERR_ROFS*) echo read-only;;
        esac""").split()


def _exports(client: Client) -> dict[str, object]:
    """Return the exports by pseudo path, without their ids and Ceph users."""
    listed = json.loads(client.sh("ceph nfs export ls office --detailed"))
    return {
        export["pseudo"]: export | {"export_id": 0, "fsal": export["fsal"]["fs_name"]}
        for export in listed
    }


_NFS = KindCases(
    manifest=make_manifest("CephNFS", "office", server={"active": 1}, exports=[DOCS, NESTED]),
    needs=[FILESYSTEM],
    fill=in_filesystem("write('/docs/note', b'new'); write('/archive/note', b'older')")
    + "; "
    + in_filesystem("fs.symlink('archive', '/fresh'); fs.rename('/fresh', '/link')"),
    use=_use_nfs,
    # The sizes of /docs/note and /archive/note, which `fill` writes.
    sees=["3", "5", "writable"],
    shape=_exports,
    daemons=["nfs"],
    held_back={"port": DeferredRestart(spec={"server": {"port": 2050}}, daemon="nfs")},
    settle_seconds=100,
    short=True,
    edits={
        "read only": Edit(
            spec={"exports": [DOCS | {"readOnly": True}, NESTED]}, sees=["3", "5", "read-only"]
        ),
        "moved": Edit(
            spec={"exports": [DOCS | {"path": "/archive"}, NESTED]}, sees=["5", "5", "writable"]
        ),
    },
    mistakes={
        "path of a file": InvalidEdit(
            spec={"exports": [DOCS | {"path": "/docs/note"}, NESTED]},
            says="must be a directory",
            short=True,
        ),
        "path of a link": InvalidEdit(
            spec={"exports": [DOCS, NESTED | {"path": "/link"}]}, says="must be a directory"
        ),
        "renamed onto a file": InvalidEdit(
            spec={"exports": [DOCS, NESTED | {"pseudoPath": "/docs/note"}]},
            says="must be a directory",
        ),
    },
    by_hand={
        "removed": ManualChange(
            do="ceph nfs export rm office /docs/old", says="it is gone from Ceph", short=True
        ),
        "changed": ManualChange(
            do="ceph nfs export info office /docs | sed s/RW/RO/"
            " | ceph nfs export apply office -i -",
            says="somebody has changed its access",
        ),
        "directory removed": ManualChange(
            do=in_filesystem("fs.rename('/archive', '/lost-%d' % fs.stat('/archive').st_ino)"),
            says="its directory /archive is gone",
            loses_data=True,
        ),
        "key removed": ManualChange(
            do="ceph auth ls | grep '^client.nfs.office' | xargs -n1 ceph auth rm",
            says="no longer has its key",
        ),
        "caps taken": ManualChange(
            do="ceph auth ls | grep '^client.nfs.office' | xargs -I {} ceph auth caps {}"
            " mon 'allow r' mds 'allow r' osd 'allow r'",
            says="has lost caps",
        ),
        "server unregistered": ManualChange(
            do="rados -p .nfs -N office rmomapkey grace office.a", says="could not start"
        ),
        "filesystem removed": ManualChange(
            do=DESTROY, says="export /docs of office", loses_data=True
        ),
        "pool removed": ManualChange(
            do="ceph osd pool rm .nfs .nfs --yes-i-really-really-mean-it", says="pool .nfs"
        ),
    },
)

ROWS = (_FILESYSTEM, _GROUP, _NFS)
