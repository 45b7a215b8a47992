"""Makes the mon with the lowest rank start last, so that a new cluster elects a leader quickly.

Mons begin an election as soon as a majority is connected, and the mon with the lowest rank wins. If
this mon starts during the election, the other mons wait 5 seconds for its answer. A second election
then takes another 5 seconds. If this mon starts last, it is elected immediately.
"""

from __future__ import annotations

SECONDS = 10
"""The longest time that the lowest-ranked mon waits for the other mons.

It equals the duration of the two elections that the wait avoids.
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

    If the mon has the lowest rank in the monmap, the command waits up to 10 seconds for the other
    mons. A new cluster then elects its leader faster. For any other mon, it does not wait.
    """
    return ["bash", "-c", LOWEST_LAST, "lowest-last", mon, monmap_path, str(SECONDS)]
