"""Tells which parts of the long tests a changed file touches.

A file of the product touches all parts, unless its path names one area.

A part is a named group of long tests. A file touches it if a change of the file requires a new run.
"""

import re
from fnmatch import fnmatch
from functools import cache
from pathlib import Path

from tests.tiers.parts import PARTS

ROOT = Path(__file__).resolve().parents[2]
PRODUCT = ("orchestrator/", "plugins/", "roles/", "playbooks/", "meta/", "lab/", "examples/")
AREAS = {
    r"nfs|ganesha": "*nfs* *laws-files addons k8s-applications",
    r"mirror": "*mirroring *laws-daemons",
    r"bucket|notification": "*buckets* *stores *sites",
    r"cephadm": "cephadm runtimes",
    r"audit|views/report_": "audit cephadm k8s-rook gentle",
    r"backup": "backups *recovery* k8s-rebuild k8s-cluster",
    r"recover": "*recovery* quorum-* k8s-rebuild",
    r"stretch": "*stretch",
    r"^molecule/": "collection k8s-molecule",
    r"kubernetes|^orchestrator/(controller/|workstation/on_nodes)|^deploy/": "k8s-* without-ceph",
}
"""For the paths that match, the parts that run their code. The first match counts."""

_IMPORT = re.compile(r"^from (tests[\w.]*) import (\([^)]*\)|.*)", re.MULTILINE)


def is_touched(part: str, path: str) -> bool:
    sources = _sources(part)
    if path in sources or path in {"pyproject.toml", "galaxy.yml", "ansible.cfg"}:
        return True
    if path.startswith((*PRODUCT, "molecule/", "deploy/")):
        parts = next((parts for area, parts in AREAS.items() if re.search(area, path)), "*")
        return any(fnmatch(part, pattern) for pattern in parts.split())
    is_data = path.startswith(("tests/", "docs/")) and not Path(path).name.startswith("test_")
    return is_data and any(f'{Path(path).name}"' in text for text in sources.values())


@cache
def _sources(part: str) -> dict[str, str]:
    """Return the texts of the part's files, their conftest files, and all tests' code they use."""
    waiting = [Path(name) for name in PARTS[part].files]
    waiting += [folder / "conftest.py" for path in waiting for folder in path.parents]
    texts: dict[str, str] = {}
    while waiting:
        path = waiting.pop()
        if str(path) not in texts and (ROOT / path).is_file():
            texts[str(path)] = (ROOT / path).read_text()
            for module, names in _IMPORT.findall(texts[str(path)]):
                package = Path(*module.split("."))
                waiting += [package.with_suffix(".py"), package / "__init__.py"]
                waiting += [package / f"{name}.py" for name in re.findall(r"\w+", names)]
    return texts
