"""Test the list of managed settings that the module stores in the cluster.

This list is the "record", and a setting in it is "ours". It has plain values under `settings`, the
former values under `replaced`, and under `secrets` the digests of the value that the user has
`given` and of the one that Ceph has `stored`. The state `released` drops a setting from the record
and leaves its value. `MARKER` is a password that must not leak.
"""

import errno
import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import owned
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_config

MARKER = "hunter2-4711"


class Store:
    """A configuration database and a key-value store.

    `told` logs the writes in order: "set NAME", "rm NAME", or "record" for a write of the record.
    """

    def __init__(self, ceph, values=None, record=None) -> None:
        self.ceph = ceph
        self.values = dict(values or {})
        self.record = record
        self.told: list[str] = []
        ceph.answers |= {
            "config dump": lambda: [
                {"section": section, "mask": "", "name": name, "value": value}
                for (section, name), value in self.values.items()
            ],
            "config set": self.set,
            "config rm": self.remove,
            "config help": {"default": ""},
            "config-key get": self.get,
            "config-key set": self.put,
        }

    def set(self, who, name, value):
        self.told.append(f"set {name}")
        self.values[who, name] = "4294967296" if value == "4Gi" else value

    def remove(self, who, name):
        self.told.append(f"rm {name}")
        self.values.pop((who, name), None)

    def get(self, key):
        if self.record is None:
            raise CephError(errno.ENOENT, "no such key")
        return json.loads(json.dumps(self.record))

    def put(self, key, inbuf):
        assert key == "ceph-orchestrator/config"
        self.told.append("record")
        self.record = json.loads(inbuf)


def osd_setting(name, value, **more):
    """Return one of the module's `settings`, in the section `osd`."""
    return {"section": "osd", "name": name, "value": value, **more}


def test_a_setting_is_recorded_before_it_is_made(run_module, ceph) -> None:
    store = Store(ceph)
    result = run_module(
        ceph_config, record=True, settings=[osd_setting("osd_memory_target", "4Gi")]
    )
    assert result["changed"]
    assert store.told == ["record", "set osd_memory_target"]
    assert store.record["settings"] == {"osd": {"osd_memory_target": "4Gi"}}


def test_an_equal_setting_of_others_does_not_become_ours(run_module, ceph) -> None:
    store = Store(ceph, {("osd", "x"): "1"})
    assert (
        run_module(ceph_config, record=True, settings=[osd_setting("x", "1")])["changed"] is False
    )
    assert (store.told, store.record) == ([], None)


def test_a_default_of_a_new_cluster_is_not_ours(run_module, ceph) -> None:
    store = Store(ceph)
    run_module(ceph_config, record=True, settings=[osd_setting("x", "1", owned=False)])
    assert (store.told, store.record) == (["set x"], None)


def test_a_setting_is_removed_before_its_record(run_module, ceph) -> None:
    record = {"settings": {"osd": {"x": "1", "y": "2"}}, "secrets": {}, "mutes": ["OSD_DOWN"]}
    store = Store(ceph, {("osd", "x"): "1"}, record)
    gone = {"section": "osd", "name": "x", "state": "absent"}
    assert run_module(ceph_config, record=True, settings=[gone])["removed"]
    assert store.told == ["rm x", "record"]
    assert store.record == {**record, "settings": {"osd": {"y": "2"}}}


def test_the_former_value_is_recorded_until_it_is_restored(run_module, ceph) -> None:
    store = Store(ceph, {("osd", "x"): "8443"})
    for value in ("7000", "7001"):
        run_module(ceph_config, record=True, settings=[osd_setting("x", value)])
        assert store.record["settings"] == {"osd": {"x": value}}
        assert store.record["replaced"] == {"osd": {"x": "8443"}}
    run_module(ceph_config, record=True, settings=[osd_setting("x", "8443", owned=False)])
    assert store.values == {("osd", "x"): "8443"}
    assert store.record == {"mutes": [], "secrets": {}, "settings": {}}


