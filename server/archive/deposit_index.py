"""Builds the archive deposit index: a workbook that lists ended sessions' dossiers."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from server.archive import queries
from server.archive.deposit_forms import dossier_code, dossier_retention, dossier_title
from server.archive.metadata import KINDS, retention_schedule
from server.archive.queries import ArchivedSession
from server.archive.tables import FilingRow
from server.base.names import title_order
from server.base.texts import say
from server.base.times import date_vi, vietnam_day
from server.base.user_text import one_line
from server.oversight.desk.sheets import Rows, Sheet, Value, as_workbook
from server.store.accounts.rulings import RuleBook
from server.store.database import Connection
from voting.ruleset import RuleSet

STATUS_WIDTHS = (7, 28, 30, 40, 12, 26, 26, 26, 30, 40)
# The columns of annex 5 of 06-HD/VPTW, with their widths.
FORM_COLUMNS = {
    "box": 9,
    "code": 26,
    "title": 70,
    "days": 14,
    "pages": 8,
    "documents": 8,
    "retention": 26,
    "note": 50,
}


@dataclass(frozen=True, slots=True)
class ListedDossier:
    session: ArchivedSession
    code: str
    rules: RuleSet
    transfer: FilingRow | None


def list_dossiers(
    conn: Connection, sessions: Sequence[ArchivedSession], prefix: str, today: date
) -> list[ListedDossier]:
    """Returns the sessions' dossiers by cell. One that has no number yet gets an empty code."""
    book = RuleBook(conn)
    transfers = queries.transferred(conn)
    numbers = queries.dossier_numbers(conn)
    dossiers = []
    for session in sorted(sessions, key=lambda session: title_order(session.cell_name)):
        number = numbers.get(session.session_id)
        code = dossier_code(prefix, number) if number else ""
        rules = book.of_records((session.peer_id, session.cell_id), session.starts_at, today)
        dossiers.append(ListedDossier(session, code, rules, transfers.get(session.session_id)))
    return dossiers


def build_workbook(dossiers: Sequence[ListedDossier]) -> bytes:
    """The first sheet keeps the columns of earlier releases. The second follows 06-HD/VPTW."""
    return as_workbook([_status_sheet(dossiers), _form_sheet(dossiers)])


def _status_sheet(dossiers: Sequence[ListedDossier]) -> Sheet:
    head: list[Value] = [
        say(f"archive.field.{name}") for name in ("order", "identifier", "creator", "title", "day")
    ]
    head += [say("archive.field.kept", label=say(f"archive.kind.{kind}")) for kind in KINDS]
    head += [say(f"archive.field.{name}") for name in ("checked", "transferred")]
    rows = [_status_row(order, dossier) for order, dossier in enumerate(dossiers, 1)]
    return Sheet(say("desk.sheet"), [head, *rows], STATUS_WIDTHS)


def _status_row(order: int, dossier: ListedDossier) -> list[Value]:
    session = dossier.session
    transfer = dossier.transfer
    status = "archive.damaged" if session.faults else "archive.sound"
    terms = retention_schedule(dossier.rules, session.starts_at)
    return [
        order,
        *map(one_line, (session.session_id, session.cell_name, session.title)),
        vietnam_day(session.meets_at),
        *(term.words for term in terms if term.kind in KINDS),
        say(status, day=date_vi(session.checked_at)) if session.checked_at else None,
        f"{date_vi(transfer.at)}, {transfer.by}: {transfer.reference}" if transfer else None,
    ]


def _form_sheet(dossiers: Sequence[ListedDossier]) -> Sheet:
    head: list[Value] = [say(f"archive.deposit.column.{name}") for name in FORM_COLUMNS]
    rows: Rows = [head, *map(_form_row, dossiers), [], [say("archive.deposit.unconfirmed")]]
    return Sheet(say("archive.deposit.sheet"), rows, tuple(FORM_COLUMNS.values()))


def _form_row(dossier: ListedDossier) -> list[Value]:
    """Box, pages and documents stay empty: they depend on what the office puts in the box."""
    session = dossier.session
    values = {
        "code": dossier.code,
        "title": dossier_title(session.title, session.cell_name, session.meets_at),
        "days": date_vi(session.meets_at),
        "retention": dossier_retention(dossier.rules, session.starts_at),
        "note": say("archive.deposit.session_id", id=session.session_id),
    }
    return [values.get(column) for column in FORM_COLUMNS]
