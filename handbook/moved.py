"""Keeps the addresses of renamed pages working, because released messages name some of them.

In docs/, each old name is a short page with a link. On the site it is a redirect that keeps the
anchor. MkDocs calls `on_files` and `on_post_build`.
"""

from pathlib import Path
from typing import Any

MOVED = {
    "applications": "cephx-users",
    "claims": "osds-on-pvcs",
    "connecting": "inventory",
    "gateways": "rgw-https",
    "init": "install-on-hosts",
    "laws": "drift",
    "moving-data": "rebalancing",
    "pools": "pool-safety",
    "reliability": "troubleshooting-by-symptom",
    "services": "limits-and-logs",
    "sites": "multisite",
    "storage": "osds",
    "updating": "upgrade-orchestrator",
    "virtual-addresses": "virtual-ip",
}
"""The new name of each renamed page, by its old name."""

REDIRECT = """\
<!DOCTYPE html>
<meta charset="utf-8">
<title>Moved</title>
<script>
location.replace("../{new}/" + (location.protocol == "file:" ? "index.html" : "") + location.hash)
</script>
<p>This page has moved to <a href="../{new}/">{new}</a>.
"""


def pages() -> dict[str, str]:
    """Return the page that stands in docs/ under each old name."""
    return {f"{old}.md": f"Moved to [{new}.md]({new}.md).\n" for old, new in MOVED.items()}


def on_files(files: Any, **_: object) -> Any:  # noqa: ANN401 - MkDocs has no types
    """Leave the old names out of the site, so that a link to one of them fails the build."""
    for name in pages():
        files.remove(files.get_file_from_path(name))
    return files


def on_post_build(config: Any) -> None:  # noqa: ANN401 - MkDocs has no types
    """Write the redirects."""
    for old, new in MOVED.items():
        folder = Path(config["site_dir"]) / old
        folder.mkdir(exist_ok=True)
        (folder / "index.html").write_text(REDIRECT.format(new=new), encoding="utf-8")
