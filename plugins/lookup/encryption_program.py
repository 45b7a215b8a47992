"""Joins the source files for encrypted OSDs into one text, which `python3 -c` can run."""

from __future__ import annotations

DOCUMENTATION = r"""
name: encryption_program
short_description: The program that the pods of encrypted OSDs run
version_added: 0.2.0
description:
  - The pods use Ceph's image, which has none of our files. So the program's source is embedded in
    the pod spec.
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Show the program
  ansible.builtin.debug:
    msg: "{{ lookup('ceph_orchestrator.ceph.encryption_program') }}"
"""

RETURN = r"""
_raw:
  description: The source of one Python program.
  type: list
  elements: str
"""

from pathlib import Path  # noqa: E402 - Ansible wants the documentation first

from ansible.plugins.lookup import LookupBase  # noqa: E402

_FOLDER = Path(__file__).parents[2] / "roles" / "volume_claims" / "files"
_MODULES = (
    "on_claims",
    "luks",
    "https",
    "kmip",
    "azure",
    "key_protect",
    "key_stores",
    "encryption",
)
"""The program's Python modules, in import order. The last module has the function `main`."""

_LOADER = """import sys, types
for name, source in {sources!r}:
    module = sys.modules[name] = types.ModuleType(name)
    exec(compile(source, name, "exec"), vars(module))
module.main()
"""


def program() -> str:
    files = (_FOLDER / f"ceph_osd_{name}.py" for name in _MODULES)
    return _LOADER.format(sources=[(file.stem, file.read_text("utf-8")) for file in files])


class LookupModule(LookupBase):  # type: ignore[misc]  # Ansible has no types
    def run(self, *_terms: object, **_options: object) -> list[str]:
        return [program()]
