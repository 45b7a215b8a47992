"""Reads hours that recur, such as `22:00-06:00` or `Sat,Sun 02:00-06:00 Europe/Berlin`."""

import re
import zoneinfo
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, time, timedelta, tzinfo

_CLOCK = "([01][0-9]|2[0-3]):([0-5][0-9])"
_FORM = re.compile(rf"([A-Za-z][A-Za-z, -]*)?{_CLOCK}-(?:{_CLOCK}|24:00)(?: (\S+))?")
_DAY_NAMES = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
_DAYS_PER_WEEK = len(_DAY_NAMES)
_MINUTES_PER_DAY = 24 * 60


class HoursError(ValueError):
    """The text is no span of hours. `remedy` says what to write."""

    def __init__(self, message: str, remedy: str) -> None:
        super().__init__(message)
        self.remedy = remedy


@dataclass(frozen=True, slots=True, kw_only=True)
class Hours:
    """A span that begins on each of `days`, where Monday is 0. It may end on the next day."""

    text: str
    days: frozenset[int]
    start: time
    end: time
    zone: tzinfo

    @property
    def part_of_day(self) -> float:
        minutes = (self.end.hour - self.start.hour) * 60 + self.end.minute - self.start.minute
        minutes %= _MINUTES_PER_DAY  # the span may cross midnight
        return minutes / _MINUTES_PER_DAY if minutes else 1.0

    def next_start(self, now: datetime) -> datetime | None:
        """Return when the next span begins, in its own time zone, or None if one is open now."""
        start = next(start for start, end in self._spans(now) if now < end)
        return start if now < start else None

    def _spans(self, now: datetime) -> Iterator[tuple[datetime, datetime]]:
        today = now.astimezone(self.zone).date()
        for offset in range(-1, _DAYS_PER_WEEK + 1):  # yesterday's span may still be open
            day = today + timedelta(days=offset)
            if day.weekday() in self.days:
                last_day = day if self.start < self.end else day + timedelta(days=1)
                yield (
                    datetime.combine(day, self.start, self.zone),
                    datetime.combine(last_day, self.end, self.zone),
                )


def parse(text: str) -> Hours:
    """Return the span that the text describes. Raises HoursError."""
    if not (match := _FORM.fullmatch(" ".join(text.split()))):
        raise HoursError("must be two times of day", 'write it as "22:00-06:00 Europe/Berlin"')
    days, *clocks, zone = match.groups()
    numbers = [int(number or 0) for number in clocks]
    return Hours(
        text=text.strip(),
        days=frozenset(_parse_days(days) if days else range(_DAYS_PER_WEEK)),
        start=time(numbers[0], numbers[1]),
        end=time(numbers[2], numbers[3]),
        zone=_parse_zone(zone or "UTC"),
    )


def _parse_zone(name: str) -> tzinfo:
    try:
        return UTC if name == "UTC" else zoneinfo.ZoneInfo(name)
    except (zoneinfo.ZoneInfoNotFoundError, ValueError, OSError):
        remedy = "write one such as Europe/Berlin, or none for UTC"
        raise HoursError("has an unknown time zone", remedy) from None


def _parse_days(text: str) -> Iterator[int]:
    for part in re.split("[, ]+", text.strip(", ")):
        first, _, last = part.partition("-")
        begin, end = _parse_day(first), _parse_day(last or first)
        length = (end - begin) % _DAYS_PER_WEEK + 1  # a range such as Fri-Mon wraps around
        for offset in range(length):
            yield (begin + offset) % _DAYS_PER_WEEK


def _parse_day(word: str) -> int:
    for number, name in enumerate(_DAY_NAMES):
        if word.lower() in {name, name[:3]}:
            return number
    raise HoursError(f"has {word!r}, which is no day", 'write days as "Sat,Sun" or "Mon-Fri"')
