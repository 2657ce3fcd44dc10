"""Sending e-mail to real SMTP servers that accept, refuse or stall."""

import socket
import time
from pathlib import Path
from typing import Any

import pytest

from server.accounts.messages import mail as sender
from server.accounts.messages.failures import NotSent
from server.accounts.messages.mail import Mail, SmtpConnection, send
from server.base.settings.messages import BadMailServer, MailServer, mail_address
from tests.support.ports import free_port
from tests.support.post_office import PostOffice, certificate

FROM = "Chi bộ bản Phiêng Lót <hop@example.vn>"
MAIL = Mail("sen@example.vn", "Giấy mời họp", "Kính gửi đồng chí Lường Thị Sen.\n")


def server(port: int, url: str = "smtp://localhost:{}") -> MailServer:
    return MailServer.parse(url.format(port), FROM)


def refusal(mail_server: MailServer) -> NotSent:
    return send(mail_server, [MAIL.to], MAIL.subject, MAIL.text)[MAIL.to]


def test_email_arrives_intact_without_header_injection() -> None:
    with PostOffice().open() as office, SmtpConnection(server(office.port)) as smtp:
        smtp.send(Mail(MAIL.to, "Giấy mời\r\nBcc: ai@example.vn", MAIL.text))
        smtp.send(Mail("pao@example.vn", "Khác", "Khác\n", message_id="<mot@example.vn>"))
    first, second = office.taken
    assert first["From"] == FROM
    assert first["Subject"] == "Giấy mời Bcc: ai@example.vn"
    assert first["Bcc"] is None
    assert first["Message-ID"].endswith("@example.vn>")
    assert first.get_content().splitlines() == MAIL.text.splitlines()
    assert second["Message-ID"] == "<mot@example.vn>"


def test_each_recipient_gets_one_separate_email() -> None:
    with PostOffice().open() as office:
        office.refused = {"day@example.vn": "550 5.1.1 no such user"}
        people = ["sen@example.vn", "day@example.vn", "pao@example.vn", "sen@example.vn"]
        missed = send(server(office.port), people, "Máy chủ", "Ổ đĩa sắp đầy.\n")
    assert list(missed) == ["day@example.vn"]
    assert [mail["To"] for mail in office.taken] == ["sen@example.vn", "pao@example.vn"]


@pytest.mark.filterwarnings("ignore:Requiring AUTH")  # aiosmtpd does not see implicit TLS
@pytest.mark.parametrize("scheme", ["smtps", "smtp"])
def test_smtp_login_uses_verified_tls(scheme: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    context, at_once = certificate(tmp_path), scheme == "smtps"
    more: dict[str, Any] = {"ssl_context" if at_once else "tls_context": context}
    more |= {"auth_required": True, "auth_require_tls": not at_once}
    with PostOffice().open(**more) as office:

        def knowing(password: str) -> MailServer:
            url = f"{scheme}://hop%40example.vn:{password}@localhost:{office.port}?tls=starttls"
            return server(office.port, url)

        assert refusal(knowing("dung")).code == "mail_certificate"
        monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "authority.pem"))
        assert send(knowing("dung"), [MAIL.to], MAIL.subject, MAIL.text) == {}
        wrong = refusal(knowing("sai"))
    assert len(office.taken) == 1
    assert office.logins[0] == ("hop@example.vn", "dung")
    assert wrong.code == "mail_login"
    assert not wrong.final
    assert "535" in str(wrong)


@pytest.mark.parametrize("without", ["PLAIN", "LOGIN"])
def test_smtp_password_may_contain_accents(without: str) -> None:
    with PostOffice().open(auth_require_tls=False, auth_exclude_mechanism=[without]) as office:
        office.password = "mậtkhẩu"
        right = server(office.port, "smtp://hop:mậtkhẩu@localhost:{}")
        assert send(right, [MAIL.to], MAIL.subject, MAIL.text) == {}
        assert refusal(server(office.port, "smtp://hop:nhầm@localhost:{}")).code == "mail_login"
    assert office.logins[0] == ("hop", "mậtkhẩu")
    assert len(office.taken) == 1


def test_no_email_is_sent_without_required_starttls() -> None:
    with PostOffice().open() as office:
        where = server(office.port, "smtp://localhost:{}?tls=starttls")
        assert refusal(where).code == "mail_offers_not"
    assert not office.taken


