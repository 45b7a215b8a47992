"""The three operations of KMIP 1.4 that a key of an OSD needs: Register, Get and Destroy.

Ceph's image has no library for KMIP. Each item of a message has a tag, a type, a length and a
value.
"""

from __future__ import annotations

import struct
from dataclasses import dataclass
from typing import TYPE_CHECKING

from ceph_osd_https import StoreError, connect

if TYPE_CHECKING:
    import ssl
    from collections.abc import Iterator

STRUCTURE, INTEGER, ENUMERATION, TEXT, BYTES = 1, 2, 5, 7, 8
TAGS = {
    "Attribute": 0x08,
    "AttributeName": 0x0A,
    "AttributeValue": 0x0B,
    "BatchCount": 0x0D,
    "BatchItem": 0x0F,
    "CryptographicAlgorithm": 0x28,
    "CryptographicLength": 0x2A,
    "KeyBlock": 0x40,
    "KeyFormatType": 0x42,
    "KeyMaterial": 0x43,
    "KeyValue": 0x45,
    "ObjectType": 0x57,
    "Operation": 0x5C,
    "ProtocolVersion": 0x69,
    "ProtocolVersionMajor": 0x6A,
    "ProtocolVersionMinor": 0x6B,
    "RequestHeader": 0x77,
    "RequestMessage": 0x78,
    "RequestPayload": 0x79,
    "ResultMessage": 0x7D,
    "ResultStatus": 0x7F,
    "SymmetricKey": 0x8F,
    "TemplateAttribute": 0x91,
    "UniqueIdentifier": 0x94,
}
OPERATIONS = {"Register": 0x03, "Get": 0x0A, "Destroy": 0x14}
SYMMETRIC_KEY, RAW, AES, EXPORT = 2, 1, 3, 0x40
HEAD = struct.Struct(">BHBI")
STANDARD = 0x42
SUCCESS = bytes(4)
LONGEST = 1 << 20


def item(tag: str, kind: int, value: bytes) -> bytes:
    return HEAD.pack(STANDARD, TAGS[tag], kind, len(value)) + value + bytes(-len(value) % 8)


def group(tag: str, *items: bytes) -> bytes:
    return item(tag, STRUCTURE, b"".join(items))


def number(tag: str, value: int, kind: int = INTEGER) -> bytes:
    return item(tag, kind, value.to_bytes(4, "big"))


def values(message: bytes) -> Iterator[tuple[int, bytes]]:
    """Yield the tag and value of each item in a KMIP message.

    For a structure, yield the items inside it instead, at any depth.
    """
    position = 0
    while position + HEAD.size <= len(message):
        __, tag, kind, length = HEAD.unpack_from(message, position)
        position += HEAD.size
        if kind != STRUCTURE:
            yield tag, message[position : position + length]
            position += length + -length % 8


def key_block(key: bytes) -> bytes:
    return group(
        "KeyBlock",
        number("KeyFormatType", RAW, ENUMERATION),
        group("KeyValue", item("KeyMaterial", BYTES, key)),
        number("CryptographicAlgorithm", AES, ENUMERATION),
        number("CryptographicLength", 8 * len(key)),
    )


def request(operation: str, *payload: bytes) -> bytes:
    version = (number("ProtocolVersionMajor", 1), number("ProtocolVersionMinor", 4))
    header = group("RequestHeader", group("ProtocolVersion", *version), number("BatchCount", 1))
    asked = number("Operation", OPERATIONS[operation], ENUMERATION)
    return group(
        "RequestMessage", header, group("BatchItem", asked, group("RequestPayload", *payload))
    )


@dataclass(frozen=True)
class Kmip:
    """A client for a KMIP server. The server assigns an id to each key."""

    endpoint: str
    context: ssl.SSLContext
    server_name: str = ""

    def register(self, key: bytes) -> str:
        name = item("AttributeName", TEXT, b"Cryptographic Usage Mask")
        usage = group("Attribute", name, number("AttributeValue", EXPORT))
        kind = number("ObjectType", SYMMETRIC_KEY, ENUMERATION)
        payload = (kind, group("TemplateAttribute", usage), group("SymmetricKey", key_block(key)))
        return self._ask("Register", "UniqueIdentifier", *payload).decode()

    def get(self, key_id: str) -> bytes:
        return self._ask("Get", "KeyMaterial", item("UniqueIdentifier", TEXT, key_id.encode()))

    def destroy(self, key_id: str) -> None:
        self._ask("Destroy", "ResultStatus", item("UniqueIdentifier", TEXT, key_id.encode()))

    def _ask(self, operation: str, wanted: str, *payload: bytes) -> bytes:
        try:
            answer = dict(values(self._exchange(request(operation, *payload))))
        except (OSError, struct.error) as error:
            raise StoreError(f"{self.endpoint} gives no answer: {error}") from None
        if answer.get(TAGS["ResultStatus"]) != SUCCESS or not answer.get(TAGS[wanted]):
            why = answer.get(TAGS["ResultMessage"], b"no reason").decode("utf-8", "replace")
            raise StoreError(f"{self.endpoint} refuses {operation}: {why}")
        return answer[TAGS[wanted]]

    def _exchange(self, message: bytes) -> bytes:
        with connect(f"kmip://{self.endpoint}", self.context, self.server_name) as connection:
            connection.sendall(message)
            with connection.makefile("rb") as answer:
                length = HEAD.unpack(answer.read(HEAD.size))[-1]
                whole = answer.read(min(length, LONGEST))
        if len(whole) != length:
            raise StoreError(f"{self.endpoint} has sent only a part of its answer")
        return whole
