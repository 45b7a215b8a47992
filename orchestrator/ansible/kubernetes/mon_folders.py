"""Finds existing mon data on a node before a new cluster is created there.

An init container of the node's Job searches for the data. It writes the result to its
termination message, so one request that lists the pods returns all results. The container
works on a copy of each mon store, because opening a store modifies it.

This module does no I/O.
"""

import base64
import binascii
import hashlib
import re
from dataclasses import dataclass

from orchestrator.model.formats.raw import Raw

STEP = "look-for-mons"  # the name of the init container
PLACE = "/rook-data"  # where that container mounts the node's data directory

# The script copies each mon store, but only links its large .sst files. This is safe, because Ceph
# never changes these files. It prints `MON_ID FSID KEY_DIGEST` for each mon, with `-` for an
# unknown fsid, and finally `done`.
SCRIPT = """exec 2>/dev/null
ls /rook-data >/dev/null || exit 0
exec >/dev/termination-log
for data in /rook-data/mon-*/data; do
  [ -e "$data/store.db" ] || [ -s "$data/keyring" ] || continue
  key=$(ceph-authtool "$data/keyring" --name=mon. --print-key)
  copy=$(mktemp -d)
  mkdir "$copy/store.db"
  cp -a "$data/kv_backend" "$copy"
  for one in "$data"/store.db/*; do
    case $one in
      *.sst) ln -s "$one" "$copy/store.db" ;;
      *) cp -a "$one" "$copy/store.db" ;;
    esac
  done
  timeout 60 ceph-mon --id=any --mon-data="$copy" --extract-monmap="$copy/map" >/dev/null
  fsid=$(monmaptool --print "$copy/map" | sed -n 's/^fsid //p')
  rm -rf "$copy"
  mon=${data%/data}
  echo "${mon##*/mon-} ${fsid:--} $(printf %s "$key" | sha256sum)"
done
echo done
"""
_LINE = re.compile(r"([a-z]+) (-|[0-9a-f-]{36}) ([0-9a-f]{64})\b.*")


@dataclass(frozen=True, slots=True, kw_only=True)
class Folder:
    """The data directory of one mon on a node.

    - `mon`: the mon's id, such as `a`
    - `fsid`: the fsid of the mon's cluster; empty if it is unknown
    - `key`: a digest of the key that all mons of that cluster share
    """

    mon: str
    fsid: str
    key: str


def parse_pod_report(pod: Raw) -> tuple[Folder, ...] | None:
    """Return the mon data directories that a pod reported. None if its search did not finish."""
    statuses = (pod.get("status") or {}).get("initContainerStatuses") or ()
    messages = [_termination_message(status) for status in statuses if status.get("name") == STEP]
    if not messages:
        return None
    *lines, last_line = messages[0].split("\n")
    if last_line != "done":
        return None
    matches = (_LINE.fullmatch(line) for line in lines)
    return tuple(
        Folder(mon=match[1], fsid=match[2].strip("-"), key=match[3])
        for match in matches
        if match is not None
    )


def _termination_message(status: Raw) -> str:
    ended = (status.get("state") or {}).get("terminated") or {}
    return str(ended.get("message") or "").strip()


def from_other_clusters(
    folders: tuple[Folder, ...], secret: Raw | None, data_dir: str
) -> list[dict[str, str]]:
    """Return the mon data directories that belong to other clusters.

    `secret` is our cluster's mon Secret, and `data_dir` is the data directory on the node.
    A mon directory belongs to our own cluster if its fsid or its mon key matches that Secret. It is
    then left out. An interrupted attempt to create our cluster can leave these directories behind.
    """
    fsid, key = _own_fsid_and_key_digest(secret)

    def is_ours(folder: Folder) -> bool:
        return bool(fsid and fsid == folder.fsid) or bool(key and key == folder.key)

    return [
        {"id": folder.mon, "fsid": folder.fsid, "path": f"{data_dir}/mon-{folder.mon}"}
        for folder in folders
        if not is_ours(folder)
    ]


def _own_fsid_and_key_digest(secret: Raw | None) -> tuple[str, str]:
    data = (secret or {}).get("data") or {}
    fsid = _decode_base64(data.get("fsid"))
    key = _decode_base64(data.get("mon-secret"))
    key_digest = hashlib.sha256(key).hexdigest() if key else ""
    return fsid.decode("utf-8", "replace"), key_digest


def _decode_base64(value: object) -> bytes:
    try:
        return base64.b64decode(str(value or ""), validate=True).strip()
    except binascii.Error:
        return b""
