"""Finds the playbooks, roles and modules of the Ansible collection.

After an installation, these files are inside the Python package. In a git clone, they
are in the folder above the Python package.
"""

import importlib
import sys
from functools import cache
from pathlib import Path
from types import ModuleType

COLLECTION = ("ceph_orchestrator", "ceph")


@cache
def root() -> Path:
    """Return the folder of the Ansible collection."""
    package = Path(__file__).resolve().parent.parent
    bundled = package / "content"
    return bundled if (bundled / "galaxy.yml").is_file() else package.parent


def playbook(name: str) -> Path:
    return root() / "playbooks" / name


def module_util(name: str) -> ModuleType:
    """Import a file of `plugins/module_utils`, such as `common.program`. This needs no Ansible."""
    package = ModuleType("ceph_orchestrator_module_utils")
    package.__path__ = [str(root() / "plugins" / "module_utils")]
    sys.modules.setdefault(package.__name__, package)
    return importlib.import_module(f"{package.__name__}.{name}")


def link_collection(directory: Path) -> Path:
    """Link this collection into `directory`, so that Ansible finds it there by its name."""
    home = directory / "ansible_collections" / COLLECTION[0]
    home.mkdir(parents=True)
    (home / COLLECTION[1]).symlink_to(root(), target_is_directory=True)
    return directory


def link_for_import(directory: Path) -> Path:
    """Link this collection into `directory`, so that Python can import its modules from there."""
    path = link_collection(directory)
    # Python uses the first `ansible_collections` package that it finds. Without this file, Python
    # would find the package that is installed with Ansible, which lacks our collection.
    (path / "ansible_collections" / "__init__.py").touch()
    return path
