"""Writes labels in the text format of Prometheus, which knows fewer escapes than JSON."""

from collections.abc import Mapping

_ESCAPES = str.maketrans({"\\": "\\\\", '"': '\\"', "\n": "\\n"})


def labels(values: Mapping[str, str]) -> str:
    """Format the label set that follows a metric's name, such as `{host="a"}`."""
    pairs = (f'{name}="{value.translate(_ESCAPES)}"' for name, value in values.items())
    return f"{{{','.join(pairs)}}}"
