"""Generated pages are up to date, and the site loads nothing from other sites.

`GENERATED_PAGES` has the text of each generated page. An `Effect` says whether a field is
`acted_on` on a platform, which `keys` of a map are, and the only value that the platform allows
(`given`). `EFFECTS` and `GIVEN` are the product's own tables of this. `moved` has the pages that
redirect.
"""

import re
import subprocess
import sys
from html.parser import HTMLParser
from pathlib import Path

import click
import pytest
import yaml

from handbook import commands, decisions, diagram, fields, kinds, markup, moved, pages
from orchestrator.model.manifest.support import EFFECTS, GIVEN
from orchestrator.model.platform import Platform
from orchestrator.model.spec import CephClusterSpec
from tests.contract.paths import ROOT

DOCS = ROOT / "docs"
GENERATED_PAGES = pages.made()
FIELDS = {field.path: field for field in fields.fields(CephClusterSpec)}


@pytest.mark.parametrize("name", sorted(GENERATED_PAGES))
def test_generated_pages_are_up_to_date(name: str) -> None:
    assert (DOCS / name).read_text() == GENERATED_PAGES[name], "run `make reference`"


def effect_on_platform(platform: Platform, path: str) -> fields.Effect:
    """Return the effect that the reference shows for a field on a platform."""
    return FIELDS[path].effects[platform]


def test_fields_have_the_types_defaults_and_effects_of_the_models() -> None:
    hosts, pods = Platform.HOSTS, Platform.KUBERNETES
    count = FIELDS["mon.count"]
    mode = FIELDS["mgr.modules[].settings.balancerMode"]
    assert (count.type, count.default) == ("integer, 0 to 9", "3")
    assert mode.type == "`crush-compat` or `upmap` or `read` or `upmap-read`"
    assert FIELDS["network.addressRanges.public"].type == "list of string"
    assert FIELDS["storage.storageClassDeviceSets[].count"].default == "required"
    assert (
        effect_on_platform(hosts, "mon.count")
        == effect_on_platform(pods, "mon.count")
        == fields.Effect(acted_on=True)
    )
    assert effect_on_platform(hosts, "mgr.hostNetwork") == fields.Effect(
        acted_on=False, given="true"
    )
    assert effect_on_platform(hosts, "cephVersion.imagePullPolicy") == fields.Effect(acted_on=False)
    assert effect_on_platform(pods, "cephVersion.imagePullPolicy") == fields.Effect(acted_on=True)
    assert effect_on_platform(hosts, "placement").keys == (
        "all",
        "arbiter",
        "mgr",
        "mon",
        "osd",
        "prepareosd",
    )
    assert effect_on_platform(hosts, "labels").keys == ("all", "mgr", "mon", "osd")
    assert effect_on_platform(hosts, "annotations") == fields.Effect(acted_on=False)
    label_keys = (
        "all",
        "cleanup",
        "crashcollector",
        "exporter",
        "keyrotation",
        "mgr",
        "mon",
        "monitoring",
        "osd",
        "prepareosd",
    )
    assert effect_on_platform(pods, "labels").keys == label_keys
    assert effect_on_platform(hosts, "cephConfig").acted_on


@pytest.mark.parametrize("platform", Platform)
def test_every_field_with_an_effect_is_shown_with_it(platform: Platform) -> None:
    effects = {path: field.effects[platform] for path, field in FIELDS.items()}
    shown = {path for path, effect in effects.items() if effect.acted_on}
    shown |= {f"{path}.{key}" for path, effect in effects.items() for key in effect.keys}
    paths_with_effect = {path.removesuffix(".*").removesuffix(".*") for path in EFFECTS[platform]}
    assert paths_with_effect == shown
    assert set(GIVEN[platform]) == {path for path, effect in effects.items() if effect.given}


