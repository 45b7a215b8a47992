"""Test the files that are rendered from a role's description of a daemon.

`record` is the hash of the daemon's configuration. `process` is the hash of the settings that need
a restart, and `restart_on` is any text whose change forces one.
"""

import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    ManagedFile,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import (
    daemon_description,
)

from tests.fakes.descriptions import make_description

ENTRY = make_description("osd", "4", record="r")


def test_names_match_cephs_packages() -> None:
    daemon = daemon_description.parse(ENTRY)
    assert (daemon.unit, daemon.target, daemon.name) == (
        "ceph-osd@4.service",
        "ceph-osd.target",
        "osd.4",
    )
    assert daemon.program == "ceph-osd"
    assert daemon.state_file_path == "/var/lib/ceph-orchestrator/osd.4.json"


def test_a_simple_drop_in_keeps_the_packages_commands() -> None:
    assert "Exec" not in daemon_description.parse(ENTRY).drop_in().content


def test_commands_before_a_start_replace_the_packages_check() -> None:
    step = {"argv": ["/bin/find", '--name=a b%c$d"e'], "creates": "/x", "staging": ""}
    text = daemon_description.parse({**ENTRY, "before_start": [step]}).drop_in().content
    assert text.endswith('ExecStartPre=\nExecStartPre="/bin/find" "--name=a b%%c$$d\\"e"\n')


def test_commands_before_a_start_have_time_and_need_no_restart() -> None:
    step = {"argv": ["/bin/find"], "creates": "/x", "staging": ""}
    daemon = daemon_description.parse({**ENTRY, "before_start": [step]})
    assert "[Service]\nTimeoutStartSec=10000\n" in daemon.drop_in().content
    assert daemon.restart_hash == daemon_description.parse(ENTRY).restart_hash


def test_environment_is_quoted_as_a_value() -> None:
    text = daemon_description.parse({**ENTRY, "environment": {"A": "1 $x"}}).drop_in().content
    assert 'Environment="A=1 $x"\n' in text


@pytest.mark.parametrize(
    ("resources", "expected"),
    [
        ({"memory_limit": 4294967296, "cpu_limit": 1500}, "MemoryMax=4294967296\nCPUQuota=150%\n"),
        ({"memory_limit": 0, "cpu_limit": 1}, "CPUQuota=1%\n"),
        ({"memory_limit": 0, "cpu_limit": 0}, ""),
        ({}, ""),
    ],
)
def test_resource_limits_need_no_restart(resources: dict[str, int], expected: str) -> None:
    daemon = daemon_description.parse({**ENTRY, "resources": resources})
    assert daemon.drop_in().content.endswith(f"[Service]\n{expected}")
    assert daemon.restart_hash == daemon_description.parse(ENTRY).restart_hash


def test_only_environment_and_restart_on_need_a_restart() -> None:
    plain, other = (
        daemon_description.parse(ENTRY),
        daemon_description.parse({**ENTRY, "environment": {"A": "1"}}),
    )
    with_restart_on = daemon_description.parse({**ENTRY, "restart_on": "root=default host=a"})
    assert len({plain.restart_hash, other.restart_hash, with_restart_on.restart_hash}) == 3
    step = {"argv": ["x"], "creates": "/x", "staging": ""}
    assert plain.restart_hash != other.restart_hash
    assert (
        plain.restart_hash
        == daemon_description.parse({**ENTRY, "before_start": [step], "record": "s"}).restart_hash
    )


def test_the_record_has_a_hash_of_each_file() -> None:
    shared = ManagedFile("/usr/local/libexec/x", "text")
    daemon = daemon_description.parse(ENTRY, [shared])
    record = json.loads(daemon.state_file().content)
    assert record["record"] == "r"
    assert record["files"] == {
        shared.path: shared.sha256,
        daemon.drop_in().path: daemon.drop_in().sha256,
    }


def test_the_order_of_a_mapping_changes_nothing() -> None:
    first = daemon_description.parse({**ENTRY, "environment": {"A": "1", "B": "2"}})
    second = daemon_description.parse({**ENTRY, "environment": {"B": "2", "A": "1"}})
    assert (first.restart_hash, first.drop_in()) == (second.restart_hash, second.drop_in())
