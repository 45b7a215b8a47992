"""Times forecasts for 1,000 OSDs beside osdmaptool. This file runs again in Ceph's image.

The maps are real, and the mgr's answers are made up. Reading them counts, but not writing them.
"""

import importlib
import json
import resource
import subprocess
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from statistics import median
from typing import Any

OSDS, PGS, TURNS = 1000, 100_000, 5
_MAKE = f"""
osdmaptool map --createsimple {OSDS} --with-default-pool --pg-bits 7 --pgp-bits 7 --mark-up-in
crushtool -o crush --build --num_osds {OSDS} host straw2 10 rack straw2 10 root straw2 0
osdmaptool map --import-crush crush
"""
_HEADING = "PG OBJECTS DEGRADED MISPLACED UNFOUND BYTES OMAP_BYTES* STATE SINCE REPORTED UP ACTING"
_REST = "2030-01-01T00:00:00.000000+0000  " * 3 + "periodic scrub scheduled"


def measure() -> dict[str, float]:
    from lab import images, podman, settings  # noqa: PLC0415 - the image lacks them

    root = Path(__file__).parents[1]
    printed = podman.run(
        *("run", "--rm", "--network=none", "--pull=never", *podman.limits(), "--workdir=/root"),
        *(f"--volume={root}:/source:ro", "--env=PYTHONPATH=/source/plugins"),
        *(images.ensure(settings.SUITES[20]), "python3", "-P", "/source/bench/forecasts.py"),
        timeout=600,
    )
    return dict(json.loads(printed))


def _shell(script: str) -> str:
    return subprocess.run(["sh", "-ec", script], capture_output=True, text=True, check=True).stdout


def _osdmaptool(pgs: int, options: str = "") -> str:
    return _shell(f"osdmaptool map --test-map-pgs-dump --pg_num {pgs} {options}")


class _Cluster:
    """Answers like the client of the collection."""

    def __init__(self, pgs: int) -> None:
        dump = json.loads(_shell("osdmaptool map --dump json"))
        dump["pools"][0] |= {"pg_num": pgs, "pg_placement_num": pgs}
        rows = (line.split("\t") for line in _osdmaptool(pgs).splitlines() if "\t[" in line)
        lines = (
            f"{name}  256  0  0  0  {1 << 30}  0  active+clean  3d  7:9  {osds}p0  {osds}p0  "
            f"{_REST}"
            for name, osds, _ in rows
        )
        self._table = "\n".join((_HEADING, *lines)).encode()
        nodes = [{"id": osd, "kb": 1 << 30, "kb_used": 300 << 20} for osd in range(OSDS)]
        self._answers = {
            "mgr stat": {"available": True},
            "osd dump": dump | {"full_ratio": 0.95, "backfillfull_ratio": 0.9},
            "df": {"stats": {"num_per_pool_osds": 0, "num_osds": OSDS}, "pools": []},
            "osd df": {"nodes": nodes},
            "osd crush class ls": [],
            "config get": "0.5",
        }

    def command(self, prefix: str, **_arguments: object) -> object:
        return self._answers[prefix]

    def read_bytes(self, prefix: str, **_arguments: object) -> bytes:
        return self._table if prefix == "pg ls" else Path("crush").read_bytes()

    def ask(self, **question: Any) -> None:  # noqa: ANN401 - JSON
        view = importlib.import_module("module_utils.placement.placement_view")
        if error := view.sections(self, question, is_moving=False)["forecast"].get("error"):
            raise RuntimeError(error)


def _seconds(work: Callable[[], object]) -> float:
    start = time.monotonic()
    work()
    return time.monotonic() - start


def _measure_here() -> dict[str, float]:
    _shell(_MAKE)
    large, small, drain = _Cluster(PGS), _Cluster(PGS // 10), [{"key": "", "osd": 9, "reweight": 0}]
    works = (
        partial(_osdmaptool, PGS, "--mark-out 9"),
        partial(large.ask, edits=drain),
        partial(small.ask, edits=drain),
    )
    turns = [[_seconds(work) for work in works] for _ in range(TURNS)]
    plain, ours, tenth = map(median, zip(*turns, strict=True))
    return {
        "forecast_seconds": ours,
        "forecast_ratio": ours / plain,
        "forecast_growth_ratio": ours / tenth,
        "what_if_hosts_seconds": _seconds(partial(large.ask, each=["host"])),
        "what_if_hosts_mb": resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024,
    }


if __name__ == "__main__":
    print(json.dumps(_measure_here()))
