"""Writes metrics in the text format of Prometheus, which knows fewer escapes than JSON."""

from collections.abc import Iterable, Mapping

_ESCAPES = str.maketrans({"\\": "\\\\", '"': '\\"', "\n": "\\n"})


def labels(values: Mapping[str, str]) -> str:
    """Format the label set that follows a metric's name, such as `{host="a"}`."""
    pairs = (f'{name}="{value.translate(_ESCAPES)}"' for name, value in values.items())
    return f"{{{','.join(pairs)}}}"


def gauge(name: str, about: str, samples: Iterable[tuple[Mapping[str, str], float]]) -> str:
    """Format a gauge with its help text. Each sample has labels and a value."""
    lines = [f"# HELP {name} {about}", f"# TYPE {name} gauge"]
    lines += (f"{name}{labels(sample_labels)} {value}" for sample_labels, value in samples)
    return "\n".join(lines) + "\n"
