"""Settings for operations: alerts, certificates and backups."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import time
from functools import partial
from pathlib import Path
from typing import Self
from urllib.parse import urlsplit

from server.base.settings.messages import mail_address
from server.base.texts import say
from signaling.shared.settings import SettingsReader

SECURITY_LOG_DAYS = 730
MIN_SECURITY_LOG_DAYS = 90


@dataclass(frozen=True, slots=True)
class CertificateFiles:
    """The files of a certificate. `media`: it is served at the media engine's address."""

    cert: Path
    key: Path | None = None
    media: bool = False


@dataclass(frozen=True, slots=True)
class OperationsSettings:
    certificates: tuple[CertificateFiles, ...] = ()  # ours, and that of a proxy in front
    webhook: str = ""
    mail_to: tuple[str, ...] = ()
    backup_dir: Path | None = None
    backup_at: time = time(2, 30)  # in Vietnam
    backup_keep: int = 7
    backup_passphrase_file: Path | None = None  # without it, backups are clear and lack the keys
    security_log_days: int = SECURITY_LOG_DAYS  # 0: unlimited
    security_log_output: bool = False

    @property
    def has_backups(self) -> bool:
        """Whether the server is set up to make encrypted backups by itself."""
        return self.backup_dir is not None and self.backup_passphrase_file is not None

    @classmethod
    def read(cls, read: SettingsReader) -> Self:
        """Reads the operations settings, adding each invalid one to `read.problems`."""
        certificates = (
            *_certificate(read, "CHIBO_TLS_CERT", "CHIBO_TLS_KEY"),
            *_certificate(read, "CHIBO_MEDIA_TLS_CERT", "CHIBO_MEDIA_TLS_KEY", media=True),
            *_certificate(read, "CHIBO_PROXY_CERT"),
        )
        webhook = read.text("CHIBO_ALARM_WEBHOOK").strip()
        parts = urlsplit(webhook)
        if webhook and (parts.scheme not in ("http", "https") or not parts.hostname):
            read.problems.append(say("config.webhook", value=webhook))
        listed = read.text("CHIBO_ALARM_EMAIL").replace(";", ",").split(",")
        mail_to = []
        for entry in filter(None, map(str.strip, listed)):
            if address := mail_address(entry):
                mail_to.append(address)
            else:
                read.problems.append(say("config.alarm_address", value=entry))
        if mail_to and not read.has_secret("CHIBO_SMTP_URL"):
            read.problems.append(say("config.alarm_mail"))
        at = read.text("CHIBO_BACKUP_AT", "02:30")
        if not re.fullmatch(r"([01]?\d|2[0-3]):[0-5]\d", at):
            read.problems.append(say("config.backup_at", value=at))
            at = "02:30"
        keep = read.number(
            "CHIBO_BACKUP_KEEP", 7, partial(say, "config.backup_keep"), range(1, 1001)
        )
        log_days = read.number(
            "CHIBO_SECURITY_LOG_DAYS",
            SECURITY_LOG_DAYS,
            partial(say, "config.security_log_days"),
            (0, *range(MIN_SECURITY_LOG_DAYS, 7301)),
        )
        log_output = read.number(
            "CHIBO_SECURITY_LOG_OUTPUT", 0, partial(say, "config.security_log_output"), (0, 1)
        )
        hour, _, minute = at.partition(":")
        return cls(
            certificates=certificates,
            webhook=webhook,
            mail_to=tuple(mail_to),
            backup_dir=read.optional_path("CHIBO_BACKUP_DIR"),
            backup_at=time(int(hour), int(minute)),
            backup_keep=keep,
            backup_passphrase_file=read.optional_path("CHIBO_BACKUP_PASSPHRASE_FILE"),
            security_log_days=log_days,
            security_log_output=bool(log_output),
        )


def _certificate(
    read: SettingsReader, cert: str, key: str = "", *, media: bool = False
) -> Iterator[CertificateFiles]:
    cert_file = read.text(cert)
    key_file = read.text(key)
    if cert_file:
        yield CertificateFiles(Path(cert_file), Path(key_file) if key_file else None, media)
