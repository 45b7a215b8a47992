"""The laws' admin and client for a cluster in Kubernetes: kubectl, and the real operator."""

import base64
import json
import re
import sys
import time
from collections.abc import Sequence

import yaml

from lab import podman
from lab.kubernetes import demo, kubectl
from lab.kubernetes.cluster import Cluster
from lab.proc import LabError
from tests import guides
from tests.e2e.site import assert_succeeded, run_command
from tests.kubernetes.site import Site
from tests.laws.cases import Document, InvalidEdit, kind_and_name, merge_patched
from tests.waiting import eventually

PASS_SECONDS = 300
DO_NOT_RECONCILE = "ceph.rook.io/do-not-reconcile"
SERVICE_URL = re.compile(r"https?://(rook-ceph-rgw-[a-z0-9-]+)\.[a-z.-]+:(\d+)")
WITHOUT_STATUS = {"StorageClass", "Secret", "ConfigMap"}


class KubernetesPlatform:
    """Implements `Platform` of trial.py and `Client` of cases.py, which describe the methods."""

    repair_seconds = 150.0

    def __init__(self, site: Site, lab: Cluster) -> None:
        self._site, self._lab = site, lab
        self._manifests: Sequence[Document] = ()

    def sh(self, script: str) -> str:
        return self._site.toolbox("timeout", "120", "bash", "-ec", script, timeout=150)

    def kubectl(self, *arguments: str) -> str:
        """Run kubectl, for the cases that exist only in Kubernetes."""
        return self._site.kubectl(*arguments)

    def address(self, service: str) -> str:
        return str(self._site.get("service", service)["spec"]["clusterIP"])

    def python(self, program: str) -> str:
        """Run the program on this machine, in the network namespace of the first node."""
        node = self._lab.lab.container(self._lab.nodes[0])
        pid = podman.run("inspect", "--format", "{{.State.Pid}}", node).strip()
        command = ["nsenter", "--target", pid, "--net", sys.executable, "-c", program]
        return assert_succeeded(run_command(command, seconds=120))

    def credentials(self, name: str, secret: str) -> dict[str, str]:
        matching = [manifest for manifest in self._manifests if kind_and_name(manifest) == name]
        (owner,) = matching
        in_namespace = ("--namespace", owner["metadata"]["namespace"])
        encoded = self._site.get("secret", secret, *in_namespace)["data"]
        values = {key: base64.b64decode(value).decode() for key, value in encoded.items()}
        same_name = ("--field-selector", f"metadata.name={secret}")
        for configmap in self._site.get("configmaps", *same_name, *in_namespace)["items"]:
            values |= configmap["data"]
        return values

    def secret(self, name: str, values: dict[str, str], namespace: str = "rook-ceph") -> None:
        header = {
            "apiVersion": "v1",
            "kind": "Secret",
            "metadata": {"name": name, "namespace": namespace},
        }
        self._kubectl([{**header, "stringData": values}], "apply")

    def apply(self, manifests: Sequence[Document]) -> None:
        self._write(manifests)
        # `status[0]` says whether all objects are ready.
        eventually(self.status, PASS_SECONDS, until=lambda status: status[0], pause=2)

    def refusal(self, manifests: Sequence[Document], mistake: InvalidEdit) -> None:
        def reports_mistake(status: tuple[bool, str]) -> bool:
            is_ready, text = status
            return not is_ready and mistake.says in text

        try:
            self._write(manifests)
        except LabError as error:
            if not names_mistake(str(error), mistake):
                raise
        else:
            eventually(self.status, PASS_SECONDS, until=reports_mistake, pause=2)

    def plan(self, *, thorough: bool = False) -> None:
        """Return no plan, because the operator may have made the changes already."""

    def repair(self, *, thorough: bool) -> None:
        """Make the operator reconcile the cluster and the last object now, and wait for it.

        Without the new annotation, the operator would do that within ten minutes.
        """
        flag = f"ceph-orchestrator/thorough={str(thorough).lower()}"
        annotation = f"test/changed={time.time()}"
        self._site.kubectl("annotate", "--overwrite", demo.NAME, flag, annotation)
        self._kubectl(self._manifests[-1:], "annotate", "--overwrite", annotation)
        # The status may still be the old one, and a daemon may serve from its memory.
        # So wait until the plan has no step, and exits with 0 (no changes) or 3 (blocked).
        plan = ("exec", demo.OPERATOR, "--", "sh", "-c", "orchestrator plan; echo $?")
        eventually(
            lambda: self._site.kubectl(*plan),
            PASS_SECONDS,
            until=lambda output: output.split()[-1] in {"0", "3"} and "\nstep 1:" not in output,
            pause=5,
        )

    def status(self) -> tuple[bool, str]:
        """Return whether all objects that were written last are ready, and their statuses."""
        with_status = [
            manifest for manifest in self._manifests if manifest["kind"] not in WITHOUT_STATUS
        ]
        answer = json.loads(self._kubectl(with_status, "get", "--output", "json"))
        resources = answer.get("items", [answer])
        statuses = {kind_and_name(resource): resource.get("status") for resource in resources}
        return all(map(_is_ready, resources)), str(statuses)

    def hold_back(self, manifests: Sequence[Document], daemon: str) -> None:
        self._label_deployments(daemon, f"{DO_NOT_RECONCILE}=true")
        self._write(manifests)

    def release(self, manifests: Sequence[Document], daemon: str) -> None:
        self._write(manifests)
        self._label_deployments(daemon, f"{DO_NOT_RECONCILE}-")
        self.apply(manifests)

    def _label_deployments(self, daemon: str, label: str) -> None:
        self._site.kubectl("label", "deployments", "--selector", f"app=rook-ceph-{daemon}", label)

    def published(self, _manifests: Sequence[Document], /) -> set[tuple[str, int]]:
        stores = self._site.get("cephobjectstores")["items"]
        texts = [str(store.get("status", {}).get("endpoints")) for store in stores]
        secrets = (secret.get("data", {}) for secret in self._site.get("secrets")["items"])
        texts += [base64.b64decode(data.get("Endpoint", "")).decode() for data in secrets]
        for config_map in self._site.get("configmaps")["items"]:
            data = config_map.get("data", {})
            texts.append(f"http://{data.get('BUCKET_HOST')}:{data.get('BUCKET_PORT')}")
        services = SERVICE_URL.findall(" ".join(texts))
        return {(self.address(service), int(port)) for service, port in services}

    def restart(self, daemons: Sequence[str]) -> None:
        for daemon in daemons:
            selector = ("--selector", f"app=rook-ceph-{daemon}")
            assert "deleted" in self._site.kubectl("delete", "pods", *selector, timeout=300)

    def delete(self, manifests: Sequence[Document]) -> None:
        for manifest in manifests:
            if manifest["kind"] == "CephCluster":
                self.apply([manifest | {"spec": {}}])
            else:
                self._kubectl([manifest], "delete", "--ignore-not-found")

    def _write(self, manifests: Sequence[Document]) -> None:
        """Apply the manifests without waiting, and remember them.

        A CephCluster is a merge patch of the example's. Pools get a single copy.
        """
        example = yaml.safe_load(demo.EXAMPLE.read_text())
        self._manifests = [
            merge_patched(example, {"spec": manifest["spec"]})
            if manifest["kind"] == "CephCluster"
            else guides.with_single_copies(manifest)
            for manifest in manifests
        ]
        self._kubectl(self._manifests, "apply")

    def _kubectl(self, manifests: Sequence[Document], *arguments: str) -> str:
        text = yaml.safe_dump_all(manifests)
        config = self._site.kubeconfig
        return kubectl.run(config, *arguments, "--filename=-", stdin=text, timeout=PASS_SECONDS)


def names_mistake(error: str, mistake: InvalidEdit) -> bool:
    """Return whether the API server's error names fields, and only those that were edited.

    The API server has words of its own, so `mistake.says` cannot be expected.
    """
    fields = re.findall(r"(?:is invalid:|^\*) spec\.(\w+)", error, re.MULTILINE)
    return bool(fields) and set(fields) <= mistake.spec.keys()


def _is_ready(resource: Document) -> bool:
    status = resource.get("status") or {}
    conditions = {entry["type"]: entry["status"] for entry in status.get("conditions", ())}
    return (
        status.get("phase") in {"Ready", "Bound"}
        and conditions.get("Ready") == "True"
        and status.get("observedGeneration") == resource["metadata"]["generation"]
    )
