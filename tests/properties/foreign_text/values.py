"""The awkward values, each between two marks by which a test finds what became of it."""

import os
import random
import re
import traceback
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path

import pytest

START_MARK, END_MARK = "zqa", "zqz"
HARMLESS_TEXT = START_MARK + END_MARK
SEED = int(os.environ.get("TEXTS_SEED", "0"))

UNPRINTABLE_TEXTS = tuple(
    f"{START_MARK}{text}{END_MARK}" for text in ("\0", "\x1b[2K", "\x9b2K", "\ud800")
)
"""No field of a manifest takes these."""
UNMARKED_TEXTS = ("", "\u00b2", "9" * 5_000)
"""Python says that two of these are digits, but `int` refuses both."""
_INNER = (
    *("\n[global]\n", "\r\t", "\u202e", "x" * 16_000, "x" * 300_000),
    *("{{ 7 * 7 }}", "{% raw %}{id}{#", "$x$$$(x)%s =,/../[/x]<a>&é"),
)
AWKWARD_TEXTS = (
    *UNPRINTABLE_TEXTS,
    *(f"{START_MARK}{text}{END_MARK}" for text in _INNER),
    *(
        f"'{START_MARK}\"{END_MARK}",
        f"{START_MARK}#;\\{END_MARK}\\",
        f"--{HARMLESS_TEXT}",
        f"{HARMLESS_TEXT}\n",
    ),
    *UNMARKED_TEXTS,
)


def random_sample(label: object, choices: Sequence, count: int) -> list:
    """Return `count` random choices.

    They depend on the seed and the label alone, so that a new field changes no other's values.
    """
    return random.Random(f"{SEED} {label}").sample(choices, count)  # noqa: S311 - no secret


def all_strings(value: object, skipped: frozenset[str] = frozenset()) -> Iterator[str]:
    """Yield all keys and strings in a nested value, but nothing below the `skipped` keys."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, Mapping):
        for key, inner in value.items():
            if key not in skipped:
                yield from all_strings(key)
                yield from all_strings(inner, skipped)
    elif isinstance(value, list | tuple):
        for inner in value:
            yield from all_strings(inner, skipped)


def short_repr(value: object) -> str:
    """Return the value as short ASCII text, for the message of a failure."""
    text = re.sub("xxxxx+|99999+", lambda run: f"{run[0][:3]}…", ascii(value))
    return text if len(text) < 200 else f"{text[:120]}…{text[-60:]}"


@contextmanager
def collecting_failures() -> Iterator[Callable[[str, object], AbstractContextManager[None]]]:
    """Yield a context for each case. The test fails at its end, and names every failed case."""
    failures = []

    @contextmanager
    def attempt(place: str, value: object) -> Iterator[None]:
        try:
            yield
        except Exception as error:  # noqa: BLE001 - a crash is a finding
            frames = traceback.extract_tb(error.__traceback__)
            last = [frame for frame in frames if not re.search(r"/lib/python", frame.filename)][-1]
            where = f"{Path(last.filename).name}:{last.lineno}"
            what = (
                f"{type(error).__name__} at {where}: {short_repr(str(error).partition(chr(10))[0])}"
            )
            failures.append(f"{place} = {short_repr(getattr(value, '__name__', value))}: {what}")

    yield attempt
    if failures:
        pytest.fail("\n".join([f"with TEXTS_SEED={SEED}:", *failures]), pytrace=False)
