"""A cluster of the real cephadm, and the steps of docs/from-cephadm.md."""

import shlex
from contextlib import contextmanager

import yaml

from handbook.shown import blocks
from lab.cephadm import FIRST, Cephadm
from lab.settings import Lab
from tests import shown
from tests.e2e.site import ROOT
from tests.waiting import eventually

# The three blocks of commands in the guide.
INSPECT_BLOCK, TAKE_OVER_BLOCK, GO_BACK_BLOCK = blocks(ROOT / "docs" / "from-cephadm.md")


class CephadmCluster:
    """A lab whose cluster cephadm has built. `manifest` is the file that the adoption writes."""

    def __init__(self, site):
        self.site, self.cephadm = site, Cephadm(Lab.at(site.folder))
        self.manifest = site.folder / "adopted/cluster.yaml"
        whole = yaml.safe_load(site.inventory.read_text())["all"]
        first_host_only = {"vars": whole["vars"], "hosts": {FIRST: whole["hosts"][FIRST]}}
        (site.folder / "hosts.yml").write_text(yaml.safe_dump({"all": first_host_only}))

    def follow(self, block):
        """Run a block of the guide's commands, and check their output."""
        shown.run_documented_commands(
            [block], self.site.folder, XDG_STATE_HOME=str(self.site.state)
        )

    def __call__(self, *words):
        """Run `orchestrator` with the manifest and the inventory of the adoption."""
        files = ("-f", str(self.manifest), "-i", str(self.manifest.with_name("inventory.yml")))
        return self.site.cli(*words, *files)

    def processes(self):
        """Return the id of each daemon's container. Any restart changes it."""
        outputs = self.cephadm.everywhere(
            self.cephadm.engine + " ps --filter name=^ceph- --format '{{.Names}} {{.ID}}'"
        )
        # Each name begins with `ceph-FSID-`, which has 42 characters.
        return dict(line[42:].split() for line in "".join(outputs).splitlines())

    @contextmanager
    def client(self):
        """Start a container with Ceph's clients. Yield a function that runs a script in it."""
        engine, image = self.cephadm.engine, self.cephadm.image
        options = "--detach --init --name client --net=host --volume /etc/ceph:/etc/ceph"
        self.site.ssh(FIRST, f"{engine} rm --force client; {engine} run {options} {image} sleep 1d")
        yield lambda script: self.site.ssh(
            FIRST, f"{engine} exec client bash -c {shlex.quote(script)}"
        )
        self.site.ssh(FIRST, f"{engine} rm --force client")

    @contextmanager
    def edited(self):
        """Yield the manifest's documents, and write them back after the block."""
        documents = list(yaml.safe_load_all(self.manifest.read_text()))
        yield documents
        self.manifest.write_text(yaml.safe_dump_all(documents))

    def check_cephadm_has_it(self, before):
        """Check that cephadm manages the daemons again, and has restarted none but Prometheus.

        `before` is an earlier result of `processes`. After two more refreshes of its list of
        daemons, cephadm has had a whole turn to act.
        """
        assert not self.cephadm.ask("orch status")["paused"]
        for _ in range(2):
            last = max(daemon["last_refresh"] for daemon in self.cephadm.ask("orch ps --refresh"))
            eventually(
                lambda last=last: (
                    min(daemon["last_refresh"] for daemon in self.cephadm.ask("orch ps --refresh"))
                    > last
                ),
                600,
                pause=5,
            )
        known = {daemon["daemon_name"].replace(".", "-") for daemon in self.cephadm.ask("orch ps")}
        assert known == before.keys()
        # cephadm restarts its monitoring when a mgr has changed.
        assert {
            name
            for name, _ in self.processes().items() ^ before.items()
            if "prometheus" not in name
        } == set()
        assert not [code for code in self.cephadm.ask("health")["checks"] if "CEPHADM" in code]
