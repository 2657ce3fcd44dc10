"""Builds a month's session and cell rows, and attributes each to a Party body. Pure."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime

from server.base.times import vietnam_day
from server.base.tree import Cell, Placements, Tree
from server.base.user_text import shorten
from server.meeting.followup.task_counting import count_once
from server.meeting.rounds.month import sessions_meeting_month
from server.oversight.desk.sitting_chains import by_session, key_of
from server.oversight.monthly_summaries.figures import (
    MAX_NAME,
    ROUND,
    CountedSession,
    Judged,
    MonthCell,
    MonthCounts,
    Progress,
    month_span,
    progress_of,
)
from server.oversight.monthly_summaries.queries import (
    AnnouncedSession,
    Dispute,
    MeasuredMeeting,
    ReportedPetition,
)
from server.oversight.monthly_summaries.topics import TOPICS, Topic, classify
from server.session.log.stages import BROKEN_OFF, GATHERING, RUNNING
from server.store.tables.bodies import CellPeriod
from voting.kinds import PARTIAL


@dataclass(frozen=True, slots=True)
class KnownCell:
    """A cell, and the time in which the committee could expect its reports."""

    name: str
    since: datetime
    until: datetime | None

    def is_expected_in(self, begin: datetime, end: datetime) -> bool:
        return self.since < end and (self.until is None or self.until >= begin)


class PlacementHistory:
    """Which Party body each cell belonged to on any day. `unplaced` gives the default."""

    def __init__(self, periods: Iterable[CellPeriod], unplaced: Placements) -> None:
        self._periods = defaultdict[Cell, list[CellPeriod]](list)
        self._default_placements = unplaced
        for period in periods:
            self._periods[period.peer_id, period.cell_id].append(period)

    def body_of(self, cell: Cell, day: date) -> str:
        for period in self._periods.get(cell, ()):
            if period.since <= day and (period.until is None or day < period.until):
                return period.body_id
        return self._default_placements.body_of(cell)

    def counted_in(self, tree: Tree, cell: Cell, day: date) -> str:
        """Returns the cell's Party body on that day, or its successor if it has ended since."""
        heir = tree.heir(self.body_of(cell, day))
        return heir if heir in tree.parents else tree.root

    def bodies_of(self, cell: Cell) -> set[str]:
        """Returns every Party body that the cell may ever have belonged to."""
        return {
            self._default_placements.body_of(cell),
            *(row.body_id for row in self._periods.get(cell, ())),
        }


def session_rows(
    sessions: Iterable[AnnouncedSession],
    petitions: Iterable[ReportedPetition],
    disputes: Iterable[Dispute],
) -> dict[Cell, list[CountedSession]]:
    """Builds each cell's session rows, omitting sessions cancelled before they opened.

    A session of several sittings has one row, with the verdicts, disputes and petitions of all.
    """
    petitions_by_session = defaultdict(list)
    disputes_by_session = defaultdict(list)
    for petition in petitions:
        petitions_by_session[petition.session_id].append(petition)
    for dispute in disputes:
        disputes_by_session[dispute.session_id].append(dispute)
    by_cell = defaultdict[Cell, list[CountedSession]](list)
    sittings_by_last = {key_of(rows[-1]): rows for rows in by_session(sessions)}
    for session in _adjust_sessions(map(_as_one_session, sittings_by_last.values())):
        if progress := _progress(session):
            ids = [sitting.session_id for sitting in sittings_by_last[key_of(session)]]
            row = _row(
                session,
                progress,
                [petition for id_ in ids for petition in petitions_by_session.get(id_, ())],
                [dispute for id_ in ids for dispute in disputes_by_session.get(id_, ())],
            )
            by_cell[session.peer_id, session.cell_id].append(row)
    return by_cell


def _as_one_session(sittings: Sequence[AnnouncedSession]) -> AnnouncedSession:
    """Returns the last sitting, with the doubts about the others among its own marks."""
    *others, last = sittings
    marks = (mark for sitting in others for mark in sitting.marks or ())
    doubts = [mark for mark in marks if mark["tone"] in ("doubt", "bad")]
    return replace(last, marks=[*(last.marks or ()), *doubts]) if doubts else last


def _adjust_sessions(sessions: Iterable[AnnouncedSession]) -> Iterator[AnnouncedSession]:
    """Yields the sessions with each of a cell's tasks counted once, and complete rounds marked."""
    by_cell = defaultdict[Cell, list[AnnouncedSession]](list)
    for session in sessions:
        by_cell[session.peer_id, session.cell_id].append(session)
    for cell_sessions in by_cell.values():
        task_counts = count_once([session.tasks or () for session in cell_sessions])
        marked_sessions = _mark_complete_rounds(cell_sessions)
        for session, (due_count, done_count) in zip(marked_sessions, task_counts, strict=True):
            is_unchanged = (due_count, done_count) == (session.tasks_due, session.tasks_done)
            if is_unchanged or not session.tasks:
                yield session
            else:
                yield replace(session, tasks_due=due_count, tasks_done=done_count)


