"""Test where the lock for a step is stored, and when it is taken and released.

`HOSTS` is the facts of a healthy cluster on store-a to store-c, and of an empty store-d. `last`
marks the last playbook of a plan, and `kept` means that we already hold the lock.
"""

from orchestrator.ansible import locking
from orchestrator.ansible.arguments.variables import Variables
from orchestrator.model.facts import Lock
from orchestrator.model.owner import Owner
from tests.fakes import facts

HOSTS = facts.with_changes(facts.healthy_cluster(), facts.host("store-d"))
US = Owner(name="root@here", id="ours", seconds=60.0)


def run_variables(playbook, *targets, **extra):
    """Return the variables of a playbook run. store-a runs Ceph's commands."""
    return Variables(
        playbook=playbook,
        targets=targets,
        hosts={name: {} for name in targets},
        extra={"ceph_admin_host": "store-a", **extra},
    )


def lock_of(playbook, *targets, seen=HOSTS, last=False):
    """Return the `lock_*` variables and all hosts of a playbook run, given the facts `seen`."""
    locked = locking.add_lock_variables(run_variables(playbook, *targets), seen, US, last=last)
    lock_variables = {
        name: value for name, value in locked.extra.items() if name.startswith("lock_")
    }
    return lock_variables, list(locked.hosts)


def test_with_a_quorum_the_lock_is_the_clusters_and_one_host_asks_for_it():
    lock_variables, hosts = lock_of("osd.yml", "store-b", "store-c")

    assert lock_variables == {
        "lock_hosts": ["store-a"],
        "lock_renewal_hosts": ["store-a"],
        "lock_release_hosts": [],
        "lock_owner": "root@here",
        "lock_id": "ours",
        "lock_seconds": 60.0,
        "lock_in_cluster": True,
    }
    assert hosts == ["store-b", "store-c", "store-a"]


def test_before_there_is_a_quorum_the_lock_is_on_each_host_that_is_worked_on():
    lock_variables, _ = lock_of(
        "mon.yml", "store-a", "store-b", seen=facts.empty_hosts("store-a", "store-b")
    )

    assert lock_variables["lock_hosts"] == ["store-a", "store-b"]
    assert lock_variables["lock_in_cluster"] is False


def test_a_creation_is_locked_on_the_hosts_of_its_mons():
    names = ("store-a", "store-b", "store-c")
    creation = run_variables("site.yml", *names, mon_targets=["store-a", "store-b"])

    assert locking.hosts_to_lock(creation, facts.empty_hosts(*names)) == ("store-a", "store-b")


def test_mons_are_locked_on_their_hosts_too_as_the_quorum_may_go_meanwhile():
    lock_variables, _ = lock_of("mon.yml", "store-b")

    assert (lock_variables["lock_hosts"], lock_variables["lock_in_cluster"]) == (
        ["store-a", "store-b"],
        True,
    )


def test_the_last_run_releases_the_lock_wherever_it_is_ours():
    with_locks = facts.with_changes(
        HOSTS,
        facts.host("store-c", lock=Lock(owner="root@here", id="ours", seconds_left=9.0)),
        facts.host("store-d", lock=Lock(owner="root@there", id="theirs", seconds_left=9.0)),
    )
    lock_variables, hosts = lock_of("osd.yml", "store-b", seen=with_locks, last=True)

    assert lock_variables["lock_release_hosts"] == ["store-a", "store-c"]
    assert hosts == ["store-b", "store-a", "store-c"]


def test_a_lock_that_is_kept_is_not_taken_again_and_yet_renewed_in_a_long_run():
    extra = locking.add_lock_variables(
        run_variables("osd.yml", "store-b"), HOSTS, US, last=False, kept=True
    ).extra

    assert (extra["lock_hosts"], extra["lock_renewal_hosts"]) == ([], ["store-a"])


def test_a_run_can_release_the_lock_on_all_its_hosts():
    locked = locking.add_lock_variables(run_variables("mon.yml", "store-b"), HOSTS, US, last=False)

    unlock = locking.unlock_variables(locked)

    assert unlock.playbook == "unlock.yml"
    assert unlock.extra["lock_release_hosts"] == ["store-a", "store-b"]
    assert (unlock.extra["lock_hosts"], unlock.extra["lock_renewal_hosts"]) == ([], [])


def test_the_end_releases_the_lock_wherever_it_was_taken():
    before = facts.empty_hosts("store-a", "store-b")
    first = locking.add_lock_variables(run_variables("mon.yml", "store-b"), before, US, last=False)
    then = locking.add_lock_variables(run_variables("osd.yml", "store-c"), HOSTS, US, last=False)

    unlock = locking.unlock_variables(
        locking.merge_locked_hosts(then, locking.merge_locked_hosts(first, None))
    )

    assert set(unlock.extra["lock_release_hosts"]) == {"store-a", "store-b"}
    assert unlock.extra["lock_in_cluster"] is True
    assert {"store-a", "store-b"} <= set(unlock.hosts)
