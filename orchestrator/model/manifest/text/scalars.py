"""Converts an unquoted YAML scalar to null, a boolean, a number or a string.

We follow the same rules as kubectl, so that both tools read a manifest in the same way. For
example, `2024-01-31` and `12:30` stay strings.
"""

import re
from functools import lru_cache

Value = str | int | float | bool | None

_NULLS = frozenset({"", "~", "null", "Null", "NULL"})
_TRUE = frozenset({"true", "yes", "on"})
_FALSE = frozenset({"false", "no", "off"})
_INTEGER = re.compile(r"[-+]?(0|[1-9][0-9_]*)")
_NON_DECIMAL = re.compile(r"[-+]?0(b[01_]+|o?[0-7_]+|x[0-9a-fA-F_]+)")
_FLOAT = re.compile(r"[-+]?(\.[0-9]+|[0-9][0-9_]*(\.[0-9_]*)?)([eE][-+]?[0-9]+)?")
_INFINITY_OR_NAN = re.compile(r"([-+]?\.(?:inf|Inf|INF)|\.(?:nan|NaN|NAN))")
# Longer numbers stay strings. No field needs them, and Python refuses very long numbers.
_MAX_DIGITS = 64


@lru_cache(maxsize=256)  # objects of one kind repeat most of their words
def resolve(text: str) -> Value:
    if text in _NULLS:
        return None
    boolean = _parse_boolean(text)
    return boolean if boolean is not None else _parse_number(text)


def _parse_boolean(text: str) -> bool | None:
    if text not in {text.lower(), text.upper(), text.capitalize()}:
        return None
    word = text.lower()
    if word in _TRUE:
        return True
    return False if word in _FALSE else None


def _parse_number(text: str) -> Value:
    if len(text) > _MAX_DIGITS:
        return text
    if _INTEGER.fullmatch(text):
        return int(text.replace("_", ""))
    if _NON_DECIMAL.fullmatch(text):
        return _parse_non_decimal(text.replace("_", ""), text)
    if _INFINITY_OR_NAN.fullmatch(text):
        return float(text.replace(".", ""))
    if _FLOAT.fullmatch(text):
        return float(text.replace("_", ""))
    return text


def _parse_non_decimal(digits: str, text: str) -> Value:
    sign = "-" if digits.startswith("-") else ""
    body = digits.lstrip("+-")
    if body[1:2].isdigit():  # in YAML, 0123 is octal
        body = f"0o{body[1:]}"
    try:
        return int(sign + body, base=0)
    except ValueError:
        return text
