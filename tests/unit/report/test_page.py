"""The page is valid HTML, escaped, needs no other files, and is accessible.

`reports.full_run_record` is the record of a failed run that fills every section. Its texts contain
a given word, by default "plain".
"""

import itertools
import re
from dataclasses import replace
from datetime import UTC, datetime
from html.parser import HTMLParser
from pathlib import Path

import pytest

from orchestrator.report import page as pages
from orchestrator.report import tasks
from tests.fakes import reports

RENDER_TIME = datetime(2030, 1, 2, 4, tzinfo=UTC)
HOST_NAMES = ["store-1", "store-2"]
VOID_TAGS = {"meta", "rect"}
CSS = (Path(pages.__file__).parent / "page.css").read_text()


class Page(HTMLParser):
    """A parsed HTML page: its elements with attributes, its texts, and wrongly closed tags.

    `open` has the tags that are not closed yet, and `crossed` the end tags that did not match.
    """

    def __init__(self, text):
        super().__init__()
        self.elements = []
        self.texts = []
        self.open = []
        self.crossed = []
        self.feed(text)

    def handle_starttag(self, tag, attrs):
        self.elements.append((tag, dict(attrs)))
        if tag not in VOID_TAGS:
            self.open.append(tag)

    def handle_startendtag(self, tag, attrs):
        self.elements.append((tag, dict(attrs)))

    def handle_endtag(self, tag):
        if tag not in VOID_TAGS and (not self.open or self.open.pop() != tag):
            self.crossed.append(tag)

    def handle_data(self, data):
        if self.open and self.open[-1] != "style":
            self.texts.append(data)

    def named(self, *tags):
        """Return the attributes of each element that has one of these tags."""
        return [attrs for tag, attrs in self.elements if tag in tags]


def render_report(tmp_path, names=HOST_NAMES, word="plain", record=None, status=None):
    """Return the HTML of the report for the hosts `names`, with `word` in its texts."""
    record = record or reports.full_run_record(names, word)
    for run in record.runs:
        reports.write_events(tmp_path, run.run, reports.task_events(names, word))
    tasks_by_run = {run.run: tasks.read(tmp_path, run.run, run.playbook) for run in record.runs}
    status = reports.cluster_status(names, word) if status is None else status
    return pages.page(record, tasks_by_run, status, RENDER_TIME)


def contrast(colour, other):
    """Return the WCAG 2 contrast ratio of two colours such as #0a0b0c."""
    light, dark = sorted((luminance(colour), luminance(other)), reverse=True)
    return (light + 0.05) / (dark + 0.05)


def luminance(colour):
    """Return the WCAG 2 relative luminance of a colour such as #abc or #0a0b0c."""
    digits = colour.removeprefix("#")
    digits = "".join(2 * digit for digit in digits) if len(digits) == 3 else digits
    parts = [int(digits[n : n + 2], 16) / 255 for n in (0, 2, 4)]
    linear = [p / 12.92 if p <= 0.04045 else ((p + 0.055) / 1.055) ** 2.4 for p in parts]
    return sum(weight * part for weight, part in zip((0.2126, 0.7152, 0.0722), linear, strict=True))


def test_every_section_shows_its_data(tmp_path):
    text = " ".join(Page(render_report(tmp_path)).texts)

    for expected_text in (
        "rook-ceph/test",
        "failed",
        "1 min 00 s",
        "why plain",
        "left plain",
        "blocked plain",
        "noted plain",
        "failed plain",
        "Task 2 plain",
        "mon.plain",
        "running, in quorum",
        "not reached plain",
        "it holds an ext4 filesystem plain",
        "4.0 TiB",
        "1 osd, 0 selected, 2 skipped",
        "condition plain",
        "OSD_DOWN plain",
        "HEALTH_WARN",
        "Tasks changed something on store-1, store-2.",
    ):
        assert expected_text in text, expected_text


def test_hostile_names_stay_text(tmp_path):
    plain = Page(render_report(tmp_path / "plain"))
    names = [f"store-1{reports.HOSTILE_TEXT}", "store-2"]
    hostile = Page(render_report(tmp_path / "hostile", names, reports.HOSTILE_TEXT))

    assert [tag for tag, _ in hostile.elements] == [tag for tag, _ in plain.elements]
    assert [set(attrs) for _, attrs in hostile.elements] == [
        set(attrs) for _, attrs in plain.elements
    ]
    shown = " ".join(hostile.texts)
    assert shown.count("<script>document.title='owned'</script>") > 20
    assert "{{ 7*7 }}" in shown
    assert "\\u202egnp.exe" in shown


def test_the_page_is_well_formed(tmp_path):
    page = Page(render_report(tmp_path))

    assert (page.open, page.crossed) == ([], [])
    assert render_report(tmp_path / "again").startswith("<!DOCTYPE html>")


