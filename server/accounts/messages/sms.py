"""SMS through an organisation's HTTP gateway, by a request template in the settings.

Number and text are escaped, so they stay inside the JSON string, XML text, form field
or URL part where the template puts them.
"""

import asyncio
import html
import json
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any
from urllib.parse import parse_qsl, quote, quote_plus, unquote, urlencode, urlsplit
from xml.parsers import expat

from server.accounts.messages.failures import NotSent, Unconfirmed
from server.base.connection_failures import certificate_error
from server.base.settings.messages import PLACEHOLDER, Gateway, is_json, is_xml
from signaling.shared.tls import client_context

SECONDS = 30.0  # timeout for one message
CONNECT_SHARE = 0.3  # of that time, for TCP and again for TLS
MAX_RESPONSE_BYTES = 64 * 1024
MIN_SECRET = 6  # characters; hiding shorter values would hide the gateway's status codes
SOAP_11 = "http://schemas.xmlsoap.org/soap/envelope/"
SOAP_12 = "http://www.w3.org/2003/05/soap-envelope"
_COMPUTED_HEADERS = ("content-length", "transfer-encoding")  # a manual shows its example's
_CDATA = re.compile(r"(<!\[CDATA\[.*?\]\]>)", re.DOTALL)
_SOAP_FAULT = re.compile(r"<([\w-]+:)?Fault[\s>]")
_SOAP_WRAPPING = re.compile(
    r"""<\?xml.*?\?>|</?([\w-]+:)?(Envelope|Header|Body)\b[^>]*>| xmlns[\w:-]*=("[^"]*"|'[^']*')"""
)


def request(gateway: Gateway, number: str, text: str) -> tuple[str, dict[str, str], bytes | None]:
    """Builds the URL, headers and request body that send one SMS through the gateway."""
    abroad = number.startswith("+")
    values = {"text": text, "number": number}
    values["number84"] = number[1:] if abroad else f"84{number.removeprefix('0')}"
    url = _fill_template(gateway.url, values, lambda value: quote(value, safe=""))
    defaults, body = _fill_body(gateway.body, values) if gateway.body else ({}, None)
    # Header names ignore case, and strict gateways refuse one that comes twice.
    unique = {
        name.lower(): (name, value) for name, value in (defaults | {**gateway.headers}).items()
    }
    headers = dict(header for name, header in unique.items() if name not in _COMPUTED_HEADERS)
    return url, headers, body


def _fill_body(template: str, values: Mapping[str, str]) -> tuple[dict[str, str], bytes]:
    """Fills a JSON, XML or form template. Returns its content headers and the encoded result."""
    if is_json(template):
        headers = {"content-type": "application/json"}
        body = json.dumps(_fill_json_template(json.loads(template), values))
    elif is_xml(template):
        media_type = "application/soap+xml" if SOAP_12 in template else "text/xml"
        headers = {"content-type": f"{media_type}; charset=utf-8"}
        if SOAP_11 in template:
            headers["SOAPAction"] = '""'  # required, even if empty
        body = _fill_xml_template(template, values)
    else:
        headers = {"content-type": "application/x-www-form-urlencoded"}
        pairs = parse_qsl(template, keep_blank_values=True)
        body = urlencode([(name, _fill_template(value, values)) for name, value in pairs])
    return headers, body.encode()


def _fill_template(
    template: str, values: Mapping[str, str], escape: Callable[[str], str] = str
) -> str:
    """Fills the placeholders in one pass, so that “{number}” inside a value is left alone."""
    return PLACEHOLDER.sub(lambda match: escape(values[match[1]]), template)


def _fill_json_template(template: Any, values: Mapping[str, str]) -> Any:
    match template:
        case str():
            return _fill_template(template, values)
        case list():
            return [_fill_json_template(element, values) for element in template]
        case dict():
            return {name: _fill_json_template(value, values) for name, value in template.items()}
        case _:
            return template


def _fill_xml_template(template: str, values: Mapping[str, str]) -> str:
    def in_cdata(value: str) -> str:
        return value.replace("]]>", "]]]]><![CDATA[>")

    return "".join(
        _fill_template(part, values, in_cdata if _CDATA.match(part) else html.escape)
        for part in _CDATA.split(template)
    )


