"""The resources of daemons are merged as in Rook, with the defaults of Kubernetes.

Memory is in bytes and CPU in millicores; 0 means that the value is not set.
"""

import pytest

from orchestrator.model.daemons.resources import UNLIMITED, DaemonResources
from orchestrator.model.facts import DaemonType
from orchestrator.model.spec import Node
from orchestrator.planning.options import resources
from tests.fakes import facts

GIB = 1024**3


def spec_with_resources(**given):
    """Return a CephCluster spec with these entries in `resources`."""
    return facts.make_spec(resources=given)


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        ({"limits": {"memory": "2Gi", "cpu": "500m"}}, (2 * GIB, 2 * GIB, 500)),
        ({"limits": {"memory": "2Gi"}, "requests": {"memory": "1Gi"}}, (2 * GIB, GIB, 0)),
        ({"requests": {"memory": "1Gi", "cpu": 4}}, (0, GIB, 0)),
        ({"limits": {"cpu": 2}}, (0, 0, 2000)),
    ],
)
def test_the_memory_request_equals_the_limit_unless_it_is_given(given, expected):
    mon_resources = resources.for_daemon_type(spec_with_resources(mon=given), DaemonType.MON)

    assert (
        mon_resources.memory_limit,
        mon_resources.memory_request,
        mon_resources.cpu_limit,
    ) == expected


def test_without_resources_nothing_is_limited():
    assert resources.for_daemon_type(spec_with_resources(), DaemonType.MON) == UNLIMITED
    assert resources.config_hash_fields(UNLIMITED) == {}
    assert resources.environment(UNLIMITED) == {}


def test_an_osd_gets_the_resources_of_its_class_or_else_the_common_ones():
    given = spec_with_resources(
        osd={"limits": {"memory": "4Gi"}}, **{"osd-ssd": {"limits": {"cpu": 2}}}
    )

    assert resources.for_osd(given, None, "hdd").memory_limit == 4 * GIB
    assert resources.for_osd(given, None, "").memory_limit == 4 * GIB
    assert resources.for_osd(given, None, "ssd") == DaemonResources(cpu_limit=2000)
    assert resources.osd_classes(given) == ("ssd",)


def test_a_nodes_own_resources_win_and_the_common_ones_complete_them():
    node = Node.model_validate({"name": "a", "resources": {"limits": {"memory": "8Gi"}}})
    given = spec_with_resources(
        osd={"limits": {"memory": "4Gi", "cpu": 2}, "requests": {"memory": "3Gi"}}
    )

    osd_resources = resources.for_osd(given, node, "")

    assert osd_resources == DaemonResources(
        memory_limit=8 * GIB, memory_request=3 * GIB, cpu_limit=2000
    )


def test_an_osd_learns_its_memory_from_the_same_variables_as_in_rook():
    environment = resources.environment(
        DaemonResources(memory_limit=4 * GIB, memory_request=3 * GIB)
    )

    assert environment == {"POD_MEMORY_LIMIT": "4294967296", "POD_MEMORY_REQUEST": "3221225472"}


def test_a_limit_below_rooks_minimum_is_reported():
    given = spec_with_resources(
        osd={"limits": {"memory": "1536Mi"}},
        mon={"limits": {"memory": "1Gi"}},
        mgr={"requests": {"memory": "1Mi"}},
        **{"osd-ssd": {"limits": {"memory": "1200Mi"}}},
    )

    assert [reason.message for reason in resources.notices(given)] == [
        (
            "spec.resources.osd allows 1536 MiB of memory, and one needs 2048 MiB; "
            "raise limits.memory"
        ),
        (
            "spec.resources.osd-ssd allows 1200 MiB of memory, and one needs 2048 MiB; "
            "raise limits.memory"
        ),
    ]
