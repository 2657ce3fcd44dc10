"""DTLS by aiortc and SRTP by pylibsrtp, for the engine and for the headless client.

The only module that touches private names of the two; `CONTRACT` lists them all and a test holds
each new version to it.
"""

import asyncio
import ctypes
import time
from collections.abc import Callable, Sequence
from typing import Any, cast

from aiortc import RTCCertificate, RTCDtlsTransport, RTCIceTransport
from aiortc import RTCDtlsFingerprint as Fingerprint
from aiortc import RTCDtlsParameters as DtlsParameters
from OpenSSL import SSL
from pylibsrtp import Policy, Session, _binding

from signaling import flights

CONTRACT = {
    "aiortc.RTCCertificate": ("_create_ssl_context",),
    "aiortc.RTCDtlsTransport": (
        "_rx_srtp",
        "_tx_srtp",
        "_role",
        "_set_role",
        "_register_data_receiver",
        "_ssl",
        "_validate_peer_identity",
        "_setup_srtp",
        "_srtp_profiles",
        "_write_ssl",
    ),
    # What aiortc's DTLS calls of its ICE transport, for which `RecordChannel` stands in.
    "aiortc.RTCIceTransport": ("_recv", "_send"),
    "pylibsrtp.Session": ("_srtp",),
    "pylibsrtp._binding.lib": (
        "srtp_protect",
        "srtp_unprotect",
        "srtp_protect_rtcp",
        "srtp_unprotect_rtcp",
        "srtp_err_status_ok",
    ),
}

# The newest version we speak, whatever OpenSSL can. Every WebRTC peer has it (RFC 8827 §6.5), and
# `signaling.flights` and early keys are made for it. Its hello is one record of 150 bytes; that of
# 1.3, with post-quantum keys, takes two datagrams, of which neither may be lost.
DTLS_1_2 = 0xFEFD
CERTIFICATE_LIFE = 7 * 86400  # seconds; aiortc's certificates are good for thirty days
FORWARD_SECRET = ("ECDHE-ECDSA-AES128-GCM-SHA256", "ECDHE-ECDSA-CHACHA20-POLY1305")  # with AEAD
MAX_QUEUED = 64  # DTLS records waiting for the handshake or SCTP; a flight is five
MAX_FLIGHT = 1 << 17  # bytes that OpenSSL writes at a time
MAX_PACKET = 2048
TRAILER = 144  # bytes libsrtp may append: tag and master key identifier

_ffi: Any = _binding.ffi
_lib: Any = _binding.lib
_OK = _lib.srtp_err_status_ok
# One scratch buffer serves all transports: libsrtp works in place and we run on one thread.
_cdata = _ffi.new("unsigned char[]", MAX_PACKET + TRAILER)
_view = memoryview(_ffi.buffer(_cdata))
_length = _ffi.new("int *")


class Certificate(RTCCertificate):
    """An aiortc certificate whose SSL context is limited to DTLS 1.2 and AEAD suites."""

    def _create_ssl_context(self, srtp_profiles: list[Any]) -> SSL.Context:
        context = super()._create_ssl_context(srtp_profiles)
        context.set_max_proto_version(DTLS_1_2)
        context.set_cipher_list(":".join(FORWARD_SECRET).encode())
        return context


_certificate: tuple[float, Certificate] | None = None


def certificate() -> Certificate:
    """Returns this process's DTLS certificate, which is renewed weekly."""
    global _certificate
    now = time.time()
    if _certificate is None or now - _certificate[0] > CERTIFICATE_LIFE:
        _certificate = (now, Certificate.generateCertificate())
    return _certificate[1]


def srtp_functions() -> tuple[int, int, int]:
    """Returns the addresses of libsrtp's protect and unprotect functions, for the C code."""
    names = ("srtp_protect", "srtp_unprotect", "srtp_unprotect_rtcp")
    protect, unprotect, control = (_address(_ffi.addressof(_lib, name)) for name in names)
    return protect, unprotect, control


def openssl_function(name: str) -> int | None:
    """Returns a function's address in libsrtp's OpenSSL, or None if it is not exported."""
    function = getattr(ctypes.CDLL(_binding.__file__), name, None)
    return None if function is None else ctypes.cast(function, ctypes.c_void_p).value


def _address(pointer: Any) -> int:
    return int(_ffi.cast("uintptr_t", pointer))


