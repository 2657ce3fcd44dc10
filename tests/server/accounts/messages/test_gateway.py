"""Building SMS gateway requests from a template, and handling the replies."""

import json
import re
import socket
import time
from urllib.parse import parse_qs, urlsplit
from xml.etree import ElementTree

import httpx
import pytest

from server.accounts.messages import sms as sender
from server.accounts.messages.failures import NotSent, Unconfirmed
from server.accounts.messages.sms import check_reply, request, send
from server.base.settings.messages import BadGateway, Gateway
from tests.support.sms_gateway import SmsGateway

TRICK = '"}, {number} & to=0900 \\ ü'
JSON = '{"to": "{number84}", "text": "{text}"}'


def test_sms_text_is_escaped_in_json_form_and_url() -> None:
    by_json = Gateway.parse("https://sms.example.vn", '{"Authorization": "Bearer x"}', JSON, "")
    _, headers, body = request(by_json, "0912000001", TRICK)
    assert json.loads(body or b"") == {"to": "84912000001", "text": TRICK}
    assert headers == {"content-type": "application/json", "Authorization": "Bearer x"}
    by_form = Gateway.parse("https://sms.example.vn", "", "u=chibo&to={number}&m={text}", "")
    _, _, form = request(by_form, "+4915123456", TRICK)
    assert parse_qs((form or b"").decode()) == {"u": ["chibo"], "to": ["+4915123456"], "m": [TRICK]}
    by_url = Gateway.parse("https://sms.example.vn/?to={number84}&m={text}", "", "", "")
    url, _, nothing = request(by_url, "+4915123456", TRICK)
    assert parse_qs(urlsplit(url).query) == {"to": ["4915123456"], "m": [TRICK]}
    assert nothing is None


@pytest.mark.parametrize(
    ("url", "headers", "body"),
    [
        ("sms.example.vn", "", JSON),
        ("https://{number}.example.vn", "", JSON),
        ("https://sms.example.vn", "Bearer x", JSON),
        ("https://sms.example.vn", '["x"]', JSON),
        ("https://sms.example.vn", '{"X": "a\\nb"}', JSON),
        ("https://sms.example.vn", "", '{"to": {number}, "text": "{text}"}'),
        ("https://sms.example.vn", "", "to={number}"),
        ("https://sms.example.vn", "", "<sms><to>{number}</to><text>{text}</sms>"),
        ("https://sms.example.vn?m={text}", "", ""),
    ],
)
def test_invalid_sms_gateway_setting_is_refused(url: str, headers: str, body: str) -> None:
    with pytest.raises(BadGateway, match="CHIBO_SMS_"):
        Gateway.parse(url, headers, body, "")


async def refusal(port: int) -> NotSent:
    gateway = Gateway.parse(f"http://127.0.0.1:{port}/?key=bi-mat", "", JSON, "")
    with pytest.raises(NotSent) as caught:
        await send(gateway, "0912000001", "Cuoc hop")
    assert "bi-mat" not in caught.value.with_remedy()
    return caught.value


