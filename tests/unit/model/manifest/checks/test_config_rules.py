"""Options that Ceph would refuse are refused when the manifest is read, not in a run.

`UP_TO_SPEC` has the first four lines of a CephCluster, up to `spec:`.
"""

import pytest

from tests.fakes.manifests import UP_TO_SPEC, error_messages, parse_text

STORAGE_LINE = "  storage: {useAllNodes: true}\n"


@pytest.mark.parametrize(
    "section",
    [
        "global",
        "mon",
        "osd.3",
        "client.rgw.a",
        "osd/class:ssd",
        "osd/rack:r1/class:ssd",
        "global/host:x",
        "osd/shelf:x",
    ],
)
def test_sections_that_ceph_has_are_accepted(section: str) -> None:
    parse_text(f'{UP_TO_SPEC}  cephConfig: {{"{section}": {{debug_ms: "1"}}}}\n{STORAGE_LINE}')


@pytest.mark.parametrize(
    ("section", "remedy"),
    [
        ("osdd", "did you mean osd?"),
        ("Global", "did you mean global?"),
        ("osd.*/store-1:host", "did you mean osd/host:store-1?"),
        ("osd/ssd:class", "did you mean osd/class:ssd?"),
        ("osd/hots:store-1", "did you mean osd/host:store-1?"),
        ("client.rgw.*", "did you mean client.rgw?"),
        (
            "osd.3/ssd",
            (
                "use global, mon, mgr, osd, mds, client, an id as in osd.3, "
                "or a mask as in osd/class:ssd"
            ),
        ),
    ],
)
def test_an_unknown_section_is_refused_with_a_suggestion(section: str, remedy: str) -> None:
    path = f'["{section}"]' if {".", "/"} & set(section) else f".{section}"
    (problem,) = error_messages(
        f'{UP_TO_SPEC}  cephConfig: {{"{section}": {{debug_ms: "1"}}}}\n{STORAGE_LINE}'
    )
    assert problem == (
        f"f.yaml:5: spec.cephConfig{path}: is no section of Ceph's options; remedy: {remedy}"
    )


def test_options_that_mons_do_not_store_are_refused() -> None:
    text = UP_TO_SPEC + (
        '  cephConfig: {global: {fsid: x, "mon host": y}}\n'
        "  cephConfigFromSecret: {osd: {host: {name: a, key: b}}}\n"
    )
    assert error_messages(text + STORAGE_LINE) == [
        (
            "f.yaml:5: spec.cephConfig.global.fsid: is an option that Ceph's mons do not store; "
            "remedy: leave it out"
        ),
        (
            'f.yaml:5: spec.cephConfig.global["mon host"]: is an option that Ceph\'s mons do not '
            "store; remedy: leave it out"
        ),
        (
            "f.yaml:6: spec.cephConfigFromSecret.osd.host: is an option that Ceph's mons do not "
            "store; remedy: leave it out"
        ),
    ]
