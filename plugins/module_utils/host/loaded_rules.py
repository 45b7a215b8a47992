"""Asks Prometheus whether it has loaded the rule files that others write.

Ceph's package and the admin replace such files, and Prometheus reads them only when it starts or
reloads. It is asked itself, because a reboot or an admin reloads it too, and a reload can fail.
"""

from __future__ import annotations

import http.client
import re
import time
from contextlib import closing, suppress
from pathlib import Path
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from ..shared import well_known

if TYPE_CHECKING:
    from collections.abc import Collection

_SECONDS = 3.0
_LOADED_AT = re.compile(
    r"^prometheus_config_last_reload_success_timestamp_seconds (\d+(?:\.\d+)?(?:e\+\d+)?)$",
    re.MULTILINE,
)
# The label is `PATH;GROUP`. A path with an escaped character is left out.
_LOADED_FILE = re.compile(
    r'^prometheus_rule_group_rules\{rule_group="([^;\\"]+\.yml);', re.MULTILINE
)


def read_metrics(url: str) -> str:
    """Return the metrics of the server that has this URL, or "" if it does not answer."""
    with suppress(OSError, http.client.HTTPException):
        connection = http.client.HTTPConnection(urlsplit(url).netloc, timeout=_SECONDS)
        with closing(connection):
            connection.request("GET", "/metrics")
            return connection.getresponse().read().decode("utf-8", "replace")
    return ""


def unloaded(metrics: str, our_files: Collection[str]) -> list[str]:
    """Describe each rule file that has changed since the last load that `metrics` report."""
    match = _LOADED_AT.search(metrics)
    loaded_at = float(match[1]) if match else 0.0
    if not loaded_at:  # Prometheus does not answer, or is still starting
        return []
    patterns = map(Path, well_known.PROMETHEUS_RULES)
    paths = {str(path) for pattern in patterns for path in pattern.parent.glob(pattern.name)}
    loaded_paths = set(_LOADED_FILE.findall(metrics))
    problems = []
    for path in sorted((paths | loaded_paths).difference(our_files)):
        if path in loaded_paths and not Path(path).exists():
            problems.append(f"{path} is gone, and Prometheus still has its rules")
        # After the clock was set back, a file can be from the future. No reload would end that.
        elif loaded_at < _written_at(Path(path)) <= time.time():
            problems.append(f"{path} was written after Prometheus last loaded its rules")
    return problems


def _written_at(path: Path) -> float:
    """Return when the file or its link last changed. Its mtime is that of a package's build."""
    with suppress(OSError):
        return max(path.stat().st_ctime, path.lstat().st_ctime)
    return 0.0