def test_refused_address_does_not_block_other_emails() -> None:
    with PostOffice().open() as office, SmtpConnection(server(office.port)) as smtp:
        office.refused = {MAIL.to: "550 5.1.1 no such user", "day@example.vn": "452 full"}
        office.refused["xa@example.vn"] = "550 5.7.1 relaying denied"
        with pytest.raises(NotSent) as gone:
            smtp.send(MAIL)
        with pytest.raises(NotSent) as full:
            smtp.send(Mail("day@example.vn", "a", "b"))
        with pytest.raises(NotSent) as elsewhere:
            smtp.send(Mail("xa@example.vn", "a", "b"))
        smtp.send(Mail("pao@example.vn", "a", "b"))
        office.answer = "554 5.7.1 looks like spam"
        with pytest.raises(NotSent) as spam:
            smtp.send(Mail("pao@example.vn", "a", "b"))
    assert gone.value.final
    assert "no such user" in str(gone.value)
    assert not full.value.final
    assert not elsewhere.value.final
    assert (spam.value.code, spam.value.final) == ("mail_refused", True)
    assert [mail["To"] for mail in office.taken] == ["pao@example.vn"]


def test_smtp_errors_distinguish_bad_address_from_relay_refusal() -> None:
    replies = {
        "550 SMTP AUTH is required for message submission on port 587": "mail_relay",
        "550 relay not permitted": "mail_relay",
        "550 Administrative prohibition": "mail_relay",
        "550 No Such User Here. Sender verify failed": "mail_relay",
        "454 4.7.1 Relay access denied": "mail_relay",
        "451 Greylisted": "mail_later",
        "550 No Such User Here": "mail_address",
        "550 5.1.1 <sender@example.vn>: User unknown in relay recipient table": "mail_address",
    }
    with PostOffice().open() as office:
        for reply, code in replies.items():
            office.refused = {MAIL.to: reply}
            error = refusal(server(office.port))
            assert (error.code, error.final) == (code, code == "mail_address"), reply
        office.refused, office.answer = {}, "550 5.7.60 No permission to send as this sender"
        error = refusal(server(office.port))
    assert (error.code, error.final) == ("mail_relay", False)


def test_connection_error_names_unreachable_smtp_server() -> None:
    port = free_port()
    error = refusal(server(port))
    assert f"localhost:{port}" in str(error)
    assert not error.final


@pytest.mark.slow
def test_silent_smtp_server_times_out(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sender, "ANSWER", 0.3)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        before = time.monotonic()
        assert refusal(server(silent.getsockname()[1])).code == "mail_slow"
        assert time.monotonic() - before < 5


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        ("smtp://mail.example.vn", (25, "starttls")),
        ("smtp://a@mail.example.vn", (587, "starttls")),
        ("smtps://a:mat-khau@mail.example.vn", (465, "tls")),
        ("smtp://10.0.0.5:2525?tls=no", (2525, "none")),
        ("smtp://localhost", (25, "none")),
    ],
)
def test_smtp_url_determines_port_and_encryption(url: str, expected: tuple[int, str]) -> None:
    parsed = MailServer.parse(url, FROM)
    assert (parsed.port, parsed.security) == expected
    assert "mat-khau" not in repr(parsed)


@pytest.mark.parametrize(
    ("url", "sender"),
    [
        ("mail.example.vn", FROM),
        ("http://mail.example.vn", FROM),
        ("smtp://mail.example.vn:x", FROM),
        ("smtp://a@mail.example.vn?tls=no", FROM),
        ("smtp://mail.example.vn", ""),
        ("smtp://mail.example.vn", "Chi bộ"),
        ("smtp://mail.example.vn", "a@b.vn\r\nBcc: c@d.vn"),
    ],
)
def test_invalid_smtp_setting_is_refused(url: str, sender: str) -> None:
    with pytest.raises(BadMailServer):
        MailServer.parse(url, sender)


def test_mail_address_normalises_domain_and_returns_none_if_invalid() -> None:
    assert mail_address(" Sen.Luong@Gmail.com ") == "Sen.Luong@gmail.com"
    assert mail_address("sen@họp.vn") == "sen@xn--hp-68s.vn"
    for wrong in (
        "",
        "sen",
        "sen@",
        "@a.vn",
        "a b@c.vn",
        "a@b",
        "a@b.vn\r\nTo: c@d.vn",
        "a,b@c.vn",
    ):
        assert mail_address(wrong) is None, wrong
