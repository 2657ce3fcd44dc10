"""Mail, SMS and alarms are tried before the first summons."""

import socket
import time
from collections.abc import Iterator

import pytest

from server.setup import messages
from tests.ports import free_port
from tests.server.outgoing.post_office import PostOffice
from tests.server.setup.administrator import Administrator


@pytest.fixture
def office(admin: Administrator) -> Iterator[PostOffice]:
    with PostOffice().open(auth_require_tls=False) as opened:
        admin.writes(f"CHIBO_SMTP_URL={at(opened.port)}")
        yield opened


def at(port: int, password: str = "dung") -> str:
    return f"smtp://hop%40example.vn:{password}@127.0.0.1:{port}"


def test_the_mail_server_is_logged_in_to_and_given_nothing(
    admin: Administrator, office: PostOffice
) -> None:
    assert f"✓ Máy thư 127.0.0.1:{office.port} nhận tên" in admin.types("check")[1]
    assert not office.taken
    status, said = admin.sets_up(f"CHIBO_SMTP_URL={at(office.port, 'sai-roi')}")
    assert (status, "Sửa tên và mật khẩu trong CHIBO_SMTP_URL" in said) == (1, True)
    assert "sai-roi" not in said
    status, said = admin.sets_up(f"CHIBO_SMTP_URL={at(free_port())}")
    assert (status, "✗ Không kết nối được với máy thư" in said) == (1, True)


def test_a_mail_server_that_says_nothing_is_not_waited_for(
    admin: Administrator, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(messages, "LOGS_IN", 0.1)
    with socket.create_server(("127.0.0.1", 0)) as mute:
        admin.writes(f"CHIBO_SMTP_URL={at(mute.getsockname()[1])}")
        begun = time.monotonic()
        assert "trả lời quá chậm" in admin.types("check")[1]
        assert time.monotonic() - begun < 15
