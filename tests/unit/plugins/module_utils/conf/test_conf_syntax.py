"""Any value comes back from ceph.conf as it was given, or is refused."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import keyring
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import managed_file
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.conf import (
    ceph_conf,
    conf_record,
)

from tests import awkward


@pytest.mark.parametrize("value", [*awkward.PRINTABLE, *awkward.TERMINAL_CONTROLS])
def test_a_value_and_a_section_come_back_and_the_next_line_stays(value):
    settings = {f"client.{value}": {"first": value, "second": "2"}}
    text = ceph_conf.edit("", settings)
    assert ceph_conf.parse(text) == settings
    assert ceph_conf.edit(text, settings) == text


@pytest.mark.parametrize(
    ("value", "written"),
    [
        ("beast port=80 ssl_certificate=/a/ceph-$id/b", None),
        ("[v2:10.0.0.1:3300,v1:10.0.0.1:6789]", None),
        ('it\'s "plain"', None),
        ("ab;cd#e", r"ab\;cd\#e"),
        (r"cn=Doe\, J", r"cn=Doe\\, J"),
        ("'tis", r"\'tis"),
    ],
)
def test_only_what_ceph_would_misread_is_escaped(value, written):
    assert ceph_conf.edit("", {"osd": {"a": value}}) == f"[osd]\na = {written or value}\n"


@pytest.mark.parametrize(
    ("lines", "options"),
    [
        ("a = b ; c", {"a": "b"}),
        ('a = " b\\"c " # d', {"a": 'b"c'}),
        ("a = b\\\\# c", {"a": "b\\"}),
        ("a = b\\\\\nc = d", {"a": "b\\", "c": "d"}),
        ("# b \\\nc = d", {"c": "d"}),
        ("a = b\\\n c", {"a": "b c"}),
        ("a = b\r\nc = d", {"a": "b", "c": "d"}),
    ],
)
def test_a_foreign_file_is_read_as_ceph_reads_it(lines, options):
    assert ceph_conf.parse(f"[osd]\n{lines}\n") == {"osd": options}


@pytest.mark.parametrize(
    "settings",
    [
        *(
            {"osd": {"a": value}}
            for value in (*awkward.LINE_BREAKS[:-1], "a\0", " a", "a\t", "\udc80")
        ),
        *({"osd": {name: "b"}} for name in ("", "a=b", "[a]", "#a", "a;", "a\\", "a\0")),
        *({section: {"a": "b"}} for section in ("", *awkward.LINE_BREAKS)),
    ],
)
def test_what_the_file_cannot_hold_is_refused(tmp_path, settings):
    with pytest.raises(managed_file.HostError, match=r"ceph\.conf cannot hold"):
        managed_file.conf_file(str(tmp_path / "ceph.conf"), settings)


@pytest.mark.parametrize("value", awkward.PRINTABLE)
def test_caps_come_back_from_a_keyring(value):
    text = keyring.render(f"client.{value}", "AQ==", {"mon": value, "osd": "allow r,\nallow w\n"})
    options = {"key": "AQ==", "caps_mon": value, "caps_osd": "allow r, allow w"}
    assert ceph_conf.parse(text) == {f"client.{value}": options}


def test_a_block_of_yaml_loses_its_last_line_break(tmp_path):
    file = managed_file.conf_file(str(tmp_path / "ceph.conf"), {"osd": {"a": "b\n"}})
    assert file.content == "[osd]\na = b\n"


def test_an_unescaped_line_of_an_earlier_release_is_still_ours(tmp_path, monkeypatch):
    record = tmp_path / "record.json"
    record.write_text(r'{"osd": {"a": {"value": "Doe\\, J", "before": null}}}')
    monkeypatch.setattr(conf_record, "PATH", str(record))
    assert conf_record.revert_our_lines("[osd]\na = Doe\\, J\n") == ""
