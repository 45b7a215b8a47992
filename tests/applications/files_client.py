"""An application that stores files with libcephfs. It runs where Ceph's libraries are installed.

`files_client.py write MARK` creates the local file MARK after its first file. When MARK is deleted,
it writes one more file, and prints the number of files. `files_client.py read COUNT` checks them.
"""

import itertools
import sys
import time
from pathlib import Path

import cephfs


def write(client, mark):
    for number in itertools.count():
        last = number and not Path(mark).exists()
        file = client.open(f"/{number}", "w", 0o644)  # a new file needs an active MDS
        client.write(file, b"text %d" % number, 0)
        client.fsync(file, 0)
        client.close(file)
        if last:
            sys.stdout.write(str(number + 1))
            return
        if not number:
            Path(mark).touch()
        time.sleep(0.1)


def read(client, count):
    for number in range(int(count)):
        assert client.read(client.open(f"/{number}", "r"), 0, 100) == b"text %d" % number


if __name__ == "__main__":
    mounted = cephfs.LibCephFS(conffile="/etc/ceph/ceph.conf")
    mounted.conf_set("client_permissions", "false")  # the toolbox is not root
    mounted.mount(filesystem_name=b"files")
    {"write": write, "read": read}[sys.argv[1]](mounted, sys.argv[2])
    mounted.shutdown()