class RecordChannel:
    """The datagram channel under DTLS: records come in by `push` and leave by `send`. To aiortc it
    is a connected ICE transport.

    Handshake flights are sent several times (`signaling.flights`). `on_flight` sees each flight
    once, before it is sent.
    """

    def __init__(self, send: Callable[[bytes], None]) -> None:
        self.role = "controlled"
        self.state = "completed"
        self.on_flight: Callable[[bytes], None] = lambda data: None
        self.round_trip = 0.0  # seconds from our first flight to its answer, which takes time too
        self._asked: float | None = None
        self._out = send
        self._copies: list[asyncio.TimerHandle] = []
        self._queue: asyncio.Queue[bytes] = asyncio.Queue(MAX_QUEUED)
        self._closed = False

    def push(self, data: bytes) -> None:
        """Queues an incoming DTLS datagram, or drops it if the queue is full."""
        if data and not self._closed and not self._queue.full():
            if self._asked is not None and not self.round_trip:
                self.round_trip = time.monotonic() - self._asked
            if self._copies and flights.completes(data):
                self._stop_copies()
            self._queue.put_nowait(data)

    def close(self) -> None:
        if self._closed:
            return
        self._closed = True
        self._stop_copies()
        while not self._queue.empty():
            self._queue.get_nowait()
        self._queue.put_nowait(b"")

    async def _recv(self) -> bytes:
        data = b"" if self._closed else await self._queue.get()
        if not data:
            raise ConnectionError("closed")
        return data

    async def _send(self, flight: bytes) -> None:
        if self._closed:
            raise ConnectionError("closed")
        delays = flights.resend_delays(flight)
        if delays:
            self.on_flight(flight)
        self._transmit(flight)
        if delays:
            self._asked = self._asked or time.monotonic()
            self._stop_copies()
            loop = asyncio.get_running_loop()
            self._copies = [loop.call_later(delay, self._transmit, flight) for delay in delays]

    def _transmit(self, flight: bytes) -> None:
        for datagram in flights.datagrams(flight):
            self._out(datagram)

    def _stop_copies(self) -> None:
        for copy in self._copies:
            copy.cancel()
        self._copies = []


class Transport(RTCDtlsTransport):
    """A DTLS transport that hands each flight to its channel in one piece.

    aiortc would hand over single datagrams, but `RecordChannel` resends whole flights.
    """

    async def _write_ssl(self) -> None:
        assert self._ssl is not None
        try:
            flight = self._ssl.bio_read(MAX_FLIGHT)
        except SSL.Error:  # nothing to send
            return
        await self.transport._send(flight)

    def srtp(self) -> Srtp:
        """Returns the SRTP sessions; call once the keys exist."""
        assert self._ssl is not None
        name = self._ssl.get_selected_srtp_profile()
        gcm = b""
        if b"GCM" in name:  # RFC 5764 §4.2
            profile = next(known for known in self._srtp_profiles if known.openssl_profile == name)
            size = 2 * (profile.key_length + profile.salt_length)
            material = self._ssl.export_keying_material(b"EXTRACTOR-dtls_srtp", size)
            gcm = profile.get_key_and_salt(material, int(self._role == "server"))
        return Srtp(self._rx_srtp, self._tx_srtp, gcm)


SrtpSession = Session
_SDES_PROFILES = {
    "AES_CM_128_HMAC_SHA1_80": Policy.SRTP_PROFILE_AES128_CM_SHA1_80,
    "AES_CM_128_HMAC_SHA1_32": Policy.SRTP_PROFILE_AES128_CM_SHA1_32,
    "AEAD_AES_128_GCM": Policy.SRTP_PROFILE_AEAD_AES_128_GCM,
}


def keyed_session(suite: str, key: bytes, sending: bool) -> SrtpSession:
    """Creates one direction of SRTP from a key that was exchanged in SDP (RFC 4568)."""
    direction = Policy.SSRC_ANY_OUTBOUND if sending else Policy.SSRC_ANY_INBOUND
    return Session(Policy(key=key, ssrc_type=direction, srtp_profile=_SDES_PROFILES[suite]))


