"""Tests the report in a real browser: on a desktop, on a phone, in dark mode and in print.

A helper page shows the report in a frame as wide as a phone, and writes its
measurements into its own document. Chromium prints that document and exits.

`MEASURES` computes these fields. `overflow` is how many pixels the page is too wide. `outside`
lists the elements beyond its right edge, and `squeezed` the texts that are too narrow to read.
`smallest` is the smallest font size, and `ground` the background color. `stacked` is the CSS
`display` of a table cell, `label` the text before it, and `split` lists the cells with several
children. `barred` counts the bars of the timeline, and `bars` those that are too thin to see.
`osds_with_varied_fill` has the fill level that each OSD's gauge shows.
"""

import html
import json
import re
import shutil
import subprocess
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from orchestrator.model.disks.forecast import OsdFill
from orchestrator.report import tasks
from orchestrator.report.page import page
from tests.fakes import reports

pytestmark = pytest.mark.timeout(120)

NAMES = [f"store-{number}.a-rather-long-domain.example" for number in range(3)]

PROBE = """\
<!DOCTYPE html><title>probe</title><body style="margin:0"><script>
const measures = {MEASURES};
const frames = {FRAMES};
const found = {};
for (const [name, [file, width]] of Object.entries(frames)) {
  const frame = document.createElement("iframe");
  frame.style.cssText = `width:${width}px;height:2000px;border:0`;
  frame.src = file;
  frame.onload = () => {
    found[name] = measures(frame.contentWindow, frame.contentDocument);
    if (Object.keys(found).length === Object.keys(frames).length) {
      const out = document.createElement("pre");
      out.id = "measured";
      out.textContent = JSON.stringify(found);
      document.body.append(out);
    }
  };
  document.body.append(frame);
}
</script>
"""

MEASURES = """\
(view, page) => {
  const style = (one, what) => view.getComputedStyle(one)[what];
  const shown = one => one.checkVisibility() && one.getClientRects().length > 0;
  const width = page.documentElement.clientWidth;
  const boxes = [...page.querySelectorAll("body *")].filter(shown);
  const own = one => [...one.childNodes].some(n => n.nodeType === 3 && n.data.trim());
  const texts = boxes.filter(own);
  return {
    width,
    overflow: page.documentElement.scrollWidth - width,
    outside: boxes.filter(one => one.getBoundingClientRect().right > width + 1).map(
      one => one.outerHTML.slice(0, 80)),
    squeezed: texts.filter(one => !one.closest("svg, thead")
      && one.getBoundingClientRect().width < 24 && one.textContent.trim().length > 6
    ).map(one => one.outerHTML.slice(0, 80)),
    smallest: Math.min(...texts.map(one => parseFloat(style(one, "fontSize")))),
    ground: style(page.body, "backgroundColor"),
    text: style(page.body, "color"),
    stacked: style(page.querySelector("td"), "display"),
    split: [...page.querySelectorAll("td")].filter(
      one => [...one.childNodes].filter(n => n.nodeType === 1 || n.data.trim()).length > 1
    ).map(one => one.outerHTML.slice(0, 80)),
    label: view.getComputedStyle(page.querySelector("td"), "::before").content,
    bars: [...page.querySelectorAll(".lanes svg rect")].filter(
      one => one.getBoundingClientRect().width < 0.4).length,
    barred: page.querySelectorAll(".lanes svg rect").length,
    fills: [...page.querySelectorAll(".gauge")].map(one => one.lastChild.offsetWidth
      * one.lastChild.offsetHeight / (one.offsetWidth * one.offsetHeight) * 3 / 2),
    scripts: page.scripts.length,
    images: page.images.length,
    title: page.title,
    words: page.body.innerText,
  };
}
"""


@pytest.fixture(scope="module")
def run_chromium(tmp_path_factory: pytest.TempPathFactory) -> Any:
    """Return a function that runs Chromium on a file and returns its output."""
    program = shutil.which("chromium")
    assert program, "chromium is missing; `make test-more` installs it"
    profile = tmp_path_factory.mktemp("profile")

    def run(path: Path, *options: str) -> str:
        plain = ("--headless", "--no-sandbox", "--disable-gpu", "--allow-file-access-from-files")
        done = subprocess.run(
            [program, *plain, f"--user-data-dir={profile}", *options, path.as_uri()],
            capture_output=True,
            text=True,
            timeout=60,
            check=True,
        )
        return done.stdout

    return run


