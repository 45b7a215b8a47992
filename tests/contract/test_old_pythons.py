"""Modules use nothing newer than Python 3.9, because hosts may have that version."""

import ast
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from tests.contract.paths import ROOT

# The files that hosts may run.
HOSTS_RUN = [*(ROOT / "plugins").rglob("*.py"), *(ROOT / "roles").glob("*/files/*.py")]
# The supported releases of each distribution, with the Python that they ship.
PYTHONS = {
    "Debian": {"bookworm": "3.11", "trixie": "3.13", "forky": "3.13"},
    "Ubuntu": {"jammy": "3.10", "noble": "3.12"},
    "EL": {"9": "3.9"},
}


def unions_at_run_time(text: str) -> list[int]:
    """Return the lines that call isinstance with `A | B`. Such a call needs Python 3.10."""
    return [
        node.lineno
        for node in ast.walk(ast.parse(text))
        if isinstance(node, ast.Call)
        and isinstance(node.func, ast.Name)
        and node.func.id in {"isinstance", "issubclass"}
        and isinstance(node.args[1], ast.BinOp)
    ]


def test_isinstance_is_not_used_with_a_union():
    assert unions_at_run_time("isinstance(1, int | float)") == [1]
    lines_by_file = {str(path): unions_at_run_time(path.read_text()) for path in HOSTS_RUN}
    assert {path: lines for path, lines in lines_by_file.items() if lines} == {}


def test_no_function_or_argument_is_newer_than_3_9(tmp_path: Path):
    newer = tmp_path / "newer.py"
    newer.write_text("list(zip([1], [2], strict=True))\n")
    vermin = [
        str(Path(sys.executable).with_name("vermin")),
        "--target=3.9-",
        "--violations",
        "--no-tips",
    ]
    assert subprocess.run([*vermin, str(newer)], check=False, capture_output=True).returncode == 1
    done = subprocess.run([*vermin, *map(str, HOSTS_RUN)], check=False, capture_output=True)
    assert done.returncode == 0, done.stdout.decode()


@pytest.mark.parametrize("role", sorted(path.name for path in (ROOT / "roles").iterdir()))
def test_roles_name_only_platforms_whose_python_is_new_enough(role: str):
    meta = yaml.safe_load((ROOT / "roles" / role / "meta" / "main.yml").read_text())
    for platform in meta["galaxy_info"]["platforms"]:
        assert set(platform["versions"]) <= set(PYTHONS[platform["name"]])