def test_nothing_is_fetched_and_nothing_runs(tmp_path):
    text = render_report(tmp_path)
    page = Page(text)

    assert not page.named("script", "link", "img", "iframe", "object", "embed", "base", "form")
    attributes = [(name, value) for _, attrs in page.elements for name, value in attrs.items()]
    assert not [name for name, _ in attributes if name.startswith("on") or name == "src"]
    hrefs = [value for name, value in attributes if name == "href"]
    assert all(value.startswith("#") for value in hrefs)
    assert not re.search(r"https?://|//\w|@import|url\(|javascript:", text)
    policies = [meta["content"] for meta in page.named("meta") if "http-equiv" in meta]
    assert policies == ["default-src 'none'; style-src 'unsafe-inline'"]


def test_no_key_reaches_the_page(tmp_path):
    text = render_report(tmp_path, word=f"key = {reports.CEPHX_KEY}")

    assert "a result that is not for the page" not in text
    assert reports.CEPHX_KEY not in text
    assert "********" in text


def test_screen_readers_get_the_same_content(tmp_path):
    page = Page(render_report(tmp_path))

    assert page.named("html") == [{"lang": "en"}]
    headings = [int(tag[1]) for tag, _ in page.elements if re.fullmatch(r"h\d", tag)]
    assert headings[0] == 1
    assert all(after - before <= 1 for before, after in itertools.pairwise(headings))
    assert len(page.named("table")) == len(page.named("caption"))
    assert all(header["scope"] == "col" for header in page.named("th"))
    assert all(svg.get("aria-label") or svg.get("aria-hidden") for svg in page.named("svg"))
    ids = [attrs["id"] for _, attrs in page.elements if "id" in attrs]
    assert len(ids) == len(set(ids))
    links = {anchor["href"] for anchor in page.named("a")}
    assert {link.removeprefix("#") for link in links if link.startswith("#")} == set(ids)


def test_codes_link_to_their_explanation_on_the_page(tmp_path):
    page = Page(render_report(tmp_path))

    assert {
        anchor["href"] for anchor in page.named("a") if anchor["href"].startswith("#code-")
    } == {
        "#code-devicesskipped",
        "#code-filesystem",
        "#code-nodevices",
    }
    assert any("It holds a file system" in text for text in page.texts)
    assert not [text for text in page.texts if "**" in text or "`" in text]


def test_a_code_without_an_explanation_has_no_link(tmp_path):
    record = reports.full_run_record(HOST_NAMES)
    other = replace(record.blocked[0], code="OfALaterRelease")
    page = Page(render_report(tmp_path, record=replace(record, blocked=(other,))))

    assert "OfALaterRelease" in {text.strip() for text in page.texts}
    assert "#code-ofalaterrelease" not in {anchor["href"] for anchor in page.named("a")}


def test_every_cell_names_its_column(tmp_path):
    """Every table cell must carry the name of its column.

    A narrow page shows these names instead of the table header.
    """
    page = Page(render_report(tmp_path))

    assert all(cell["data-label"] for cell in page.named("td"))


@pytest.mark.parametrize("scheme", ["light", "dark", "print"])
def test_texts_and_bars_have_enough_contrast(scheme):
    palettes = [
        dict(re.findall(r"--([\w-]+): (#\w+)", css_rule))
        for css_rule in re.findall(r":root \{[^}]*", CSS)
    ]
    colours = dict(zip(("light", "dark", "print"), palettes, strict=True))[scheme]

    for ground in (colours["ground"], colours["card"]):
        for name in ("text", "soft", "good", "warn", "bad", "link"):
            assert contrast(colours[name], ground) >= 4.5, name
        for name in ("bar-ok", "bar-changed", "bar-bad", "bar-run"):
            assert contrast(colours[name], ground) >= 3.0, name


def test_a_run_that_found_nothing_to_do_says_so(tmp_path):
    text = " ".join(
        Page(render_report(tmp_path, record=reports.make_run_record(), status={})).texts
    )

    assert "Nothing was planned" in text
    assert "was killed: the next run goes on from here" in text
    assert "No host was looked at." in text
    assert "No task is known of this run." in text
    assert "The status has no condition yet." in text
    assert "Needs attention" not in text


def test_a_large_cluster_stays_a_page(tmp_path):
    """The timeline of 200 hosts draws only 60 of them, and counts the rest."""
    names = [f"store-{number}" for number in range(200)]
    page = Page(render_report(tmp_path, names))

    lanes = [svg for svg in page.named("svg") if " task" in svg.get("aria-label", "")]
    assert len(lanes) == 60
    assert "140 more hosts worked less long and are not drawn." in " ".join(page.texts)


def test_a_running_run_looks_different_from_a_killed_one():
    assert "still goes on" in pages.page(
        reports.make_run_record(), {}, {}, RENDER_TIME, running=True
    )
    assert "still goes on" not in pages.page(
        reports.full_run_record(HOST_NAMES), {}, {}, RENDER_TIME, running=True
    )
    assert "No playbook ran." in pages.page(reports.make_run_record(), {}, {}, RENDER_TIME)
