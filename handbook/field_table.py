"""Formats the table of a kind's fields. It has two columns, so that long paths stay whole."""

from handbook.fields import Field

HEAD = "| field, type and default | meaning |\n|---|---|\n"


def row(field: Field, meaning: str, effect: str) -> str:
    """Return the row of a field. `effect` says where it has none, and is "" if it always has."""
    words = (f"*{word}*" if word[0].isupper() else word for word in field.type.split())
    default = field.default if field.default in {"", "required"} else f"default `{field.default}`"
    about = "; ".join(filter(None, (" ".join(words), default)))
    return f"| `{field.path}`<br>{about} | {meaning}{f' **{effect}**' if effect else ''} |\n"
