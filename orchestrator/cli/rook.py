"""The program `rook` in the operator's image. `kubectl rook-ceph` calls it."""

import json
import os
import subprocess
from pathlib import Path

import click

from orchestrator import __version__
from orchestrator.cli import cli
from orchestrator.console.output import echo

CEPH_SECONDS = 60


@click.group(help="What `kubectl rook-ceph` needs. For all else, see `orchestrator --help`.")
def rook() -> None: ...


@rook.command(help="Print the operator's version.")
def version() -> None:
    echo(f"ceph-orchestrator: v{__version__}")


@rook.group(help="Commands for Ceph.")
def ceph() -> None: ...


@ceph.group(help="Commands for OSDs.")
def osd() -> None: ...


@osd.command()
@click.option("--osd-ids", required=True, help="Ids, with commas between them.")
@click.option("--force-osd-removal", "force", type=bool, default=False)
def remove(osd_ids: str, *, force: bool) -> None:
    """Call `orchestrator osd remove` for OSDs that are down."""
    conf = _conf_of_cluster()
    ids = sorted({click.INT(osd_id) for osd_id in osd_ids.split(",")})
    # As in Rook, refuse OSDs that are up, so that a mistyped id cannot remove a working OSD.
    if running_ids := sorted(_osds_up(conf).intersection(ids)):
        raise click.ClickException(
            f"osd.{running_ids[0]} is up, so nothing is purged. To move its data away and then "
            f"remove it, use `orchestrator osd remove {running_ids[0]}`"
        )
    options = ["--namespace", conf.parent.name, "--yes", "--wait"]
    if force:
        options.append("--force")
    cli(["osd", "remove", *options, "--", *map(str, ids)], prog_name="orchestrator")


def _conf_of_cluster() -> Path:
    """Return the config file of the cluster whose admin key is in ROOK_CEPH_SECRET.

    The kubectl plugin passes only this key, and no namespace. The variable is then unset, because
    Ansible must not inherit it.
    """
    key = os.environ.pop("ROOK_CEPH_SECRET", "")
    keyrings = Path(os.environ.get("ROOK_CONFIG_DIR", "/var/lib/rook")).glob("*/*.keyring")
    folders = [path.parent for path in keyrings if key in path.read_text().split()]
    if len(folders) != 1:
        raise click.ClickException(
            f"{len(folders)} clusters of this operator have the key of ROOK_CEPH_SECRET; "
            "use `orchestrator osd remove --namespace NAMESPACE ID`"
        )
    return folders[0] / f"{folders[0].name}.config"


def _osds_up(conf: Path) -> set[int]:
    command = ["ceph", "osd", "dump", "--format=json", f"--conf={conf}"]
    try:
        dump = subprocess.check_output(command, timeout=CEPH_SECONDS)
    except subprocess.SubprocessError as error:
        raise click.ClickException(f"Ceph does not answer: {error}") from error
    return {entry["osd"] for entry in json.loads(dump)["osds"] if entry["up"]}


if __name__ == "__main__":
    rook(prog_name="rook")
