"""Summarises a round of party groups from its sessions' logs, for cell and committee. Pure."""

from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property

from server.base.texts import say
from server.meeting.rounds.models import (
    GroupProgress,
    GroupVote,
    RoundAttendance,
    RoundGroup,
    RoundOpinion,
    RoundSummary,
    RoundVote,
)
from server.meeting.rounds.month import RoundPart, part_of, sessions_meeting_month
from server.session.law.opening import abbreviate_names
from server.session.log.stages import BROKEN_OFF, RUNNING, Stage
from server.session.log.state import Motion, State
from server.session.minutes.phrases import place_at
from server.session.minutes.vote_facts import vote_facts
from server.session.record.people import Person
from server.session.record.record import SessionRecord
from voting.translatable import join

VOTES_ADDED = "kind.group.votes_added"
_OPINIONS = ("opinion", "reserved", "question", "reply")  # criticism stays in the group's minutes


@dataclass(frozen=True)
class GroupSession:
    state: State
    reported: bool  # the committee has its report

    @property
    def kind(self) -> str:
        return self.state.convened.kind

    @cached_property
    def part(self) -> RoundPart | None:
        return part_of(self.state.convened.round)

    @property
    def name(self) -> str:
        return line.group_name if (line := self.state.convened.round) else ""

    @property
    def closed(self) -> bool:
        return self.state.stage is Stage.CLOSED

    @property
    def progress(self) -> GroupProgress:
        if self.closed:
            return "reported" if self.reported else "closed"
        stage = self.state.stage
        return (
            "broken_off" if stage in BROKEN_OFF else "running" if stage in RUNNING else "convened"
        )

    @cached_property
    def record(self) -> SessionRecord:
        return SessionRecord(self.state)

    def shares_round(self, other: "GroupSession") -> bool:
        own = self.part
        theirs = other.part
        return bool(
            own and theirs and own.key == theirs.key and self.state.month == other.state.month
        )


def summarise_round(sessions: Sequence[GroupSession]) -> RoundSummary:
    """Summarises the known sessions of one round; there must be at least one.

    Attendance and votes are those of each group's first closed session. Opinions also come from
    sessions that were broken off.
    """
    line = sessions[0].state.convened.round
    assert line is not None
    ordered = sorted(sessions, key=lambda row: (row.part, row.state.convened_at, row.state.seq))
    standing: dict[int, GroupSession] = {}
    for row in ordered:
        if row.part and not (row.part.group in standing and standing[row.part.group].closed):
            standing[row.part.group] = row
    closed = [row for row in standing.values() if row.closed]
    met = bool(sessions_meeting_month(row for row in closed if row.reported))
    warnings = list(_roster_warnings(closed, complete=len(closed) == len(line.groups)))
    return RoundSummary(
        month=sessions[0].state.month,
        met=met,
        groups=[_group(group.name, standing.get(n)) for n, group in enumerate(line.groups)],
        attendance=_attendance(person for row in closed for person in row.record.expected),
        warnings=warnings,
        votes=list(_votes(closed, "rosters" if warnings else "" if met else "incomplete")),
        opinions=[
            opinion
            for row in ordered
            if row.state.opened_at and row.state.ended_at
            for opinion in _opinions(row)
        ],
    )


def _group(name: str, session: GroupSession | None) -> RoundGroup:
    if session is None:
        return RoundGroup(name=name, progress="awaited")
    state = session.state
    return RoundGroup(
        name=name,
        progress=session.progress,
        session_id=state.session,
        meets_at=state.opened_at or state.starts_at,
        chair=state.name(state.chair),
        attendance=_attendance(session.record.expected) if session.closed else None,
    )


def _attendance(expected: Iterable[Person]) -> RoundAttendance:
    best_last = sorted(expected, key=lambda person: (person.attended, person.excused))
    people = {person.member.line.member_id: person for person in best_last}.values()
    return RoundAttendance(
        expected=len(people),
        attended=sum(person.attended for person in people),
        excused=sum(person.excused for person in people),
    )


