"""The part of STUN (RFC 8489) that an ICE-lite agent needs: Binding requests and their answers."""

import hmac
import socket
import struct
import zlib
from dataclasses import dataclass

BINDING_REQUEST = 0x0001
BINDING_SUCCESS = 0x0101
COOKIE = 0x2112A442
HEADER = struct.Struct("!HHI12s")
USERNAME = 0x0006
MESSAGE_INTEGRITY = 0x0008
XOR_MAPPED_ADDRESS = 0x0020
PRIORITY = 0x0024
USE_CANDIDATE = 0x0025
FINGERPRINT = 0x8028
FINGERPRINT_XOR = 0x5354554E
HMAC_SIZE = 20  # bytes of HMAC-SHA1
INTEGRITY_SIZE = 4 + HMAC_SIZE  # the whole attribute, with its type and length
FINGERPRINT_SIZE = 8  # the whole attribute
MAX_MESSAGE = 1280
MAPPED = bytes(10) + b"\xff\xff"  # the prefix of an IPv4-mapped IPv6 address


@dataclass(frozen=True, slots=True)
class Request:
    """A Binding request whose integrity is still to be checked with `is_signed_by`."""

    transaction: bytes
    local_ufrag: str
    remote_ufrag: str
    nominates: bool
    raw: bytes
    integrity_at: int
    priority: int = 0

    def is_signed_by(self, password: str) -> bool:
        """Checks the request's MESSAGE-INTEGRITY against an ICE password (RFC 8489 §14.5)."""
        body = bytearray(self.raw[: self.integrity_at])
        struct.pack_into("!H", body, 2, self.integrity_at - HEADER.size + INTEGRITY_SIZE)
        tag = self.raw[self.integrity_at + 4 : self.integrity_at + INTEGRITY_SIZE]
        return hmac.compare_digest(hmac.digest(password.encode(), bytes(body), "sha1"), tag)


def parse(data: bytes) -> Request | None:
    """Parses a STUN Binding request; returns None for anything else or if it is malformed."""
    if not HEADER.size <= len(data) <= MAX_MESSAGE:
        return None
    kind, length, cookie, transaction = HEADER.unpack_from(data)
    if (
        kind != BINDING_REQUEST
        or cookie != COOKIE
        or length != len(data) - HEADER.size
        or length % 4
    ):
        return None
    offset = HEADER.size
    username = b""
    nominates = False
    priority = 0
    integrity_at = 0
    while offset + 4 <= len(data):
        attribute, size = struct.unpack_from("!HH", data, offset)
        value = data[offset + 4 : offset + 4 + size]
        if len(value) != size:
            return None
        if attribute == USERNAME:
            username = value
        elif attribute == PRIORITY:
            priority = int.from_bytes(value[:4])
        elif attribute == USE_CANDIDATE:
            nominates = True
        elif attribute == MESSAGE_INTEGRITY and size == HMAC_SIZE:
            integrity_at = offset
            break  # attributes after it are not covered by the signature
        offset += 4 + (size + 3 & ~3)
    local, colon, remote = username.partition(b":")
    if not integrity_at or not colon:
        return None
    try:
        return Request(
            transaction,
            local.decode("ascii"),
            remote.decode("ascii"),
            nominates,
            data,
            integrity_at,
            priority,
        )
    except UnicodeDecodeError:
        return None


def success(request: Request, host: str, port: int, password: str) -> bytes:
    """Builds the signed Binding response, which tells the client its observed address."""
    version = socket.AF_INET6 if ":" in host else socket.AF_INET
    address = socket.inet_pton(version, host.partition("%")[0]).removeprefix(MAPPED)
    size = len(address)
    pad = (struct.pack("!I", COOKIE) + request.transaction)[:size]
    masked_address = (int.from_bytes(address) ^ int.from_bytes(pad)).to_bytes(size)
    family = 1 if size == 4 else 2
    attribute_value = struct.pack("!BBH", 0, family, port ^ (COOKIE >> 16)) + masked_address
    body = struct.pack("!HH", XOR_MAPPED_ADDRESS, len(attribute_value)) + attribute_value
    return _sign(BINDING_SUCCESS, request.transaction, body, password)


def _sign(kind: int, transaction: bytes, body: bytes, password: str) -> bytes:
    signed_bytes = HEADER.pack(kind, len(body) + INTEGRITY_SIZE, COOKIE, transaction) + body
    body += struct.pack("!HH", MESSAGE_INTEGRITY, HMAC_SIZE)
    body += hmac.digest(password.encode(), signed_bytes, "sha1")
    message = HEADER.pack(kind, len(body) + FINGERPRINT_SIZE, COOKIE, transaction) + body
    crc = zlib.crc32(message) ^ FINGERPRINT_XOR
    return message + struct.pack("!HHI", FINGERPRINT, 4, crc)


def request(
    username: str, password: str, transaction: bytes, nominate: bool = True, priority: int = 0
) -> bytes:
    """Builds a signed Binding request, as a client would send it."""
    name = username.encode()
    body = struct.pack("!HH", USERNAME, len(name)) + name + b"\0" * (-len(name) % 4)
    if priority:
        body += struct.pack("!HHI", PRIORITY, 4, priority)
    if nominate:
        body += struct.pack("!HH", USE_CANDIDATE, 0)
    return _sign(BINDING_REQUEST, transaction, body, password)
