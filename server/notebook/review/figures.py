"""The figures of a cell's year, from the logs of its sessions, its roster and its dues."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date

from server.base.times import VIETNAM
from server.meeting.followup import queries as followup_queries
from server.meeting.followup.open_tasks import GivenTask, event_of, given_tasks, list_petitions
from server.meeting.followup.queries import EndedSessionEntry
from server.notebook.dues import queries as dues_queries
from server.notebook.dues.ledger import DuesCount, count
from server.session.log import events as log_events
from server.store.accounts.member_history import MemberHistory
from server.store.accounts.member_periods import cell_histories
from server.store.database import Connection

_SESSION_ENTRIES = (
    *("closed", "score-claimed", "score-agreed"),
    *("motion-proposed", "vote-announced", "count-announced"),
)


@dataclass(frozen=True, slots=True)
class HeldSession:
    """Statistics of one closed session, with attendance as recorded at its closing."""

    day: date
    kind: str
    members: int
    attended: int
    excused: int
    score: log_events.ScoreClaimed | None  # if the cell agreed to it
    resolutions: int  # that passed


@dataclass(frozen=True, slots=True)
class YearFigures:
    year: int
    today: date
    sessions: Sequence[HeldSession]
    tasks: Counter[str]  # given that year, by their outcome at its end
    petitions: int
    answered: int
    members: Sequence[MemberHistory]  # all that the cell ever had
    dues: dict[int, DuesCount]  # of the months for which anything is recorded

    @property
    def months(self) -> list[int]:
        """The numbers of the year's months that have already begun."""
        return [month for month in range(1, 13) if date(self.year, month, 1) <= self.today]


def load_figures(conn: Connection, cell_id: str, year: int, today: date) -> YearFigures:
    members = cell_histories(conn, cell_id)
    marks = dues_queries.marks_of_cell(conn, cell_id, f"{year}-01", f"{year}-12")
    listed = (petition for _, petition in list_petitions(conn, cell_id))
    petitions = [row for row in listed if date.fromisoformat(row.made_on).year == year]
    return YearFigures(
        year=year,
        today=today,
        sessions=_sessions(followup_queries.log_entries(conn, cell_id, _SESSION_ENTRIES), year),
        tasks=_tasks(given_tasks(conn, cell_id, until=date(year, 12, 31)), year),
        petitions=len(petitions),
        answered=sum(bool(petition.answer) for petition in petitions),
        members=members,
        dues={int(m[5:]): count(members, marks, m) for m in sorted({row.month for row in marks})},
    )


def _day(row: EndedSessionEntry) -> date:
    return row.opened_at.astimezone(VIETNAM).date()


def _sessions(rows: Iterable[EndedSessionEntry], year: int) -> list[HeldSession]:
    logs: dict[str, list[EndedSessionEntry]] = defaultdict(list)
    for row in rows:
        if row.stage == "closed" and _day(row).year == year:
            logs[row.session_id].append(row)
    return [_session(log) for log in logs.values()]


def _session(log: Sequence[EndedSessionEntry]) -> HeldSession:
    claim = score = None
    resolutions, passed = set[str](), set[str]()
    events = [event_of(row) for row in log]
    for event in events:
        match event:
            case log_events.ScoreClaimed():
                claim, score = event, None
            case log_events.ScoreAgreed():
                score = claim
            case log_events.MotionProposed() if _is_resolution(event):
                resolutions.add(event.motion)
            case log_events.VoteAnnounced(passed=True) | log_events.CountAnnounced(passed=True):
                passed.add(event.motion)
            case _:
                pass
    closed = next(event for event in events if isinstance(event, log_events.Closed))
    attendance = closed.members, closed.attended, closed.absent_with_reason
    return HeldSession(_day(log[0]), log[0].kind, *attendance, score, len(resolutions & passed))


def _is_resolution(motion: log_events.MotionProposed) -> bool:
    """Checks if a motion is on a whole resolution, rather than on one point or amendment."""
    if motion.draft:
        return motion.draft.amendment is None and motion.draft.part is None
    return motion.decision == "resolution"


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
