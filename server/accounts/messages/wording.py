"""Texts and iCalendar invitations (RFC 5545, 5546): a session's time and link, no content."""

import unicodedata
from datetime import datetime

from server.base.texts import say
from server.base.times import VIETNAM


def subject_line(kind: str, starts_at: datetime) -> str:
    """Returns a session message's subject, such as “Buổi họp 19:30 thứ Hai 07/12/2026”."""
    local = starts_at.astimezone(VIETNAM)
    day = say(f"outgoing.weekday.{local.weekday()}")
    return say(f"outgoing.line.{kind}", when=f"{local:%H:%M} {day} {local:%d/%m/%Y}")


def email_body(kind: str, starts_at: datetime, link: str) -> str:
    return say("outgoing.letter", line=subject_line(kind, starts_at), link=link)


def sms_text(kind: str, starts_at: datetime, link: str) -> str:
    """Returns the SMS text without diacritics, which cost double and get garbled in transit."""
    return without_diacritics(say("outgoing.short", line=subject_line(kind, starts_at), link=link))


def without_diacritics(text: str) -> str:
    parts = unicodedata.normalize("NFD", text.replace("đ", "d").replace("Đ", "D"))
    return "".join(char for char in parts if not unicodedata.combining(char))
