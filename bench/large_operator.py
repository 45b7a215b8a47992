"""Measures the operator with a real API server that holds 10 and 100 nodes of 20 OSDs each.

The operator runs in a process of its own, with its watches and its background checks. A pass
gathers the facts, plans and writes the status, but runs no step. There is no Ceph, so its answer
is made up. The API server's own metrics count the requests and the bytes.
"""

import json
import os
import re
import subprocess
import sys
import tempfile
import time
from contextlib import suppress
from pathlib import Path
from select import select
from typing import Any, NamedTuple

from bench import large_namespace, operators, waiting
from bench.large_namespace import LargeNamespace
from lab.kubernetes import kubectl
from lab.kubernetes.plane import ControlPlane
from lab.kubernetes.where import Where
from lab.proc import LabError
from orchestrator.stores.kubernetes.connection import CEPH_CLUSTER, Kind, connect

SIZES = (10, 100)
NAMESPACE = "large"
PHASES = ("start", "pass", "check", "idle")
"""What is measured, in this order.

- `start`: the start of the operator and its first pass
- `pass`: another pass, when nothing has changed
- `check`: the question whether the next pods of one node's OSDs could start
- `idle`: half a minute without a pass
"""

_SAMPLE_SECONDS = 0.05
_RESOURCES = "pods|deployments|nodes|configmaps|secrets|services|jobs|cephclusters"
_METRIC = re.compile(
    r"^apiserver_(request_total|response_sizes_sum)"
    rf'\{{.*\bresource="(?:{_RESOURCES})".*\}} (\S+)$',
    re.MULTILINE,
)


class Traffic(NamedTuple):
    requests: float
    size: float


def traffic(kubeconfig: Path) -> Traffic:
    """Return how many requests the API server has answered so far, and with how many bytes."""
    samples = _METRIC.findall(kubectl.run(kubeconfig, "get", "--raw", "/metrics"))
    return Traffic(
        requests=sum(float(value) for name, value in samples if name == "request_total"),
        size=sum(float(value) for name, value in samples if name == "response_sizes_sum"),
    )


def measure() -> dict[str, float]:
    """Return the cost of each phase for each size, and how the cost of a pass grows."""
    numbers: dict[str, float] = {}
    with tempfile.TemporaryDirectory(prefix="bench-large-") as name:
        plane = ControlPlane(where=Where(folder=Path(name) / "kubernetes"), bound=True)
        try:
            plane.up()
            namespace = create_namespace(plane.kubeconfig)
            for smaller, size in zip((0, *SIZES), SIZES, strict=False):
                namespace.add_nodes(range(smaller, size))
                costs = measure_operator(plane.kubeconfig, size * namespace.osds_per_node)
                numbers |= {f"k8s_{size}_{cost}": value for cost, value in costs.items()}
        finally:
            plane.down()
    for cost in ("cpu_seconds", "mb", "requests", "download_mb"):
        small, large = (numbers[f"k8s_{size}_pass_{cost}"] for size in SIZES)
        numbers[f"k8s_pass_{cost}_growth_ratio"] = large / small
    return numbers


def create_namespace(kubeconfig: Path) -> LargeNamespace:
    """Create the CephCluster. Its label keeps the operator from starting passes by itself."""
    connection = connect(kubeconfig)
    kubectl.run(kubeconfig, "apply", "--filename", str(operators.CRDS))
    waiting.until(
        lambda: CEPH_CLUSTER in connection.served(CEPH_CLUSTER.api_version),
        "the CRD",
        seconds=operators.TIMEOUT_SECONDS,
        pause=1,
    )
    connection.create(Kind("v1", "Namespace"), {"metadata": {"name": NAMESPACE}})
    cluster = {
        "apiVersion": CEPH_CLUSTER.api_version,
        "kind": CEPH_CLUSTER.name,
        "metadata": {"name": "ceph", "namespace": NAMESPACE, "labels": operators.HANDS_OFF},
        "spec": large_namespace.SPEC,
    }
    return LargeNamespace(connection, connection.create(CEPH_CLUSTER, cluster))


def measure_operator(kubeconfig: Path, osd_count: int) -> dict[str, float]:
    """Start an operator, and return the cost of each phase in all its processes."""
    numbers: dict[str, float] = {}
    command = [sys.executable, "-m", "bench.driven_operator", str(kubeconfig), NAMESPACE]
    cpu_by_process: dict[int, float] = {}
    before = traffic(kubeconfig)
    with subprocess.Popen(
        [*command, str(osd_count)], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0
    ) as process:
        for phase in PHASES:
            cpu_before, began = sum(cpu_by_process.values()), time.monotonic()
            peak_mb = _run_phase(process, phase, cpu_by_process)
            seconds, after = time.monotonic() - began, traffic(kubeconfig)
            costs = {
                "seconds": seconds,
                "cpu_seconds": sum(cpu_by_process.values()) - cpu_before,
                "mb": peak_mb,
                "requests": after.requests - before.requests,
                "download_mb": (after.size - before.size) / 2**20,
            }
            numbers |= {f"{phase}_{cost}": value for cost, value in costs.items()}
            before = after
    return numbers


def _run_phase(process: Any, phase: str, cpu_by_process: dict[int, float]) -> float:  # noqa: ANN401
    """Let the operator run one phase. Note the CPU time, and return the peak memory in MiB."""
    process.stdin.write(f"{phase}\n".encode())
    peak, has_ended = 0.0, False
    while not has_ended:
        has_ended = bool(select([process.stdout], [], [], _SAMPLE_SECONDS)[0])
        memory = 0.0
        for pid in _family(process.pid):
            with suppress(OSError, TypeError):  # the process has just ended
                cpu_by_process[pid] = _cpu_seconds(pid)
                memory += _proportional_megabytes(pid)
        # At the start of the idle phase, the process of the last check may not have ended yet.
        peak = memory if phase == "idle" else max(peak, memory)
    if process.stdout.readline() != b"done\n":
        raise LabError(f"the operator ended in the phase {phase}")
    return peak


def _family(pid: int) -> list[int]:
    children: list[str] = []
    with suppress(OSError):
        for path in Path(f"/proc/{pid}/task").glob("*/children"):
            children += path.read_text().split()
    return [pid, *(member for child in children for member in _family(int(child)))]


def _cpu_seconds(pid: int) -> float:
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return sum(map(int, fields[11:13])) / os.sysconf("SC_CLK_TCK")


def _proportional_megabytes(pid: int) -> float:
    """Return the process's memory. Pages that forked processes share are counted once in all."""
    rollup = Path(f"/proc/{pid}/smaps_rollup").read_text()
    return sum(map(int, re.findall(r"^Pss: +(\d+)", rollup, re.MULTILINE))) / 1024


if __name__ == "__main__":
    print(json.dumps(measure()))
