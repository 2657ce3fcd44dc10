"""Finds the documents that wait for one member's signature, across their cell's sessions."""

from server.documents.issuing.kinds import IN_SEALED_REPORT, title_of
from server.documents.issuing.models import OpenSignatures
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record
from server.documents.issuing.session_documents import load_session_documents
from server.store.core import CoreServices
from server.store.database import Connection


async def open_signatures(
    services: CoreServices, member_id: str, *, signable: bool = False
) -> list[OpenSignatures]:
    """Lists the documents that await a member's signature, by session, newest first.

    With `signable`, lists only those that the member is still allowed to sign.
    """
    pending = []
    for session_id, person in await services.database.read(_candidates, member_id):
        folder = await load_session_documents(services, session_id)
        names = folder.signable_by(person) if signable else folder.waiting_for(person)
        if titles := list(dict.fromkeys(map(title_of, names))):
            title = folder.history.state.convened.title
            pending.append(OpenSignatures(session_id=session_id, title=title, documents=titles))
    return pending


def _candidates(conn: Connection, member_id: str) -> list[tuple[str, str]]:
    """Returns (session id, pseudonym) for sessions that may await the member's signature."""
    candidates = []
    for session_id, person, corrections in issuing.sessions_of(conn, member_id):
        rows = issuing.versions(conn, issuing.OURS, session_id)
        newest = {row.name: Record.from_signed_json(row.sealed) for row in rows}
        named = any(signer.person == person for r in newest.values() for signer in r.unsigned)
        begun = all(name in newest for name in IN_SEALED_REPORT if name != "addendum")
        if named or ((corrections or not begun) and issuing.held_office(conn, session_id, person)):
            candidates.append((session_id, person))
    return candidates
