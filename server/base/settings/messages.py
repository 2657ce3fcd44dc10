"""Settings of the mail server, the SMS gateway and web push, and validation of their addresses."""

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from email.utils import parseaddr
from typing import Self
from urllib.parse import SplitResult, parse_qs, unquote, urlsplit
from xml.parsers import expat

from server.base.texts import say
from signaling.shared.settings import SettingsReader

SMTP_PORT = 25
SMTPS_PORT = 465
SUBMISSION_PORT = 587  # for clients that sign in
_MAX_LOCAL_LENGTH = 64  # RFC 5321
_MAX_DOMAIN_LENGTH = 190
# RFC 5321 without quoted local parts, which nobody has.
_LOCAL = re.compile(r"[\w!#$%&'*+/=?^`{|}~-]+(\.[\w!#$%&'*+/=?^`{|}~-]+)*", re.ASCII)
_DOMAIN = re.compile(r"([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)+[a-z0-9][a-z0-9-]*[a-z0-9]")
# The push services of Chrome, Firefox, Safari and Edge.
KNOWN_HOSTS = (
    "fcm.googleapis.com",
    "jmt17.google.com",  # some builds of Chrome and Chromium
    "updates.push.services.mozilla.com",
    "*.push.apple.com",
    "*.notify.windows.com",
)
_HOST = r"[a-z0-9-]+(?:\.[a-z0-9-]+)*(?::\d{1,5})?"
_SETTING = re.compile(rf"(\*\.)?{_HOST}|http://(127\.0\.0\.1|localhost):\d{{1,5}}")
# Stricter than a URL, so that no two parsers can disagree about the host.
_ENDPOINT = re.compile(rf"(https?)://({_HOST})/[\w.~%/:=&?+-]*", re.ASCII)


class BadMailServer(ValueError):
    """The SMTP settings are invalid; the message says how to correct them."""


@dataclass(frozen=True, slots=True)
class MailServer:
    """The SMTP server through which this installation sends mail."""

    host: str
    port: int
    security: str  # tls: from the first byte; starttls: upgraded before anything is sent; none
    user: str
    password: str = field(repr=False)
    sender: str  # its address alone
    sender_name: str

    @property
    def domain(self) -> str:
        return self.sender.rpartition("@")[2]

    @classmethod
    def parse(cls, url: str, sender: str) -> Self:
        """Parses `smtps://user:password@host:port` or `smtp://…`. Raises BadMailServer.

        `smtp` uses STARTTLS except on localhost, or with `?tls=no` for a relay in the LAN.
        """
        try:
            parts = urlsplit(url.strip())
            port = parts.port
            host = parts.hostname
        except ValueError:
            parts = urlsplit("")
            port = None
            host = None
        if parts.scheme not in ("smtp", "smtps") or not host or parts.path.strip("/"):
            raise BadMailServer(say("config.mail_server"))
        user = unquote(parts.username or "")
        is_local = host in ("localhost", "127.0.0.1", "::1")
        security = _security(parts, is_local=is_local)
        if user and security == "none" and not is_local:
            raise BadMailServer(say("config.mail_in_clear"))
        name, address = _sender(sender or user)
        password = unquote(parts.password or "")
        return cls(
            host=host,
            port=port or _default_port(security, user),
            security=security,
            user=user,
            password=password,
            sender=address,
            sender_name=name,
        )


def _security(url: SplitResult, *, is_local: bool) -> str:
    """Returns the value of `MailServer.security` that the URL asks for. Raises BadMailServer."""
    tls_option = parse_qs(url.query).get("tls", [""])[0]
    if tls_option not in ("", "no", "starttls"):
        raise BadMailServer(say("config.mail_security"))
    if url.scheme == "smtps":
        return "tls"
    if tls_option == "starttls":
        return "starttls"
    return "none" if tls_option == "no" or is_local else "starttls"


def _default_port(security: str, user: str) -> int:
    if security == "tls":
        return SMTPS_PORT
    return SUBMISSION_PORT if user else SMTP_PORT


def _sender(text: str) -> tuple[str, str]:
    """Splits `Name <address>` into the name and the address. Raises BadMailServer."""
    name, address = parseaddr(text)
    if not (valid_address := mail_address(address)) or not text.strip().isprintable():
        raise BadMailServer(say("config.mail_sender"))
    return name, valid_address