@pytest.fixture(scope="module")
def measurements(run_chromium: Any, tmp_path_factory: pytest.TempPathFactory) -> dict[str, Any]:
    """Return measurements of the report in light and dark mode, each at several widths."""
    home = tmp_path_factory.mktemp("report")
    write_report(home, "plain", NAMES, "plain")
    hostile = [f"{NAMES[0]}{reports.HOSTILE_TEXT}", NAMES[1]]
    write_report(home, "hostile", hostile, reports.HOSTILE_TEXT)
    write_report(home, "large", NAMES, "store")
    frames = {
        "1000 OSDs": ["large.html", 1280],
        "desk": ["plain.html", 1280],
        "phone": ["plain.html", 360],
        "small phone, hostile": ["hostile.html", 320],
    }
    probe = PROBE.replace("{MEASURES}", MEASURES).replace("{FRAMES}", json.dumps(frames))
    (home / "probe.html").write_text(probe)
    light = measure_in_browser(
        run_chromium, home / "probe.html", "--blink-settings=preferredColorScheme=1"
    )
    dark = measure_in_browser(
        run_chromium, home / "probe.html", "--blink-settings=preferredColorScheme=0"
    )
    return {**light, "dark": dark["desk"]}


def osds_with_varied_fill(count, word):
    """Return `count` OSDs with varied fill levels. `word` begins the names of their hosts."""
    each = 10 if count > 10 else 2
    return tuple(
        OsdFill(
            id=osd,
            place=("root default", f"rack r{osd // 100}", f"host {word}-{osd // each}"),
            device_class="hdd",
            size=1 << 42,
            now=0.6 + osd * 7 % 20 / 100,
            after=None if osd // each == 1 else 0.66 + osd * 7 % 20 / 100 + 0.1 * (osd % 97 == 5),
        )
        for osd in range(count)
    )


def write_report(home: Path, file: str, names: list[str], word: str) -> None:
    """Write the report FILE.html for hosts with these names, with `word` in its texts."""
    record = replace(
        reports.full_run_record(names, word),
        fills=osds_with_varied_fill(1000 if file == "large" else 6, word),
    )
    artifacts = home / f"{file}-runs"
    for run in record.runs:
        reports.write_events(artifacts, run.run, reports.task_events(names, word))
    tasks_by_run = {run.run: tasks.read(artifacts, run.run, run.playbook) for run in record.runs}
    made = datetime(2030, 1, 2, 4, tzinfo=UTC)
    text = page(record, tasks_by_run, reports.cluster_status(names, word), made)
    (home / f"{file}.html").write_text(text, encoding="utf-8")


def measure_in_browser(run_chromium: Any, path: Path, *options: str) -> dict[str, Any]:
    """Open the helper page in the browser, and return the measurements of each frame."""
    printed = run_chromium(path, "--dump-dom", "--virtual-time-budget=10000", *options)
    (escaped_json,) = re.findall(r'<pre id="measured">(.*?)</pre>', printed, re.DOTALL)
    measures: dict[str, Any] = json.loads(html.unescape(escaped_json))
    return measures


@pytest.mark.parametrize("place", ["desk", "1000 OSDs", "phone", "small phone, hostile"])
def test_everything_fits_and_can_be_read(measurements: dict[str, Any], place: str) -> None:
    measures = measurements[place]
    assert (measures["overflow"], measures["outside"], measures["squeezed"]) == (0, [], [])
    assert measures["smallest"] >= 11
    assert measures["barred"] > 20
    assert measures["bars"] == 0


def test_tables_become_blocks_on_a_phone(measurements: dict[str, Any]) -> None:
    assert measurements["desk"]["stacked"] == "table-cell"
    assert measurements["desk"]["label"] in {"none", "normal"}
    assert measurements["phone"]["stacked"] == "grid"
    assert measurements["phone"]["label"] == '"Host"'
    # On a phone, each table cell is a CSS grid with room for one item next to the label. So a table
    # cell must have only one child.
    assert measurements["phone"]["split"] == []


def test_the_page_is_dark_where_the_reader_wants_it_dark(measurements: dict[str, Any]) -> None:
    assert measurements["desk"]["ground"] == "rgb(255, 255, 255)"
    assert measurements["dark"]["ground"] == "rgb(13, 17, 23)"
    assert measurements["dark"]["text"] == "rgb(230, 237, 243)"


def test_hostile_names_do_nothing(measurements: dict[str, Any]) -> None:
    measures = measurements["small phone, hostile"]
    assert (measures["scripts"], measures["images"]) == (0, 0)
    assert measures["title"].startswith("rook-ceph/test: failed")
    assert "<script>document.title='owned'</script>" in measures["words"]


def test_it_prints(run_chromium: Any, tmp_path: Path) -> None:
    write_report(tmp_path, "plain", NAMES, "plain")
    run_chromium(tmp_path / "plain.html", f"--print-to-pdf={tmp_path / 'report.pdf'}")
    assert (tmp_path / "report.pdf").read_bytes().startswith(b"%PDF-")


@pytest.mark.parametrize(("place", "count"), [("desk", 6), ("1000 OSDs", 1000)])
def test_each_osd_has_a_bar_as_long_as_its_fill(measurements, place, count):
    wanted = [osd.after or 0 for osd in osds_with_varied_fill(count, "")]
    assert measurements[place]["fills"] == pytest.approx(wanted, abs=0.03)
