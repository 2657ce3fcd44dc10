"""Alerts that tell a member of an unread notice or reply, or of a recovery, without content."""

from datetime import datetime

from server.accounts.messages.mail import Mail, plain_mail
from server.accounts.messages.push import PAGES
from server.accounts.messages.queries.messages import NewsMessage
from server.accounts.messages.timing import NEWS_LIFETIME, defer_past_quiet_hours
from server.accounts.messages.wording import without_diacritics
from server.base.texts import say
from server.config import Config

WARNINGS = ("recovery", "recovered")  # sent at night too, and without a link


def is_obsolete(message: NewsMessage, now: datetime) -> bool:
    """Returns whether the message is obsolete: already read, expired, or its recipient left."""
    read = message.kind == "notice" and not message.has_unread
    return read or message.left_at is not None or now >= message.due_at + NEWS_LIFETIME


def skip_or_postpone(message: NewsMessage, to: str, now: datetime) -> dict[str, object] | None:
    if not to:
        return {"state": "failed", "error": say(f"outgoing.error.no_{message.way}")}
    if message.kind in WARNINGS:
        return None
    if (later := defer_past_quiet_hours(now, now + NEWS_LIFETIME)) > now:
        return {"next_try_at": later, "error": say("outgoing.error.night")}
    return None


def mail(config: Config, message: NewsMessage) -> Mail:
    subject = say(f"outgoing.news.{message.kind}")
    text = _say("letter", config, message)
    return plain_mail(config, message.id, message.email, subject, text)


def sms_text(config: Config, message: NewsMessage) -> str:
    return without_diacritics(_say("short", config, message))


def _say(part: str, config: Config, message: NewsMessage) -> str:
    line = say(f"outgoing.news.{message.kind}")
    if message.kind in WARNINGS:
        return say("outgoing.news.warning", line=line)
    return say(f"outgoing.news.{part}", line=line, link=config.public_url + PAGES[message.kind])
