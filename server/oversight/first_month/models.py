"""API models of a new cell's first month."""

from datetime import date

from server.base.model import Model


class SentAuthorisation(Model):
    number: str
    until: date


class FirstMonth(Model):
    peer_id: str
    cell_id: str
    cell_name: str
    body_id: str
    body_name: str
    open_questions: int
    authorisation: SentAuthorisation | None  # the newest that is in force
    members: int
    enrolled: int  # members with a device whose confirmations count

    def is_finished(self) -> bool:
        all_enrolled = 0 < self.members == self.enrolled
        return all_enrolled and self.authorisation is not None and not self.open_questions


class FirstMonths(Model):
    cells: list[FirstMonth]
    more: bool  # further cells follow when these are finished
