"""Creates a backup on a mon's host, and reads a cluster's current state for `backup verify`."""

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
    """Save a backup in `file`. With `recorded`, the mons note it as the latest backup.

    The mon host that answered last time is tried first, because that needs no fact gathering.
    """
    extra = {
        "backup_file": str(file.absolute()),
        "backup_recipients": list(recipients),
        "backup_recorded": recorded,
    }
    first_attempt = mon_playbooks.run_on_last_host(workstation, "backup.yml", extra)
    if first_attempt and (first_attempt.canceled or file.exists()):
        mon_playbooks.require_ok(workstation, first_attempt)
    else:
        text = "the mons do not answer; `orchestrator plan` says why"
        mon_playbooks.gather_and_run(workstation, "backup.yml", extra, without_quorum=text)
    return workstation.cluster.key


def read_cluster(save: Callable[..., ClusterKey]) -> Backup:
    """Return the cluster's current state, by creating a temporary backup and decrypting it.

    Only this process has the private key, so Ansible never sees a secret.
    """
    identity, recipient = age.new_key()
    with private.directory() as folder:
        save(folder / "backup", [recipient], recorded=False)
        return contents.read(age.decrypt(folder / "backup", identity))
