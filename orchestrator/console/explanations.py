"""Reads the table that says what each reason code means and what to do about it.

The manual's page about reason codes is generated from this table. The HTML report quotes the table,
because the report can't link to the manual.
"""

import re
import tomllib
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path

TABLE = Path(__file__).with_name("reason_codes.toml")
LINK = re.compile(r"\[([^\[\]]+)\]\([^()]*\)")


@dataclass(frozen=True, slots=True, kw_only=True)
class Explanation:
    """What one code means and what to do about it, in Markdown."""

    meaning: str
    remedy: str = ""

    @property
    def markdown(self) -> str:
        remedy = f"\n\n**What to do:** {self.remedy.strip()}" if self.remedy else ""
        return self.meaning.strip() + remedy


@dataclass(frozen=True, slots=True, kw_only=True)
class Subject:
    """The codes of one subject, such as mons. `reasons` occur only in conditions and Events."""

    title: str
    intro: str
    codes: Mapping[str, Explanation]
    reasons: Mapping[str, Explanation]


@cache
def subjects() -> tuple[Subject, ...]:
    """Return the whole table, in its order."""
    return tuple(
        Subject(
            title=subject["title"],
            intro=subject.get("intro", "").strip(),
            codes=_parse_explanations(subject.get("codes", {})),
            reasons=_parse_explanations(subject.get("reasons", {})),
        )
        for subject in tomllib.loads(TABLE.read_text(encoding="utf-8")).values()
    )


@cache
def explanations() -> dict[str, tuple[str, ...]]:
    """Return the explanation of each code of plans and disks, as paragraphs of plain text."""
    return {
        code: tuple(map(_strip_markdown, explanation.markdown.split("\n\n")))
        for subject in subjects()
        for code, explanation in subject.codes.items()
    }


def _parse_explanations(rows: Mapping[str, Mapping[str, str]]) -> dict[str, Explanation]:
    return {code: Explanation(**texts) for code, texts in rows.items()}


def _strip_markdown(markdown: str) -> str:
    single_line = " ".join(markdown.split())
    return LINK.sub(r"\1", single_line).replace("**", "").replace("`", "")
