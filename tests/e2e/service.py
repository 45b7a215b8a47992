"""Sets up `orchestrator run --watch` as a service on a lab host, following docs/watch.md."""

import shlex
import sys
from pathlib import Path

import yaml

from lab import podman
from lab.kubernetes.operator_image import PLATFORMS
from lab.settings import Lab
from tests.e2e.production.admin import Admin
from tests.e2e.site import ROOT, Site, assert_succeeded, run_command

HOME = "/var/lib/ceph-orchestrator"
PROGRAM = "/opt/ceph-orchestrator"
UNIT = "orchestrator@demo"


def wheels(site: Site, host: str) -> Path:
    """Provide wheels of the package, its dependencies and pip, and return their folder.

    A lab host cannot download them.
    """
    folder = site.folder / "wheels"
    build = (sys.executable, "-m", "build", "--wheel", "--no-isolation", "--outdir")
    assert_succeeded(run_command([*build, str(folder / "own"), str(ROOT)]))
    (own,) = (folder / "own").glob("*.whl")
    code = "import sys; print('%d.%d' % sys.version_info[:2])"
    python = site.ssh(host, f"python3 -c {shlex.quote(code)}").strip()
    platforms = [word for name in PLATFORMS for word in ("--platform", name)]
    download = (sys.executable, "-m", "pip", "download", "--quiet", "--disable-pip-version-check")
    fitting = ("--only-binary=:all:", "--python-version", python, *platforms)
    assert_succeeded(run_command([*download, "--dest", str(folder), *fitting, str(own), "pip"]))
    return folder


def install(site: Site, host: str) -> None:
    """Run the commands of docs/watch.md, but install from local wheels instead of PyPI."""
    podman.run("cp", f"{wheels(site, host)}", f"{Lab.at(site.folder).container(host)}:/wheels")
    podman.run("cp", f"{ROOT / 'deploy'}", f"{Lab.at(site.folder).container(host)}:/deploy")
    pip = f"{PROGRAM}/bin/python $(echo /wheels/pip-*.whl)/pip install --quiet --no-index"
    site.ssh(
        host,
        "set -e;"
        "apt-get update -qq && apt-get install -qq --no-install-recommends openssh-client;"
        f"python3 -m venv --without-pip {PROGRAM};"
        f"{pip} --find-links /wheels /wheels/own/ceph_orchestrator-*.whl;"
        "install -m 0644 /deploy/systemd/ceph-orchestrator.conf /usr/lib/sysusers.d/;"
        "systemd-sysusers;"
        "install -m 0644 /deploy/systemd/orchestrator@.service /etc/systemd/system/;"
        "systemctl daemon-reload",
    )


def configure(site: Site, host: str, manifest: Path) -> None:
    """Write the manifest and the inventory to the places that the unit uses."""
    lab = yaml.safe_load(site.inventory.read_text())["all"]
    variables = {name: value for name, value in lab["vars"].items() if "ssh" not in name}
    variables = {name: value for name, value in variables.items() if "control" not in name}
    inventory = yaml.safe_dump({"all": {**lab, "vars": variables}})
    replace_file(site, host, "/etc/orchestrator/demo/inventory", inventory)
    replace_file(site, host, "/etc/orchestrator/demo/cluster.yaml", manifest.read_text())


def provide_login(site: Site, host: str) -> None:
    """Give the user of the service the lab's SSH key."""
    for name in ("id_ed25519", "known_hosts"):
        replace_file(site, host, f"{HOME}/.ssh/{name}", (site.folder / "ssh" / name).read_text())
    site.ssh(host, f"chown -R ceph-orchestrator: {HOME} && chmod -R go= {HOME}")


def init(site: Site, host: str, folder: str) -> None:
    """Let `orchestrator init` write a folder for this host alone, as the user of the service."""
    command = f"{PROGRAM}/bin/orchestrator init {Admin(site).address(host)} --name=demo"
    site.ssh(
        host,
        f"set -e; install -d -o ceph-orchestrator {folder}; cd {folder};"
        f"runuser -u ceph-orchestrator -- {command} --user=root --allow-loop-devices",
    )


def replace_file(site: Site, host: str, path: str, text: str) -> None:
    """Replace a file in one step, as an editor does."""
    put = f"install -D -m 0644 /dev/stdin {path}.new && mv {path}.new {path}"
    site.ssh(host, f"printf %s {shlex.quote(text)} | {{ {put}; }}")


def read_journal(site: Site, host: str) -> str:
    """Return the journal of the service."""
    return site.ssh(host, f"journalctl --unit={UNIT} --output=cat --no-pager")


def unit_property(site: Site, host: str, name: str) -> str:
    """Return a property of the unit from `systemctl show`."""
    return site.ssh(host, f"systemctl show --property={name} --value {UNIT}").strip()
