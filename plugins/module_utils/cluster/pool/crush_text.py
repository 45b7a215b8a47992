"""Adds and changes CRUSH rules where Ceph has no command for it, by editing the CRUSH map.

The code decompiles the map, edits the rule, compiles it and uploads it. Ceph refuses the upload
if somebody else has changed the map in the meantime.
"""

from __future__ import annotations

import re
import tempfile
from pathlib import Path
from typing import TYPE_CHECKING

from ...ceph.ceph_client import CephError
from ...common import program
from ...common.managed_file import HostError

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from ...ceph.ceph_client import CephClient

PROGRAM = "crushtool"
_SECONDS = 30.0
_END_MARKER = "# end crush map"
_RULE_ID = re.compile(r"^[ \t]*(?:id|ruleset) (\d+)$", re.MULTILINE)
_ALLOWED_TEXT = re.compile(r"[\w. -]+", re.ASCII)


def text_with_rule(text: str, name: str, steps: Sequence[str]) -> str:
    """Add a rule to the text of a CRUSH map.

    In Ceph 16 and older, rules also have `min_size` and `max_size`. We add these two fields if the
    existing rules have them.
    """
    _check_characters(name, *steps)
    body, end, tail = text.partition(_END_MARKER)
    rules = body[body.find("# rules") :]
    new_id = 1 + max((int(rule_id) for rule_id in _RULE_ID.findall(rules)), default=-1)
    sizes = ["min_size 1", "max_size 10"] if "min_size" in rules else []
    lines = [f"id {new_id}", "type replicated", *sizes, *(f"step {step}" for step in steps)]
    rule = "".join(f"\t{line}\n" for line in lines)
    return f"{body.rstrip()}\nrule {name} {{\n{rule}}}\n\n{end}{tail}"


def _check_characters(*parts: str) -> None:
    for part in parts:
        if not _ALLOWED_TEXT.fullmatch(part):
            raise HostError(f"{part!r} cannot stand in a CRUSH rule: use letters, digits and . _ -")


def text_with_root(text: str, name: str, root: str) -> str:
    """Change a rule's root in the text of a CRUSH map. Its id and its pools do not change."""
    _check_characters(root)
    before, heading, tail = text.partition(f"\nrule {name} {{")
    rule, brace, after = tail.partition("}")
    rule = re.sub(r"step take \S+", f"step take {root}", rule)
    return f"{before}{heading}{rule}{brace}{after}"


def add_rule(client: CephClient, name: str, steps: Sequence[str]) -> None:
    _edit_map(
        client,
        lambda text: text_with_rule(text, name, steps),
        lambda: name in client.command("osd crush rule ls"),
    )


def set_root(client: CephClient, name: str, root: str) -> None:
    def is_done() -> bool:
        steps = client.command("osd crush rule dump", name=name)["steps"]
        return any(step.get("item_name") == root for step in steps)

    _edit_map(client, lambda text: text_with_root(text, name, root), is_done)


def _edit_map(client: CephClient, edit: Callable[[str], str], is_done: Callable[[], bool]) -> None:
    program.require([PROGRAM])
    version = int(client.command("osd dump")["crush_version"])
    with tempfile.TemporaryDirectory() as folder:
        old_map_path = str(Path(folder) / "old")
        text_path = str(Path(folder) / "text")
        new_map_path = str(Path(folder) / "new")
        program.run(["ceph", "osd", "getcrushmap", "-o", old_map_path], _SECONDS)
        program.run([PROGRAM, "-d", old_map_path, "-o", text_path], _SECONDS)
        changed = edit(Path(text_path).read_text("utf-8"))
        Path(text_path).write_text(changed, "utf-8")
        program.run([PROGRAM, "-c", text_path, "-o", new_map_path], _SECONDS)
        compiled = Path(new_map_path).read_bytes()
    try:
        client.command("osd setcrushmap", inbuf=compiled, prior_version=version)
    except CephError as error:
        # If librados has sent the map twice, the version is too old the second time.
        if not error.is_refusal or not is_done():
            raise
