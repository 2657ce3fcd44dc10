"""Summarises a round of party groups from its sessions' logs, without any I/O.

Both the cell and its committee use the summary.
"""

from collections import Counter
from collections.abc import Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property

from server.base.texts import say
from server.base.times import date_vi
from server.meeting.rounds.models import (
    GroupProgress,
    GroupVote,
    RoundAttendance,
    RoundGroup,
    RoundSummary,
    RoundVote,
)
from server.meeting.rounds.month import RoundPart, part_of, sessions_meeting_month
from server.meeting.rounds.opinions import GroupOpinions
from server.session.law.opening import abbreviate_names
from server.session.log.stages import BROKEN_OFF, RUNNING, Stage
from server.session.log.state import Motion, State
from server.session.minutes.course_facts import cell_counted_at
from server.session.minutes.phrases import listed_name
from server.session.minutes.vote_facts import vote_facts
from server.session.record.draft_changes import lost_changes
from server.session.record.record import SessionRecord
from server.session.record.sittings import SessionMember, WholeSession
from server.store.accounts.member_history import MemberHistory

VOTES_ADDED = "kind.group.votes_added"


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
        if stage in BROKEN_OFF:
            return "broken_off"
        return "running" if stage in RUNNING else "convened"

    @cached_property
    def record(self) -> SessionRecord:
        return SessionRecord(self.state)

    @property
    def expected(self) -> list[SessionMember]:
        return WholeSession(self.record).expected

    @property
    def label(self) -> str:
        return self.name if self.closed else say("round.broken_off", group=self.name)

    def shares_round(self, other: GroupSession) -> bool:
        own_part = self.part
        other_part = other.part
        return bool(
            own_part
            and other_part
            and own_part.key == other_part.key
            and self.state.month == other.state.month
        )


@dataclass(frozen=True, slots=True)
class _VotedQuestion:
    motion: Motion  # the first motion with this text
    votes_by_session: dict[str, GroupVote]


@dataclass(frozen=True, slots=True)
class CellRoster:
    """The cell's members over time. Its committee does not have them."""

    histories: Sequence[MemberHistory]
    today: date


def summarise_round(
    sessions: Sequence[GroupSession], roster: CellRoster | None = None
) -> RoundSummary:
    """Summarises the known sessions of one round; there must be at least one.

    Attendance and votes are those of each group's first closed session, with its earlier sittings.
    Opinions also come from other sessions that were broken off.
    """
    round_line = sessions[0].state.convened.round
    assert round_line is not None
    sorted_sessions = sorted(
        sessions, key=lambda session: (session.part, session.state.convened_at, session.state.seq)
    )
    group_sessions = _session_per_group(sorted_sessions)
    closed_sessions = [session for session in group_sessions.values() if session.closed]
    is_month_met = bool(
        sessions_meeting_month(session for session in closed_sessions if session.reported)
    )
    is_complete = len(closed_sessions) == len(round_line.groups)
    warnings = list(_roster_warnings(closed_sessions, is_complete))
    obstacle = _obstacle_to_adding(warnings, is_month_met)
    latest_state = max((session.state for session in sessions), key=cell_counted_at)
    if len(group_sessions) == len(round_line.groups):
        warnings += _missed_members(list(group_sessions.values()), latest_state, roster)
    warnings += _lost_change_warnings(closed_sessions)
    return RoundSummary(
        month=sessions[0].state.month,
        met=is_month_met,
        groups=[
            _group(group.name, group_sessions.get(n)) for n, group in enumerate(round_line.groups)
        ],
        attendance=_attendance(
            member for session in closed_sessions for member in session.expected
        ),
        cell_size=say(
            "round.cell_size",
            day=date_vi(cell_counted_at(latest_state)),
            members=latest_state.convened.cell_members,
        ),
        warnings=list(dict.fromkeys(warnings)),
        votes=list(_votes(closed_sessions, sessions, obstacle)),
        opinions=[
            opinion
            for session in sorted_sessions
            if session.state.opened_at and session.state.ended_at
            for opinion in GroupOpinions(session.record.state, session.label)
        ],
    )


