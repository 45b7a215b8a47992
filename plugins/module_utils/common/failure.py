"""Reports for which pools, users or other objects a module has failed, while the others went on."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from .managed_file import HostError

if TYPE_CHECKING:
    from collections.abc import Sequence


class NotEmptyError(HostError):
    """Something is not removed, because it still holds data."""

    def __init__(self, contents: str, what: str = "it") -> None:
        super().__init__(f"{what} is not empty: {contents}")


class Failure:
    """`name` is the object as plans name it, such as `pool images`. Programs read only `code`."""

    def __init__(self, name: str, why: Exception | str, code: str = "Failed") -> None:
        self.object, self.message = name, str(why)
        self.code = "NotEmpty" if isinstance(why, NotEmptyError) else code

    def __str__(self) -> str:
        return f"{self.object}: {self.message}"


def report(failures: Sequence[Failure]) -> dict[str, Any]:
    """Return the keys `msg` and `failures` of a module's result. `msg` has each cause once."""
    objects: dict[str, list[str]] = {}
    for failure in failures:
        objects.setdefault(failure.message, []).append(failure.object)
    causes = (f"{', '.join(names)}: {message}" for message, names in objects.items())
    return {"msg": "; ".join(causes), "failures": list(map(vars, failures))}
