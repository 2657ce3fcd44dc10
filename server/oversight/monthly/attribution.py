"""Turns stored facts into a month's rows, and decides which body each counts for. Pure."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime

from server.base.shortening import shorten
from server.base.times import vietnam_day
from server.base.tree import Cell, Placements, Tree
from server.oversight.monthly.calendar import month_span
from server.oversight.monthly.figures import (
    MAX_NAME,
    CountedSession,
    Judged,
    MonthCell,
    MonthCounts,
    Progress,
    progress_of,
)
from server.oversight.monthly.topics import TOPICS, Topic, classify
from server.session.log.stages import BROKEN_OFF, GATHERING, RUNNING
from server.store.oversight.months import (
    AnnouncedSession,
    CellPeriod,
    Dispute,
    MeasuredMeeting,
    ReportedPetition,
)
from voting.kinds import REGULAR


@dataclass(frozen=True, slots=True)
class KnownCell:
    """A cell, and the time in which the committee could expect its reports."""

    name: str
    since: datetime
    until: datetime | None

    def is_expected_in(self, begin: datetime, end: datetime) -> bool:
        return self.since < end and (self.until is None or self.until >= begin)


class PlacementHistory:
    """`Placements` for any day. `unplaced` has the bodies of cells outside their periods."""

    def __init__(self, periods: Iterable[CellPeriod], unplaced: Placements) -> None:
        self._periods, self._unplaced = defaultdict[Cell, list[CellPeriod]](list), unplaced
        for one in periods:
            self._periods[one.peer_id, one.cell_id].append(one)

    def body_of(self, cell: Cell, day: date) -> str:
        for one in self._periods.get(cell, ()):
            if one.since <= day and (one.until is None or day < one.until):
                return one.body_id
        return self._unplaced.body_of(cell)

    def counted_in(self, tree: Tree, cell: Cell, day: date) -> str:
        """The cell's body on that day, or its heir if the tree no longer has it."""
        heir = tree.heir(self.body_of(cell, day))
        return heir if heir in tree.parents else tree.root

    def bodies_of(self, cell: Cell) -> set[str]:
        """All that it may ever have been in."""
        return {self._unplaced.body_of(cell), *(one.body_id for one in self._periods.get(cell, ()))}


def session_rows(
    sessions: Iterable[AnnouncedSession],
    petitions: Iterable[ReportedPetition],
    disputes: Iterable[Dispute],
) -> dict[Cell, list[CountedSession]]:
    """Sessions that were called off before they began have no row."""
    asked, disputed = defaultdict(list), defaultdict(list)
    for petition in petitions:
        asked[petition.session_id].append(petition)
    for dispute in disputes:
        disputed[dispute.session_id].append(dispute)
    found = defaultdict[Cell, list[CountedSession]](list)
    for one in sessions:
        if progress := _progress(one):
            row = _row(
                one, progress, asked.get(one.session_id, ()), disputed.get(one.session_id, ())
            )
            found[one.peer_id, one.cell_id].append(row)
    return found


def _progress(one: AnnouncedSession) -> Progress | None:
    if one.reported:
        return "broken_off" if one.stage in BROKEN_OFF else "reported"
    if one.stage in GATHERING:
        return "convened"
    return "unreported" if one.stage in RUNNING or (one.status or {}).get("opened") else None


def _row(
    one: AnnouncedSession,
    progress: Progress,
    petitions: Sequence[ReportedPetition],
    disputes: Sequence[Dispute],
) -> CountedSession:
    return CountedSession(
        session_id=one.session_id,
        day=vietnam_day(one.starts_at),
        progress=progress,
        kind=one.kind or "",
        expected=one.expected,
        attended=one.attended,
        score=one.score,
        tasks_due=one.tasks_due,
        tasks_done=one.tasks_done,
        verdict=_judged(one.marks),
        disputes=len({each.confirmation_id for each in disputes}),
        disputes_open=len({each.confirmation_id for each in disputes if not each.outcome}),
        petitions=[_topic(each) for each in petitions],
        petitions_open=sum(not each.answered for each in petitions),
    )


def _topic(petition: ReportedPetition) -> Topic:
    if petition.topic:
        return next((one for one in TOPICS if one == petition.topic), "other")
    return classify(petition.text)[0]


def _judged(marks: Sequence[Mapping[str, str]] | None) -> Judged:
    tones = {one["tone"] for one in marks or ()}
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
    known: Mapping[Cell, KnownCell],
    sessions: Mapping[Cell, Sequence[CountedSession]],
) -> dict[str, list[MonthCell]]:
    """The rows of each body, without those below it. `tree` is that of the day `end`.

    A session counts for the body that its cell was in on its day, or for that body's heir if it
    ended within the month. A cell counts once: where it first met, or else where it is at the end.
    """
    found, span = defaultdict[str, list[MonthCell]](list), month_span(month)
    for cell, about in known.items():
        held = sessions.get(cell, ())
        if not held and not about.is_expected_in(*span):
            continue
        met_on = next((one.day for one in held if one.is_regular), end)
        home = history.counted_in(tree, cell, met_on)
        by_body: dict[str, list[CountedSession]] = {home: []}
        for one in held:
            by_body.setdefault(history.counted_in(tree, cell, one.day), []).append(one)
        for body_id, rows in by_body.items():
            row = MonthCell(
                peer_id=cell[0],
                cell_id=cell[1],
                name=shorten(about.name, MAX_NAME),
                body_name=shorten(tree.bodies[body_id].name, MAX_NAME),
                progress=progress_of(held) if body_id == home else "moved",
                sessions=rows,
            )
            found[body_id].append(row)
    return found


def trend_counts(
    month: str,
    end: date,
    tree: Tree,
    history: PlacementHistory,
    known: Mapping[Cell, KnownCell],
    meetings: Iterable[MeasuredMeeting],
) -> dict[str, MonthCounts]:
    """What `cell_rows` would add up to in the fields of `MonthTrend`, without making the rows."""
    sums, met_in = defaultdict[str, Counter[str]](Counter), dict[Cell, str]()
    for one in meetings:
        if (cell := (one.peer_id, one.cell_id)) in known:
            body_id = history.counted_in(tree, cell, vietnam_day(one.starts_at))
            of_body = sums[body_id]
            of_body["expected"] += one.expected
            of_body["attended"] += one.attended
            of_body["scored"] += one.score is not None
            of_body["score_sum"] += one.score or 0
            if one.kind in REGULAR:
                met_in.setdefault(cell, body_id)
    span = month_span(month)
    for cell, about in known.items():
        if cell in met_in or about.is_expected_in(*span):
            of_body = sums[met_in.get(cell) or history.counted_in(tree, cell, end)]
            of_body["cells"] += 1
            of_body["met"] += cell in met_in
    return {body_id: MonthCounts.model_validate(found) for body_id, found in sums.items()}
