"""Makes a backup on a mon's host, and reads a cluster's present state for `backup verify`."""

from collections.abc import Callable, Sequence
from pathlib import Path

from orchestrator.ansible import private
from orchestrator.backups import age, contents
from orchestrator.backups.contents import Backup
from orchestrator.model.names import ClusterKey
from orchestrator.workstation import on_hosts
from orchestrator.workstation.procedures import mon_playbooks


def save_from_host(
    workstation: on_hosts.Workstation, file: Path, recipients: Sequence[str], *, recorded: bool
) -> ClusterKey:
    extra = {
        "backup_file": str(file.absolute()),
        "backup_recipients": list(recipients),
        "backup_recorded": recorded,
    }
    quick = mon_playbooks.run_on_last_host(workstation, "backup.yml", extra)
    if quick and (quick.canceled or file.exists()):
        mon_playbooks.require_ok(workstation, quick)
    else:
        text = "the mons do not answer; `orchestrator plan` says why"
        mon_playbooks.gather_and_run(workstation, "backup.yml", extra, without_quorum=text)
    return workstation.cluster.key


def read_cluster(save: Callable[..., ClusterKey]) -> Backup:
    """Make a backup for a key that only this process has, so that Ansible never sees a secret."""
    identity, recipient = age.new_key()
    with private.directory() as folder:
        save(folder / "backup", [recipient], recorded=False)
        return contents.read(age.decrypt(folder / "backup", identity))
