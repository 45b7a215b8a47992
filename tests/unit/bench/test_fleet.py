"""The measurement of CPU time must include every process."""

import subprocess
import sys

from bench import fleet
from tests.e2e.site import ROOT

# The measurement runs in its own process, because it adopts and reaps child processes.
MEASURE = """
import subprocess, sys
from bench import fleet
ORPHAN = '''
import os, sys, time
if os.fork() == 0:
    while time.process_time() < 0.3: pass
    print(flush=True)
    sys.stdin.read()
'''
with fleet.adopting_orphans():
    before = fleet.children_seconds()
    parent = subprocess.Popen([sys.executable, "-c", ORPHAN], stdin=-1, stdout=-1)
    parent.wait()
    parent.stdout.readline()
    print(fleet.children_seconds() - before)
"""


def test_a_process_that_outlives_its_parent_and_still_runs_is_counted():
    printed = subprocess.check_output([sys.executable, "-c", MEASURE], cwd=ROOT, text=True)
    assert float(printed) >= 0.3


def test_the_first_plan_counts_for_new_connections_and_the_median_of_the_others_for_a_look():
    """The lists are CPU seconds of four plans, first with few hosts and then with 16 more.

    Connecting costs (11 - 3) / 16 per host. Gathering facts costs (6 - 2) / 16, from the medians of
    the later plans.
    """
    per_host = fleet.for_each_host([3.0, 2.0, 9.0, 1.0], [11.0, 6.0, 5.0, 30.0], 16)
    assert per_host == {"host_connect_cpu_seconds": 0.5, "host_cpu_seconds": 0.25}
