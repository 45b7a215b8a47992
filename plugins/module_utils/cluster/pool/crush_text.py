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
_END = "# end crush map"
_ID = re.compile(r"^[ \t]*(?:id|ruleset) (\d+)$", re.MULTILINE)
_WORDS = re.compile(r"[\w. -]+", re.ASCII)


def text_with_rule(text: str, name: str, steps: Sequence[str]) -> str:
    """Add a rule to the text of a CRUSH map.

    In Ceph 16 and older, rules also have `min_size` and `max_size`. We add these two fields if the
    existing rules have them.
    """
    _check_words(name, *steps)
    body, end, rest = text.partition(_END)
    rules = body[body.find("# rules") :]
    number = 1 + max((int(rule_id) for rule_id in _ID.findall(rules)), default=-1)
    sizes = ["min_size 1", "max_size 10"] if "min_size" in rules else []
    lines = [f"id {number}", "type replicated", *sizes, *(f"step {step}" for step in steps)]
    rule = "".join(f"\t{line}\n" for line in lines)
    return f"{body.rstrip()}\nrule {name} {{\n{rule}}}\n\n{end}{rest}"


def _check_words(*parts: str) -> None:
    for words in parts:
        if not _WORDS.fullmatch(words):
            raise HostError(
                f"{words!r} cannot stand in a CRUSH rule: use letters, digits and . _ -"
            )


def text_with_root(text: str, name: str, root: str) -> str:
    """Change a rule's root in the text of a CRUSH map. Its id and its pools do not change."""
    _check_words(root)
    before, heading, rest = text.partition(f"\nrule {name} {{")
    rule, brace, after = rest.partition("}")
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
        old, text, new = (str(Path(folder) / name) for name in ("old", "text", "new"))
        program.run(["ceph", "osd", "getcrushmap", "-o", old], _SECONDS)
        program.run([PROGRAM, "-d", old, "-o", text], _SECONDS)
        changed = edit(Path(text).read_text("utf-8"))
        Path(text).write_text(changed, "utf-8")
        program.run([PROGRAM, "-c", text, "-o", new], _SECONDS)
        compiled = Path(new).read_bytes()
    try:
        client.command("osd setcrushmap", inbuf=compiled, prior_version=version)
    except CephError as error:
        # If librados has sent the map twice, the version is too old the second time.
        if not error.is_refusal or not is_done():
            raise
