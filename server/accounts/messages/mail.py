"""SMTP client: `send(server, addresses, subject, text)` mails several people.

It blocks, so that any process can use it. In an event loop, call
`asyncio.to_thread(send, ...)`.
"""

import re
import smtplib
import ssl
from base64 import b64encode
from collections.abc import Iterable
from dataclasses import dataclass
from email.headerregistry import Address
from email.message import EmailMessage
from email.policy import SMTP
from email.utils import format_datetime, localtime, make_msgid
from typing import Self

from server.accounts.messages.failures import NotSent, Unconfirmed
from server.base.settings.messages import MailServer
from server.config import Config
from signaling.shared.tls import client_context

ANSWER = 20.0  # timeout for one SMTP reply, in seconds
EACH = 20  # messages on one connection; servers end longer ones
POLICY = SMTP.clone(cte_type="7bit")  # not every server on the way takes 8BITMIME
# Providers report an exhausted quota with differing 5xx statuses.
_USED_UP = re.compile(r"quota|limit|exceed|too many|try again| 5\.4\.5", re.IGNORECASE)
# Many servers refuse a missing login with a bare 550, so the words decide whose fault it is.
_NO_SUCH_ADDRESS = re.compile(
    r" [45]\.(1\.(1|2|3|6|10)|2\.1) |no such|unroute?able|not our customer"
    r"|(unknown|invalid|bad) (user|recipient|mailbox|address|local)"
    r"|(user|recipient|mailbox|address|account|domain)( is| was)?"
    r" (unknown|unavailable|disabled|not found|(does not|doesn't) exist)",
    re.IGNORECASE,
)
_ABOUT_SENDER = re.compile(r"sender|send ?as|from address|not verified", re.IGNORECASE)
_ABOUT_LOGIN = re.compile(r"auth|relay|log ?in|^530", re.IGNORECASE)
_ADDRESS = re.compile(r"[^\s<]+@[^\s>]+")
START_INPUT = 354  # the reply after which the message itself is sent


@dataclass(frozen=True, slots=True)
class Calendar:
    """An appointment to add, change or cancel: `method` REQUEST or CANCEL (RFC 5546)."""

    method: str
    data: bytes


@dataclass(frozen=True, slots=True)
class Mail:
    """An e-mail to one person, at an address normalised by `mail_address`.

    A resent message keeps its `message_id`, so that mail clients show it once. An empty id is
    generated.
    """

    to: str
    subject: str
    text: str
    message_id: str = ""
    calendar: Calendar | None = None


def plain_mail(config: Config, message_id: str, to: str, subject: str, text: str) -> Mail:
    """Builds the e-mail for a queued message that has no calendar invitation."""
    assert config.mail is not None
    header = f"<{message_id}@{config.mail.domain}>"
    return Mail(to=to, subject=subject, text=text, message_id=header, calendar=None)


def send(
    server: MailServer, addresses: Iterable[str], subject: str, text: str
) -> dict[str, NotSent]:
    """Sends each address a message of its own. Returns those that were not reached, and why."""
    missed: dict[str, NotSent] = {}
    server_error: NotSent | None = None
    with SmtpConnection(server) as connection:
        for to in dict.fromkeys(addresses):
            try:
                if server_error:
                    raise server_error
                connection.send(Mail(to, subject, text))
            except NotSent as error:
                missed[to] = error
                server_error = None if error.personal else error
    return missed


class _Smtp(smtplib.SMTP):
    """Remembers the last reply, which tells how far a message had got when the connection broke."""

    last_status = 0

    def getreply(self) -> tuple[int, bytes]:
        self.last_status, words = super().getreply()
        return self.last_status, words


class _SmtpOverTls(_Smtp, smtplib.SMTP_SSL):
    pass


class SmtpConnection:
    """An SMTP connection that is reused for several messages."""

    def __init__(self, server: MailServer) -> None:
        self.server = server
        self.smtp: _Smtp | None = None
        self.given = 0  # messages on this connection

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        if self.smtp is not None:
            self.smtp.close()  # QUIT would only wait for an answer that nobody needs
            self.smtp = None

    def send(self, mail: Mail) -> None:
        """Sends one e-mail, connecting or reconnecting if necessary. Raises NotSent."""
        message = compose_message(self.server, mail)
        if self.given >= EACH:
            self.close()
        try:
            smtp = self.smtp or self._connect()
            smtp.send_message(message, self.server.sender, [mail.to])
            self.given += 1
        except (smtplib.SMTPException, OSError) as error:
            if self.smtp is not None and self.smtp.last_status == START_INPUT:
                self.close()
                at = f"{self.server.host}:{self.server.port}"
                raise Unconfirmed("mail_unconfirmed", at=at) from error
            is_recipient_refused = isinstance(error, smtplib.SMTPRecipientsRefused)
            if not is_recipient_refused or self.smtp is None or self.smtp.sock is None:
                self.close()
            raise _classify_error(error, self.server) from error

    def open(self) -> None:
        """Connects and logs in, which `send` does by itself. Raises NotSent."""
        try:
            self._connect()
        except (OSError, UnicodeError) as error:  # includes SMTP errors and invalid host names
            raise _classify_error(error, self.server) from error

    def _connect(self) -> _Smtp:
        server = self.server
        context = client_context()
        domain = server.domain  # in EHLO; asking the system for its name can take long
        if server.security == "tls":
            self.smtp = _SmtpOverTls(
                server.host, server.port, domain, timeout=ANSWER, context=context
            )
        else:
            self.smtp = _Smtp(server.host, server.port, domain, timeout=ANSWER)
        self.given = 0
        if server.security == "starttls":
            self.smtp.starttls(context=context)
        if server.user:
            _log_in(self.smtp, server.user, server.password)
        return self.smtp


