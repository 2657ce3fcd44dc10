"""Reads and builds sippy's messages."""

import re
import secrets
from typing import Any, NamedTuple

from sippy.MsgBody import MsgBody
from sippy.SipHeader import SipHeader

from server.base.gateway_protocol import RefusalCause

Message = Any  # sippy has no type annotations
CAPABILITIES = ("Allow: INVITE, ACK, CANCEL, BYE, OPTIONS, INFO, UPDATE", "Supported: timer")
_REPEATED = re.compile(r"^(?:via|v|from|f|to|t|call-id|i|cseq)[ \t]*:[^\r\n]*", re.I | re.M)
_REASONS = {
    200: "OK",
    400: "Bad Request",
    401: "Unauthorized",
    403: "Forbidden",
    405: "Method Not Allowed",
    420: "Bad Extension",
    422: "Session Interval Too Small",
    481: "Call/Transaction Does Not Exist",
    486: "Busy Here",
    488: "Not Acceptable Here",
    491: "Request Pending",
    503: "Service Unavailable",
}


class Refusal(Exception):
    """A request is answered with this status and these headers, and changes nothing."""

    def __init__(self, status: int, *headers: str, cause: RefusalCause | None = None) -> None:
        super().__init__(status)
        self.status = status
        self.headers = headers
        self.cause = cause  # None for a normal step of SIP, such as a challenge


class Source(NamedTuple):
    transport: str
    ip: str
    port: str
    connection: str = ""  # Kamailio's number for a TCP or TLS connection


def source_of(request: Message) -> Source:
    """Returns the sender that Kamailio noted in a request."""
    (noted,) = request.getHFs("chibo-source")
    return Source(*str(noted.body).split())


def asks_for_sips(request: Message) -> bool:
    """Whether our Contact in this request's dialog must be a `sips:` URI (RFC 3261, 12.1.1)."""
    next_hop = request.getHFBody("record-route" if request.countHFs("record-route") else "contact")
    return "sips" in (request.getRURI().scheme, next_hop.getUrl().scheme)


def header(line: str) -> Any:
    return SipHeader(line)


def new_call_id() -> Any:
    return header(f"Call-ID: {secrets.token_hex(16)}").getBody()


def value(message: Message, *names: str) -> str:
    """Returns the values of the headers with these names, joined by commas, in lower case."""
    return ",".join(str(found.body) for name in names for found in message.getHFs(name)).lower()


def body(text: str, content_type: str = "application/sdp") -> Any:
    return MsgBody(text, header(f"Content-Type: {content_type}").getBody()) if text else None


def text_of(message: Message) -> str:
    """Returns the body, or nothing if it has several parts of which none is SDP."""
    content = message.getBody()
    text = str(content or "")
    is_multipart = text and content.getType().startswith("multipart/")
    return "" if is_multipart and "application/sdp" not in text.lower() else text


def response(request: Message, status: int, *headers: str, sdp: str = "") -> Message:
    reply = request.genResponse(status, _REASONS[status], body(sdp))
    reply.appendHeaders(map(header, headers))
    return reply


def bad_request(text: str) -> str:
    """Returns the response to a request that sippy cannot parse."""
    repeated = _REPEATED.findall(text.partition("\r\n\r\n")[0])
    return "\r\n".join(["SIP/2.0 400 Bad Request", *repeated, "Content-Length: 0", "", ""])
