"""HTTP handlers for a session's draft score, which only prefills the scoring dialog."""

from collections import defaultdict
from collections.abc import Mapping
from typing import Literal

from pydantic import Field

from server.base.errors import BadInput, Conflict, NotFound
from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.base.revisions import Edit, require_revision, revision_of
from server.base.times import VIETNAM
from server.http.call import Call
from server.meeting.followup import queries as followup_queries
from server.meeting.followup.open_tasks import event_of
from server.notebook.score import queries
from server.session.log.events import ScoreClaimed
from server.session.log.stages import ENDED
from server.store.accounts.rulings import rules_of_cell
from server.store.database import Connection
from server.store.meeting import convening
from server.store.tables.meeting import CellSession
from voting.kinds import MONTHLY, REGULAR
from voting.score import Measure, score_lines

_ALWAYS_MEASURED = ("length", "present", "speakers")
_MEASURED_IF_ANY = ("papers", "tasks")  # judged in a session without papers, or without due tasks


class PreparedLine(Model):
    key: str
    label: InterfaceText
    most: int
    how: Literal["judged", "measured", "measured_if_any"]
    points: int | None


class PreparedScore(Model):
    title: str  # of the session
    source: Literal["prepared", "last_session", "none"]  # of the points
    ended: bool
    lines: list[PreparedLine]  # none for a kind of session that is not scored
    revision: str


class PreparedScoreBody(Edit):
    points: dict[str, int] = Field(max_length=80)


async def show(call: Call) -> PreparedScore:
    return await call.services.database.read(_sheet, call.path["session_id"])


async def prepare(call: Call[PreparedScoreBody]) -> PreparedScore:
    return await call.services.database.write(_prepare, call.path["session_id"], call.body)


def _prepare(conn: Connection, session_id: str, body: PreparedScoreBody) -> PreparedScore:
    convening.lock_session(conn, session_id)
    sheet = _sheet(conn, session_id)
    if sheet.ended or not sheet.lines:
        raise Conflict("prepared_score_late" if sheet.ended else "prepared_score_kind")
    if body.points.keys() - {line.key for line in sheet.lines if line.how != "measured"}:
        raise BadInput("prepared_score_line")
    for line in sheet.lines:
        points = body.points.get(line.key, -1 if line.how == "judged" else 0)
        if not 0 <= points <= line.most:
            raise BadInput("prepared_score_points", label=line.label, most=line.most)
    if body.points != queries.prepared_points(conn, session_id):
        require_revision(body.revision, sheet.revision)
        queries.put_points(conn, session_id, body.points)
    return _sheet(conn, session_id)


def _sheet(conn: Connection, session_id: str) -> PreparedScore:
    session = convening.session_by_id(conn, session_id)
    if session is None:
        raise NotFound
    prepared_points = queries.prepared_points(conn, session_id)
    points = _last_agreed_points(conn, session) if prepared_points is None else prepared_points
    source: Literal["prepared", "last_session", "none"]
    if prepared_points is not None:
        source = "prepared"
    elif points:
        source = "last_session"
    else:
        source = "none"
    return PreparedScore(
        title=session.title,
        source=source,
        ended=session.stage in ENDED,
        lines=_lines(conn, session, points) if session.kind in MONTHLY else [],
        revision=revision_of(prepared_points),
    )


def _lines(conn: Connection, session: CellSession, points: Mapping[str, int]) -> list[PreparedLine]:
    """Builds the score sheet. Drops points above a criterion's maximum, which may have changed."""
    rules = rules_of_cell(conn, session.cell_id, session.starts_at.astimezone(VIETNAM).date())
    method_by_key = dict.fromkeys(_ALWAYS_MEASURED, "measured")
    method_by_key |= dict.fromkeys(_MEASURED_IF_ANY, "measured_if_any")
    return [
        PreparedLine.from_row(
            line,
            how=method_by_key.get(line.key, "judged"),
            points=points.get(line.key) if line.points <= line.most else None,
        )
        for line in score_lines(rules, defaultdict(lambda: Measure(0, 0)), points)
    ]


def _last_agreed_points(conn: Connection, session: CellSession) -> dict[str, int]:
    """Returns the manually given points of the cell's last agreed score for a regular session."""
    claimed_points: dict[str, int] = {}
    agreed_points: dict[str, int] = {}
    for row in followup_queries.log_entries(
        conn, session.cell_id, ("score-claimed", "score-agreed")
    ):
        if row.kind not in REGULAR:
            continue
        if isinstance(event := event_of(row), ScoreClaimed):
            judged_lines = (line for line in event.lines if not line.whole)
            claimed_points = {
                row.key: row.points for row in judged_lines if row.key not in _ALWAYS_MEASURED
            }
        else:
            agreed_points = claimed_points
    return agreed_points
