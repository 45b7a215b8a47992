"""The picture of a terminal in the README is wide enough, so that no line is broken."""

import io
import re
from xml.etree import ElementTree as ET

from rich.console import Console

from handbook import picture


def svg_width(svg):
    return re.search(r'viewBox="0 0 ([\d.]+) ', svg)[1]


def test_the_picture_has_the_width_that_the_program_sets():
    console = Console(record=True, width=picture.COLUMNS, file=io.StringIO())
    console.print("$ orchestrator plan")
    assert svg_width(picture.FILE.read_text()) == svg_width(picture.picture(console))


def test_every_disk_is_on_one_line_with_its_reason():
    rows = [text for _, text in sorted(text_lines())]
    prepared = [row for row in rows if row.strip().startswith("prepare")]
    assert len(prepared) == 6
    assert all(re.search(r"matched by devices entry \S+lab-disk-[ab]$", row) for row in prepared)


def text_lines():
    """Return the y position and text of each line, with no-break spaces turned into spaces."""
    text_by_height = {}
    for element in ET.parse(picture.FILE).iter("{http://www.w3.org/2000/svg}text"):  # noqa: S314 - ours
        text = (element.text or "").replace("\xa0", " ")
        text_by_height[float(element.get("y"))] = (
            text_by_height.get(float(element.get("y")), "") + text
        )
    return ((height, text.rstrip()) for height, text in text_by_height.items())
