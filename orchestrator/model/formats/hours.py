"""Reads hours that recur, such as `22:00-06:00` or `Sat,Sun 02:00-06:00 Europe/Berlin`."""

import re
import zoneinfo
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, time, timedelta, tzinfo

_CLOCK = "([01][0-9]|2[0-3]):([0-5][0-9])"
_FORM = re.compile(rf"([A-Za-z][A-Za-z, -]*)?{_CLOCK}-(?:{_CLOCK}|24:00)(?: (\S+))?")
_DAYS = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
_WEEK = len(_DAYS)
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
        return minutes % _MINUTES_PER_DAY / _MINUTES_PER_DAY or 1.0

    def next_start(self, now: datetime) -> datetime | None:
        """Return when the next span begins, in its own time zone, or None if one is open now."""
        start = next(start for start, end in self._spans(now) if now < end)
        return start if now < start else None

    def _spans(self, now: datetime) -> Iterator[tuple[datetime, datetime]]:
        today = now.astimezone(self.zone).date()
        for day in (today + timedelta(days=offset) for offset in range(-1, _WEEK + 1)):
            if day.weekday() in self.days:
                last_day = day + timedelta(days=self.end <= self.start)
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
        days=frozenset(_days(days) if days else range(_WEEK)),
        start=time(numbers[0], numbers[1]),
        end=time(numbers[2], numbers[3]),
        zone=_zone(zone or "UTC"),
    )


def _zone(name: str) -> tzinfo:
    try:
        return UTC if name == "UTC" else zoneinfo.ZoneInfo(name)
    except (zoneinfo.ZoneInfoNotFoundError, ValueError, OSError):
        remedy = "write one such as Europe/Berlin, or none for UTC"
        raise HoursError("has an unknown time zone", remedy) from None


def _days(text: str) -> Iterator[int]:
    for part in re.split("[, ]+", text.strip(", ")):
        first, _, last = part.partition("-")
        begin, end = _day(first), _day(last or first)
        yield from ((begin + offset) % _WEEK for offset in range((end - begin) % _WEEK + 1))


def _day(word: str) -> int:
    for number, name in enumerate(_DAYS):
        if word.lower() in {name, name[:3]}:
            return number
    raise HoursError(f"has {word!r}, which is no day", 'write days as "Sat,Sun" or "Mon-Fri"')
