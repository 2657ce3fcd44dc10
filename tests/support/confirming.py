"""Members who confirm an in-memory session on their enrolled devices."""

from server.oversight.confirmations.statement import MemberStatement, statement_of
from server.oversight.confirmations.testimony import direct_confirmation
from server.session.record.record import SessionRecord
from server.verify.answers import Statement
from tests.support.meeting import Meeting


def pages(m: Meeting) -> dict[str, MemberStatement]:
    record = SessionRecord(m.state)
    return {person: statement_of(m.state, person, record) for person in m.state.members}


def one_press(page: MemberStatement) -> Statement:
    """Confirms a page with the answers that it suggests."""
    return direct_confirmation(page, [vote.at for vote in page.votes if vote.missed == "unable"])