async def send(gateway: Gateway, number: str, text: str) -> None:
    """Sends one SMS. Raises NotSent or Unconfirmed."""
    import httpx  # slow to import, and most processes send nothing

    url, headers, body = request(gateway, number, text)
    at = urlsplit(url).hostname or ""
    answer = bytearray()
    timeout = httpx.Timeout(None, connect=SECONDS * CONNECT_SHARE)
    tls_context = client_context()
    # The errors of httpx hold the URL with its secrets, so none is chained.
    try:
        # Proxies and redirects are off, so that phone numbers reach only the gateway.
        async with (
            asyncio.timeout(SECONDS),
            httpx.AsyncClient(trust_env=False, verify=tls_context, timeout=timeout) as client,
            client.stream(
                "POST" if body else "GET",
                url,
                headers=[(name.encode(), value.encode()) for name, value in headers.items()],
                content=body,
            ) as response,
        ):
            async for piece in response.aiter_bytes():
                answer += piece
                if len(answer) > MAX_RESPONSE_BYTES:
                    break
    except (
        httpx.ConnectError,
        httpx.ConnectTimeout,
        httpx.LocalProtocolError,
        httpx.InvalidURL,
    ) as error:  # the request was not sent
        if distrusted := certificate_error(error):
            raise NotSent("sms_certificate", at=at, said=distrusted.verify_message) from None
        raise NotSent("sms_away", at=at) from None
    except TimeoutError, httpx.HTTPError:
        raise Unconfirmed("sms_slow", at=at) from None
    reply = answer.decode("utf-8", "replace")
    check_reply(gateway.accepted, response.status_code, reply, _fixed_values(gateway))


def check_reply(accepted: str, status: int, text: str, secrets: Iterable[str] = ()) -> None:
    """Checks that the gateway said that it accepted the SMS.

    Raises NotSent for a refusal, and Unconfirmed for a reply that is not clearly either. Both carry
    the reply with `secrets` masked.
    """
    reply = " ".join([str(status), *_SOAP_WRAPPING.sub("", _mask_secrets(text, secrets)).split()])[
        :200
    ]
    if _SOAP_FAULT.search(text):
        raise NotSent("sms_refused", personal=True, reply=reply)
    success = 200 <= status < 300
    if success and not accepted:  # many gateways refuse with 200
        raise Unconfirmed("sms_unchecked", reply=reply)
    if success and _success_pattern(accepted).search(text):
        return
    # A gateway, or the proxy before it, can fail after the message has gone out.
    if success or (status >= 500 and status not in (501, 503)):
        raise Unconfirmed("sms_unclear", reply=reply)
    personal = 400 <= status < 500 and status not in (401, 407, 408, 429)
    raise NotSent("sms_refused", personal=personal, reply=reply)


def _fixed_values(gateway: Gateway) -> Iterator[str]:
    """Yields the gateway settings' constant values, any of which may be a password to mask."""
    url = urlsplit(gateway.url)
    yield unquote(url.password or "")
    yield from map(unquote, url.path.split("/"))
    yield from (value for _, value in parse_qsl(url.query))
    yield from (value.rpartition(" ")[2] for value in gateway.headers.values())
    if is_json(gateway.body):
        yield from _json_values(json.loads(gateway.body))
    elif is_xml(gateway.body):
        yield from _xml_values(gateway.body)
    else:
        yield from (value for _, value in parse_qsl(gateway.body))


def _json_values(value: Any) -> Iterator[str]:
    if isinstance(value, dict | list):
        children = value.values() if isinstance(value, dict) else value
        for child in children:
            yield from _json_values(child)
    else:
        yield str(value)


def _xml_values(body: str) -> list[str]:
    values: list[str] = []
    parser = expat.ParserCreate()  # like the settings, it does not insist on declared prefixes
    parser.buffer_text = True
    parser.CharacterDataHandler = lambda text: values.append(text.strip())
    parser.StartElementHandler = lambda _, attributes: values.extend(
        value for name, value in attributes.items() if not name.startswith("xmlns")
    )
    parser.Parse(body, True)
    return values


def _mask_secrets(text: str, secrets: Iterable[str]) -> str:
    """Masks the secrets in the text, including their URL-, XML- and JSON-escaped forms."""
    spellings = {
        spelling
        for secret in secrets
        if len(secret) >= MIN_SECRET
        for spelling in (
            *(secret, quote(secret, safe=""), quote_plus(secret)),
            *(html.escape(secret), json.dumps(secret)[1:-1]),
        )
    }
    for spelling in sorted(spellings, key=len, reverse=True):
        text = text.replace(spelling, "***")
    return text


def _success_pattern(accepted: str) -> re.Pattern[str]:
    """Compiles a regex for the text that marks success in an SMS gateway's reply.

    It ignores spaces; "100" does not match "1005", nor "OK" "NOK".
    """
    first, last = accepted[:1], accepted[-1:]
    before = ""
    if first.isdigit():
        before = r"(?<!\d)(?<!(?<!\w)-)"
    elif first.isalpha():  # a capital may begin a word within a name: SendSuccess
        before = "(?<![A-Z])" if first.isupper() else "(?<![A-Za-z])"
    after = r"(?!\d)" if last.isdigit() else ""
    return re.compile(before + r"\s*".join(map(re.escape, accepted)) + after)
