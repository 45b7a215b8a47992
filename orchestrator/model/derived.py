"""Computes an index of the facts or of the objects once, however many objects ask for it.

Without this, the time of a plan grows with the square of the number of objects. `functools.cache`
does not fit: facts hold mappings, so they have no hash, and old facts must not stay in memory.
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
    """Keep the results of a pure function for as long as its last argument lives.

    That argument is a frozen value or None, and the others have a hash. Callers share the result,
    so they must not change it. It must not refer to the frozen value, or that would live for ever.
    """
    by_identity: dict[int, dict[Hashable, object]] = {}

    @wraps(compute)
    def kept(*arguments: object) -> object:
        key, origin = arguments[:-1], arguments[-1]
        if origin is None:
            return compute(*arguments)
        if id(origin) not in by_identity:
            weakref.finalize(origin, by_identity.pop, id(origin), None)
        results = by_identity.setdefault(id(origin), {})
        if key not in results:
            results[key] = compute(*arguments)
        return results[key]

    return cast("Function", kept)


def grouped(items: Iterable[Item], key: Callable[[Item], Key]) -> Mapping[Key, Sequence[Item]]:
    """Return the items by their key, in their order."""
    groups: dict[Key, list[Item]] = defaultdict(list)
    for item in items:
        groups[key(item)].append(item)
    return dict(groups)
