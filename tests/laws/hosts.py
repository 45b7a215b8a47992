"""The laws' admin and client for a cluster on hosts.

In a finished command, `text` is stdout and stderr.
"""

import json
import shlex
import sys
from collections.abc import Sequence
from urllib.parse import urlsplit

from tests.applications.buckets import parse_env_file
from tests.e2e.site import CommandResult, assert_succeeded, run_command
from tests.e2e.small_clusters import SmallCluster
from tests.laws.cases import Document, InvalidEdit, kind_and_name

# Exit codes of `orchestrator`.
INVALID, EXIT_BLOCKED, CHANGES_PENDING = 2, 3, 10
WITH_ADDRESS = {"CephObjectStoreUser", "CephObjectStoreAccount", "ObjectBucketClaim", "CephNFS"}
UNITS = {"rgw": "ceph-radosgw", "fs-mirror": "cephfs-mirror"}


class HostsPlatform:
    """Implements `Platform` of trial.py and `Client` of cases.py, which describe the methods."""

    repair_seconds = 0.0

    def __init__(self, cluster: SmallCluster) -> None:
        self._cluster = cluster
        self._manifests: Sequence[Document] = ()
        self._credentials: dict[str, dict[str, str]] = {}
        self._secrets: dict[str, dict[str, str]] = {}

    def sh(self, script: str) -> str:
        return self._cluster.ssh("timeout 120 bash -ec", shlex.quote(script))

    def address(self, _service: str, /) -> str:
        return self._cluster.address

    def python(self, program: str) -> str:
        return assert_succeeded(run_command([sys.executable, "-c", program], seconds=120))

    def credentials(self, name: str, secret: str) -> dict[str, str]:
        if name not in self._credentials:
            printed = assert_succeeded(self._command("credentials", name, "--output", "env"))
            self._credentials[name] = parse_env_file(printed)
        return self._credentials[name]

    def secret(self, name: str, values: dict[str, str], _namespace: str = "") -> None:
        self._secrets[name] = values
        self._cluster.write_inventory(ceph_secrets=self._secrets)

    def apply(self, manifests: Sequence[Document]) -> None:
        self._manifests = manifests
        assert_succeeded(self._command("run"))

    def refusal(self, manifests: Sequence[Document], mistake: InvalidEdit) -> None:
        earlier, self._manifests = self._manifests, manifests
        done = self._command("run", "--timeout", "20")
        assert done.code != 0, done.text
        assert "Traceback" not in done.text, done.text
        if done.code != INVALID:
            as_described, status = self.status()
            assert not as_described, status
        self._manifests = earlier
        assert mistake.says in " ".join(done.text.split()), done.text

    def plan(self, *, thorough: bool = False) -> str:
        done = self._command("plan", *["--thorough"] * thorough)
        assert done.code == CHANGES_PENDING, done.text
        return " ".join(done.text.split())

    def repair(self, *, thorough: bool) -> None:
        assert_succeeded(self._command("run", *["--thorough"] * thorough))
        self._credentials.clear()  # only here may a client need a new key

    def status(self) -> tuple[bool, str]:
        done = self._command("status", "--output", "json")
        if done.code:
            return False, done.text
        status = json.loads(done.out)["status"]
        conditions = {entry["type"]: entry["status"] for entry in status["conditions"]}
        return conditions["UpToDate"] == "True", json.dumps(status)

    def hold_back(self, manifests: Sequence[Document], _daemon: str, /) -> None:
        """Put the only host into maintenance, so that the run must not restart any daemon."""
        assert_succeeded(self._command("host maintenance", self._cluster.host, "--force"))
        self._manifests = manifests
        done = self._command("run", "--timeout", "0")
        assert done.code == EXIT_BLOCKED, done.text

    def release(self, manifests: Sequence[Document], _daemon: str, /) -> None:
        self._manifests = manifests
        assert_succeeded(self._command("host return", self._cluster.host, "--yes"))

    def published(self, manifests: Sequence[Document]) -> set[tuple[str, int]]:
        addresses = set()
        for manifest in (manifest for manifest in manifests if manifest["kind"] in WITH_ADDRESS):
            words = (kind_and_name(manifest), "--output", "json")
            done = self._cluster.orchestrator("credentials", *words, documents=manifests)
            if done.code == 0:
                addresses.add(_address(json.loads(done.out)))
        return addresses

    def restart(self, daemons: Sequence[str]) -> None:
        for daemon in daemons:
            units = shlex.quote(UNITS.get(daemon, f"ceph-{daemon}") + "@*")
            # Ceph's units allow few starts in 30 minutes.
            self.sh(f"for verb in is-active reset-failed restart; do systemctl $verb {units}; done")

    def delete(self, manifests: Sequence[Document]) -> None:
        self._manifests = ()
        self._credentials.clear()
        for manifest in manifests:
            if manifest["kind"] == "CephCluster":
                self.apply(())
            elif manifest["kind"] not in {"StorageClass", "Secret", "ConfigMap"}:
                assert_succeeded(self._command("delete", "--yes", kind_and_name(manifest)))

    def _command(self, *words: str) -> CommandResult:
        """Run `orchestrator` with the manifests that were given last."""
        return self._cluster.orchestrator(*words, documents=self._manifests)


def _address(credentials: dict[str, str]) -> tuple[str, int]:
    """Return the address in the credentials of an S3 user, an OBC or an NFS server."""
    url = urlsplit(credentials.get("endpoint", ""))
    host = url.hostname or credentials.get("BUCKET_HOST") or credentials["server"]
    return host, int(url.port or credentials.get("BUCKET_PORT") or credentials["port"])