def _mark_complete_rounds(sessions: Sequence[AnnouncedSession]) -> list[AnnouncedSession]:
    """Gives the kind `ROUND` to the group sessions that together make a cell's monthly meeting."""
    reported_sessions = (row for row in sessions if _progress(row) == "reported")
    monthly_sessions = sessions_meeting_month(reported_sessions)
    return [
        replace(row, kind=ROUND) if row.round and row in monthly_sessions else row
        for row in sessions
    ]


def _progress(row: AnnouncedSession) -> Progress | None:
    if row.reported:
        return "broken_off" if row.stage in BROKEN_OFF else "reported"
    if row.stage in GATHERING:
        return "convened"
    return "unreported" if row.stage in RUNNING or (row.status or {}).get("opened") else None


def _row(
    session: AnnouncedSession,
    progress: Progress,
    petitions: Sequence[ReportedPetition],
    disputes: Sequence[Dispute],
) -> CountedSession:
    return CountedSession(
        session_id=session.session_id,
        day=vietnam_day(session.meets_at),
        progress=progress,
        kind=session.kind or "",
        expected=session.expected,
        attended=session.attended,
        score=session.score,
        tasks_due=session.tasks_due,
        tasks_done=session.tasks_done,
        verdict=_overall_verdict(session.marks),
        disputes=len({dispute.confirmation_id for dispute in disputes}),
        disputes_open=len({row.confirmation_id for row in disputes if not row.outcome}),
        petitions=[_topic(petition) for petition in petitions],
        petitions_open=sum(not petition.answered for petition in petitions),
    )


def _topic(petition: ReportedPetition) -> Topic:
    if petition.topic:
        return next((topic for topic in TOPICS if topic == petition.topic), "other")
    return classify(petition.text)[0]


def _overall_verdict(marks: Sequence[Mapping[str, str]] | None) -> Judged:
    tones = {mark["tone"] for mark in marks or ()}
    if "bad" in tones:
        return "bad"
    if "doubt" in tones:
        return "doubtful"
    return "sound" if tones and tones <= {"good", "info"} else "unchecked"


def cell_rows(
    month: str,
    end: date,
    tree: Tree,
    history: PlacementHistory,
    known_cells: Mapping[Cell, KnownCell],
    sessions: Mapping[Cell, Sequence[CountedSession]],
) -> dict[str, list[MonthCell]]:
    """Groups a month's cell rows by their direct Party body. `tree` is as of the day `end`.

    A session counts for the body that its cell was in on its day, or for that body's heir if it
    ended within the month. A cell counts once: where it first met, or else where it is at the end.
    """
    rows_by_body = defaultdict[str, list[MonthCell]](list)
    span = month_span(month)
    for cell, info in known_cells.items():
        cell_sessions = sessions.get(cell, ())
        if not cell_sessions and not info.is_expected_in(*span):
            continue
        met_on = next((session.day for session in cell_sessions if session.is_regular), end)
        home_id = history.counted_in(tree, cell, met_on)
        sessions_by_body: dict[str, list[CountedSession]] = {home_id: []}
        for session in cell_sessions:
            sessions_by_body.setdefault(history.counted_in(tree, cell, session.day), []).append(
                session
            )
        peer_id, cell_id = cell
        for body_id, rows in sessions_by_body.items():
            row = MonthCell(
                peer_id=peer_id,
                cell_id=cell_id,
                name=shorten(info.name, MAX_NAME),
                body_name=shorten(tree.bodies[body_id].name, MAX_NAME),
                progress=progress_of(cell_sessions) if body_id == home_id else "moved",
                sessions=rows,
            )
            rows_by_body[body_id].append(row)
    return rows_by_body


def trend_counts(
    month: str,
    end: date,
    tree: Tree,
    history: PlacementHistory,
    known_cells: Mapping[Cell, KnownCell],
    meetings: Iterable[MeasuredMeeting],
) -> dict[str, MonthCounts]:
    """Returns each Party body's sums for a month's trend, without building the cell rows."""
    sums = defaultdict[str, Counter[str]](Counter)
    meeting_body_ids = dict[Cell, str]()
    by_cell = defaultdict[Cell, list[MeasuredMeeting]](list)
    for *_, meeting in by_session(meetings):
        by_cell[meeting.peer_id, meeting.cell_id].append(meeting)
    for cell in by_cell.keys() & known_cells.keys():
        monthly_meetings = sessions_meeting_month(by_cell[cell])
        for meeting in by_cell[cell]:
            if meeting.kind in PARTIAL and meeting not in monthly_meetings:
                continue
            body_id = history.counted_in(tree, cell, vietnam_day(meeting.meets_at))
            _add_meeting(sums[body_id], meeting)
            if meeting in monthly_meetings:
                meeting_body_ids.setdefault(cell, body_id)
    span = month_span(month)
    for cell, info in known_cells.items():
        if cell in meeting_body_ids or info.is_expected_in(*span):
            body_sums = sums[meeting_body_ids.get(cell) or history.counted_in(tree, cell, end)]
            body_sums["cells"] += 1
            body_sums["met"] += cell in meeting_body_ids
    return {body_id: MonthCounts.model_validate(sum_) for body_id, sum_ in sums.items()}


def _add_meeting(sums: Counter[str], meeting: MeasuredMeeting) -> None:
    sums["expected"] += meeting.expected
    sums["attended"] += meeting.attended
    sums["scored"] += meeting.score is not None
    sums["score_sum"] += meeting.score or 0