def _session_per_group(sessions: Sequence[GroupSession]) -> dict[int, GroupSession]:
    """Returns each group's first closed session, or its last session if none is closed."""
    group_sessions: dict[int, GroupSession] = {}
    for session in sessions:
        if not session.part:
            continue
        previous_session = group_sessions.get(session.part.group)
        if previous_session is None or not previous_session.closed:
            group_sessions[session.part.group] = session
    return group_sessions


def _obstacle_to_adding(roster_warnings: Sequence[str], is_month_met: bool) -> str | None:
    """Returns the code of the reason why the groups' votes cannot be added up, if there is one."""
    if roster_warnings:
        return "rosters"
    return None if is_month_met else "incomplete"


def _group(name: str, session: GroupSession | None) -> RoundGroup:
    if session is None:
        return RoundGroup(name=name, progress="awaited")
    state = session.state
    return RoundGroup(
        name=name,
        progress=session.progress,
        session_id=state.session,
        meets_at=state.opened_at or state.starts_at,
        chair=listed_name(state, state.chair),
        attendance=_attendance(session.expected) if session.closed else None,
    )


def _attendance(expected: Iterable[SessionMember]) -> RoundAttendance:
    # A member on several rosters counts once. The best attendance sorts last and so is kept.
    sorted_people = sorted(
        expected, key=lambda person: (person.attended, person.kept_out, person.excused)
    )
    people = {person.member_id: person for person in sorted_people}.values()
    return RoundAttendance(
        expected=len(people),
        attended=sum(person.attended for person in people),
        excused=sum(person.excused for person in people),
        kept_out=sum(person.kept_out for person in people),
    )


def _roster_warnings(closed_sessions: Sequence[GroupSession], complete: bool) -> Iterator[str]:
    lines = [line for session in closed_sessions for line in session.state.convened.roster]
    counts = Counter(line.member_id for line in lines)
    if repeated_names := {
        line.member_id: line.name for line in lines if counts[line.member_id] > 1
    }:
        yield say("round.twice", names=abbreviate_names(list(repeated_names.values())))
    if complete:
        # The smallest size, because members may join or leave the cell during the round.
        member_count = min(session.state.convened.cell_members for session in closed_sessions)
        listed_count = len({line.member_id for line in lines if line.temporary != "here"})
        if listed_count < member_count:
            yield say("round.left_out", listed=listed_count, members=member_count)


def _lost_change_warnings(closed_sessions: Sequence[GroupSession]) -> Iterator[str]:
    for session in closed_sessions:
        if lost_count := len(list(lost_changes(session.state))):
            yield say("round.changes_lost", group=session.name, count=lost_count)


def _missed_members(
    sessions: Sequence[GroupSession], latest_state: State, roster: CellRoster | None
) -> Iterator[str]:
    """Warns of members whom no group summoned: by name at the cell, and else by their number."""
    lines = (line for session in sessions for line in session.state.convened.roster)
    summoned = {line.member_id for line in lines if line.temporary != "here"}
    if roster is None:
        member_count = latest_state.convened.cell_members
        if len(summoned) < member_count:
            yield say("round.left_out", listed=len(summoned), members=member_count)
        return
    day = max(session.record.day if session.closed else roster.today for session in sessions)
    members = [h.member for h in roster.histories if (standing := h.on(day)) and standing.is_own]
    if names := [member.name for member in members if member.id not in summoned]:
        yield say(
            "round.missed", day=f"{day:%d/%m/%Y}", members=len(members), names=", ".join(names)
        )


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
    tasks = tuple(
        (text.words_of(task), task.due, task.person and state.session) for task in text.tasks
    )
    return item.number, text.title, parts, tasks