def test_a_former_secret_is_not_recorded(run_module, ceph) -> None:
    store = Store(ceph, {("osd", "x_password"): MARKER})
    run_module(ceph_config, record=True, settings=[osd_setting("x_password", "new")])
    assert MARKER not in json.dumps(store.record)


def test_a_released_setting_stays(run_module, ceph) -> None:
    store = Store(ceph, {("osd", "x"): "9"}, {"settings": {"osd": {"x": "1"}}})
    released = {"section": "osd", "name": "x", "state": "released"}
    assert run_module(ceph_config, record=True, settings=[released])["changed"]
    assert store.values == {("osd", "x"): "9"}
    assert store.record["settings"] == {}


def test_a_secret_is_only_in_the_cluster(run_module, ceph) -> None:
    store = Store(ceph)
    result = run_module(ceph_config, record=True, settings=[osd_setting("x", MARKER, secret=True)])
    assert store.values == {("osd", "x"): MARKER}
    assert MARKER not in json.dumps([result, store.record])
    digest = owned.digest(MARKER)
    assert store.record["secrets"] == {"osd": {"x": {"given": digest, "stored": digest}}}


SECRET = {"given": owned.digest(MARKER), "stored": owned.digest(MARKER)}
RECORD_WITH_DIGESTS = {"secrets": {"osd": {"x": SECRET}}}
SMTP = "mgr/alerts/smtp_password"


@pytest.mark.parametrize("check", [False, True])
@pytest.mark.parametrize(
    "case",
    [
        ("x", RECORD_WITH_DIGESTS, {"state": "absent"}),
        ("x", RECORD_WITH_DIGESTS, {"value": "plain"}),
        (SMTP, None, {"state": "absent"}),
        (SMTP, {"settings": {"osd": {SMTP: MARKER}}}, {"state": "absent"}),
        (SMTP, None, {"value": "another"}),
    ],
    ids=["goes", "becomes plain", "by its name", "was plain", "was of others"],
)
def test_a_former_secret_is_not_shown(run_module, ceph, check, case) -> None:
    name, record, setting_fields = case
    store = Store(ceph, {("osd", name): MARKER}, record)
    setting = {"section": "osd", "name": name, **setting_fields}
    result = run_module(ceph_config, record=True, settings=[setting], check=check)
    assert result["changed"]
    assert MARKER not in json.dumps(result)
    assert result["diff"]["before"] == {f"osd {name}": "(secret)"}
    assert "sha256" not in json.dumps(result)
    assert check or store.values.get(("osd", name)) == setting_fields.get("value")


def test_the_record_has_the_digest_of_the_stored_secret(run_module, ceph) -> None:
    store = Store(ceph)
    run_module(ceph_config, record=True, settings=[osd_setting("x", "4Gi", secret=True)])
    digests = {"given": owned.digest("4Gi"), "stored": owned.digest("4294967296")}
    assert store.record["secrets"] == {"osd": {"x": digests}}
    writes_before = len(store.told)
    assert run_module(ceph_config, record=True, settings=[osd_setting("x", "4Gi", secret=True)])
    assert [write for write in store.told[writes_before:] if write != "record"] == []


def test_a_refused_secret_is_not_in_the_message(run_module, ceph) -> None:
    Store(ceph)
    ceph.answers["config set"] = CephError(errno.EINVAL, f"cannot parse '{MARKER}'")
    result = run_module(ceph_config, record=True, settings=[osd_setting("x", MARKER, secret=True)])
    assert result["msg"] == "x of osd: cannot parse '********'"


def reject_setting_x(store, number=errno.EINVAL, text="unrecognized config option 'x'"):
    """Make the fake cluster accept every setting except x."""

    def set_all_but_x(who, name, value):
        if name == "x":
            raise CephError(number, text)
        store.set(who, name, value)

    store.ceph.answers["config set"] = set_all_but_x
    return store


