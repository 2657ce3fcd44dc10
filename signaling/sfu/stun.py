"""The part of STUN (RFC 8489) that an ICE-lite agent needs: Binding requests and their answers."""

from __future__ import annotations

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
MAX_MESSAGE = 1280
MAPPED = bytes(10) + b"\xff\xff"  # before an IPv4 address written as one of IPv6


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
        struct.pack_into("!H", body, 2, self.integrity_at - 20 + 24)
        tag = self.raw[self.integrity_at + 4 : self.integrity_at + 24]
        return hmac.compare_digest(hmac.digest(password.encode(), bytes(body), "sha1"), tag)


def parse(data: bytes) -> Request | None:
    """Parses a STUN Binding request; returns None for anything else or if it is malformed."""
    if not 20 <= len(data) <= MAX_MESSAGE:
        return None
    kind, length, cookie, transaction = HEADER.unpack_from(data)
    if kind != BINDING_REQUEST or cookie != COOKIE or length != len(data) - 20 or length % 4:
        return None
    at = 20
    username = b""
    nominates = False
    priority = 0
    integrity_at = 0
    while at + 4 <= len(data):
        attribute, size = struct.unpack_from("!HH", data, at)
        value = data[at + 4 : at + 4 + size]
        if len(value) != size:
            return None
        match attribute:
            case 0x0006:
                username = value
            case 0x0024:
                priority = int.from_bytes(value[:4])
            case 0x0025:
                nominates = True
            case 0x0008 if size == 20:
                integrity_at = at
                break  # attributes after it are not covered by the signature
            case _:
                pass
        at += 4 + (size + 3 & ~3)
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
    packed = (int.from_bytes(address) ^ int.from_bytes(pad)).to_bytes(size)
    family = 1 if size == 4 else 2
    mapped = struct.pack("!BBH", 0, family, port ^ (COOKIE >> 16)) + packed
    body = struct.pack("!HH", XOR_MAPPED_ADDRESS, len(mapped)) + mapped
    return _sign(BINDING_SUCCESS, request.transaction, body, password)


def _sign(kind: int, transaction: bytes, body: bytes, password: str) -> bytes:
    signed = HEADER.pack(kind, len(body) + 24, COOKIE, transaction) + body
    body += struct.pack("!HH", MESSAGE_INTEGRITY, 20)
    body += hmac.digest(password.encode(), signed, "sha1")
    message = HEADER.pack(kind, len(body) + 8, COOKIE, transaction) + body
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
