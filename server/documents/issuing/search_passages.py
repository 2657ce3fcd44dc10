"""Indexes the text that secretaries wrote into issued documents."""

from server.base.search_passage import Passage
from server.documents.issuing.kinds import FOR_MEMBERS, title_of
from server.documents.issuing.record import Record
from server.store.database import Connection
from server.store.documents import issuing, search_index


def index_issued(conn: Connection, peer_id: str, session_id: str) -> None:
    """The newest version of each, and the newest signed one: members find what they may read."""
    records = [
        Record.from_signed_json(row.sealed) for row in issuing.versions(conn, peer_id, session_id)
    ]
    newest = {one.name: one for one in records}
    signed = {one.name: one for one in records if one.next_signer is None}
    found = {}
    for one in (*newest.values(), *signed.values()):
        for_members = one.name in FOR_MEMBERS and one.next_signer is None
        written = "\n".join(words for place, words in one.texts.items() if place != "recipients")
        for line in filter(None, written.splitlines()):
            found[one.name, line] = Passage(
                "document", line, one.issued_at, title_of(one.name), for_members
            )
    search_index.put(conn, session_id, found.values(), issued=True)
