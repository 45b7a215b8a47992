import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.sites import zone_stores

MASTER = "east is the master of the zones west"


@pytest.mark.parametrize(
    ("names", "refused"),
    [("a", []), ("ab", [f"object store a: {MASTER}", f"object store b: {MASTER}"])],
)
def test_a_zone_that_is_needed_keeps_one_of_its_two_stores(monkeypatch, names, refused):
    """The master zone has the stores a and b. Removing one is allowed, and both is refused."""

    def refuse(*_arguments, buckets):
        raise HostError(MASTER)

    monkeypatch.setattr(zone_stores.removal, "read_pools", lambda _: {".rgw.root": {"id": 1}})
    monkeypatch.setattr(zone_stores.removal, "refuse_if_needed", refuse)
    monkeypatch.setattr(zone_stores.SiteEntries, "stores_of", lambda _self, _zone: ["a", "b"])
    site = {"realm": "world", "zonegroup": "europe", "zone": "east"}
    parameters = {
        "stores": [],
        "forgotten": [],
        "removed": [{"name": name, **site} for name in names],
    }
    assert (
        list(map(str, zone_stores.save_links_and_check_removals(None, parameters, check=True)))
        == refused
    )
