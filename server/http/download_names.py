"""File names by which people find a download again: bien-ban-chi-bo-ban-thu-2026-12-03.pdf."""

from server.base.names import fold_for_matching
from server.base.texts import say
from server.base.times import VIETNAM
from server.http.call import Call
from server.store.accounts import assignments
from server.store.database import Connection
from server.store.federation import peers
from server.store.meeting import convening

_REPORT_DOCUMENTS = ("minutes", "report", "addendum")


def file_stem(title: str) -> str:
    """Reduces a title to ASCII letters, digits and hyphens, for a portable file name."""
    return "-".join(fold_for_matching(title).encode("ascii", "ignore").decode().split())


async def session_file_stem(call: Call, content: str) -> str:
    """Names a download by its content, cell and day: bien-ban-chi-bo-ban-thu-2026-12-03."""
    session = await call.services.database.read(_cell_and_day, call.path["session_id"])
    return file_stem(f"{say(f'download.{content}')} {session}")


async def report_file_name(call: Call, name: str) -> str:
    """Returns a descriptive download name for a report's documents; other files keep theirs."""
    content, _, form = name.partition(".")
    if content not in _REPORT_DOCUMENTS:
        return name
    return f"{await session_file_stem(call, content)}.{form}"


def _cell_and_day(conn: Connection, session_id: str) -> str:
    cell = assignments.cell_of(conn, session_id)
    reported = peers.followed_row(conn, cell[0], session_id) if cell else None
    row = reported or convening.session_by_id(conn, session_id)
    if row is None:
        return session_id
    return f"{row.cell_name[:120]} {row.starts_at.astimezone(VIETNAM):%Y-%m-%d}"
