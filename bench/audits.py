"""Times `orchestrator audit` on made-up reports. It runs in the operator's image, for crushtool.

The large report is also audited without crushtool, as after a plain `pip install`.
"""

import json
import resource
import shutil
import subprocess
import sys
import time
from pathlib import Path
from statistics import median

from bench.reports import Shape, report

TURNS = 5
_DEMO = Shape(pools={f"pool-{number}": 32 for number in range(12)})
_LARGE, _TENTH = (
    Shape(hosts=100, osds_per_host=10, racks=10, fill=0.6, pools={"data": pgs})
    for pgs in (100_000, 10_000)
)


def measure() -> dict[str, float]:
    hide_crushtool = "--volume=/dev/null:/usr/bin/crushtool:ro"
    return {**_measure_in_image(), **_measure_in_image(hide_crushtool)}


def _measure_in_image(*podman_options: str) -> dict[str, float]:
    from lab import podman  # noqa: PLC0415 - the image lacks it
    from lab.kubernetes import operator_image  # noqa: PLC0415

    printed = podman.run(
        *("run", "--rm", "--network=none", "--pull=never", *podman.limits(), "--workdir=/tmp"),
        *(f"--volume={Path(__file__).parent}:/source/bench:ro", "--env=PYTHONPATH=/source"),
        *podman_options,
        *(
            "--env=HOME=/tmp",
            "--entrypoint=python3",
            operator_image.ensure()[0],
            "-m",
            "bench.audits",
        ),
        timeout=900,
    )
    return dict(json.loads(printed))


def _seconds(*command: str) -> float:
    start = time.monotonic()
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    has_failed = done.returncode if command[0] == "ansible" else done.stderr  # Ansible may warn
    if has_failed or "not known: which PGs" in done.stdout:
        sys.exit(done.stderr or done.stdout)
    return time.monotonic() - start


def _measure_with_crushtool() -> dict[str, float]:
    commands = [["ansible", "--version"]]
    for number, shape in enumerate((_DEMO, _LARGE, _TENTH)):
        Path(f"{number}.json").write_text(json.dumps(report(shape)))
        commands.append(["orchestrator", "audit", f"{number}.json"])
    turns = [[_seconds(*command) for command in commands] for _ in range(TURNS)]
    plain, demo, large, tenth = map(median, zip(*turns, strict=True))
    return {
        "audit_ratio": demo / plain,
        "audit_1000_osds_seconds": large,
        "audit_1000_osds_mb": _peak_megabytes(),
        "audit_growth_ratio": large / tenth,
    }


def _measure_without_crushtool() -> dict[str, float]:
    Path("large.json").write_text(json.dumps(report(_LARGE)))
    seconds = median(_seconds("orchestrator", "audit", "large.json") for _ in range(TURNS))
    return {"audit_no_crushtool_seconds": seconds, "audit_no_crushtool_mb": _peak_megabytes()}


def _peak_megabytes() -> float:
    return resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss / 1024


if __name__ == "__main__":
    has_crushtool = shutil.which("crushtool")
    print(json.dumps(_measure_with_crushtool() if has_crushtool else _measure_without_crushtool()))
