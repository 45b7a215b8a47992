"""Intents are written once, read back as facts, and removed.

An intent is a stored note about work that takes several runs.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import stored_requests
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_intent

DRAIN = {"osd/3": {"verb": "drain"}}
KEY = "ceph-orchestrator/intents/osd/3"
pytestmark = pytest.mark.usefixtures("ceph")


def test_an_intent_is_written_once_and_removed_once(run_module, ceph):
    ceph.answers["config-key get"] = None
    assert run_module(ceph_intent, check=True, intents=DRAIN)["changed"] is True
    assert "config-key set" not in [sent[0] for sent in ceph.sent]
    assert run_module(ceph_intent, intents=DRAIN)["commands"] == [f"ceph config-key set {KEY}"]
    ceph.answers["config-key get"] = DRAIN["osd/3"]
    assert run_module(ceph_intent, intents=DRAIN)["changed"] is False
    assert run_module(ceph_intent, removed=["osd/3"])["commands"] == [f"ceph config-key rm {KEY}"]
    ceph.answers["config-key get"] = None
    assert run_module(ceph_intent, removed=["osd/3"])["changed"] is False


def test_an_intent_must_be_a_dictionary(run_module):
    assert "osd/3 is 'drain'" in run_module(ceph_intent, intents={"osd/3": "drain"})["msg"]


def test_other_keys_are_no_intents():
    assert stored_requests.parse({KEY: '{"verb": "drain"}', "mgr/other": "1"}) == DRAIN


@pytest.mark.parametrize("text", ["drain", "[]", "3"])
def test_a_damaged_intent_is_named_with_its_remedy(text):
    with pytest.raises(ValueError, match="`orchestrator dismiss osd/3`"):
        stored_requests.parse({KEY: text})


def test_a_record_for_some_days_ends_and_is_cleared_away_with_the_next(run_module, ceph):
    """With `days`, an intent gets an expiry time, and writing it removes the expired intents."""
    expired = {"ceph-orchestrator/intents/old": '{"expires": 1}'}
    ceph.answers.update({"config-key get": None, "config-key dump": expired})
    assert run_module(ceph_intent, intents=DRAIN, days=7)["commands"] == [
        f"ceph config-key set {KEY}",
        "ceph config-key rm ceph-orchestrator/intents/old",
    ]
    written = next(sent[1]["inbuf"] for sent in ceph.sent if sent[0] == "config-key set")
    (record,) = stored_requests.parse({**expired, KEY: written}).values()
    assert set(record) == {"verb", "written", "expires"}
