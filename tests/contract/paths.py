"""The paths of the sources that these tests compare."""

from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
