"""One call's signalling: offers and answers, keys, session timers and the end of the call."""

import asyncio
from collections.abc import Callable
from typing import Any

from sippy.CCEvents import (
    CCEventConnect,
    CCEventDisconnect,
    CCEventFail,
    CCEventPreConnect,
    CCEventRedirect,
)

from server.base.gateway_protocol import RefusalCause
from server.gateway.call import Call, Dialog
from server.gateway.media.negotiation import Unencrypted, Unsupported
from server.gateway.sip import info
from server.gateway.sip.agent import Agent
from server.gateway.sip.messages import (
    CAPABILITIES,
    Message,
    Refusal,
    Source,
    asks_for_sips,
    body,
    header,
    response,
    source_of,
    text_of,
    value,
)
from server.gateway.sip.session_timer import SHORTEST, SessionTimer
from server.gateway.sip.stack import Link, Stack

KEEP_ALIVE_EVERY = 60.0  # seconds; Kamailio and firewalls close idle connections
RETRY_REFRESH_IN = 3.0  # seconds; within the range of RFC 3261, 14.1


class SipDialog:
    """Begins with `accept` or `invite`. Its owner awaits `run`, which closes the call."""

    _agent: Agent

    def __init__(self, stack: Stack, make_call: Callable[[Dialog], Call]) -> None:
        self._stack = stack
        self._loop = asyncio.get_running_loop()
        self.established = asyncio.Event()
        self.ended = asyncio.Event()
        self.failure = 0  # the SIP status with which the call failed
        self._begun = self._awaits_answer = self._peer_allows_update = False
        self._timer: asyncio.TimerHandle | None = None
        self._call = make_call(self)

    def accept(self, request: Message, transaction: Any) -> Any:
        """Answers an INVITE, and returns sippy's callbacks for it. Raises Refusal."""
        sdp, headers = self._negotiate(request)
        self._begin(self._stack.proxy_link, source_of(request), sips=asks_for_sips(request))
        _, on_cancel, _ = self._agent.recvRequest(request, transaction)
        event = CCEventPreConnect((200, "OK", body(sdp)))
        event.extra_headers = list(map(header, headers))
        self._agent.recvEvent(event)
        return None, on_cancel, self._on_missing_ack

    def invite(self, link: Link, peer: Source, target: str, to: str) -> None:
        self._begin(link, peer, sips=target.lower().startswith("sips:"))
        self._agent.invite(target, to, self._offer())

    def hang_up(self) -> None:
        self.ended.set()

    def request_keyframe(self) -> None:
        if self._is_active():
            self._agent.send("INFO", body(info.KEYFRAME_REQUEST, info.MEDIA_CONTROL))

    async def run(self) -> None:
        try:
            while not self.ended.is_set():
                try:
                    await asyncio.wait_for(self.ended.wait(), KEEP_ALIVE_EVERY)
                except TimeoutError:
                    if self._is_active() and self._agent.peer.transport != "udp":
                        self._agent.send("OPTIONS")
            self._set_timer(None)
            if self._begun:
                self._agent.disconnect()  # BYE, CANCEL or nothing, as the dialog's state requires
        finally:
            await self._call.close()

    def _begin(self, link: Link, peer: Source, *, sips: bool) -> None:
        self._agent = Agent(self._stack, link, peer, self._on_event, self._on_request, sips=sips)
        self._begun = True

    def _is_active(self) -> bool:
        return self.established.is_set() and not self.ended.is_set()

    def _on_event(self, event: Any) -> None:
        if isinstance(event, CCEventConnect):  # the ACK of our 200, or the 200 to our INVITE
            if self.established.is_set():  # a later request overtook the ACK
                return
            self._take_answer(str(event.getData()[2] or ""))
            if self.ended.is_set():
                return
            if reply := self._agent.last_response:
                self._peer_allows_update = "update" in value(reply, "allow")
                self._set_timer(_granted_timer(reply))
            self._establish()
        elif isinstance(event, CCEventFail | CCEventRedirect):
            self.failure = event.getData()[0]
            self.hang_up()
        elif isinstance(event, CCEventDisconnect):
            self.hang_up()

    def _establish(self) -> None:
        self.established.set()
        self._call.start()

    def _on_missing_ack(self) -> None:
        if not self.established.is_set():
            self.hang_up()

    def _on_request(self, request: Message) -> None:
        if self.ended.is_set():
            raise Refusal(481)
        if not self._awaits_answer:  # the caller has our 200, even if its ACK was lost
            self._establish()
        if request.getMethod() in ("INVITE", "UPDATE"):
            self._agent.follow_contact(request)
            sdp, headers = self._negotiate(request)
            reply = response(request, 200, self._agent.contact, *headers, sdp=sdp)
            self._agent.respond(reply, None if text_of(request) else self._on_ack)
        elif request.getMethod() == "INFO":
            if content := request.getBody():
                if key := info.pressed_key(content.getType(), str(content)):
                    self._call.press(key)
                elif info.asks_for_keyframe(content.getType(), str(content)):
                    self._call.send_keyframe()
            self._agent.respond(response(request, 200))
        else:
            raise Refusal(405, *CAPABILITIES)

    def _on_ack(self, ack: Message | None) -> None:
        if ack:
            self._take_answer(text_of(ack))
        self._awaits_answer = False  # without an answer, the media go on unchanged

    def _negotiate(self, request: Message) -> tuple[str, list[str]]:
        """Returns the SDP and headers with which an INVITE or UPDATE is accepted."""
        required_extensions = set(value(request, "require").replace(",", " ").split())
        if unknown_extensions := required_extensions - {"timer"}:
            raise Refusal(
                420, f"Unsupported: {', '.join(sorted(unknown_extensions))}", cause="extension"
            )
        # "k" and "x" are the compact names of the headers Supported and Session-Expires.
        supports_timer = "timer" in value(request, "supported", "k", "require")
        timer = SessionTimer.parse(value(request, "session-expires", "x"), "uas", supports_timer)
        if timer and timer.seconds < SHORTEST:
            raise Refusal(422, "Min-SE: 90")
        sdp = self._sdp_for_response(request)
        if allowed_methods := value(request, "allow"):
            self._peer_allows_update = "update" in allowed_methods
        self._set_timer(timer)
        headers = list(CAPABILITIES)
        if timer:
            headers.append(timer.header("uas"))
            if supports_timer:
                headers.append("Require: timer")
        return sdp, headers

    def _sdp_for_response(self, request: Message) -> str:
        """Answers the request's offer. Without one, an INVITE gets our offer, an UPDATE no SDP."""
        offer = text_of(request)
        if not offer and request.getMethod() != "INVITE":
            return ""
        if self._awaits_answer:
            raise Refusal(491)  # Request Pending: our own offer is still unanswered
        try:
            return self._call.answer(offer) if offer else self._offer()
        except Unsupported as error:
            raise Refusal(488, cause=_cause(error)) from None

    def _offer(self, *, refresh: bool = False) -> str:
        self._awaits_answer = True
        return self._call.offer(refresh=refresh)

    def _take_answer(self, answer: str) -> None:
        if self._awaits_answer and not self.ended.is_set():
            self._awaits_answer = False
            try:
                self._call.accept(answer)
            except Unsupported as error:  # SIP has no way to refuse an answer
                if not self.established.is_set():
                    self._stack.count_refusal("INVITE", _cause(error))
                self.failure = 488
                self.hang_up()

    def _set_timer(self, timer: SessionTimer | None, delay: float = 0) -> None:
        if self._timer:
            self._timer.cancel()
        if timer:
            self._timer = self._loop.call_later(delay or timer.due_in, self._on_timer, timer)

    def _on_timer(self, timer: SessionTimer) -> None:
        if not timer.we_refresh or not self._is_active():
            self.hang_up()
        elif self._awaits_answer:
            self._set_timer(timer, RETRY_REFRESH_IN)
        else:
            self._refresh(timer)

    def _refresh(self, timer: SessionTimer) -> None:
        offer = "" if self._peer_allows_update else self._offer(refresh=True)
        method = "INVITE" if offer else "UPDATE"

        def on_response(reply: Message) -> None:
            status = reply.getSCode()[0]
            if status < 200 or self.ended.is_set():
                return
            if status < 300:
                if offer:
                    self._take_answer(text_of(reply))
                self._set_timer(_granted_timer(reply) or timer)
            elif status in (408, 481):
                self.hang_up()
            else:
                self._awaits_answer &= not offer
                self._peer_allows_update = False
                self._set_timer(timer, RETRY_REFRESH_IN if status == 491 else timer.due_in / 4)

        self._agent.send(
            method, body(offer), *CAPABILITIES, timer.header("uac"), on_response=on_response
        )


def _cause(error: Unsupported) -> RefusalCause:
    return "no_srtp" if isinstance(error, Unencrypted) else "codec"


def _granted_timer(reply: Message) -> SessionTimer | None:
    return SessionTimer.parse(value(reply, "session-expires", "x"), "uac", peer_supports=True)
