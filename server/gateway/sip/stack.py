"""Runs sippy's transaction layer on asyncio, in place of its own threads and sockets."""

import asyncio
import hashlib
import re
import ssl
import traceback
from collections import Counter
from collections.abc import Callable
from contextlib import closing, suppress
from types import SimpleNamespace
from typing import Any

import structlog
from sippy.Core.EventDispatcher import ED2
from sippy.Network_server import Network_server, Network_server_opts, Remote_address
from sippy.SipConf import SipConf
from sippy.SipRequest import SipRequest
from sippy.SipTransactionManager import SipTransactionManager
from sippy.SipURL import SipURL
from sippy.Time.MonoTime import MonoTime

from server.base.gateway_protocol import RefusalCause
from server.base.settings.gateway import LOOPBACK, GatewaySettings
from server.gateway.sip.addresses import keep_uris_verbatim
from server.gateway.sip.messages import Message, bad_request, header, new_call_id, response
from signaling.shared.tasks import spawn
from signaling.shared.tls import client_context

Address = tuple[str, int]
log = structlog.get_logger()
TICK = 0.1  # seconds; SIP's shortest timer is 0.5
CONNECT_WITHIN = 8.0  # seconds
_LENGTH = re.compile(rb"\r\n(?:content-length|l)[ \t]*:[ \t]*(\d{1,5})[ \t]*\r\n", re.IGNORECASE)
# sippy counts Content-Length in characters, and splits lines at control characters.
_TO_ASCII = bytes(b if 32 <= b < 127 or b in b"\t\r\n" else ord("?") for b in range(256))


class Link(Network_server):
    """A connection to one fixed peer. Addresses inside a message never redirect it."""

    def __init__(
        self, name: str, local: Address, remote: Address, send: Callable[[bytes], None]
    ) -> None:
        super().__init__(Network_server_opts(local, None))
        self.transport = name
        self.remote = remote
        self._send = send

    def send_to(self, data: str, _address: object) -> None:
        self._send(data.encode())

    def join(self) -> None:
        """sippy waits for its threads here; a link has none."""


class Stack(asyncio.DatagramProtocol):
    """`on_request` gets each request outside a dialog, with its transaction."""

    _socket: asyncio.DatagramTransport

    def __init__(self, settings: GatewaySettings, on_request: Callable[[Message, Any], Any]):
        self.settings = settings
        self._on_request = on_request
        self.refused = Counter[RefusalCause]()  # not yet reported to the application
        self._local = (LOOPBACK, settings.stack_port)
        proxy = (LOOPBACK, settings.proxy_port)
        self.proxy_link = link = Link(
            "udp", self._local, proxy, lambda data: self._socket.sendto(data)
        )
        SipConf.my_uaname = "chibo"
        keep_uris_verbatim()

        class Manager(SipTransactionManager):
            model_udp_server = (lambda *_: link, Network_server_opts)

        self.context: dict[str, Any] = {
            "_sip_address": LOOPBACK,
            "_sip_port": settings.stack_port,
            "_sip_logger": SimpleNamespace(write=lambda *_, **__: None),
        }
        self.transactions = self.context["_sip_tm"] = Manager(self.context, self._handle_request)

    async def open(self) -> None:
        """Opens the loopback socket, which takes datagrams only from Kamailio's port."""
        self._socket, _ = await asyncio.get_running_loop().create_datagram_endpoint(
            lambda: self, self._local, self.proxy_link.remote
        )

    async def run_timers(self) -> None:
        while True:
            await asyncio.sleep(TICK)
            ED2.last_ts = MonoTime()
            ED2.dispatchTimers()

    async def drain(self) -> None:
        """Waits up to a second for the responses to our requests."""
        for _ in range(round(1 / TICK)):
            if self.transactions.tclient:
                await asyncio.sleep(TICK)

    async def ask_proxy(self, command: str) -> bool:
        """Sends Kamailio a command of kamailio.cfg, and returns whether it succeeded."""
        statuses = asyncio.Queue[int]()
        request = SipRequest(
            method="OPTIONS",
            ruri=SipURL(f"sip:{command}@{LOOPBACK}"),
            fr0m=header(f"From: <sip:chibo@{LOOPBACK}>;tag=1").getBody(),
            callid=new_call_id(),
            cseq=1,
        )
        self.transactions.newTransaction(
            request, lambda reply: statuses.put_nowait(reply.getSCode()[0]), userv=self.proxy_link
        )
        return await statuses.get() == 200

    async def connect(
        self, host: str, port: int, fingerprint: str
    ) -> tuple[Link, asyncio.Task[None]]:
        """Opens a verified TLS connection, which lasts as long as the returned task.

        It bypasses Kamailio, which does not compare a certificate with the host's name.
        A fingerprint replaces the checks of authority, name and dates.
        """
        settings = self.settings
        trust = await asyncio.to_thread(client_context, settings.trusted_ca)
        if fingerprint:
            trust.check_hostname = False
            trust.verify_mode = ssl.CERT_NONE
        async with asyncio.timeout(CONNECT_WITHIN):
            reader, writer = await asyncio.open_connection(
                host, port, ssl=trust, local_addr=(settings.host, 0)
            )
        shown = writer.get_extra_info("ssl_object").getpeercert(binary_form=True)
        if fingerprint and hashlib.sha256(shown).hexdigest() != fingerprint:
            writer.transport.abort()
            raise ssl.SSLCertVerificationError("the certificate has another fingerprint")

        def send(data: bytes) -> None:
            if not writer.is_closing():
                writer.write(data)

        async def read() -> None:
            with closing(writer), suppress(OSError, EOFError, asyncio.LimitOverrunError):
                while True:
                    head = (await reader.readuntil(b"\r\n\r\n")).lstrip()
                    if not head:
                        send(b"\r\n")  # answers a keep-alive (RFC 5626)
                    elif length := _LENGTH.search(head):
                        self._receive(head + await reader.readexactly(int(length[1])), link)
                    else:
                        return

        local = (settings.public_ip, settings.tls_port)
        link = Link("tls", local, writer.get_extra_info("peername"), send)
        return link, spawn(read())

    def count_refusal(self, method: str, cause: RefusalCause) -> None:
        if method in ("INVITE", "REGISTER"):
            self.refused[cause] += 1

    def datagram_received(self, data: bytes, _address: object) -> None:
        self._receive(data, self.proxy_link)

    def _receive(self, data: bytes, link: Link) -> None:
        sender = Remote_address(link.remote, link.transport)
        text = data.translate(_TO_ASCII).decode()
        try:
            if not text.startswith(("SIP/2.0 ", "ACK ")):
                self._require_readable(text, link)
            self.transactions.handleIncoming(text, sender, link, MonoTime())
        except Exception as error:
            log_failure(error)

    def _require_readable(self, request: str, link: Link) -> None:
        """Refuses a request that sippy would drop without a response."""
        try:
            SipRequest(request).getTIds()
        except Exception:
            self.count_refusal(request.partition(" ")[0], "malformed")
            link.send_to(bad_request(request), None)
            raise

    def _handle_request(self, request: Message, transaction: Any) -> Any:
        try:
            return self._on_request(request, transaction)
        except Exception as error:  # sippy parses a header at its first use
            log_failure(error)
            self.count_refusal(request.getMethod(), "malformed")
            return response(request, 400), None, None


def log_failure(error: Exception) -> None:
    """Logs an error without its text, which may quote a SIP message."""
    frame = traceback.extract_tb(error.__traceback__)[-1]
    log.warning("sip_failed", error=type(error).__name__, at=f"{frame.filename}:{frame.lineno}")
