"""The measure of processor time misses no process."""

import subprocess
import sys

from tests.e2e.site import ROOT

# In a process of its own, because it adopts and reaps children.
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
    said = subprocess.check_output([sys.executable, "-c", MEASURE], cwd=ROOT, text=True)
    assert float(said) >= 0.3
