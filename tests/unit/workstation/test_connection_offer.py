"""What the users of `orchestrator connect` may reach."""

from dataclasses import replace

import pytest

from orchestrator.model.facts import AuthEntity, Pool
from orchestrator.workstation.connection import offer
from tests.fakes import facts

POOL_A = Pool(id=0, name="a", rule="a")
POOL_B = Pool(id=1, name="b", rule="b")
FIRST_OFFER = offer.Offer(name="k", pools=(POOL_A,), filesystems=("files",))


def cluster_with_users(connection_offer):
    """Return Ceph's state after the users of this offer were created."""
    users = []
    for role, grants in connection_offer.grants.items():
        user_caps = {service: ", ".join(caps) for service, caps in grants.items() if caps}
        users.append(AuthEntity(entity=connection_offer.entity(role), caps=user_caps))
    return facts.ceph_state(auth=tuple(users))


@pytest.mark.parametrize("role", offer.CSI_USERS)
def test_each_grant_on_data_names_its_pool_or_filesystem(role):
    grants = FIRST_OFFER.grants[role]
    on_data = [grant for service in ("osd", "mds", "mgr") for grant in grants.get(service, ())]

    assert {grant.rpartition("=")[2] for grant in on_data} == {"a" if "rbd" in role else "files"}


@pytest.mark.parametrize(
    ("changes", "loses"),
    [
        ({}, False),
        ({"pools": (POOL_A, POOL_B)}, False),
        ({"pools": (POOL_B,)}, True),
        ({"filesystems": ()}, True),
        ({"name": "another", "pools": ()}, False),
    ],
)
def test_a_second_call_notices_what_it_would_take_away(changes, loses):
    assert (
        bool(offer.lost_access(replace(FIRST_OFFER, **changes), cluster_with_users(FIRST_OFFER)))
        == loses
    )
