"""Runs an operator with simulated hosts in a separate process, for tests of signals.

`python -m tests.integration.apiserver.process HOME KUBECONFIG NAMESPACE`

While the file HOME/hold exists, each playbook waits. The Lease is a short one, unless the
environment has USUAL_LEASE.

`ScriptedRunners` creates a fake Ansible runner (`ScriptedRunner`) for each cluster. Its playbooks
wait while the file `gate` exists. `SHORT_LEASE_TIMES` is the timing of the short Lease.
"""

import os
import sys
from pathlib import Path

from orchestrator.controller import operator
from orchestrator.controller.process.lease import LeaseTiming
from orchestrator.stores import files
from tests.fakes.operators import ScriptedRunner, ScriptedRunners
from tests.integration.apiserver.site import SHORT_LEASE_TIMES


def main(home: Path, kubeconfig: Path, namespace: str) -> None:
    """Run the operator until SIGTERM. The operating system chooses its port."""

    def prepare(runner: ScriptedRunner) -> None:
        runner.gate = home / "hold"

    settings = operator.Settings(
        home=files.Home(home),
        operator_namespace=namespace,
        kubeconfig=kubeconfig,
        namespace=namespace,
        listen=("127.0.0.1", int(os.environ["PORT"])),
        times=LeaseTiming() if os.environ.get("USUAL_LEASE") else SHORT_LEASE_TIMES,
    )
    operator.serve(settings, ScriptedRunners(prepare=prepare))


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3])
