"""A cluster in Kubernetes, and functions for what a person does with kubectl and ceph."""

import json
import shlex
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from lab import podman
from lab.kubernetes import demo, kubectl
from lab.kubernetes.cluster import Cluster
from tests.waiting import eventually

MANIFESTS_DIR = Path(__file__).parent / "manifests"
TOOLBOX = "deployment/rook-ceph-tools"
PASSES = "ceph_orchestrator_passes_total"
OPERATOR_SELECTOR = "app=rook-ceph-operator"
PAUSE = 2.0
# A busy machine is several times slower. Only a failing test waits for the whole time.
BUSY_FACTOR, LONGEST_WAIT_SECONDS = 3, 900


@dataclass(frozen=True)
class Site:
    """The Kubernetes cluster under test. `cluster` is None if KUBECONFIG selects the cluster."""

    kubeconfig: Path
    cluster: Cluster | None
    namespace: str = demo.NAMESPACE

    def kubectl(self, *words: str, stdin: str | None = None, timeout: float = 120) -> str:
        within = ("--namespace", self.namespace)
        return kubectl.run(self.kubeconfig, *within, *words, stdin=stdin, timeout=timeout)

    def get(self, *words: str) -> dict[str, Any]:
        parsed: dict[str, Any] = json.loads(self.kubectl("get", *words, "--output", "json"))
        return parsed

    def names(self, kind: str, selector: str = "") -> list[str]:
        words = ("--selector", selector) if selector else ()
        return sorted(resource["metadata"]["name"] for resource in self.get(kind, *words)["items"])

    def ceph(self, *words: str) -> Any:
        """Run a ceph command in the toolbox and return its JSON."""
        return json.loads(self.toolbox("ceph", *words, "--format", "json"))

    def toolbox(self, *words: str, timeout: float = 120) -> str:
        """Run a command in the toolbox pod and return its output."""
        return self.kubectl("exec", TOOLBOX, "--", *words, timeout=timeout)

    def orchestrator(self, *words: str, stdin: str = "", code: int = 0) -> str:
        """Run a command in the operator's pod, with the pod's own account."""
        script = f"printf %s {shlex.quote(stdin)} | orchestrator {shlex.join(words)}; echo $?"
        command = ("exec", "--stdin", demo.OPERATOR, "--", "sh", "-c", "sh 2>&1")
        output = self.kubectl(*command, stdin=script, timeout=LONGEST_WAIT_SECONDS)
        assert output.split()[-1] == str(code), output
        return output

    def restart_toolbox(self) -> None:
        """Restart the toolbox, so that it knows the present mons."""
        self.kubectl("rollout", "restart", TOOLBOX)
        self.kubectl("rollout", "status", TOOLBOX, "--timeout=360s", timeout=400)

    def wait_until_healthy(self) -> dict[str, Any]:
        """Wait until the cluster is healthy, and return the CephCluster."""
        return demo.wait_healthy(self.kubeconfig, seconds=LONGEST_WAIT_SECONDS)

    def are_pgs_split(self) -> bool:
        """Return whether all pools have their final number of PGs, and all PGs are clean.

        The mgr splits the PGs of new pools in steps, and some are inactive after each step.
        """
        advice = self.ceph("osd", "pool", "autoscale-status")
        if any(pool["would_adjust"] and pool["pg_autoscale_mode"] == "on" for pool in advice):
            return False
        pools = self.ceph("osd", "pool", "ls", "detail")
        if any(pool["pg_placement_num"] != pool["pg_num_target"] for pool in pools):
            return False
        states = self.ceph("status")["pgmap"]["pgs_by_state"]
        clean = sum(
            state["count"] for state in states if state["state_name"].startswith("active+clean")
        )
        return bool(clean == sum(pool["pg_num"] for pool in pools))

    def assert_healthy_and_converged(self) -> None:
        """Check that the cluster gets healthy and that `orchestrator plan` exits with 0.

        A test file may end by deleting the cluster, if it is the last one in its lab. Then there is
        nothing to check.
        """
        if self.names("cephclusters"):
            self.wait_until_healthy()
            self.orchestrator("plan")

    def annotate(self, **values: str | None) -> None:
        """Annotate the CephCluster: `a_b="x"` sets `ceph-orchestrator/a-b`, and None removes it."""
        words = (
            f"ceph-orchestrator/{name.replace('_', '-')}{'-' if value is None else f'={value}'}"
            for name, value in values.items()
        )
        self.kubectl("annotate", "--overwrite", demo.NAME, *words)

    def patch(self, spec: dict[str, Any]) -> int:
        """Edit the CephCluster; return the new generation."""
        words = ("cephcluster", demo.NAMESPACE, "--type", "merge", "--output", "json")
        output = self.kubectl("patch", *words, "--patch", json.dumps({"spec": spec}))
        return int(json.loads(output)["metadata"]["generation"])

    def status(self) -> dict[str, Any]:
        """Return the status of the CephCluster."""
        status: dict[str, Any] = self.get(demo.NAME).get("status") or {}
        return status

    def metrics(self, pod: str = demo.OPERATOR) -> dict[str, float]:
        """Return the metrics of an operator pod. Each key is a metric name with its labels."""
        text = self.kubectl("exec", pod, "--", *SCRAPE)
        lines = (line.rpartition(" ") for line in text.splitlines() if not line.startswith("#"))
        return {name: float(value) for name, _space, value in lines if name}

    def count_passes(self, pod: str = demo.OPERATOR, result: str = "") -> float:
        """Return the number of finished reconcile passes from the operator's metrics.

        If `result` is given, count only the passes with that result.
        """
        label = f'result="{result}' if result else "result="
        return sum(
            value
            for name, value in self.metrics(pod).items()
            if name.startswith(f"{PASSES}{{") and label in name
        )

    def operator_log(self, pod: str = demo.OPERATOR) -> list[dict[str, Any]]:
        """Return all lines of an operator's log."""
        lines = self.kubectl("logs", pod).splitlines()
        return [json.loads(line) for line in lines if line.startswith("{")]

    def jobs_and_their_pods(self) -> list[str]:
        """Return the Jobs of the namespace and their pods, even if they are being deleted.

        After a Job is deleted, its pod exists until the node has stopped the pod.
        """
        resources = [
            *self.get("jobs")["items"],
            *self.get("pods", "--selector", "job-name")["items"],
        ]
        return sorted(
            f"{resource['kind']} {resource['metadata']['name']}" for resource in resources
        )

    def operator_pods(self) -> list[str]:
        """Return the operator's pods, without those that are being deleted."""
        all_metadata = (
            pod["metadata"] for pod in self.get("pods", "--selector", OPERATOR_SELECTOR)["items"]
        )
        return sorted(
            metadata["name"] for metadata in all_metadata if "deletionTimestamp" not in metadata
        )

    def kill(self, pod: str) -> None:
        """Kill a pod's container at once, as if its machine were lost, and then delete the pod.

        Outside of the lab the pod is only deleted, so the kubelet ends the container normally.
        """
        self.kill_process(pod)
        self.kubectl("delete", "pod", pod, "--grace-period=0", "--force")

    def kill_process(self, pod: str) -> None:
        """Kill the process of a container with SIGKILL. Its pod stays and restarts it."""
        if self.cluster is None:
            return
        live_pod = self.get(f"pod/{pod}")
        (container_id,) = (
            container["containerID"] for container in live_pod["status"]["containerStatuses"]
        )
        kill = ("ctr", "--namespace", "k8s.io", "tasks", "kill", "--signal", "SIGKILL")
        node = self.cluster.lab.container(live_pod["spec"]["nodeName"])
        podman.run("exec", node, *kill, container_id.removeprefix("containerd://"))


# Fetches the metrics inside the operator's pod with bash, and drops the HTTP headers.
SCRAPE = (
    "bash",
    "-c",
    r"exec <>/dev/tcp/127.0.0.1/8080; printf 'GET /metrics HTTP/1.0\r\n\r\n' >&0; sed '1,/^\r$/d'",
)


def wait_until(
    condition: Callable[[], bool], seconds: float, description: str, pause: float = PAUSE
) -> None:
    """Wait until `condition` returns true. `description` describes that state, for the failure
    message.

    `seconds` is the limit for a machine that isn't busy.
    """
    eventually(
        condition,
        min(seconds * BUSY_FACTOR, LONGEST_WAIT_SECONDS),
        describe=lambda _: description,
        pause=pause,
    )
