"""The rows of all kinds. Each module of this folder has those of one room, as `ROWS`."""

import importlib
import pkgutil

from tests.laws.cases import KindCases

ROWS: list[KindCases] = [
    row
    for module in pkgutil.iter_modules(__path__)
    for row in importlib.import_module(f"{__name__}.{module.name}").ROWS
]
