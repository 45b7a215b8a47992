"""What the users of `orchestrator connect` may reach."""

from dataclasses import replace

import pytest

from orchestrator.model.facts import AuthEntity, Pool
from orchestrator.workstation.connection import offer
from tests.fakes import facts

IMAGES, OTHER = (Pool(id=number, name=name, rule=name) for number, name in enumerate(("a", "b")))
GIVEN = offer.Offer(name="k", pools=(IMAGES,), filesystems=("files",))


def cluster_with_users(given):
    users = (
        AuthEntity(
            entity=given.entity(role),
            caps={service: ", ".join(caps) for service, caps in grants.items() if caps},
        )
        for role, grants in given.grants.items()
    )
    return facts.ceph_state(auth=tuple(users))


@pytest.mark.parametrize("role", offer.CSI_USERS)
def test_each_grant_on_data_names_its_pool_or_filesystem(role):
    grants = GIVEN.grants[role]
    on_data = [grant for service in ("osd", "mds", "mgr") for grant in grants.get(service, ())]

    assert {grant.rpartition("=")[2] for grant in on_data} == {"a" if "rbd" in role else "files"}


@pytest.mark.parametrize(
    ("changes", "loses"),
    [
        ({}, False),
        ({"pools": (IMAGES, OTHER)}, False),
        ({"pools": (OTHER,)}, True),
        ({"filesystems": ()}, True),
        ({"name": "another", "pools": ()}, False),
    ],
)
def test_a_second_call_notices_what_it_would_take_away(changes, loses):
    assert bool(offer.lost_access(replace(GIVEN, **changes), cluster_with_users(GIVEN))) == loses
