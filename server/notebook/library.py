"""The signed documents of all the sessions that a person may read, as one list."""

from datetime import datetime

from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.documents.issuing.kinds import ANNEXES, FOR_MEMBERS, kind_of, stored_title
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record
from server.http.authorise import leads
from server.http.call import Call
from server.session.minutes.numbers import SYMBOLS, format_document_number
from server.store.accounts import permissions
from server.store.database import Connection
from server.store.meeting import convening

# These documents are shown on their session's page.
NOT_LISTED = ("summons", *ANNEXES)
FIRST = ("resolution", "minutes", "report")


class SignedDocument(Model):
    session_id: str
    session_title: str
    cell_id: str
    held_at: datetime
    name: str
    title: InterfaceText
    number: str  # empty where its kind has none


class SignedDocuments(Model):
    documents: list[SignedDocument]  # the newest session first


async def list_signed(call: Call) -> SignedDocuments:
    """Lists the signed documents that the caller may read.

    Leaders get all of their cell's. Members get those issued to everybody and those they signed.
    """
    reader = call.principal
    account_id = call.account_id
    led = [cell for _, cell in reader.roles if cell is not None and leads(reader, cell)]

    def read(conn: Connection) -> SignedDocuments:
        pseudonyms = {
            session_id: person
            for member_id, _ in permissions.memberships(conn, account_id)
            for session_id, person, _ in issuing.sessions_of(conn, member_id)
        }
        return SignedDocuments(
            documents=[
                SignedDocument(
                    session_id=session.id,
                    session_title=session.title,
                    cell_id=session.cell_id,
                    held_at=session.meets_at,
                    name=record.name,
                    title=stored_title(record.title),
                    number=_number(record),
                )
                for session in convening.sessions_for(conn, account_id, led)
                for record in _signed(conn, session.id)
                if session.cell_id in led
                or record.name in FOR_MEMBERS
                or pseudonyms.get(session.id) in [signer.person for signer in record.signers]
            ]
        )

    return await call.services.database.read(read)


def _signed(conn: Connection, session_id: str) -> list[Record]:
    """Returns the latest fully signed version of each of the session's documents."""
    rows = issuing.versions(conn, issuing.OURS, session_id)
    records = (Record.from_signed_json(row.sealed) for row in rows if row.name not in NOT_LISTED)
    signed = {record.name: record for record in records if record.next_signer is None}
    return [signed.pop(name) for name in FIRST if name in signed] + list(signed.values())


def _number(record: Record) -> str:
    kind = kind_of(record.name)
    if record.number is None or kind not in SYMBOLS:
        return ""
    return format_document_number(kind, [(kind, record.number)])