def _roster_warnings(closed: Sequence[GroupSession], complete: bool) -> Iterator[str]:
    lines = [line for row in closed for line in row.state.convened.roster]
    counts = Counter(line.member_id for line in lines)
    if twice := {line.member_id: line.name for line in lines if counts[line.member_id] > 1}:
        yield say("round.twice", names=abbreviate_names(list(twice.values())))
    if complete:
        # The smallest size, because members may join or leave the cell during the round.
        members = min(row.state.convened.cell_members for row in closed)
        listed = len({line.member_id for line in lines if line.temporary != "here"})
        if listed < members:
            yield say("round.left_out", listed=listed, members=members)


def _question(state: State, motion: Motion) -> Hashable:
    """Returns a key that is equal for votes on identical text under the same item."""
    item = state.items[motion.item].line
    if item.secret:  # its text is not in the log
        return state.session, motion.id
    if motion.draft is None:
        return item.number, item.title, motion.text
    text = state.drafts[motion.item].text_of(motion.draft.version)
    places: dict[str | None, int] = {part.id: n for n, part in enumerate(text.parts)}
    parts = tuple((places.get(part.parent), part.label, part.wording) for part in text.parts)
    tasks = tuple((task.text, task.due, task.person and state.session) for task in text.tasks)
    return item.number, text.title, parts, tasks


def _votes(closed: Sequence[GroupSession], obstacle: str) -> Iterator[RoundVote]:
    """Yields each group's last vote on each text. `obstacle` is why nothing can be added up."""
    motions: dict[Hashable, Motion] = {}
    cast = defaultdict[Hashable, dict[str, GroupVote]](dict)
    for row in closed:
        for motion in (vote.motion for vote in row.record.votes.values()):
            if not motion.result or motion.matter or (motion.draft and not motion.draft.whole):
                continue
            counted = vote_facts(row.state, motion)
            key = _question(row.state, motion)
            if counted.approve is not None and counted.base is not None:
                motions.setdefault(key, motion)
                vote = GroupVote(group=row.name, approve=counted.approve, base=counted.base)
                cast[key][row.state.session] = vote
    if not all(row.state.rules.flag(VOTES_ADDED) for row in closed):
        obstacle = "no_ruling"
    for key, motion in motions.items():
        groups = list(cast[key].values())
        if why := obstacle or ("other_text" if len(groups) < len(closed) else ""):
            yield RoundVote(text=motion.text, groups=groups, sentence=say(f"round.not_added.{why}"))
            continue
        approve = sum(vote.approve for vote in groups)
        base = sum(vote.base for vote in groups)
        needed = motion.rule.threshold.needed(base)
        sentence = say(
            "round.added.enough" if approve >= needed else "round.added.too_few",
            approve=approve,
            base=base,
            needed=needed,
            ruling=closed[0].state.rules.rule(VOTES_ADDED).source,
        )
        yield RoundVote(
            text=motion.text, groups=groups, approve=approve, base=base, sentence=sentence
        )


def _opinions(session: GroupSession) -> Iterator[RoundOpinion]:
    state = session.record.state
    group = session.name if session.closed else say("round.broken_off", group=session.name)

    def opinion(item: str | None, person: str | None, what: str, text: str) -> RoundOpinion:
        title = state.items[item].line.title if item and item in state.items else say("round.other")
        source = join((state.name(person), what), ", ")
        return RoundOpinion(group=group, item=title, source=source, text=text)

    for note in state.notes:
        if note.kind in _OPINIONS:
            what = say(f"round.opinion.{'own' if note.own else note.kind}")
            yield opinion(note.item, note.person, what, note.text)
    for item, draft in state.drafts.items():
        for change in draft.amendments:
            if change.fate != "withdrawn":
                what = say(f"round.opinion.{change.action}", place=place_at(change.position))
                yield opinion(item, change.person, what, change.words)
    for petition in state.work.petitions.values():
        yield opinion(None, None, say("round.opinion.petition"), petition.text)
