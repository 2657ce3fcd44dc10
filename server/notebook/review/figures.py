"""The figures of a cell's year, from the logs of its sessions, its roster and its dues."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime

from server.base.times import VIETNAM, vietnam_day
from server.meeting.followup import queries as followup_queries
from server.meeting.followup.open_tasks import GivenTask, event_of, given_tasks, list_petitions
from server.meeting.followup.queries import CalendarEntry, EndedSessionEntry
from server.meeting.rounds.month import RoundPart, sessions_meeting_month
from server.notebook.dues import queries as dues_queries
from server.notebook.dues.ledger import DuesCount, count
from server.oversight.desk.figures import StoredFigures, compute_figures
from server.session.log import events as log_events
from server.session.log.fold import fold
from server.store.accounts.member_history import MemberHistory
from server.store.accounts.member_periods import cell_histories
from server.store.database import Connection
from server.store.meeting.events import entries_after

_SESSION_ENTRIES = (
    *("closed", "score-claimed", "score-agreed"),
    *("motion-proposed", "vote-announced", "count-announced"),
)


@dataclass(frozen=True, slots=True)
class HeldSession:
    """Statistics of one closed session."""

    day: date
    month: int  # that it is for, from 1 to 12
    kind: str
    expected: int
    attended: int
    excused: int
    score: log_events.ScoreClaimed | None  # if the cell agreed to it
    part: RoundPart | None = None
    kept_out: int = 0  # waited to be let in, and were never counted
    uncounted: int = 0  # did not attend, but are no absentees


@dataclass(frozen=True, slots=True)
class YearFigures:
    year: int
    today: date
    sessions: Sequence[HeldSession]
    resolutions: int  # that passed, also in a session that was then broken off
    tasks: Counter[str]  # given that year, by their outcome at its end
    petitions: int
    answered: int
    members: Sequence[MemberHistory]  # all that the cell ever had
    dues: dict[int, DuesCount]  # of the months for which anything is recorded

    @property
    def monthly(self) -> list[HeldSession]:
        """The sessions with which the cell met its monthly duty."""
        by_month = ([row for row in self.sessions if row.month == month] for month in range(1, 13))
        return [row for held in by_month for row in sessions_meeting_month(held)]

    @property
    def months(self) -> list[int]:
        """The numbers of the year's months that have already begun."""
        return [month for month in range(1, 13) if date(self.year, month, 1) <= self.today]


def load_figures(conn: Connection, cell_id: str, year: int, today: date) -> YearFigures:
    members = cell_histories(conn, cell_id)
    marks = dues_queries.marks_of_cell(conn, cell_id, f"{year}-01", f"{year}-12")
    all_petitions = (petition for _, petition in list_petitions(conn, cell_id))
    petitions = [row for row in all_petitions if date.fromisoformat(row.made_on).year == year]
    ended_sessions = _ended_sessions(conn, cell_id, year)
    closed_sessions = ((row, log) for row, log in ended_sessions if row.stage == "closed")
    return YearFigures(
        year=year,
        today=today,
        sessions=[
            _held_session(row, _stored_figures(conn, row), log) for row, log in closed_sessions
        ],
        resolutions=sum(_count_resolutions(log) for _, log in ended_sessions),
        tasks=_tasks(given_tasks(conn, cell_id, until=date(year, 12, 31)), year),
        petitions=len(petitions),
        answered=sum(bool(petition.answer) for petition in petitions),
        members=members,
        dues={
            int(month[5:]): count(members, marks, month)
            for month in sorted({row.month for row in marks})
        },
    )


def _ended_sessions(
    conn: Connection, cell_id: str, year: int
) -> list[tuple[CalendarEntry, list[EndedSessionEntry]]]:
    logs: dict[str, list[EndedSessionEntry]] = defaultdict(list)
    for entry in followup_queries.log_entries(conn, cell_id, _SESSION_ENTRIES):
        logs[entry.session_id].append(entry)
    rows = followup_queries.own_sessions(conn, cell_id, datetime(year - 1, 1, 1, tzinfo=VIETNAM))
    return [
        (row, logs[row.session_id])
        for row in sorted(rows, key=lambda row: row.meets_at)
        if row.session_id in logs and row.month // 12 == year
    ]


def _stored_figures(conn: Connection, row: CalendarEntry) -> StoredFigures:
    """Returns a session's indexed figures, or computes them if the worker has not yet."""
    if row.figures and row.figures.get("excused") is not None:
        return StoredFigures.model_validate(row.figures)
    entries = entries_after(conn, row.session_id, 0)
    state = fold(row.session_id, (entry.logged() for entry in entries))
    assert state is not None
    return compute_figures(state)


def _held_session(
    row: CalendarEntry, stored: StoredFigures, log: Sequence[EndedSessionEntry]
) -> HeldSession:
    claim = score = None
    for event in map(event_of, log):
        if isinstance(event, log_events.ScoreClaimed):
            claim = event
            score = None
        elif isinstance(event, log_events.ScoreAgreed):
            score = claim
    day = vietnam_day(row.meets_at)
    month_of_year = row.month % 12 + 1
    return HeldSession(
        day,
        month_of_year,
        row.kind,
        stored.figures.expected,
        stored.figures.attended,
        stored.excused or 0,
        score,
        row.part,
        stored.kept_out,
        stored.uncounted,
    )


def _count_resolutions(log: Sequence[EndedSessionEntry]) -> int:
    resolutions = set[str]()
    passed_motions = set[str]()
    for event in map(event_of, log):
        match event:
            case log_events.MotionProposed(decision="resolution"):
                resolutions.add(event.motion)
            case log_events.VoteAnnounced(passed=True) | log_events.CountAnnounced(passed=True):
                passed_motions.add(event.motion)
            case _:
                pass
    return len(resolutions & passed_motions)


def _tasks(tasks: Iterable[GivenTask], year: int) -> Counter[str]:
    """Counts the year's tasks by outcome. One given twice counts once, and as done if either is."""
    outcomes = defaultdict[str, set[str]](set)
    for task in tasks:
        if date.fromisoformat(task.line.given_on).year == year:
            outcomes[task.fingerprint].add(task.outcome)
    return Counter(
        "done" if "done" in same else "ongoing" if "open" in same else "dropped"
        for same in outcomes.values()
    )
