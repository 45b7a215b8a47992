"""`python -m tests.tiers TIER`: fast, first, more, `long [PART…]`, or `parts` for their table.

A tier is a set of test jobs. A part is a named group of long tests, and is due if it has not passed
since the last change that touches it. A lab is a set of test hosts or nodes.
"""

import os
import shutil
import signal
import sys

from tests.tiers import long, parts, summary, table
from tests.tiers.jobs import Job, Jobs, minutes, say
from tests.tiers.touches import ROOT

TIERS = {"fast": table.fast, "first": table.first, "more": table.more}
INTERRUPTED = 130


def main(tier: str, *words: str) -> int:
    if unknown := [word for word in words if not parts.named(word)]:
        sys.exit(f"there is no part {unknown[0]}; the parts are: {' '.join(sorted(parts.PARTS))}")
    if tier == "parts":
        say("\n".join(long.table_lines()))
        return 0
    if tier != "long":
        return run(tier, TIERS[tier]())
    chosen = [name for word in words for name in parts.named(word)] or long.due()
    say(f"parts to run: {' '.join(chosen) or 'none, all have passed; PART=all runs them again'}")
    oldest = [] if words or not chosen else [table.make("test-oldest", table.VENV, "kubernetes")]
    return run(tier, [*long.jobs(chosen), *oldest])


def run(tier: str, jobs: list[Job]) -> int:
    folder = ROOT / ".cache" / "tests" / tier
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    say(f"each job writes its log into {folder.relative_to(ROOT)}/")
    labs = int(os.environ.get("LABS") or 2)
    # A lab often waits, so the processors have room for one job more.
    runner = Jobs(folder, at_once=max(os.cpu_count() or 1, labs) + 1, labs=labs)
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, runner.interrupt)
    ended = runner.run(jobs)
    if runner.is_interrupted:
        say("stopped; " + ("`make test-long` goes on here" if tier == "long" else "no result"))
        return INTERRUPTED
    say(f"\nSummary after {minutes(runner.seconds)}; the logs are in {folder.relative_to(ROOT)}/")
    say("\n".join(summary.lines(ended, summary.records(folder))))
    return int(any(job.code != 0 for job in ended))


sys.exit(main(*sys.argv[1:]))
