"""When an adoption is undone, the host gets its old ceph.conf back. Later edits stay.

COPY is the text saved at the adoption. CONF_WITHOUT_OPTION is the current text, from which one
option was moved away. OPTION_TO_RESTORE is that option, which `orchestrator release` puts back.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.conf.conf_restore import (
    restore_original_layout,
)

COPY = "# ours\n[global]\nmon host = a\n\n[osd]\nosd max scrubs = 2  ; why\nx = 1"
CONF_WITHOUT_OPTION = "# ours\n[global]\nmon host = a\n\n[osd]\nx = 1\n"
OPTION_TO_RESTORE = {"osd": {"osd_max_scrubs": "2"}}


def test_moved_lines_return_byte_for_byte():
    assert restore_original_layout(COPY, CONF_WITHOUT_OPTION, OPTION_TO_RESTORE) == COPY


def test_new_mons_and_changed_options_stay():
    assert restore_original_layout(
        COPY, CONF_WITHOUT_OPTION, {"global": {"mon_host": "b"}}
    ) == CONF_WITHOUT_OPTION.replace("mon host = a", "mon_host = b")


@pytest.mark.parametrize("added", ['y = " a b"\n', "# a later thought\n", "[mds]\nz = 3\n"])
def test_later_edits_stay_and_a_second_release_changes_nothing(added):
    text = restore_original_layout(COPY, CONF_WITHOUT_OPTION + added, OPTION_TO_RESTORE)
    assert added in text
    assert "scrubs = 2" in text
    assert restore_original_layout(COPY, text, OPTION_TO_RESTORE) == text