class Srtp:
    """SRTP for both directions of a transport. Results of `protect` are valid until the next call.
    `gcm` is the master key and salt of `tx` if its cipher is AES-GCM."""

    def __init__(self, rx: Session, tx: Session, gcm: bytes = b"") -> None:
        self.gcm = gcm
        self._sessions = (rx, tx)  # keeps the pointers below valid
        self._rx = rx._srtp[0]
        self._tx = tx._srtp[0]

    @property
    def addresses(self) -> tuple[int, int]:
        """The addresses of libsrtp's send and receive contexts, valid while this object lives."""
        return _address(self._tx), _address(self._rx)

    def protect(self, packet: bytes) -> memoryview | None:
        """Encrypts an RTP packet; returns None if it is too long or libsrtp refuses it."""
        size = len(packet)
        if size > MAX_PACKET:
            return None
        _view[:size] = packet
        _length[0] = size
        if _lib.srtp_protect(self._tx, _cdata, _length) != _OK:
            return None
        return _view[: _length[0]]

    def protect_control(self, packet: bytes) -> memoryview | None:
        size = len(packet)
        if size > MAX_PACKET:
            return None
        _view[:size] = packet
        _length[0] = size
        if _lib.srtp_protect_rtcp(self._tx, _cdata, _length) != _OK:
            return None
        return _view[: _length[0]]

    def unprotect(self, data: bytes | memoryview, control: bool) -> bytes | None:
        """Decrypts an RTP or RTCP packet; returns None if it is forged, replayed or too long."""
        size = len(data)
        if size > MAX_PACKET:
            return None
        _view[:size] = data
        _length[0] = size
        unprotect = _lib.srtp_unprotect_rtcp if control else _lib.srtp_unprotect
        if unprotect(self._rx, _cdata, _length) != _OK:
            return None
        return bytes(_view[: _length[0]])


class Handshake:
    """One end of DTLS over `records`. `on_end` is called when an established connection ends.

    The DTLS client has its keys half a round trip before the server's Finished message, and
    `on_keys` delivers them then (False Start, RFC 7918). By then the server's certificate has been
    checked and has signed the key exchange; only forward-secret ciphers are accepted this early.
    """

    def __init__(self, records: RecordChannel) -> None:
        self._certificate = certificate()
        self._expected = DtlsParameters()
        self._early: Srtp | None = None
        self.on_keys: Callable[[Srtp], None] = lambda srtp: None
        self._records = records
        # For data channels, which aiortc runs over its own DTLS transport.
        self.transport = Transport(cast(RTCIceTransport, records), [self._certificate])
        self.on_end: Callable[[], None] = lambda: None

    @property
    def fingerprint(self) -> tuple[str, str]:
        for item in self._certificate.getFingerprints():
            if item.algorithm == "sha-256":
                return item.algorithm, item.value
        raise AssertionError("aiortc always computes sha-256")

    async def connect(
        self, fingerprints: Sequence[tuple[str, str]], client: bool, only_gcm: bool = False
    ) -> Srtp:
        """Runs the DTLS handshake and returns SRTP; with `only_gcm` a client offers only GCM.

        Raises ConnectionError if the peer aborts or its certificate matches no fingerprint.
        """
        self.transport._set_role("client" if client else "server")
        profiles = self.transport._srtp_profiles
        gcm = [profile for profile in profiles if b"GCM" in profile.openssl_profile]
        if client and only_gcm and gcm:
            self.transport._srtp_profiles = gcm
        self._expected = DtlsParameters([Fingerprint(a, v) for a, v in fingerprints])
        if client:
            self._records.on_flight = self._about_to_send
        await self.transport.start(self._expected)
        if self.transport.state != "connected":
            raise ConnectionError("the DTLS handshake failed")
        self.transport.on("statechange", self._changed)
        return self._early or self.transport.srtp()

    def _about_to_send(self, flight: bytes) -> None:
        """False Start: sets up SRTP when the client is about to send its last flight."""
        transport = self.transport
        if self._early is not None or not flights.finishes(flight):
            return
        ssl = transport._ssl
        if ssl is None or str(ssl.get_cipher_name()) not in FORWARD_SECRET:
            return
        transport._validate_peer_identity(self._expected)
        transport._setup_srtp()
        if transport.state == "connecting":
            self._early = transport.srtp()
            asyncio.get_running_loop().call_soon(self._report_keys, self._early)

    def _report_keys(self, srtp: Srtp) -> None:
        if self.transport.state in ("connecting", "connected"):
            self.on_keys(srtp)

    def _changed(self) -> None:
        if self.transport.state in ("closed", "failed"):
            self.on_end()

    async def stop(self) -> None:
        """Sends DTLS close_notify."""
        await self.transport.stop()