def mail_address(text: str) -> str | None:
    """Returns an e-mail address with its domain in ASCII, or None if it is invalid."""
    local_part, _, domain = text.strip().rpartition("@")
    try:
        domain = domain.encode("idna").decode().lower()
    except UnicodeError:
        return None
    if not _LOCAL.fullmatch(local_part) or not _DOMAIN.fullmatch(domain):
        return None
    if len(local_part) > _MAX_LOCAL_LENGTH or len(domain) > _MAX_DOMAIN_LENGTH:
        return None
    return f"{local_part}@{domain}"


PLACEHOLDER = re.compile(r"\{(number84|number|text)\}")  # in the template of an SMS request


class BadGateway(ValueError):
    """The SMS gateway's settings are invalid; the message says how to correct them."""


@dataclass(frozen=True, slots=True)
class Gateway:
    """The template of the HTTP request that sends an SMS, which may hold passwords.

    Its placeholders are {number} (0912…, +49…), {number84} (84912…, 49…) and {text}.
    """

    url: str = field(repr=False)
    headers: Mapping[str, str] = field(repr=False)
    body: str = field(repr=False)  # JSON, XML or a form; without one the request is a GET
    accepted: str  # text in the response, ignoring spaces, that means success

    @classmethod
    def parse(cls, url: str, headers: str, body: str, accepted: str) -> Self:
        """Validates the SMS gateway's settings; `headers` is a JSON object. Raises BadGateway."""
        url = url.strip()
        body = body.strip()
        _check_gateway_url(url)
        request_headers = _parse_headers(headers)
        _check_body_syntax(body)
        placeholders = set(PLACEHOLDER.findall(url + body))
        if "text" not in placeholders or not placeholders & {"number", "number84"}:
            raise BadGateway(say("config.sms_places"))
        return cls(url, request_headers, body, "".join(accepted.split()))


def _check_gateway_url(url: str) -> None:
    try:
        parts = urlsplit(url)
        is_valid = parts.scheme in ("http", "https") and parts.hostname and parts.port != 0
    except ValueError:
        is_valid = False
    if not is_valid or "{" in urlsplit(url).netloc:
        raise BadGateway(say("config.sms_address"))


def _parse_headers(text: str) -> dict[str, str]:
    try:
        headers = json.loads(text or "{}")
        if not all(f"{name}{value}".isprintable() for name, value in headers.items()):
            raise ValueError
    except ValueError, AttributeError:
        raise BadGateway(say("config.sms_headers")) from None
    return {str(name).strip(): str(value).strip() for name, value in headers.items()}


def _check_body_syntax(body: str) -> None:
    if is_json(body):
        try:
            json.loads(body)
        except json.JSONDecodeError as error:
            raise BadGateway(say("config.sms_body", line=error.lineno)) from None
    elif is_xml(body):
        try:
            expat.ParserCreate().Parse(body, True)
        except expat.ExpatError as error:
            place = {"line": error.lineno, "column": error.offset + 1}
            raise BadGateway(say("config.sms_xml", **place)) from None


def is_json(body: str) -> bool:
    return body.startswith(("{", "["))


def is_xml(body: str) -> bool:
    return body.startswith("<")


@dataclass(frozen=True, slots=True)
class PushSettings:
    hosts: tuple[str, ...]

    @classmethod
    def read(cls, read: SettingsReader) -> Self | None:
        """Reads the web push settings; returns None if push is off."""
        switch = read.text("CHIBO_PUSH", "off")
        if switch not in ("on", "off"):
            read.problems.append(say("push.setting.switch"))
        extra_hosts = [host.lower() for host in read.items("CHIBO_PUSH_HOSTS")]
        read.problems.extend(
            say("push.setting.host", host=host)
            for host in extra_hosts
            if not _SETTING.fullmatch(host)
        )
        return cls((*KNOWN_HOSTS, *extra_hosts)) if switch == "on" else None

    def service_of(self, endpoint: str) -> str | None:
        """Returns a push endpoint's origin, or None if it is not an allowed push service."""
        if not (parts := _ENDPOINT.fullmatch(endpoint)):
            return None
        scheme, host = parts.groups()
        origin = f"{scheme}://{host}"
        if scheme == "http":
            return origin if origin in self.hosts else None
        wildcard_suffixes = (pattern[1:] for pattern in self.hosts if pattern.startswith("*."))
        return origin if host in self.hosts or host.endswith(tuple(wildcard_suffixes)) else None
