"""Computes how long to wait for the next run if no file changes. It does no I/O."""

from dataclasses import dataclass

FIRST_RETRY_SECONDS = 10.0
JITTER = 0.1
"""The fraction by which the pause between two runs varies randomly.

This prevents the runs of many clusters from starting at the same moment.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class Pace:
    """Computes the pause between two runs. `interval` is the normal pause in seconds."""

    interval: float

    def delay(self, failures: int, random_fraction: float) -> float:
        """Return the seconds until the next run. `random_fraction` is a random number from 0 to 1.

        After a failure the next run comes soon. The pause doubles with each failure in a row, up to
        the interval.
        """
        seconds = self.interval
        if failures:
            doublings = min(failures - 1, 30)  # the limit prevents an overflow
            seconds = min(seconds, FIRST_RETRY_SECONDS * 2.0**doublings)
        return seconds * (1 + JITTER * (2 * random_fraction - 1))
