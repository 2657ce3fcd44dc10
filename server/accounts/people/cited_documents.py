"""Validates the document that an authorisation or ruling cites: issuer, number, date."""

from datetime import date
from typing import Any, Protocol

from server.base.errors import BadInput
from server.base.user_text import one_line


class Cited(Protocol):
    @property
    def issuer(self) -> str: ...
    @property
    def number(self) -> str: ...
    @property
    def date(self) -> date: ...


def validate_document(body: Cited, today: date) -> dict[str, Any]:
    """Returns a cited document's issuer, number and date. Refuses incomplete or future ones."""
    issuer = one_line(body.issuer)
    number = one_line(body.number)
    if not (2 <= len(issuer) <= 160 and 2 <= len(number) <= 160):
        raise BadInput("bad_document")
    if body.date > today:
        raise BadInput("document_in_future")
    return {"issuer": issuer, "number": number, "date": body.date}