def _log_in(smtp: smtplib.SMTP, user: str, password: str) -> None:
    """Logs in, using UTF-8 (RFC 4616) for non-ASCII credentials, which smtplib cannot send."""
    if (user + password).isascii():
        smtp.login(user, password)
        return
    smtp.ehlo_or_helo_if_needed()
    auth_methods = smtp.esmtp_features.get("auth", "").upper().split()
    mechanisms = {"PLAIN": [f"\0{user}\0{password}"], "LOGIN": [user, password]}
    mechanism = next((name for name in mechanisms if name in auth_methods), None)
    if mechanism is None:
        raise smtplib.SMTPNotSupportedError("AUTH PLAIN, AUTH LOGIN")
    status, words = smtp.docmd("AUTH", mechanism)
    for answer in mechanisms[mechanism]:
        if status == 334:  # the server sent a further challenge
            status, words = smtp.docmd(b64encode(answer.encode()).decode())
    if status != 235:
        raise smtplib.SMTPAuthenticationError(status, words)


def compose_message(server: MailServer, mail: Mail) -> EmailMessage:
    message = EmailMessage(POLICY)
    message["From"] = Address(server.sender_name, addr_spec=server.sender)
    message["To"] = Address(addr_spec=mail.to)
    message["Subject"] = " ".join(mail.subject.split())
    message["Date"] = format_datetime(localtime())
    message["Message-ID"] = mail.message_id or make_msgid(domain=server.domain)
    message["Auto-Submitted"] = "auto-generated"  # RFC 3834: suppress automatic replies
    message.set_content(mail.text)
    if mail.calendar:
        # Gmail and Outlook read it as another form of the text, Apple's Mail as an attachment.
        method = mail.calendar.method
        data = mail.calendar.data
        params = {"method": method, "charset": "UTF-8"}
        message.add_alternative(data, maintype="text", subtype="calendar", params=params)
        message.add_attachment(data, maintype="application", subtype="ics", filename="hop.ics")
    return message


def _classify_error(error: Exception, server: MailServer) -> NotSent:
    """Converts an SMTP error to NotSent. Only a refused recipient or message is final."""
    at = f"{server.host}:{server.port}"
    match error:
        case smtplib.SMTPRecipientsRefused():
            return _recipient_refusal(*next(iter(error.recipients.values())))
        case smtplib.SMTPSenderRefused():
            reply = _format_reply(error.smtp_code, error.smtp_error)
            return NotSent("mail_sender", sender=server.sender, said=reply)
        case smtplib.SMTPAuthenticationError():
            return NotSent(
                "mail_login", at=at, said=_format_reply(error.smtp_code, error.smtp_error)
            )
        case smtplib.SMTPNotSupportedError():  # asked for STARTTLS, then for a login
            return NotSent("mail_offers_not", at=at, said=str(error))
        case smtplib.SMTPDataError():
            return _message_refusal(error.smtp_code, error.smtp_error)
        case ssl.SSLCertVerificationError():
            return NotSent("mail_certificate", at=at, said=error.verify_message)
        case ssl.SSLError():
            return NotSent("mail_tls", at=at, said=error.reason or "")
        case _ if isinstance(error, TimeoutError) or isinstance(error.__context__, TimeoutError):
            return NotSent("mail_slow", at=at)
        case _:
            return NotSent("mail_away", at=at)


def _recipient_refusal(status: int, words: bytes) -> NotSent:
    """Classifies a refused recipient, blaming the address only if the reply says so.

    The other messages are still tried: a server that does not relay takes those of its own domain.
    """
    reply = _format_reply(status, words)
    text = _ADDRESS.sub("", reply)
    if _USED_UP.search(text) or status == 421:
        return NotSent("mail_later", personal=status != 421, said=reply)
    if _NO_SUCH_ADDRESS.search(text) and not _ABOUT_SENDER.search(text):
        return NotSent("mail_address", personal=True, final=status >= 500, said=reply)
    our_fault = status >= 500 or _ABOUT_SENDER.search(text) or _ABOUT_LOGIN.search(text)
    return NotSent("mail_relay" if our_fault else "mail_later", personal=True, said=reply)


def _message_refusal(status: int, words: bytes | str) -> NotSent:
    """Classifies a refusal after DATA, when some servers first check the login and sender."""
    reply = _format_reply(status, words)
    text = _ADDRESS.sub("", reply)
    if status < 500 or _USED_UP.search(text):
        return NotSent("mail_later", personal=True, said=reply)
    if _ABOUT_SENDER.search(text) or _ABOUT_LOGIN.search(text):
        return NotSent("mail_relay", personal=True, said=reply)
    return NotSent("mail_refused", personal=True, final=True, said=reply)


def _format_reply(status: int, words: bytes | str) -> str:
    text = words.decode("utf-8", "replace") if isinstance(words, bytes) else words
    return f"{status} {' '.join(text.split())}"[:300]
