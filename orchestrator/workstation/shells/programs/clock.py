"""Answers each line with the time. An empty input ends it."""

import sys
import time

if __name__ == "__main__":
    for _ in iter(sys.stdin.readline, ""):
        sys.stdout.write(f"{time.time()}\n")
        sys.stdout.flush()
