"""Settings for operations: alerts, certificates and backups."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import time
from pathlib import Path
from typing import Self
from urllib.parse import urlsplit

from server.base.settings.messages import mail_address
from server.base.texts import say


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
    backup_passphrase_file: Path | None = None  # the keys go in, encrypted under it

    @classmethod
    def read(cls, env: Mapping[str, str], problems: list[str]) -> Self:
        """Adds a sentence to `problems` for each setting that makes no sense."""
        certificates = (
            *_certificate(env, "CHIBO_TLS_CERT", "CHIBO_TLS_KEY"),
            *_certificate(env, "CHIBO_MEDIA_TLS_CERT", "CHIBO_MEDIA_TLS_KEY", media=True),
            *_certificate(env, "CHIBO_PROXY_CERT"),
        )
        webhook = env.get("CHIBO_ALARM_WEBHOOK", "").strip()
        parts = urlsplit(webhook)
        if webhook and (parts.scheme not in ("http", "https") or not parts.hostname):
            problems.append(say("config.webhook", value=webhook))
        told = env.get("CHIBO_ALARM_EMAIL", "").replace(";", ",").split(",")
        mail_to = []
        for one in filter(None, map(str.strip, told)):
            if address := mail_address(one):
                mail_to.append(address)
            else:
                problems.append(say("config.alarm_address", value=one))
        if mail_to and not (env.get("CHIBO_SMTP_URL") or env.get("CHIBO_SMTP_URL_FILE")):
            problems.append(say("config.alarm_mail"))
        at, keep = env.get("CHIBO_BACKUP_AT") or "02:30", env.get("CHIBO_BACKUP_KEEP") or "7"
        if not re.fullmatch(r"([01]?\d|2[0-3]):[0-5]\d", at):
            problems.append(say("config.backup_at", value=at))
            at = "02:30"
        if not (keep.isdecimal() and 1 <= int(keep) <= 1000):
            problems.append(say("config.backup_keep", value=keep))
            keep = "7"
        folder = env.get("CHIBO_BACKUP_DIR", "").strip()
        passphrase = env.get("CHIBO_BACKUP_PASSPHRASE_FILE", "").strip()
        hour, _, minute = at.partition(":")
        return cls(
            certificates=certificates,
            webhook=webhook,
            mail_to=tuple(mail_to),
            backup_dir=Path(folder).resolve() if folder else None,
            backup_at=time(int(hour), int(minute)),
            backup_keep=int(keep),
            backup_passphrase_file=Path(passphrase).resolve() if passphrase else None,
        )


def _certificate(
    env: Mapping[str, str], cert: str, key: str = "", *, media: bool = False
) -> Iterator[CertificateFiles]:
    if env.get(cert):
        yield CertificateFiles(Path(env[cert]), Path(env[key]) if env.get(key) else None, media)
