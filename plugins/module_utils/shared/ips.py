"""Puts an IPv6 address in brackets, so that a port can be appended."""

from __future__ import annotations


def bracket_ipv6(address: str) -> str:
    return f"[{address}]" if ":" in address else address