def test_a_command_is_shown_with_its_options_and_their_defaults() -> None:
    @click.group()
    def group() -> None: ...

    @group.command()
    @click.option("-n", "--number", type=click.IntRange(1, 9), default=3, show_default=True)
    @click.option("--form", type=click.Choice(["a", "b"]), help="Which | form.")
    @click.option("--secret", hidden=True)
    def work(**_: object) -> None:
        """Do it.

        With two
        paragraphs.
        """

    page = commands.page(group)
    assert "| [`work`](#orchestrator-work) | Do it. |" in page
    assert "With two paragraphs.\n" in page
    assert "| `-n`, `--number` *integer* | [default: 3; 1<=x<=9] |" in page
    assert "| `--form` `a` or `b` | Which \\| form. |" in page
    assert "secret" not in page


@pytest.mark.parametrize(
    ("page", "phrase"),
    [
        # A reader who copied a default of 0 would remove the users of mounted volumes.
        ("manifest.md", "keepPriorKeyCountMax`<br>integer, 0 to 10 |"),
        ("kinds/ObjectBucketClaim.md", "It may be in any namespace"),
        ("kinds/CephClient.md", "It has the namespace of its `CephCluster`"),
        ("commands.md", "`--vault-password-file`"),
        ("commands.md", "Also read the subfolders"),
        ("kinds/CephBlockPool.md", "`erasureCoded.codingChunks`"),
    ],
)
def test_the_reference_says_it_once(page: str, phrase: str) -> None:
    assert (DOCS / page).read_text().count(phrase) == 1


def test_the_pools_of_other_kinds_name_only_what_differs_from_a_block_pool() -> None:
    lines = GENERATED_PAGES["kinds/CephObjectZone.md"].splitlines()
    data_pool_rows = [line for line in lines if line.startswith("| `dataPool")]
    (row,) = data_pool_rows

    assert "(CephBlockPool.md)" in row
    assert "**No effect: `application`, `enableRBDStats`, `mirroring`" in row


def test_quotes_become_boxes_and_headings_become_tabs() -> None:
    page = (
        "<!-- tabs -->\n### One\n\n1. Step\n\n    > [!WARNING]\n    > Data is lost.\n\n"
        "### Two\n\nText\n<!-- end of tabs -->\n"
    )

    assert markup.on_page_markdown(page) == (
        "/// tab | One\n\n1. Step\n\n    !!! warning\n        Data is lost.\n\n///\n\n"
        "/// tab | Two\n\nText\n///\n\n\n"
    )


def test_a_decision_has_the_number_of_its_file(tmp_path: Path) -> None:
    (tmp_path / "0007-x.md").write_text("# 8. Wrong\n")
    with pytest.raises(ValueError, match=r"0007-x\.md: the first line is"):
        decisions.page(tmp_path)


def test_a_diagram_has_its_boxes_arrows_and_words(tmp_path: Path) -> None:
    described = {
        "title": "Two",
        "boxes": {
            "a": {"at": [0, 0], "kind": "pure", "text": ["A <b>", "below"]},
            "b": {"at": [1, 0], "kind": "value", "text": ["B"]},
        },
        "arrows": [{"from": "a", "to": "b", "text": "then"}],
        "legend": {"pure": "pure"},
    }
    (tmp_path / "two.yaml").write_text(yaml.safe_dump(described))

    drawn = diagram.drawn(tmp_path / "two.yaml")
    assert re.findall(r"<text[^>]*>([^<]*)<", drawn) == [
        "then",
        "A &lt;b&gt;",
        "below",
        "B",
        "pure",
    ]
    assert re.findall(r'points="([^"]*)"', drawn) == ["220,67 244,67"]


def test_words_of_the_diagram_fit_into_their_boxes() -> None:
    described = yaml.safe_load((DOCS / "images" / "pass.yaml").read_text())
    box_lines = [line for box in described["boxes"].values() for line in box["text"]]
    # A character counts as 7 pixels. `BOX[0]` is the width of a box.
    assert max(map(len, box_lines)) * 7 < diagram.BOX[0]


