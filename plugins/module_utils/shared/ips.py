"""Writes an IP address so that a port can follow it."""

from __future__ import annotations


def bracket_ipv6(address: str) -> str:
    return f"[{address}]" if ":" in address else address
