"""Small parts of sentences that minutes and report share."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from server.base.texts import say, wording_before
from server.base.times import date_vi
from server.session.minutes.document import Paragraph, Run, time_vi
from server.session.minutes.origins import Origin, TypedText, cite
from server.session.minutes.phrases import quoted
from server.session.record.periods import Period
from server.session.record.record import SessionRecord
from voting.translatable import join, with_english


@dataclass(frozen=True, slots=True)
class Circumstance(Paragraph):
    """A paragraph such as a lost connection. A change of it is appended, and not read again."""


def circumstance(words: str) -> Circumstance:
    return Circumstance((Run(words),))


def text(key: str, /, **params: object) -> str:
    return cite(f"reports.record.{key}", **params)


def joined(*sentences: str) -> str:
    return " ".join(filter(None, sentences))


def capital(words: str) -> str:
    return words[:1].upper() + words[1:]


def comrades(names: Iterable[str]) -> str:
    match list(names):
        case []:
            return say("reports.none")
        case [name]:
            return say("reports.comrade", name=name)
        case several:
            return text("comrades", names=", ".join(several))


def in_quotes(words: str) -> TypedText:
    """Returns typed words for a sentence that itself says where they come from."""
    return quoted(TypedText(words, Origin.PROPOSED))


def day_text(iso: str) -> str:
    return f"{date.fromisoformat(iso):%d/%m/%Y}"


def time_and_day(at: datetime) -> str:
    return text("time_and_day", time=time_vi(at), day=date_vi(at))


def time_in(record: SessionRecord, at: datetime) -> str:
    """Formats a time, with its day if the session opened on another."""
    return time_vi(at) if date_vi(at) == date_vi(record.opened_at) else time_and_day(at)


def length_text(length: timedelta) -> str:
    """Words a length in whole minutes, rounded down. The documents never state seconds."""
    minutes = length // timedelta(minutes=1)
    return text("under_a_minute") if length and not minutes else text("minutes", n=minutes)


def period_text(
    record: SessionRecord, period: Period, *, holds_now: bool, so_far: bool = False
) -> str:
    """Words a period in which a condition held. The last one has no end while it still holds."""
    if holds_now and (record.running or so_far) and period.end == record.ended_at:
        return text("since", begin=time_vi(period.start))
    return closed_period_text(period)


def closed_period_text(period: Period) -> str:
    begin = time_vi(period.start)
    length = period.end - period.start
    if length < timedelta(minutes=1):
        return text("moment", begin=begin, length=length_text(length))
    is_end_dated = date_vi(period.end) != date_vi(period.start)
    if wording_before(6):
        is_end_dated = length >= timedelta(hours=12)
    end = time_and_day(period.end) if is_end_dated else time_vi(period.end)
    return text("period", begin=begin, end=end)


def vote_names(record: SessionRecord, motions: Iterable[str]) -> str:
    """Names votes by their item, and by their turn if the item had several."""

    def name(motion: str) -> str:
        item = record.state.motions[motion].item
        held = [key for key, vote in record.votes.items() if vote.motion.item == item]
        label = record.state.items[item].label
        return vote_turn(str(label), held.index(motion) + 1) if held[1:] else str(label)

    return join(map(name, motions), ", ")


def vote_turn(label: str, n: int) -> str:
    """Names one of an item's several votes. The English comes from the screens' catalogue."""
    on_screen = say("session.vote_name.turn", label=label, n=n)
    return with_english(text("turn", label=label, n=n), on_screen)


def during_votes(record: SessionRecord, period: Period) -> str:
    """Returns the sentence on the votes that fell into this period, or ""."""
    motions = [vote.motion.id for vote in record.votes_during(period)]
    return text("during_votes", votes=vote_names(record, motions)) if motions else ""


def item_title(record: SessionRecord, item: str) -> str:
    title = record.state.items[item].line.title
    summoned = any(line.id == item for line in record.state.convened.items)
    return quoted(title) if summoned else text("added_title", title=in_quotes(title))


def head(*columns: str) -> tuple[str, ...]:
    return tuple(text(f"column.{column}") for column in columns)
