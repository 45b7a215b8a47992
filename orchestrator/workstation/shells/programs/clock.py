"""Prints the current time for each line on stdin, until stdin is closed."""

import sys
import time

if __name__ == "__main__":
    for _ in iter(sys.stdin.readline, ""):
        sys.stdout.write(f"{time.time()}\n")
        sys.stdout.flush()