@pytest.mark.slow
async def test_sms_refusal_outage_and_timeout_raise_distinct_error_codes(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    with SmsGateway().open() as gateway:
        for status, personal in ((302, False), (401, False), (422, True), (503, False)):
            gateway.status = status
            error = await refusal(gateway.port)
            assert (error.code, error.personal) == ("sms_refused", personal)
            assert str(status) in error.with_remedy()
            assert str(status) not in str(error)
    assert (await refusal(gateway.port)).code == "sms_away"
    monkeypatch.setattr(sender, "SECONDS", 2)  # also the limit for connecting
    with socket.create_server(("127.0.0.1", 0)) as silent:
        before = time.monotonic()
        error = await refusal(silent.getsockname()[1])
        assert (error.code, type(error)) == ("sms_slow", Unconfirmed)
        assert time.monotonic() - before < 5


async def test_http_timeout_is_not_shorter_than_sms_gateway_timeout(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    limits = []

    async def answer(_transport: object, asked: httpx.Request) -> httpx.Response:
        limits.append(asked.extensions["timeout"]["read"])
        return httpx.Response(200, text="OK")

    monkeypatch.setattr(httpx.AsyncHTTPTransport, "handle_async_request", answer)
    await send(Gateway.parse("http://127.0.0.1", "", JSON, "OK"), "0912000001", "Cuoc hop")
    (limit,) = limits
    assert limit is None or limit >= sender.SECONDS


def test_configured_content_headers_are_not_duplicated() -> None:
    copied = '{"Content-Type": "application/json; charset=utf-8", "Content-Length": "87"}'
    gateway = Gateway.parse("https://sms.example.vn", copied, JSON, "")
    _, headers, _ = request(gateway, "0912000001", "Cuoc hop")
    assert headers == {"Content-Type": "application/json; charset=utf-8"}


def test_sms_text_is_escaped_in_soap_request() -> None:
    template = (
        f'<s:Envelope xmlns:s="{sender.SOAP_11}"><s:Body><send note="{{text}}">'
        "<to>{number84}</to><text>{text}</text><raw><![CDATA[{text}]]></raw>"
        "</send></s:Body></s:Envelope>"
    )
    text = f"{TRICK} </text> ]]> 'a'"
    gateway = Gateway.parse("https://sms.example.vn", "", template, "")
    _, headers, body = request(gateway, "0912000001", text)
    sent = ElementTree.fromstring(body or b"")[0][0]
    assert [sent.get("note"), *(element.text for element in sent)] == [
        text,
        "84912000001",
        text,
        text,
    ]
    assert headers == {"content-type": "text/xml; charset=utf-8", "SOAPAction": '""'}


@pytest.mark.parametrize(
    ("accepted", "status", "reply", "outcome"),
    [
        ('"code":100', 200, '{"code" : 100}', None),
        ("100", 200, "100 OK", None),
        ("<result>1</result>", 200, "<return>\n<result>1</result></return>", None),
        ("success", 200, "sent successfully", None),
        ("", 202, "", Unconfirmed),
        ("", 200, '{"code":100}', Unconfirmed),
        ('"code":100', 200, '{"code":1005}', Unconfirmed),
        ("1", 200, "-1", Unconfirmed),
        ("0", 200, "error 10", Unconfirmed),
        ("OK", 200, "NOK", Unconfirmed),
        ("success", 200, "unsuccessful", Unconfirmed),
        ("", 504, "Gateway Time-out", Unconfirmed),
        ("", 200, "<s:Fault><faultstring>Sai mat khau</faultstring></s:Fault>", NotSent),
        ("", 500, "<s:Fault><faultstring>Sai mat khau</faultstring></s:Fault>", NotSent),
    ],
)
def test_sms_reply_is_classified_as_sent_refused_or_unconfirmed(
    accepted: str, status: int, reply: str, outcome: type[NotSent] | None
) -> None:
    raised = None
    try:
        check_reply(accepted, status, reply)
    except NotSent as error:
        raised = type(error)
    assert raised is outcome


@pytest.mark.parametrize(
    "body",
    [
        "<a:send><key>bi&amp;mat-1</key><to>{number}</to><text>{text}</text></a:send>",
        '<send key="bi&amp;mat-1" to="{number}">{text}</send>',
        "key=bi%26mat-1&to={number}&text={text}",
    ],
)
async def test_password_echoed_by_sms_gateway_is_redacted(
    body: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def echo(_transport: object, asked: httpx.Request) -> httpx.Response:
        return httpx.Response(400, content=asked.content)

    monkeypatch.setattr(httpx.AsyncHTTPTransport, "handle_async_request", echo)
    with pytest.raises(NotSent) as caught:
        await send(Gateway.parse("http://127.0.0.1", "", body, ""), "0912000001", "Cuoc hop")
    assert re.search(r"key\W+\*\*\*.*Cuoc.hop", caught.value.with_remedy())
