"""sippy's user agent, bound to one peer, with the requests inside a dialog passed to its owner."""

from collections.abc import Callable
from typing import Any

from sippy.CCEvents import CCEventTry
from sippy.UA import UA
from sippy.UaStateConnected import UaStateConnected

from server.gateway.sip.addresses import VerbatimUrl
from server.gateway.sip.messages import (
    CAPABILITIES,
    Message,
    Refusal,
    Source,
    body,
    header,
    new_call_id,
    response,
    source_of,
    value,
)
from server.gateway.sip.stack import Link, Stack, log_failure

DEFAULT_PORT = 5060  # of a Via that names none (RFC 3261, 18.2.2)


class _Connected(UaStateConnected):
    """sippy would ignore UPDATE, and treat a re-INVITE without an offer as hold."""

    def recvRequest(self, request: Message) -> Any:
        if request.getMethod() in ("BYE", "OPTIONS"):
            return super().recvRequest(request)
        try:
            self.ua.on_request(request)
        except Refusal as refusal:
            self.ua.respond(response(request, refusal.status, *refusal.headers))
        except Exception as error:
            log_failure(error)
            self.ua.respond(response(request, 400))
        return None


class Agent(UA):
    UaStateConnected = _Connected

    def __init__(
        self,
        stack: Stack,
        link: Link,
        peer: Source,
        on_event: Callable[[Any], None],
        on_request: Callable[[Message], None],
        *,
        sips: bool,
    ) -> None:
        super().__init__(stack.context, lambda event, _: on_event(event), nh_address=link.remote)
        self._stack = stack
        self._link = link
        self.peer = peer
        self.on_request = on_request
        settings = stack.settings
        port = settings.tls_port if peer.transport == "tls" else settings.port
        place = f"chibo@{settings.public_ip}:{port}"
        if sips and peer.transport == "tls":
            self.contact = f"Contact: <sips:{place}>"
        else:
            self.contact = f"Contact: <sip:{place};transport={peer.transport}>"
        self.lContact = header(self.contact).getBody()
        self.last_response: Message = None

    def invite(self, target: str, to: str, offer: str) -> None:
        def set_addresses(_agent: object) -> None:
            self.rTarget = VerbatimUrl(target)
            self.rUri = header(f"To: <{to.partition(';')[0]}>").getBody()
            sender = f"From: <sip:chibo@{self._stack.settings.public_ip}>;tag={self.lTag}"
            self.lUri = header(sender).getBody()

        event = CCEventTry((new_call_id(), "chibo", None, body(offer), None, None))
        event.extra_headers = list(map(header, CAPABILITIES))
        if self.peer.connection:
            event.extra_headers.append(header(f"Chibo-Connection: {self.peer.connection}"))
        event.onUacSetupComplete = set_addresses
        self.recvEvent(event)

    def send(
        self,
        method: str,
        content: Any = None,
        *headers: str,
        on_response: Callable[[Message], None] | None = None,
    ) -> None:
        request = self.genRequest(method, content, extra_headers=list(map(header, headers)))
        self.reqs.clear()  # kept by sippy for authentication, which we do not offer
        self.newTransaction(request, resp_cb=on_response)

    def follow_contact(self, request: Message) -> None:
        """Names the request's Contact in our later requests. They still go to the same peer."""
        if request.countHFs("contact") and all(route.getUrl().lr for route in self.routes):
            self.rTarget = request.getHFBody("contact").getUrl().getCopy()

    def respond(self, reply: Message, on_ack: Callable[[Message], None] | None = None) -> None:
        """`on_ack` gets the ACK, or None if none has come after 32 seconds."""
        transactions = self._stack.transactions
        if on_ack:
            transactions.tserver[reply.getTId(wBRN=True)].noack_cb = lambda: on_ack(None)
        transactions.sendResponse(reply, ack_cb=on_ack)

    def recvRequest(self, request: Message, transaction: Any) -> Any:
        if transaction.userv is self._stack.proxy_link:
            source = source_of(request)
            downgraded = self.peer.transport == "tls" and source.transport != "tls"
            if source.ip != self.peer.ip or downgraded:
                return response(request, 403), None, None
            if source.transport == "udp" and "rport" not in value(request, "via").split(",")[1]:
                # Some exchanges send from another port than the one at which they listen.
                port = request.getHFBody("via", 1).port or DEFAULT_PORT
                source = source._replace(port=str(port))
            self._link = transaction.userv  # the peer may have reconnected
            self.peer = source
        elif transaction.userv is not self._link:
            return response(request, 403), None, None
        return super().recvRequest(request, transaction)

    def recvResponse(self, reply: Message, transaction: Any) -> None:
        self.last_response = reply
        super().recvResponse(reply, transaction)

    def newTransaction(self, request: Message, **options: Any) -> Any:
        transport, ip, port, _ = self.peer
        target = header(f"Chibo-Target: sip:{ip}:{port};transport={transport}")
        routing = [target] if self._link is self._stack.proxy_link else []
        request.appendHeaders(routing)
        transaction = super().newTransaction(request, userv=self._link, **options)
        if transaction.ack:
            transaction.ack.appendHeaders(routing)
            transaction.cancel.appendHeaders(routing)
        return transaction
