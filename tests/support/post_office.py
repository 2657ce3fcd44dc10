"""A real SMTP server on loopback that can simulate refusals and dropped connections."""

import ssl
from collections.abc import Iterator
from contextlib import contextmanager
from email import message_from_bytes
from email.message import EmailMessage
from email.policy import default
from pathlib import Path
from typing import Any, cast

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult, LoginPassword

from server.demo import lan as demo_lan
from tests.support.ports import free_port


class PostOffice:
    """An aiosmtpd handler that stores accepted messages and refuses configured addresses."""

    def __init__(self) -> None:
        self.taken: list[EmailMessage] = []
        self.refused: dict[str, str] = {}  # address: answer
        self.answer = ""  # to the message itself, instead of taking it
        self.unanswered: set[str] = set()  # addresses whose message it takes, and then hangs up
        self.logins: list[tuple[str, str]] = []
        self.password = "dung"
        self.port = free_port()

    async def handle_RCPT(
        self, _server: Any, _session: Any, envelope: Any, address: str, _options: Any
    ) -> str:
        if address in self.refused:
            return self.refused[address]
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server: Any, _session: Any, envelope: Any) -> str:
        if self.answer:
            return self.answer
        message = cast(EmailMessage, message_from_bytes(envelope.content, policy=default))
        assert envelope.rcpt_tos == [message["To"]]
        self.taken.append(message)
        if message["To"] in self.unanswered:
            server.transport.abort()
        return "250 taken"

    def __call__(self, _server: Any, _session: Any, _envelope: Any, _how: str, login: Any) -> Any:
        assert isinstance(login, LoginPassword)
        self.logins.append((login.login.decode(), login.password.decode()))
        return AuthResult(success=login.password == self.password.encode(), handled=False)

    @contextmanager
    def open(self, **more: Any) -> Iterator[PostOffice]:
        controller = Controller(self, "127.0.0.1", self.port, authenticator=self, **more)
        controller.start()
        try:
            yield self
        finally:
            controller.stop()


def certificate(folder: Path) -> ssl.SSLContext:
    """Returns a TLS server context for localhost; its CA is `authority.pem` in the folder."""
    demo_lan._make_authority(folder)
    demo_lan._make_certificate(folder, "127.0.0.1")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(folder / "server.pem", folder / "server.key")
    return context
