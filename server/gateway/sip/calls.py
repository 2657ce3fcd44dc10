"""Accepts, refuses and places calls, within the gateway's capacity."""

import asyncio
import errno
import ssl
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Literal

import structlog
from sippy.SipURL import SipURL

from server.base.gateway_protocol import Dial, DialFailed, RoomSystem, Status
from server.base.keys import new_id
from server.config import Config
from server.gateway.call import Call, Dialog
from server.gateway.sip.dialog import SipDialog
from server.gateway.sip.messages import CAPABILITIES, Message, Refusal, Source, response, source_of
from server.gateway.sip.registrations import Registration, Registrations
from server.gateway.sip.senders import identify
from server.gateway.sip.stack import Stack
from signaling.shared.tasks import first_result, spawn

Reason = Literal["unreachable", "certificate", "no_answer", "declined", "unsupported", "full"]
log = structlog.get_logger()
RING_FOR = 40.0  # seconds
LINGER = 2.0  # seconds that a connection stays open after its call, for BYE or CANCEL
CONNECTION_LOST = (430, 477)  # statuses from Kamailio
_REASON_OF_STATUS: dict[int, Reason] = {
    0: "no_answer",
    404: "unreachable",
    408: "no_answer",
    480: "no_answer",
    488: "unsupported",
    606: "unsupported",
}


