"""Test the parts of the multisite code that need no cluster."""

import json
from urllib.error import HTTPError
from urllib.request import ProxyHandler, build_opener

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.rgw import object_users
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.sites import (
    pulling,
    user_commands,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.sites.admin import Admin
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.sites.periods import Period


def zone_group(master, *others):
    """Return a zone group with this master zone and these other zones."""
    zones = [{"id": f"id-{name}", "name": name} for name in (master, *others)]
    return {"master_zone": f"id-{master}", "zones": zones}


@pytest.mark.parametrize(
    ("zone", "followers"),
    [("paris", ["berlin", "tokyo", "seoul"]), ("berlin", []), ("tokyo", ["seoul"]), ("rome", [])],
)
def test_the_master_of_a_realm_or_of_a_zone_group_has_followers(zone, followers):
    groups = [zone_group("paris", "berlin"), zone_group("tokyo", "seoul")]
    period = Period({"master_zone": "id-paris", "period_map": {"zonegroups": groups}})
    assert period.followers(zone) == followers


def test_a_document_reaches_the_program_without_being_an_argument(monkeypatch):
    def run(argv, _seconds):
        (path,) = (
            argument.partition("=")[2] for argument in argv if argument.startswith("--infile=")
        )
        with open(path) as file:  # noqa: PTH123
            calls.append((" ".join(argv), json.load(file)))

    calls = []
    monkeypatch.setattr(program, "run", run)
    admin = Admin("world", "europe", "paris")
    admin.change("zone", "set", document={"secret_key": "hush"})
    ((arguments, document),) = calls
    assert ("hush" in arguments, document) == (False, {"secret_key": "hush"})
    assert admin.log == ["paris: zone set"]


def test_a_pulled_document_is_served_only_once():
    opener = build_opener(ProxyHandler({}))
    with pulling._served_once({"/admin/realm": b"{}"}) as url:
        with opener.open(f"{url}/admin/realm?name=world") as answer:
            assert answer.read() == b"{}"
        with pytest.raises(HTTPError, match="410") as refused:
            opener.open(f"{url}/admin/realm")
        refused.value.close()


def test_each_command_for_a_new_user_becomes_a_request_to_the_master_zone():
    user = {"name": "otto", "display_name": "A=B", "max_buckets": 5, "operations": "read"}
    user |= {"caps": {"usage": "read"}, "max_size": -1, "max_objects": 7}
    quota = {"quota": "", "uid": "otto", "quota-type": "user"}
    assert [user_commands.as_request(command) for command in object_users.commands(user, None)] == [
        (
            "PUT",
            "user",
            {"uid": "otto", "display-name": "A=B", "max-buckets": "5", "op-mask": "read"},
        ),
        ("PUT", "user", {"caps": "", "uid": "otto", "user-caps": "usage=read"}),
        ("PUT", "user", {**quota, "max-size": "-1", "max-objects": "7"}),
        ("PUT", "user", {**quota, "enabled": "true"}),
    ]
