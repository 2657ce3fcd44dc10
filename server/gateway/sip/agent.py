"""Adapts the user agent of the SIP library sippy to one dialog with one peer.

Methods and attributes in camelCase belong to sippy. Its prefixes `l` and `r` mean local and
remote: `lUri` is our address in the dialog, and `rUri` is the peer's.
"""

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

DEFAULT_PORT = 5060  # applies if a Via header names no port (RFC 3261, 18.2.2)
PEER_VIA_INDEX = 1  # in a request that the proxy forwarded, the first Via is the proxy's own


class _ConnectedState(UaStateConnected):
    """The state of an established dialog, which passes requests to the agent's `on_request`.

    sippy's own state would ignore UPDATE, and treat a re-INVITE without an offer as hold.
    Only BYE and OPTIONS are left to it.
    """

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
    """A user agent that sends every request to one peer, and refuses requests from elsewhere.

    `on_event` receives sippy's call events, and `on_request` the requests inside the dialog.
    """

    UaStateConnected = _ConnectedState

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
        address = f"chibo@{settings.public_ip}:{port}"
        if sips and peer.transport == "tls":
            self.contact = f"Contact: <sips:{address}>"
        else:
            self.contact = f"Contact: <sip:{address};transport={peer.transport}>"
        self.lContact = header(self.contact).getBody()
        self.last_response: Message = None  # until the first response arrives

    def invite(self, target: str, to: str, offer: str) -> None:
        """Calls the URI `target` with an SDP offer. `to` is the URI for the To header."""

        def set_addresses(_agent: object) -> None:
            self.rTarget = VerbatimUrl(target)
            uri_without_parameters = to.partition(";")[0]
            self.rUri = header(f"To: <{uri_without_parameters}>").getBody()
            sender = f"From: <sip:chibo@{self._stack.settings.public_ip}>;tag={self.lTag}"
            self.lUri = header(sender).getBody()

        # sippy takes the tuple (call id, caller, callee, body, credentials, caller's name).
        # `set_addresses` then replaces the addresses that sippy derives from it.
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
        """Sends a request inside the dialog."""
        request = self.genRequest(method, content, extra_headers=list(map(header, headers)))
        # sippy keeps each request to repeat it with credentials, which we never send.
        self.reqs.clear()
        self.newTransaction(request, resp_cb=on_response)

    def follow_contact(self, request: Message) -> None:
        """Makes the request's Contact the Request-URI of our later requests.

        They are still sent to the same peer. Nothing changes if a route lacks `lr` (loose routing).
        """
        if request.countHFs("contact") and all(route.getUrl().lr for route in self.routes):
            self.rTarget = request.getHFBody("contact").getUrl().getCopy()

    def respond(self, reply: Message, on_ack: Callable[[Message], None] | None = None) -> None:
        """Sends a response. `on_ack` gets the ACK, or None if none has come after 32 seconds."""
        transactions = self._stack.transactions
        if on_ack:
            transaction_id = reply.getTId(wBRN=True)  # includes the branch of the Via header
            transactions.tserver[transaction_id].noack_cb = lambda: on_ack(None)
        transactions.sendResponse(reply, ack_cb=on_ack)

    def recvRequest(self, request: Message, transaction: Any) -> Any:
        """Handles a request of this dialog, or refuses it if it does not come from the peer."""
        arrival_link = transaction.userv
        if arrival_link is self._stack.proxy_link:
            source = source_of(request)
            is_downgraded = self.peer.transport == "tls" and source.transport != "tls"
            if source.ip != self.peer.ip or is_downgraded:
                return _forbid(request)
            # The peer may have reconnected, so our later requests follow this one's path.
            self.peer = _with_listening_port(source, request)
            self._link = arrival_link
        elif arrival_link is not self._link:
            return _forbid(request)
        return super().recvRequest(request, transaction)

    def recvResponse(self, reply: Message, transaction: Any) -> None:
        self.last_response = reply
        super().recvResponse(reply, transaction)

    def newTransaction(self, request: Message, **options: Any) -> Any:
        """Sends a request. If it goes through the proxy, a header tells the proxy where to."""
        transport, ip, port, _ = self.peer
        target_header = header(f"Chibo-Target: sip:{ip}:{port};transport={transport}")
        routing_headers = [target_header] if self._link is self._stack.proxy_link else []
        request.appendHeaders(routing_headers)
        transaction = super().newTransaction(request, userv=self._link, **options)
        if transaction.ack:
            # sippy has already built the ACK and the CANCEL of an INVITE, without our header.
            transaction.ack.appendHeaders(routing_headers)
            transaction.cancel.appendHeaders(routing_headers)
        return transaction


def _forbid(request: Message) -> Any:
    """Returns a 403 in the form that sippy expects: the response and two optional callbacks."""
    return response(request, 403), None, None


def _with_listening_port(source: Source, request: Message) -> Source:
    """Returns the source of a forwarded request, with the port at which the peer listens.

    Some telephone exchanges send UDP from one port and listen at another. The port in their Via
    header applies, unless they ask for the sending port with `rport`.
    """
    if source.transport != "udp":
        return source
    peer_via = value(request, "via").split(",")[PEER_VIA_INDEX]
    if "rport" in peer_via:
        return source
    port = request.getHFBody("via", PEER_VIA_INDEX).port or DEFAULT_PORT
    return source._replace(port=str(port))
