"""Writes and reads the times in a status."""

from datetime import datetime


def timestamp(now: datetime) -> str:
    """Format a UTC time as in RFC 3339, with whole seconds."""
    return now.strftime("%Y-%m-%dT%H:%M:%SZ")


def parse_time(text: object) -> datetime | None:
    """Parse an ISO 8601 time. Return None if it is invalid or has no time zone."""
    try:
        time = datetime.fromisoformat(str(text))
    except ValueError:
        return None
    return time if time.tzinfo else None
