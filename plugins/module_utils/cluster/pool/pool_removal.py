"""Removes a pool with its CRUSH rule and its erasure code profile.

A pool that still has images, snapshots or images in the trash is not removed.
"""

from __future__ import annotations

import json
import shlex
from typing import TYPE_CHECKING, Any

from ...common import program
from ...shared import arguments
from ...shared.stored import DEFAULT_RULE
from ...shared.wording import pluralize
from ..commands import Command
from ..managed_resources import NEW_POOL
from . import pool_records

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping

_SECONDS = 60.0
NAMED = 5
"""How many names a message lists."""
_IMAGE_DATA_PREFIX = "rbd_data."
_RBD_AND_CSI_PREFIXES = ("rbd_", "csi.")
"""Name prefixes of the RADOS objects that `rbd` and the CSI drivers create.

Even a pool without images has a few of these objects.
"""


def commands(
    name: str, existing: Mapping[str, Any] | None, rules_in_use: Collection[str]
) -> Iterator[Command]:
    """List the commands that remove a pool, its erasure code profile and its CRUSH rule.

    `existing` describes the pool, and is None if it is gone already. The rule is kept if another
    pool uses it. The argument `rules_in_use` lists the other pools' rules.
    """
    if existing:
        confirmation = {"yes_i_really_really_mean_it": True}
        yield Command("osd pool delete", {"pool": name, "pool2": name, **confirmation})
        # The entry below `NEW_POOL` exists while we create a pool. It may be left over if the pool
        # never got the tag that names its owner.
        if not existing.get("owner"):
            yield Command("config-key rm", {"key": f"{NEW_POOL}{name}"})
    # This entry has the pool's id and its original settings.
    yield Command("config-key rm", {"key": pool_records.key(name)})
    yield Command("osd erasure-code-profile rm", {"name": f"{name}_ecprofile"})
    if name not in {*rules_in_use, DEFAULT_RULE}:
        yield Command("osd crush rule rm", {"name": name})


def pool_and_namespace_options(pool: str, namespace: str | None = None) -> tuple[str, ...]:
    """Return the options with which `rbd` and `rados` select a pool, or a namespace in it."""
    namespace_option = () if namespace is None else arguments.option("--namespace", namespace)
    return (*arguments.option("--pool", pool), *namespace_option)


def describe_images(pool: str) -> str:
    """Describe the images, snapshots and trash in a pool and its namespaces.

    Return "" if there are none.
    """
    namespace_selectors = (pool_and_namespace_options(pool, name) for name in namespaces(pool))
    selectors = [pool_and_namespace_options(pool), *namespace_selectors]
    return ", ".join(text for selector in selectors for text in _describe_rbd_contents(selector))


def namespace_contents(pool: str, name: str) -> str:
    """Describe the images, snapshots and trash in a RADOS namespace. Return "" if it is empty."""
    return ", ".join(_describe_rbd_contents(pool_and_namespace_options(pool, name)))


def namespaces(pool: str) -> list[str]:
    return [
        str(namespace["name"])
        for namespace in run_rbd("namespace", "ls", *pool_and_namespace_options(pool))
    ]


def describe_remaining_objects(pool: str) -> str:
    """Return a text that says how many RADOS objects are left in a pool that lists no RBD images.

    These objects may belong to another application. Or an RBD image in another pool may use this
    pool as its data pool. Return "" if no data is left.
    """
    lines = program.run(
        ["rados", *pool_and_namespace_options(pool), "ls", "--all"], _SECONDS
    ).splitlines()
    object_names = [line.split("\t")[1] for line in lines if "\t" in line]
    # Check for image data first, so that we never advise a `rados purge` that would destroy it.
    if count := sum(name.startswith(_IMAGE_DATA_PREFIX) for name in object_names):
        return f"{pluralize(count, 'object')} of images that are listed in other pools"
    if others := sum(not name.startswith(_RBD_AND_CSI_PREFIXES) for name in object_names):
        objects = pluralize(others, "object that is", "objects that are")
        remedy = f"orchestrator rados -- purge {shlex.quote(pool)} --yes-i-really-really-mean-it"
        return (
            f"{objects} not part of images. No forced deletion removes such data; "
            f"if nobody needs it: `{remedy}`"
        )
    return ""


def _describe_rbd_contents(pool_arguments: tuple[str, ...]) -> Iterator[str]:
    stats = run_rbd("pool", "stats", *pool_arguments)
    images, trash = stats["images"], stats["trash"]
    within = f" in namespace {pool_arguments[-1]}" if "--namespace" in pool_arguments else ""
    if images["count"]:
        names = [str(image) for image in run_rbd("ls", *pool_arguments)]
        yield f"{pluralize(images['count'], 'image')}{within} ({abbreviate_names(names)})"
    if trash["count"]:
        names = [str(image["name"]) for image in run_rbd("trash", "ls", *pool_arguments)]
        trashed = pluralize(trash["count"], "image")
        yield f"{trashed} in the trash{within} ({abbreviate_names(names)})"
    if images["snap_count"] + trash["snap_count"]:
        yield f"{pluralize(images['snap_count'] + trash['snap_count'], 'snapshot')}{within}"


def abbreviate_names(names: list[str]) -> str:
    """Join the first five names with spaces, and append "…" if there are more."""
    ellipsis = ["…"] if len(names) > NAMED else []
    return " ".join([*names[:NAMED], *ellipsis])


def run_rbd(*subcommand: str) -> Any:  # noqa: ANN401 - JSON
    """Run `rbd` and return its parsed JSON output."""
    return json.loads(program.run(["rbd", *subcommand, "--format", "json"], _SECONDS) or "[]")
