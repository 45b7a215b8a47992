"""Makes the mon with the lowest rank start last, so that a new cluster elects a leader quickly.

Mons begin an election as soon as most of them have found each other, and the mon with the lowest
rank wins. If this mon starts during the election, the others wait 5 seconds for its answer, and
then a second election takes another 5 seconds. If this mon starts when all others are ready, they
elect it at once.
"""

from __future__ import annotations

SECONDS = 10
"""The mon waits at most this long for the others.

If it did not wait, a new cluster would need two elections, which take just as long.
"""

LOWEST_LAST = r"""set -eu
monmaptool --print "$2" | grep -q "^0: .* mon\.$1\$" || exit 0
monmaptool --print "$2" | sed -nE 's/^[1-9][0-9]*: \[v2:\[?([^],]*)\]?:([0-9]+)\/.*/\1 \2/p' |
  timeout "$3" bash -c 'while read -r host port; do
    until (: < "/dev/tcp/$host/$port") 2> /dev/null; do sleep 0.1; done
  done' || :
"""
"""Wait until all other mons listen, if the mon `$1` has the lowest rank in the map `$2`.

The wait ends after `$3` seconds and never fails, because a mon must also start when it is alone.
"""


def words(mon: str, monmap: str) -> list[str]:
    """Give the command that a new mon runs before its first start.

    If `mon` has the lowest rank in the file `monmap`, the command waits up to 10 seconds for the
    other mons. A new cluster then elects its leader faster. For any other mon, the command ends at
    once.
    """
    return ["bash", "-c", LOWEST_LAST, "lowest-last", mon, monmap, str(SECONDS)]
