"""An operator that runs the phases of `large_operator.py` when it reads their names.

`python -m bench.driven_operator KUBECONFIG NAMESPACE OSD_COUNT`
"""

import sys
import tempfile
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any
from unittest.mock import patch

from bench import large_namespace
from orchestrator.ansible.kubernetes.fact_gathering import FactsReader
from orchestrator.controller import operator
from orchestrator.controller.manager import Manager
from orchestrator.controller.process import logs
from orchestrator.controller.process.lease import Lease
from orchestrator.controller.process.metrics import Metrics
from orchestrator.model.facts import DaemonType
from orchestrator.reconcile import one_round
from orchestrator.stores import files
from orchestrator.stores.kubernetes.connection import connect

IDLE_SECONDS = 30.0
CHECKED_OSDS = 20


def main(kubeconfig: Path, namespace: str, osd_count: int, home: Path) -> None:
    logs.set_up("ERROR")
    _make_up_cephs_answer(osd_count)
    settings = operator.Settings(
        home=files.Home(home), operator_namespace=namespace, kubeconfig=kubeconfig
    )
    connection = connect(kubeconfig)
    lease = Lease(connection, namespace, "bench", times=settings.times)
    runner_for = operator.runner_for(settings)
    manager = Manager(operator.manager_inputs(settings, connection, lease, Metrics(), runner_for))
    manager.start()
    while manager.readiness_error():
        time.sleep(0.1)
    (managed,) = manager.managed_clusters.values()
    dependencies = managed.dependencies
    for phase in map(str.strip, sys.stdin):
        if phase == "idle":
            time.sleep(IDLE_SECONDS)
        elif phase == "check":
            dependencies.ask_start_blockers(
                {f"osd.{osd}": ("labels",) for osd in range(CHECKED_OSDS)}
            )
        else:
            dependencies.cache.facts.clear()
            outcome = one_round.refresh_status(managed.key, dependencies)
            if not (outcome and outcome.ok):
                raise SystemExit(f"the pass has failed: {outcome and outcome.failures}")
            if (
                len(list(dependencies.cache.facts[managed.key].daemons(DaemonType.OSD)))
                != osd_count
            ):
                raise SystemExit("the pass has not found all OSDs; the measure is void")
        print("done", flush=True)
    manager.stop("the benchmark ends")


def _make_up_cephs_answer(osd_count: int) -> None:
    """Add the state of a healthy Ceph cluster to everything that the operator gathers."""
    look = FactsReader.look

    def look_with_ceph(*arguments: Any) -> Mapping[str, Any]:  # noqa: ANN401 - those of `look`
        osds = [
            {"id": osd, "uuid": large_namespace.osd_uuid(osd), "up": True, "in": True}
            for osd in range(osd_count)
        ]
        ceph = {
            "fsid": large_namespace.FSID,
            "quorum_names": ["a"],
            "mons": [{"name": "a", "rank": 0, "addrs": ["v2:10.0.0.1:3300/0"]}],
            "osds": osds,
        }
        return {**look(*arguments), "cluster": ceph}

    patch.object(FactsReader, "look", look_with_ceph).start()


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="bench-operator-") as folder:
        main(Path(sys.argv[1]), sys.argv[2], int(sys.argv[3]), Path(folder))