def test_a_refused_setting_does_not_stop_the_others(run_module, ceph) -> None:
    store = reject_setting_x(Store(ceph))
    result = run_module(
        ceph_config, record=True, settings=[osd_setting("x", "1"), osd_setting("y", "2")]
    )
    assert result["msg"] == "x of osd: unrecognized config option 'x'"
    assert store.values == {("osd", "y"): "2"}


@pytest.mark.parametrize("secret", [False, True])
def test_a_refused_setting_is_not_ours(run_module, ceph, secret) -> None:
    store = reject_setting_x(Store(ceph))
    refused = osd_setting("x", "1", secret=secret)
    run_module(ceph_config, record=True, settings=[refused, osd_setting("y", "2")])
    assert store.told == ["record", "set y", "record"]
    assert store.record == {"mutes": [], "secrets": {}, "settings": {"osd": {"y": "2"}}}


@pytest.mark.parametrize("secret", [False, True])
def test_after_a_refusal_a_value_of_others_is_still_theirs(run_module, ceph, secret) -> None:
    store = reject_setting_x(Store(ceph, {("osd", "x"): "7"}))
    run_module(ceph_config, record=True, settings=[osd_setting("x", "1", secret=secret)])
    assert store.record == {"mutes": [], "secrets": {}, "settings": {}}


@pytest.mark.parametrize("kind", ["settings", "secrets"])
def test_after_a_refusal_our_former_value_is_still_ours(run_module, ceph, kind) -> None:
    digest = owned.digest("7")
    recorded_value = "7" if kind == "settings" else {"given": digest, "stored": digest}
    record = {"mutes": [], "secrets": {}, "settings": {}, kind: {"osd": {"x": recorded_value}}}
    store = reject_setting_x(Store(ceph, {("osd", "x"): "7"}, record))
    refused = osd_setting("x", "1", secret=kind == "secrets")
    run_module(ceph_config, record=True, settings=[refused])
    assert store.record == record


def test_a_refusal_also_removes_the_record_of_an_interrupted_run(run_module, ceph) -> None:
    store = reject_setting_x(Store(ceph, {}, {"settings": {"osd": {"x": "1"}}}))
    run_module(ceph_config, record=True, settings=[osd_setting("x", "1")])
    assert store.record["settings"] == {}


def test_a_setting_that_may_have_been_made_stays_recorded(run_module, ceph) -> None:
    store = reject_setting_x(Store(ceph), errno.ETIMEDOUT, "the cluster did not answer in time")
    run_module(ceph_config, record=True, settings=[osd_setting("x", "1")])
    assert store.record["settings"] == {"osd": {"x": "1"}}


def test_an_unknown_option_of_a_mgr_module_is_forced(run_module, ceph) -> None:
    store = Store(ceph)
    name = "mgr/dashboard/ssl"

    def refuse(who, name, value, *, force=False):
        if not force:
            raise CephError(errno.EINVAL, f"unrecognized config option '{name}'")
        store.set(who, name, value)

    ceph.answers["config set"] = refuse
    run_module(ceph_config, settings=[{"section": "mgr", "name": name, "value": True}])
    assert store.values == {("mgr", name): "true"}


def test_check_mode_writes_no_record(run_module, ceph) -> None:
    store = Store(ceph, {}, {"settings": {"osd": {"y": "1"}}})
    released = {"section": "osd", "name": "y", "state": "released"}
    assert run_module(
        ceph_config, check=True, record=True, settings=[osd_setting("x", "1"), released]
    )["changed"]
    assert store.told == []


@pytest.mark.parametrize("damaged", ["text", [], {"settings": [1], "mutes": 3, "secrets": "x"}])
def test_a_damaged_record_counts_as_empty(damaged) -> None:
    assert owned.OwnedConfig(damaged).document() == {"mutes": [], "secrets": {}, "settings": {}}
