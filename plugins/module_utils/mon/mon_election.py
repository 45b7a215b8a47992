"""Starts the mon with rank 0 last, so that a new cluster elects a leader quickly.

The mons begin an election as soon as a majority is connected. Suppose that the rank 0 mon starts
during this election. The other mons wait 5 seconds for its answer, and a second election takes
5 more seconds.

If the rank 0 mon starts last, it is elected immediately, because the lowest rank always wins.
"""

from __future__ import annotations

SECONDS = 10
"""How many seconds the mon with rank 0 waits at most for the other mons to start.

The wait can save two elections of 5 seconds each. So a longer wait would gain nothing.
"""

LOWEST_LAST = r"""set -eu
monmaptool --print "$2" | grep -q "^0: .* mon\.$1\$" || exit 0
monmaptool --print "$2" | sed -nE 's/^[1-9][0-9]*: \[v2:\[?([^],]*)\]?:([0-9]+)\/.*/\1 \2/p' |
  timeout "$3" bash -c 'while read -r host port; do
    until (: < "/dev/tcp/$host/$port") 2> /dev/null; do sleep 0.1; done
  done' || :
"""
"""A shell script that makes the mon with rank 0 wait until all other mons listen.

`$1` is the mon's name, `$2` is the monmap file, and `$3` is the timeout in seconds. The
script never fails, because a mon must also start when it is alone.
"""


def wait_command(mon: str, monmap_path: str) -> list[str]:
    """Return the command that a new mon runs before its first start.

    For the mon with rank 0, the command waits up to 10 seconds until the other mons listen. This
    speeds up the first election of a new cluster. For all other mons, the command ends at once.
    """
    return ["bash", "-c", LOWEST_LAST, "lowest-last", mon, monmap_path, str(SECONDS)]