def _votes(
    closed_sessions: Sequence[GroupSession], sessions: Sequence[GroupSession], obstacle: str | None
) -> Iterator[RoundVote]:
    """Yields each group's last vote on each text, with the total unless there is an obstacle."""
    questions = _voted_questions(closed_sessions, sessions)
    if not all(session.state.rules.flag(VOTES_ADDED) for session in closed_sessions):
        obstacle = "no_ruling"
    for question in questions:
        group_votes = list(question.votes_by_session.values())
        if obstacle or len(group_votes) < len(closed_sessions):
            reason = obstacle or "other_text"
            sentence = say(f"round.not_added.{reason}")
            yield RoundVote(text=_label(question, questions), groups=group_votes, sentence=sentence)
        else:
            yield _add_votes(question.motion, group_votes, closed_sessions[0].state)


def _label(question: _VotedQuestion, questions: Sequence[_VotedQuestion]) -> str:
    """Each group numbers its own versions, so different drafts can have the same motion."""
    motion = question.motion
    is_ambiguous = sum(other.motion.text == motion.text for other in questions) > 1
    if not (motion.draft and is_ambiguous):
        return motion.text
    groups = ", ".join(vote.group for vote in question.votes_by_session.values())
    return say("round.text_of", text=motion.text, groups=groups)


def _voted_questions(
    closed_sessions: Sequence[GroupSession], sessions: Sequence[GroupSession]
) -> list[_VotedQuestion]:
    """Groups the counted votes by their text. A session's later vote replaces its earlier one."""
    questions: dict[Hashable, _VotedQuestion] = {}
    for session in closed_sessions:
        for sitting, motion in _standing_motions(session, sessions):
            facts = vote_facts(sitting.state, motion)
            key = _question(sitting.state, motion)
            if facts.approve is not None and facts.base is not None:
                question = questions.setdefault(key, _VotedQuestion(motion, {}))
                outcome = say(f"round.outcome.{'adopted' if facts.passed else 'rejected'}")
                vote = GroupVote(
                    group=sitting.label, approve=facts.approve, base=facts.base, outcome=outcome
                )
                question.votes_by_session[session.state.session] = vote
    return list(questions.values())


def _standing_motions(
    closed: GroupSession, sessions: Sequence[GroupSession]
) -> list[tuple[GroupSession, Motion]]:
    """Returns the votes on each item from the group's last sitting that voted on it."""
    by_id = {session.state.session: session for session in sessions}
    earlier = [by_id[row.session] for row in closed.state.convened.sittings if row.session in by_id]
    standing: list[tuple[GroupSession, Motion]] = []
    for sitting in (*earlier, closed):
        votes = [(sitting, motion) for motion in _decided_motions(sitting)]
        voted_items = {_item_of(*vote) for vote in votes}
        standing = [*(vote for vote in standing if _item_of(*vote) not in voted_items), *votes]
    return standing


def _item_of(sitting: GroupSession, motion: Motion) -> tuple[int, str]:
    line = sitting.state.items[motion.item].line
    return line.number, line.title


def _decided_motions(session: GroupSession) -> Iterator[Motion]:
    """Yields the motions with a result, except those on a `matter` or on part of a draft."""
    for vote in session.record.votes.values():
        motion = vote.motion
        is_on_part_of_draft = motion.draft and not motion.draft.whole
        if motion.result and not motion.matter and not is_on_part_of_draft:
            yield motion


def _add_votes(motion: Motion, group_votes: list[GroupVote], state: State) -> RoundVote:
    """Adds up the groups' votes, citing the ruling in `state` that allows it."""
    approve = sum(vote.approve for vote in group_votes)
    base = sum(vote.base for vote in group_votes)
    votes_needed = motion.rule.threshold.needed(base)
    sentence = say(
        "round.added.enough" if approve >= votes_needed else "round.added.too_few",
        approve=approve,
        base=base,
        needed=votes_needed,
        ruling=state.rules.rule(VOTES_ADDED).source,
    )
    return RoundVote(
        text=motion.text, groups=group_votes, approve=approve, base=base, sentence=sentence
    )
