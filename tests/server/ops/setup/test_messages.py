"""Testing the mail, SMS and alarm settings with `chibo check`."""

import json
import socket
import threading
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

import pytest

from server.ops.setup import send_check
from tests.server.ops.setup.administrator import Administrator, needs_thread_timeout
from tests.support.ports import free_port
from tests.support.post_office import PostOffice


@pytest.fixture
def office(admin: Administrator) -> Iterator[PostOffice]:
    with PostOffice().open(auth_require_tls=False) as opened:
        admin.writes(f"CHIBO_SMTP_URL={at(opened.port)}")
        yield opened


class Other(HTTPServer):
    """A fake SMS gateway or webhook that records the JSON posted to it."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Takes)
        self.url = f"http://127.0.0.1:{self.server_port}/bi-mat"
        self.taken: list[Any] = []
        self.status, self.answer = 200, b'{"code": 100}'


class _Takes(BaseHTTPRequestHandler):
    server: Other

    def do_POST(self) -> None:
        self.server.taken.append(json.loads(self.rfile.read(int(self.headers["content-length"]))))
        self.send_response_only(self.server.status)
        self.end_headers()
        self.wfile.write(self.server.answer)


@pytest.fixture
def other() -> Iterator[Other]:
    with Other() as server:
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        yield server
        server.shutdown()


def at(port: int, password: str = "dung") -> str:
    return f"smtp://hop%40example.vn:{password}@127.0.0.1:{port}"


def test_check_logs_in_to_mail_server_without_sending(admin: Administrator, office: PostOffice):
    assert f"✓ Máy thư 127.0.0.1:{office.port} nhận tên" in admin.types("check")[1]
    assert not office.taken
    status, output = admin.sets_up(f"CHIBO_SMTP_URL={at(office.port, 'sai-roi')}")
    assert (status, "Sửa tên và mật khẩu trong CHIBO_SMTP_URL" in output) == (1, True)
    assert "sai-roi" not in output
    status, output = admin.sets_up(f"CHIBO_SMTP_URL={at(free_port())}")
    assert (status, "✗ Không kết nối được với máy thư" in output) == (1, True)


@needs_thread_timeout
def test_check_times_out_on_silent_mail_server(
    admin: Administrator, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(send_check, "LOGS_IN", 0.1)
    monkeypatch.setattr(send_check, "SENDS", 0.1)
    with socket.create_server(("127.0.0.1", 0)) as mute:
        admin.writes(f"CHIBO_SMTP_URL={at(mute.getsockname()[1])}")
        begun = time.monotonic()
        assert "trả lời quá chậm" in admin.types("check")[1]
        admin.writes("CHIBO_ALARM_EMAIL=truc@example.vn")
        status, output = admin.types("check", "--send", "a@example.vn", "--send", "alarm")
        assert (status, output.count("vẫn chưa xong")) == (1, 2)
        assert time.monotonic() - begun < 15


def test_check_sends_one_test_mail_per_address_although_other_targets_fail(
    admin: Administrator, office: PostOffice
) -> None:
    assert admin.types("check", "--send", "a@example.vn", "--send", "a@EXAMPLE.vn")[0] == 0
    office.refused["b@example.vn"] = "550 5.1.1 nobody here"
    targets = ("b@example.vn", "0912345678", "alarm", "Lan", "c@example.vn")
    status, output = admin.types("check", *(f"--send={target}" for target in targets))
    assert status == 1
    parts = ("nobody here", "CHIBO_SMS_URL", "CHIBO_ALARM_EMAIL", "“Lan”", "✓")
    for part, line in zip(parts, output.splitlines(), strict=True):
        assert part in line
    assert [mail["To"] for mail in office.taken] == ["a@example.vn", "c@example.vn"]


def test_check_sends_test_sms_and_fails_unless_gateway_accepts_it(
    admin: Administrator, other: Other
) -> None:
    body = 'CHIBO_SMS_BODY={"to": "{number84}", "message": "{text}"}'
    admin.sets_up(f"CHIBO_SMS_URL={other.url}", body, 'CHIBO_SMS_ACCEPTED="code":100')
    assert admin.types("check", "--send", "+84 912 345 678")[0] == 0
    (sent,) = other.taken
    assert (sent["to"], sent["message"].isascii()) == ("84912345678", True)
    other.answer = b'{"code": 99}'
    status, output = admin.types("check", "--send", "0912345678")
    assert (status, '{"code": 99}' in output, "CHIBO_SMS_ACCEPTED" in output) == (1, True, True)


def test_setup_refuses_an_sms_gateway_without_its_text_of_success(admin: Administrator) -> None:
    before = admin.file.read_text()
    gateway = "CHIBO_SMS_URL=https://localhost/send?to={number}&text={text}"
    status, output = admin.sets_up(gateway)
    assert (status, "CHIBO_SMS_ACCEPTED" in output) == (1, True)
    assert admin.file.read_text() == before
    admin.writes(gateway)  # as an earlier release allowed
    assert "CHIBO_SMS_ACCEPTED" in admin.sets_up()[1]
    assert "CHIBO_BACKUP_DIR" in admin.file.read_text()


def test_check_redacts_secrets_in_sms_gateway_reply(admin: Administrator, other: Other) -> None:
    body = 'CHIBO_SMS_BODY={"auth": {"key": "mat&khau 1"}, "to": "{number}", "message": "{text}"}'
    headers = 'CHIBO_SMS_HEADERS={"Authorization": "Bearer the-bai"}'
    admin.sets_up(
        f"CHIBO_SMS_URL={other.url}?token=a%2Fbcdef", body, headers, "CHIBO_SMS_ACCEPTED=OK"
    )
    other.answer = b"101 wrong: mat&amp;khau 1, the-bai, ?token=a%2Fbcdef"
    for other.status in (200, 401):
        output = admin.types("check", "--send", "0912345678")[1]
        assert output.startswith("✗")
        assert f"({other.status} 101 wrong: ***, ***, ?token=***)" in output


def test_check_sends_trial_alarm_to_every_receiver(
    admin: Administrator, office: PostOffice, other: Other
) -> None:
    admin.writes(f"CHIBO_ALARM_WEBHOOK={other.url}", "CHIBO_ALARM_EMAIL=truc@example.vn")
    assert admin.types("check", "--send", "alarm")[0] == 0
    assert "CHỈ LÀ THỬ" in office.taken[0]["Subject"]
    assert "chỉ là báo động thử" in office.taken[0].get_content()
    assert [(row["code"], row["urgent"]) for row in other.taken[0]["alarms"]] == [("test", False)]
    other.status = 404
    status, output = admin.types("check", "--send", "alarm")
    assert (status, "404" in output, "bi-mat" in output, len(office.taken)) == (1, True, False, 2)
    admin.writes(f"CHIBO_ALARM_WEBHOOK=http://127.0.0.1:{free_port()}/")
    assert "Nơi đó không trả lời" in admin.types("check", "--send", "alarm")[1]
