"""The request that an SMS gateway's template makes, and answers that are not its own."""

import json
import socket
import time
from urllib.parse import parse_qs, urlsplit

import pytest

from server.accounts.messages import sms as sender
from server.accounts.messages.failures import NotSent
from server.accounts.messages.sms import request, send
from server.base.settings.messages import BadGateway, Gateway
from tests.server.accounts.messages.sms_gateway import SmsGateway

TRICK = '"}, {number} & to=0900 \\ ü'
JSON = '{"to": "{number84}", "text": "{text}"}'


def test_whatever_a_text_holds_stays_in_its_place() -> None:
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
        ("https://sms.example.vn?m={text}", "", ""),
    ],
)
def test_a_setting_that_cannot_work_says_so(url: str, headers: str, body: str) -> None:
    with pytest.raises(BadGateway, match="CHIBO_SMS_"):
        Gateway.parse(url, headers, body, "")


async def refusal(port: int) -> NotSent:
    where = Gateway.parse(f"http://127.0.0.1:{port}/?key=bi-mat", "", JSON, "")
    with pytest.raises(NotSent) as caught:
        await send(where, "0912000001", "Cuoc hop")
    assert "bi-mat" not in str(caught.value)
    return caught.value


async def test_a_gateway_that_fails_or_is_silent_is_told_of_in_time(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    with SmsGateway().open() as there:
        for status, personal in ((302, False), (401, False), (422, True), (503, False)):
            there.status = status
            error = await refusal(there.port)
            assert (error.code, error.personal) == ("sms_refused", personal)
            assert str(status) in str(error)
    assert (await refusal(there.port)).code == "sms_away"
    monkeypatch.setattr(sender, "SECONDS", 0.3)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        before = time.monotonic()
        assert (await refusal(silent.getsockname()[1])).code == "sms_slow"
        assert time.monotonic() - before < 5
