"""Takes mons from a cluster, and runs `orchestrator recover`."""

import subprocess
import time
from pathlib import Path

from tests.e2e import cuts
from tests.e2e.site import VENV_BIN, Site, assert_succeeded, run_command

HOSTS = ("ceph-1", "ceph-2", "ceph-3")
# Shell commands that take a host's mon away: stopped, without data, or with no or an empty store.
STOP_MONS = "systemctl stop 'ceph-mon@*'"
REMOVE_MON_DATA = f"{STOP_MONS}; rm -rf /var/lib/ceph/mon/*"
REMOVE_MON_STORE = f"{STOP_MONS}; rm -r /var/lib/ceph/mon/ceph-*/store.db"
EMPTY_MON_STORE = f"{STOP_MONS}; rm /var/lib/ceph/mon/ceph-*/store.db/*"


def back_up(site: Site, folder: Path) -> tuple[str, ...]:
    """Make a backup in the folder. Return the options with which `recover` uses it."""
    key, file = folder / "key", folder / "backup.age"
    assert_succeeded(run_command(["ssh-keygen", "-t", "ed25519", "-N", "", "-f", str(key)]))
    assert_succeeded(site.orchestrator("backup", "-o", str(file), "-r", f"{key}.pub"))
    return "--from", str(file), "--identity", str(key)


def recover_until_done(
    site: Site, *words: str, killed_at: tuple[tuple[str, float], ...] = ()
) -> str:
    """Run `orchestrator recover` until it succeeds, and return all output.

    Before that, one run for each (step, seconds) is killed that long after the step begins.
    """
    files = ("-f", str(site.manifest), "-i", str(site.inventory))
    command = [str(VENV_BIN / "orchestrator"), "recover", *files, "--yes", *words]
    killed_output = ""
    for step, seconds in killed_at:
        pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
        with subprocess.Popen(command, env=site.environment(), text=True, **pipes) as run:
            for line in run.stdout:
                killed_output += line
                if step in line and not line.startswith(" "):
                    time.sleep(seconds)
                    run.kill()
                    break
        assert run.returncode < 0, killed_output
        cuts.kill_all(cuts.run_processes(site))
    done = site.orchestrator("recover", "--yes", *words)
    with (site.folder / "recoveries.log").open("a") as log:
        log.write(killed_output + done.text)
    assert done.code == 0, killed_output + done.text
    return killed_output + done.text