class Calls:
    def __init__(self, config: Config, prompts: Path) -> None:
        self._config = config
        self._prompts = prompts
        self.stack = Stack(config.gateway, self._on_request)
        self.systems: dict[str, RoomSystem] | None = None  # None while the application is away
        self.registrations = Registrations()
        self._dialogs: dict[SipDialog, str | None] = {}  # with the room system's id
        self._tasks: dict[SipDialog, asyncio.Task[None]] = {}

    def status(self) -> Status:
        ids = self._callers()
        return Status(
            telephones=ids.count(None),
            room_systems=len(ids) - ids.count(None),
            registered=list(self.registrations.current(time.monotonic())),
            refused=dict(self.stack.refused),
        )

    async def close(self) -> None:
        """Hangs up every call."""
        for dialog in self._dialogs:
            dialog.hang_up()
        if self._tasks:
            await asyncio.wait(self._tasks.values(), timeout=2)
        await self.stack.drain()

    async def dial(self, order: Dial) -> DialFailed | None:
        """Calls a room system of the directory. Returns when it has answered, or has not."""
        try:
            reason = await self._dial(order)
        except Refusal:
            reason = "full"
        log.info("dialled", result=reason or "answered")
        return DialFailed(call_id=order.call_id, reason=reason) if reason else None

    async def _dial(self, order: Dial) -> Reason | None:
        system = (self.systems or {}).get(order.system_id)
        if system is None:
            return "unreachable"
        registration = self.registrations.current(time.monotonic()).get(system.id)
        if registration and not system.fingerprint:  # a registration shows no certificate
            dialog = await self._dial_registered(order, registration)
            if dialog.failure not in CONNECTION_LOST:
                return _failure_reason(dialog)
            self.registrations.forget(registration)
        return await self._dial_address(order, system) if system.address else "unreachable"

    async def _dial_registered(self, order: Dial, registration: Registration) -> SipDialog:
        dialog = self._open(order.call_id, order.system_id, secure=True)
        uris = registration.contact, registration.address_of_record
        with self._ringing(dialog, order.system_id):
            dialog.invite(self.stack.proxy_link, registration.source, *uris)
            late = asyncio.sleep(RING_FOR)
            await first_result(dialog.established.wait(), dialog.ended.wait(), late)
        return dialog

    async def _dial_address(self, order: Dial, system: RoomSystem) -> Reason | None:
        try:
            url = SipURL(system.address)
            port = url.port or 5061
            link, connection = await self.stack.connect(url.host, port, system.fingerprint)
        except ssl.SSLCertVerificationError:
            return "certificate"
        except OSError, ValueError, OverflowError:
            return "unreachable"

        def close_link(_task: object = None) -> None:
            asyncio.get_running_loop().call_later(LINGER, connection.cancel)

        try:
            dialog = self._open(order.call_id, system.id, secure=True)
        except Refusal:
            close_link()
            raise
        self._tasks[dialog].add_done_callback(close_link)
        url.scheme = "sip"
        url.transport = "tls"
        with self._ringing(dialog, system.id):
            dialog.invite(link, Source("tls", *map(str, link.remote)), str(url), str(url))
            lost_or_late = asyncio.wait([connection], timeout=RING_FOR)
            await first_result(dialog.established.wait(), dialog.ended.wait(), lost_or_late)
        reason = _failure_reason(dialog)
        return "unreachable" if reason and connection.done() and not dialog.failure else reason

    @contextmanager
    def _ringing(self, dialog: SipDialog, system_id: str) -> Iterator[None]:
        """Afterwards ends this call if it was not answered, or else the system's earlier one."""
        try:
            yield
        finally:
            if dialog.established.is_set():
                self._end_earlier_call(dialog, system_id)
            else:
                dialog.hang_up()

    def _on_request(self, request: Message, transaction: Any) -> Any:
        try:
            return self._handle(request, transaction)
        except Refusal as refusal:
            if refusal.status in (403, 486, 488):
                log.info("sip_refused", status=refusal.status, cause=refusal.cause)
            if refusal.cause:
                self.stack.count_refusal(request.getMethod(), refusal.cause)
            return response(request, refusal.status, *refusal.headers), None, None

    def _handle(self, request: Message, transaction: Any) -> Any:
        method = request.getMethod()
        if method != "REGISTER" and request.getHFBody("to").getTag():
            raise Refusal(481)
        if method not in ("INVITE", "REGISTER", "OPTIONS"):
            raise Refusal(405, *CAPABILITIES)
        if self.systems is None:
            raise Refusal(503, "Retry-After: 5", cause="application_away")
        if method == "OPTIONS":
            return response(request, 200, *CAPABILITIES), None, None
        if transaction.userv is not self.stack.proxy_link:  # only Kamailio notes the sender
            raise Refusal(403)
        system_id = identify(request, self._config.gateway, self.systems.values())
        if method == "REGISTER":
            bindings = self.registrations.register(system_id, request, time.monotonic())
            return response(request, 200, *bindings), None, None
        dialog = self._open(new_id(), system_id, secure=source_of(request).transport == "tls")
        try:
            callbacks = dialog.accept(request, transaction)
        except Exception:
            dialog.hang_up()
            raise
        if system_id:
            self._end_earlier_call(dialog, system_id)
        return callbacks

    def _callers(self) -> list[str | None]:
        return [caller for dialog, caller in self._dialogs.items() if not dialog.ended.is_set()]

    def _open(self, call_id: str, system_id: str | None, *, secure: bool) -> SipDialog:
        settings = self._config.gateway
        callers = self._callers()
        if system_id:
            full = len(set(callers) - {None, system_id}) >= settings.max_room_systems
        else:
            full = callers.count(None) >= settings.max_telephones
        if full:
            raise Refusal(486, cause="full")

        def make_call(dialog: Dialog) -> Call:
            return Call(self._config, self._prompts, dialog, call_id, system_id, secure=secure)

        try:
            dialog = SipDialog(self.stack, make_call)
        except OSError as error:
            log.warning("no_rtp_ports", reason=error.strerror)
            no_prompts = error.errno == errno.ENOENT
            raise Refusal(503, cause="no_prompts" if no_prompts else "no_ports") from None
        self._dialogs[dialog] = system_id
        self._tasks[dialog] = spawn(self._run(dialog))
        return dialog

    async def _run(self, dialog: SipDialog) -> None:
        try:
            await dialog.run()
        finally:
            del self._dialogs[dialog], self._tasks[dialog]

    def _end_earlier_call(self, new: SipDialog, system_id: str) -> None:
        """A room system that lost power calls again before its earlier call has timed out."""
        for dialog, caller in self._dialogs.items():
            if caller == system_id and dialog is not new:
                dialog.hang_up()


def _failure_reason(dialog: SipDialog) -> Reason | None:
    if dialog.established.is_set():
        return None
    return _REASON_OF_STATUS.get(dialog.failure, "declined")
