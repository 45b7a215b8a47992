"""Computes the hash and the logarithm that CRUSH draws its pseudo-random numbers from.

Python needs 15 microseconds for one hash, and a large cluster needs millions. So many 32-bit
numbers are packed side by side into one long integer, and each operation works on all at once.
"""

from __future__ import annotations

import math
import struct
import sys
from array import array
from functools import cache
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Sequence

# These are the constants of Ceph's `crush/hash.c`.
_SEED = 1315423911
_X = 231232
_Y = 1232
_MASK = 0xFFFFFFFF
_LANE_BYTES = 6
"""The size of a "lane", the room for one packed number.

It has 32 bits, and 16 spare ones that catch shifts and borrows.
"""

_MIXED_VARIABLES = {
    2: ("abh", "xah", "byh"),
    3: ("abh", "cxh", "yah", "bxh", "ych"),
    4: ("abh", "cdh", "axh", "ybh", "cxh", "ydh"),
}
"""By number of inputs (a to d), which variables each round mixes. `h` becomes the hash."""

_SHIFTS = ((13, 8, 13), (12, 16, 5), (3, 10, 15))

# Ceph's table of fine logarithms deviates from its formula. That decides where data is, so it can
# never be corrected. Most entries are too large by the same amount; the others are listed.
_USUAL_LOG_ERROR = 0x147700000
_OTHER_LOG_ERRORS = {
    **dict.fromkeys((0, 1, 203, 216, 222, 233, 237, 238, 239, 243, 244, 245, 246), 0),
    **dict.fromkeys(range(248, 256), 0),
    56: 0x13ED9B9B0, 127: 0x3A4F4285, 134: 0xD5E895A5, 181: 0xEEE4ABC5, 184: 0x14340B8BF,
    188: 0x833EB34B, 193: 0xE43EED13, 198: 0x95AD3C32, 199: 0x9F2A5B80, 200: 0xE2F45E65,
    207: 0x12CBACD37, 210: 0x1144D0710, 212: 0xDAC5961C, 225: 0xBF46F5F9, 227: 0x5A42D14A,
    228: 0x9EAC5357, 229: 0x217CFAFC, 231: 0xD2D5723C, 235: 0x121CB06EB, 236: 0x13AC6617A,
    240: 0x9DF6BFDD, 241: 0xFA8D3579, 247: 0x15955A58,
}  # fmt: skip
_LAST_COARSE_LOG_ERROR = -(1 << 32)


def hash_of(*numbers: int) -> int:
    """Return the 32-bit hash `rjenkins1` of two, three or four numbers."""
    return _hash_lanes([number & _MASK for number in numbers], ones=1)


def hash_each(numbers: Sequence[int], second: int) -> list[int]:
    """Return `hash_of(number, second)` for each number."""
    ones = int.from_bytes(_lane(1) * len(numbers), "little")
    packed = int.from_bytes(b"".join(map(_lane, numbers)), "little")
    hashes = _hash_lanes([packed, second * ones], ones)
    lanes = hashes.to_bytes(len(numbers) * _LANE_BYTES, "little")
    return [number for (number,) in struct.iter_unpack("<I2x", lanes)]


def draws(attempts: Sequence[tuple[int, int]], items: Sequence[int]) -> array[int]:
    """Return the low 16 bits of `hash_of(x, item, r)` for each attempt (x, r) and each item.

    The result has one row of `len(items)` numbers for each attempt.
    """
    columns = (
        b"".join([_lane(x) * len(items) for x, __ in attempts]),
        b"".join(map(_lane, items)) * len(attempts),
        b"".join([_lane(r) * len(items) for __, r in attempts]),
    )
    ones = int.from_bytes(_lane(1) * (len(attempts) * len(items)), "little")
    hashes = _hash_lanes([int.from_bytes(column, "little") for column in columns], ones)
    uint16s = array("H", hashes.to_bytes(len(columns[0]), "little"))
    if sys.byteorder == "big":
        uint16s.byteswap()
    return uint16s[:: _LANE_BYTES // uint16s.itemsize]


def _lane(number: int) -> bytes:
    return (number & _MASK).to_bytes(_LANE_BYTES, "little")


def _hash_lanes(inputs: Sequence[int], ones: int) -> int:
    """Hash packed numbers. `ones` has a 1 in each lane."""
    values = {**dict(zip("abcd", inputs)), "x": _X * ones, "y": _Y * ones, "h": _SEED * ones}
    for packed in inputs:
        values["h"] ^= packed
    mask = _MASK * ones
    borrow = ones << 33  # a spare bit in each lane, so that no subtraction affects the next lane
    for first, second, third in map(tuple, _MIXED_VARIABLES[len(inputs)]):
        a, b, c = values[first], values[second], values[third]
        for a_shift, b_shift, c_shift in _SHIFTS:
            a = ((a | borrow) - b - c ^ c >> a_shift) & mask
            b = ((b | borrow) - c - a ^ a << b_shift) & mask
            c = ((c | borrow) - a - b ^ b >> c_shift) & mask
        values[first], values[second], values[third] = a, b, c
    return values["h"]


@cache
def negative_logs() -> list[int]:
    """Return -log2((draw + 1) / 65536) for each 16-bit draw, in Ceph's fixed-point arithmetic."""
    coarse = [int(math.log2(1 + step / 128) * 2**48) for step in range(129)]
    coarse[-1] += _LAST_COARSE_LOG_ERROR
    fine = [
        int(math.log2(1 + step / 2**15) * 2**48) + _OTHER_LOG_ERRORS.get(step, _USUAL_LOG_ERROR)
        for step in range(256)
    ]
    reciprocals = [-(-(2**55) // (128 + step)) for step in range(129)]  # rounded up

    def log(number: int) -> int:
        shift = 16 - number.bit_length() if number < 1 << 15 else 0
        scaled = number << shift
        step = (scaled >> 8) - 128
        remainder = (scaled * reciprocals[step] >> 48) & 0xFF
        return ((15 - shift) << 44) + ((coarse[step] + fine[remainder]) >> 4)

    return [(1 << 48) - log(number) for number in range(1, 0x10001)]