class DownloadCollector(HTMLParser):
    """An HTML parser that collects the files that a browser would download for a page."""

    def __init__(self) -> None:
        super().__init__()
        self.urls: list[str] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        attributes = dict(attrs)
        if tag == "link" and attributes.get("rel") not in {"canonical", "prev", "next"}:
            self.urls.append(attributes.get("href") or "")
        elif tag != "a" and attributes.get("src"):
            self.urls.append(attributes["src"] or "")


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Build the whole site in strict mode, as `make docs` does, and return its folder."""
    folder = tmp_path_factory.mktemp("site")
    command = [sys.executable, "-m", "mkdocs", "build", "--strict", "--site-dir", str(folder)]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return folder


def test_no_page_loads_anything_from_elsewhere(site: Path) -> None:
    html_files = sorted(
        path for path in site.rglob("*.html") if path.parent.name not in moved.MOVED
    )
    assert len(html_files) > len(list(DOCS.glob("*.md")))
    for path in html_files:
        collector = DownloadCollector()
        collector.feed(path.read_text())
        assert collector.urls
        assert not [url for url in collector.urls if "//" in url], path


def test_no_box_or_tab_is_left_as_text(site: Path) -> None:
    marks = re.compile(r"\[!WARNING|!!! warning|/// tab|tabs -->")
    assert not [path for path in site.rglob("*.html") if marks.search(path.read_text())]


def test_the_search_index_has_the_words_that_users_of_ceph_look_for(site: Path) -> None:
    index = (site / "search" / "search_index.js").read_text()
    words = ("Reef", "Squid", "Tentacle", "ReadWriteMany", "rbd map", "mount -t ceph")
    symptoms = ("CrashLoopBackOff", "slow ops", "OSD_NEARFULL", "PG_DEGRADED", "MON_CLOCK_SKEW")
    assert [word for word in (*words, *symptoms) if word not in index] == []


def test_the_site_has_the_anchors_that_commands_link_to(site: Path) -> None:
    page = (site / "troubleshooting" / "index.html").read_text()
    codes = re.findall(r"^### (.+)$", (DOCS / "troubleshooting.md").read_text(), re.MULTILINE)
    assert len(codes) > 70
    assert {code.lower() for code in codes} | {"devices"} <= set(re.findall(r'id="([^"]+)"', page))


def test_the_site_has_the_pages_that_messages_name(site: Path) -> None:
    sources = (path.read_text() for path in ROOT.glob("orchestrator/**/*.py"))
    named = {link for text in sources for link in re.findall(r"docs/([\w/-]+)\.md#?([\w-]*)", text)}

    assert ("backups", "open-one") in named
    for page, anchor in named:
        html = (site / page / "index.html").read_text()
        assert not anchor or f'id="{anchor}"' in html, (page, anchor)


@pytest.mark.parametrize("old", ["storage", "claims", "gateways"])
def test_the_pages_that_released_messages_name_lead_to_their_successors(
    site: Path, old: str
) -> None:
    (in_folder,) = re.findall(r"\]\((.+)\)", (DOCS / f"{old}.md").read_text())
    (on_site,) = re.findall(r'href="(.+)"', (site / old / "index.html").read_text())

    assert (DOCS / in_folder).read_text().startswith("# ")
    assert "<h1" in (site / old / on_site / "index.html").read_text()


def test_every_page_can_be_reached() -> None:
    config = yaml.load((ROOT / "mkdocs.yml").read_text(), Loader=yaml.CSafeLoader)
    named = set(re.findall(r"[\w/-]+\.md", str(config["nav"])))
    existing = {str(path.relative_to(DOCS)) for path in DOCS.rglob("*.md")} - set(moved.pages())
    assert named == {name for name in existing if not name.startswith(("decisions/", "kinds/"))}


def test_every_kind_has_a_page_that_the_navigation_leads_to(site: Path) -> None:
    existing = {str(path.relative_to(DOCS)) for path in (DOCS / "kinds").iterdir()}
    assert existing == set(kinds.pages())
    home = (site / "index.html").read_text()
    for name in existing:
        assert f'href="{name.removesuffix(".md")}/"' in home
