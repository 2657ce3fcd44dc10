"""Counts the replies to a summons and their effect on the quorum. Pure."""

from collections.abc import Sequence
from datetime import datetime, timedelta

from server.base.texts import say
from server.notebook.month.models import Forecast, ReplyCounts
from server.session.log.attendance import needed_for_roll
from server.session.log.state import State
from server.store.meeting.rows import SummonsRow
from voting.electorate import Base, not_expected, quorum, voting_base

REMINDER_PAUSE = timedelta(hours=6)


def is_waiting(summons: SummonsRow) -> bool:
    """An absence request without an answer."""
    return summons.reply == "absent" and summons.answer == "none"


def stays_away(summons: SummonsRow) -> bool:
    return summons.reply == "absent" and summons.answer != "refused"


def to_remind(summonses: Sequence[SummonsRow], reader: str | None, now: datetime) -> list[str]:
    """The ids of those who have not replied, or not read a change, except the reader."""
    return [
        one.member_id
        for one in summonses
        if one.member_id != reader
        and (one.reply == "none" or (one.seen_at is None and not stays_away(one)))
        and (one.reminded_at is None or now - one.reminded_at >= REMINDER_PAUSE)
    ]


def reply_counts(summonses: Sequence[SummonsRow], reader: str | None, now: datetime) -> ReplyCounts:
    replies = [one.reply for one in summonses]
    return ReplyCounts(
        coming=replies.count("coming"),
        absent=replies.count("absent"),
        silent=replies.count("none"),
        to_remind=len(to_remind(summonses, reader, now)),
        reminded_at=max((one.reminded_at for one in summonses if one.reminded_at), default=None),
    )


def _expected(state: State, summonses: Sequence[SummonsRow]) -> tuple[list[str], Base]:
    """An exempt member is expected only after saying so."""
    known = [one for one in summonses if one.person in state.members]
    away = [one.person for one in known if stays_away(one)]
    here = [
        one.person
        for one in known
        if one.reply == "coming"
        or not (stays_away(one) or not_expected(state.members[one.person].standing))
    ]
    standings = [member.standing for member in state.members.values()]
    return here, voting_base(standings, here, state.rules, excused_throughout=away)


def forecast(state: State, summonses: Sequence[SummonsRow]) -> Forecast:
    here, base = _expected(state, summonses)
    count = quorum(base, here, state.rules)
    needed = max(needed_for_roll(state, count.base), count.floor_needed or 0)
    return Forecast(expected=count.present, base=count.base, needed=needed)


def effect_sentence(found: Forecast, waiting: int) -> str:
    outcome = "enough" if found.expected >= found.needed else "too_few"
    return say(f"month.quorum.{'if_' if waiting else ''}{outcome}", **found.model_dump())
