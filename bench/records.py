"""The numbers of earlier runs, which `make bench` must not clearly miss."""

import json
from collections.abc import Mapping
from pathlib import Path

FILE = Path(__file__).with_name("recorded.json")


def read() -> dict[str, float]:
    return dict(json.loads(FILE.read_text()))


def update(numbers: Mapping[str, float]) -> None:
    rounded = {name: round(value, 3) for name, value in numbers.items()}
    FILE.write_text(json.dumps(read() | rounded, indent=2, sort_keys=True) + "\n")
