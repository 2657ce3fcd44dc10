"""Counts the replies to a summons and their effect on the quorum. Pure."""

from collections.abc import Sequence
from datetime import datetime, timedelta

from server.base.texts import say
from server.notebook.checklist.models import Forecast, ReplyCounts
from server.session.log.attendance import needed_for_roll
from server.session.log.state import State
from server.store.tables.meeting import SummonsRow
from voting.electorate import Base, not_expected, quorum, voting_base

REMINDER_PAUSE = timedelta(hours=6)


def is_waiting(summons: SummonsRow) -> bool:
    """Returns whether the member has an unanswered absence request."""
    return summons.reply == "absent" and summons.answer == "none"


def stays_away(summons: SummonsRow) -> bool:
    return summons.reply == "absent" and summons.answer != "refused"


def to_remind(summonses: Sequence[SummonsRow], reader: str | None, now: datetime) -> list[str]:
    """Returns the ids of members to remind of a summons that is unanswered or unread.

    It omits the `reader`, and those who were reminded recently.
    """
    return [
        summons.member_id
        for summons in summonses
        if summons.member_id != reader
        and (summons.reply == "none" or (summons.seen_at is None and not stays_away(summons)))
        and (summons.reminded_at is None or now - summons.reminded_at >= REMINDER_PAUSE)
    ]


def reply_counts(summonses: Sequence[SummonsRow], reader: str | None, now: datetime) -> ReplyCounts:
    replies = [summons.reply for summons in summonses]
    return ReplyCounts(
        coming=replies.count("coming"),
        absent=replies.count("absent"),
        silent=replies.count("none"),
        to_remind=len(to_remind(summonses, reader, now)),
        reminded_at=max((row.reminded_at for row in summonses if row.reminded_at), default=None),
    )


def _expected_attendance(state: State, summonses: Sequence[SummonsRow]) -> tuple[list[str], Base]:
    """Returns who is expected at a session and who counts towards its quorum, from the replies.

    Members exempt from attending count only if they have said that they will come.
    """
    member_summonses = [summons for summons in summonses if summons.person in state.members]
    absentees = [summons.person for summons in member_summonses if stays_away(summons)]
    attendees = [
        summons.person
        for summons in member_summonses
        if summons.reply == "coming"
        or not (stays_away(summons) or not_expected(state.members[summons.person].standing))
    ]
    standings = [member.standing for member in state.members.values()]
    return attendees, voting_base(standings, attendees, state.rules, excused_throughout=absentees)


def forecast(state: State, summonses: Sequence[SummonsRow]) -> Forecast:
    attendees, base = _expected_attendance(state, summonses)
    count = quorum(base, attendees, state.rules)
    needed_count = max(needed_for_roll(state, count.base), count.floor_needed or 0)
    return Forecast(expected=count.present, base=count.base, needed=needed_count)


def effect_sentence(attendance: Forecast, waiting: int) -> str:
    outcome = "enough" if attendance.expected >= attendance.needed else "too_few"
    return say(f"month.quorum.{'if_' if waiting else ''}{outcome}", **attendance.model_dump())
