"""Renders the report's template into one self-contained HTML file."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import datetime
from pathlib import Path
from typing import Any

import jinja2

from orchestrator import __version__
from orchestrator.console.explanations import explanations
from orchestrator.console.findings import AuditReport
from orchestrator.model.disks.forecast import Forecast
from orchestrator.model.plan import Reason
from orchestrator.report import crush_tree, sections
from orchestrator.report.cleaning import clean
from orchestrator.report.record import Ending, RunRecord
from orchestrator.report.timeline import duration, timeline
from orchestrator.shared import wording
from orchestrator.shared.wording import format_bytes

HERE = Path(__file__).parent

ENDING_TEXTS = {
    Ending.OPEN: "was killed: the next run goes on from here",
    Ending.CONVERGED: "converged: nothing is left to do",
    Ending.BLOCKED: "blocked: something in the manifest cannot be done now",
    Ending.FAILED: "failed",
    Ending.INTERRUPTED: "interrupted: the next run goes on from here",
}
STILL_RUNNING_TEXT = "still goes on"
STATE_CSS_CLASSES = {
    "ok": "good",
    "converged": "good",
    "blocked": "warn",
    "open": "warn",
    "failed": "bad",
    "warning": "warn",
    "critical": "bad",
}
HEALTH_CSS_CLASSES = {"HEALTH_OK": "good", "HEALTH_WARN": "warn", "HEALTH_ERR": "bad"}


def page(
    record: RunRecord,
    tasks: sections.Tasks,
    status: Mapping[str, Any],
    created_at: datetime,
    *,
    running: bool = False,
) -> str:
    """Render the HTML report of a recorded `orchestrator run`.

    - `tasks`: the task results of each playbook run
    - `created_at`: the time at which the report is created
    - `running`: whether an orchestrator is working on the cluster now
    """
    spans = sections.spans(record, tasks)
    rows = sections.run_rows(record, tasks, spans)
    results = sections.results_in_host_order(record, tasks)
    cards = sections.host_cards(record, status)
    reasons = _reasons(record)
    is_still_running = running and record.ending is Ending.OPEN
    return _template("page.html.j2").render(
        tree=crush_tree.tree(record.fills, record.full_ratios),
        record=record,
        saying=STILL_RUNNING_TEXT if is_still_running else ENDING_TEXTS[record.ending],
        status=status,
        ceph=status.get("ceph") or {},
        storage=status.get("storage") or {},
        runs=rows,
        slowest=sections.slowest_tasks(rows),
        timeline=timeline(spans, results),
        hosts=cards,
        reasons=reasons,
        meanings=_code_explanations(reasons, cards),
        took=sections.total_seconds(record, spans),
        results=len(results),
        changed=sum(len(run.changes) for run in record.runs),
        made=created_at,
        version=__version__,
    )


def picture(
    title: str,
    rows: Iterable[tuple[str, str]],
    forecast: Forecast,
    ratios: Mapping[str, float],
    created_at: datetime,
) -> str:
    """Render the HTML page of `plan` and `what-if`, with the forecast usage of pools and OSDs."""
    return _template("picture.html.j2").render(
        title=title,
        rows=rows,
        pools=[
            pool
            for pool in forecast.pools
            if format_bytes(pool.room_before) != format_bytes(pool.room_after)
        ],
        tree=crush_tree.tree(forecast.osds, ratios),
        made=created_at,
        version=__version__,
    )


def audit(report: AuditReport, created_at: datetime) -> str:
    """Render the HTML page of `orchestrator audit`."""
    cluster = report.cluster
    # Without measured usage ({}), None makes `current_fills` still list the OSDs.
    fills = crush_tree.current_fills(replace(cluster, osd_usage=cluster.osd_usage or None))
    tree = crush_tree.tree(fills, cluster.full_ratios)
    return _template("audit.html.j2").render(
        shown=report,
        tree=replace(tree, has_fills=cluster.osd_usage != {}, has_future=False),
        made=created_at,
        version=__version__,
    )


def _reasons(record: RunRecord) -> tuple[tuple[str, Reason], ...]:
    return (
        *(("blocked", reason) for reason in record.blocked),
        *(("note", reason) for reason in record.notices),
    )


def _code_explanations(
    reasons: Iterable[tuple[str, Reason]], cards: Iterable[sections.HostCard]
) -> dict[str, tuple[str, ...]]:
    """Return the explanation of each reason code that appears in the HTML report.

    The page includes them, because its reader may not have the documentation.
    """
    codes = {reason.code for _, reason in reasons}
    codes |= {str(disk.get("code", "")) for card in cards for disk in card.disks}
    return {code: explanations()[code] for code in sorted(codes) if code in explanations()}


def _template(name: str) -> jinja2.Template:
    """Load the template. It redacts secret keys in every value, and escapes HTML."""
    environment = jinja2.Environment(
        loader=jinja2.FileSystemLoader(HERE),
        autoescape=True,
        finalize=clean,
        undefined=jinja2.StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
    )
    environment.filters.update(
        duration=duration, size=format_bytes, instant=_format_timestamp, counted=wording.pluralize
    )
    environment.filters["percent"] = lambda share: "" if share is None else f"{share:.0%}"
    environment.globals.update(mark=_css_class)
    return environment.get_template(name)


def _format_timestamp(stamp: str) -> str:
    """Write an ISO time as `2026-11-30 06:15:08 UTC`. Any other text stays as it is."""
    try:
        time = datetime.fromisoformat(stamp)
    except ValueError:
        return stamp
    return f"{time:%Y-%m-%d %H:%M:%S} UTC"


def _css_class(word: str) -> str:
    """Return the CSS class that colours a state such as `failed` or `HEALTH_OK`.

    The report always shows the word too, never the colour alone.
    """
    return HEALTH_CSS_CLASSES.get(word) or STATE_CSS_CLASSES.get(word, "plain")
