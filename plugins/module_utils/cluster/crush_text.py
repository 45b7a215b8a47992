"""Adds CRUSH rules that no Ceph command can create, by editing the CRUSH map.

The code decompiles the map, adds the rule, compiles the map and uploads it. Ceph refuses the upload
if somebody else has changed the map in the meantime.
"""

from __future__ import annotations

import re
import tempfile
from pathlib import Path
from typing import TYPE_CHECKING

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)

if TYPE_CHECKING:
    from collections.abc import Sequence

    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
        CephClient,
    )

PROGRAM = "crushtool"
_SECONDS = 30.0
_END = "# end crush map"
_ID = re.compile(r"^[ \t]*(?:id|ruleset) (\d+)$", re.MULTILINE)
_WORDS = re.compile(r"[\w. -]+", re.ASCII)


def with_rule(text: str, name: str, steps: Sequence[str]) -> str:
    """Add a rule to the text of a CRUSH map.

    In Ceph 16 and older, rules also have `min_size` and `max_size`. We add these two fields if the
    existing rules have them.
    """
    for words in (name, *steps):
        if not _WORDS.fullmatch(words):
            raise HostError(
                f"{words!r} cannot stand in a CRUSH rule: use letters, digits and . _ -"
            )
    body, end, rest = text.partition(_END)
    rules = body[body.find("# rules") :]
    number = 1 + max((int(one) for one in _ID.findall(rules)), default=-1)
    sizes = ["min_size 1", "max_size 10"] if "min_size" in rules else []
    lines = [f"id {number}", "type replicated", *sizes, *(f"step {one}" for one in steps)]
    rule = "".join(f"\t{line}\n" for line in lines)
    return f"{body.rstrip()}\nrule {name} {{\n{rule}}}\n\n{end}{rest}"


def add_rule(client: CephClient, name: str, steps: Sequence[str]) -> None:
    program.require([PROGRAM])
    version = int(client.command("osd dump")["crush_version"])
    with tempfile.TemporaryDirectory() as folder:
        old, text, new = (str(Path(folder) / one) for one in ("old", "text", "new"))
        program.run(["ceph", "osd", "getcrushmap", "-o", old], _SECONDS)
        program.run([PROGRAM, "-d", old, "-o", text], _SECONDS)
        changed = with_rule(Path(text).read_text("utf-8"), name, steps)
        Path(text).write_text(changed, "utf-8")
        program.run([PROGRAM, "-c", text, "-o", new], _SECONDS)
        compiled = Path(new).read_bytes()
    try:
        client.command("osd setcrushmap", inbuf=compiled, prior_version=version)
    except CephError as error:
        # If librados has sent the map twice, the version is too old the second time.
        if not error.refused or name not in client.command("osd crush rule ls"):
            raise
