"""Caches indexes that are derived from the facts or from the manifest's objects.

Without this cache, planning time grows quadratically with the number of objects. `functools.cache`
cannot be used: facts contain mappings and so are not hashable, and old facts must not stay in
memory.
"""

import weakref
from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from functools import wraps
from typing import Any, TypeVar, cast

Function = TypeVar("Function", bound=Callable[..., Any])
Item = TypeVar("Item")
Key = TypeVar("Key", bound=Hashable)


def derived(compute: Function) -> Function:
    """Cache the results of a pure function until its last argument is garbage-collected.

    The last argument must be immutable or None, and the other arguments must be hashable. The
    result is shared, so callers must not modify it. It must not refer to the last argument, which
    would then never be collected.
    """
    by_identity: dict[int, dict[Hashable, object]] = {}

    @wraps(compute)
    def cached(*arguments: object) -> object:
        key, origin = arguments[:-1], arguments[-1]
        if origin is None:
            return compute(*arguments)
        if id(origin) not in by_identity:
            weakref.finalize(origin, by_identity.pop, id(origin), None)
        results = by_identity.setdefault(id(origin), {})
        if key not in results:
            results[key] = compute(*arguments)
        return results[key]

    return cast("Function", cached)


def grouped(items: Iterable[Item], key: Callable[[Item], Key]) -> Mapping[Key, Sequence[Item]]:
    """Group the items by key, preserving their order."""
    groups: dict[Key, list[Item]] = defaultdict(list)
    for item in items:
        groups[key(item)].append(item)
    return dict(groups)
