"""Decides which hosts may run a type of daemon, and which host gets the next daemon.

If the inventory has a group `mons`, `mgrs` or `osds`, only its members are candidates
for that type. Otherwise all hosts are. `spec.placement` may exclude some candidates.

The remaining hosts are ranked by these rules, in order:
1. In a stretch cluster: the site with the fewest daemons of this type.
2. The host with the fewest daemons of this type.
3. The best score from `spec.placement` (see host_rules.py).
4. For a mgr: a mon host.
5. The order in the inventory. So the same input always gives the same result.
"""

from collections.abc import Callable, Collection, Sequence

from orchestrator.model import names
from orchestrator.model.daemons.inventory_groups import GROUPS
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.planning.placement.host_rules import Rules

LONGEST_ID = 2


def eligible_hosts(facts: Facts, kind: DaemonType) -> tuple[Host, ...]:
    """Return the candidate hosts for this type of daemon, including unreachable hosts."""
    group = GROUPS[kind]
    members = tuple(host for host in facts.hosts.values() if group in host.groups)
    return members or tuple(facts.hosts.values())


def choose(
    count: int,
    candidates: Sequence[Host],
    *,
    load: Callable[[Host], int],
    per_host: int | None,
    rules: Rules | None = None,
) -> tuple[Host, ...]:
    """Choose a reachable host for each new daemon.

    Return fewer hosts if too few are suitable. The function `load` returns the number of
    daemons that a host already has. `per_host` is the maximum number of daemons on one
    host, or None for no limit.
    """
    chosen_hosts: list[Host] = []
    usable = [host for host in candidates if host.reachable]
    while len(chosen_hosts) < count:
        free = [
            host
            for host in usable
            if per_host is None or _daemon_count(host, chosen_hosts, load) < per_host
        ]
        if rules:
            free = [host for host in free if not rules.refusal_reason(host, chosen_hosts)]
        if not free:
            break
        chosen_hosts.append(_best_host(free, chosen_hosts, load, rules))
    return tuple(chosen_hosts)


def _best_host(
    candidates: Sequence[Host],
    chosen_hosts: Sequence[Host],
    load: Callable[[Host], int],
    rules: Rules | None,
) -> Host:
    if rules is None:
        return min(candidates, key=lambda host: _daemon_count(host, chosen_hosts, load))
    scores = dict(
        zip((host.name for host in candidates), rules.scores(candidates, chosen_hosts), strict=True)
    )
    return min(
        candidates,
        key=lambda host: (
            rules.daemons_in_site(host, chosen_hosts),
            _daemon_count(host, chosen_hosts, load),
            -scores[host.name],
            rules.is_unusual(host),  # true for a mgr on a host outside the mon group
        ),
    )


def _daemon_count(host: Host, chosen_hosts: Sequence[Host], load: Callable[[Host], int]) -> int:
    return load(host) + sum(1 for chosen in chosen_hosts if chosen.name == host.name)


def next_daemon_ids(count: int, used_ids: Collection[str]) -> tuple[str, ...]:
    """Return the ids for new daemons, in alphabetical order after the highest used id.

    For example, if `a` and `c` are used, the next id is `d`. Gaps are not filled, so that
    an old id is not reused.
    """
    highest = max(
        (names.letter_index(name) for name in used_ids if _is_letter_id(name)), default=-1
    )
    return tuple(names.daemon_letter(highest + 1 + step) for step in range(count))


def _is_letter_id(name: str) -> bool:
    """Return whether `name` is a daemon id of one or two lowercase letters, such as `a` or `ab`.

    A longer id, such as `store`, is the name of a host.
    """
    return len(name) <= LONGEST_ID and name.isascii() and name.isalpha() and name.islower()
