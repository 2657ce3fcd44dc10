"""Describes changes to a convened session's roster, for the minutes and screens."""

from collections.abc import Iterator, Sequence

from server.base.texts import say
from server.base.times import date_vi
from server.session.log.events import RosterLine, SummonsAmended
from server.session.log.state import Amendment
from server.session.minutes.document import time_vi

_FLAGS = ("official", "exempt", "suspended", "prosecuted")


def amendment_changes(
    before: Sequence[RosterLine], chair_before: str, event: SummonsAmended
) -> list[str]:
    """Describes a roster amendment: a clause per changed member, and one for a new chair."""
    then, now = ({line.id: line for line in lines} for lines in (before, event.roster))
    clauses = [_text("removed", name=line.name) for line in before if line.id not in now]
    for line in event.roster:
        if line.id not in then:
            clauses.append(_text("added", name=line.name))
        elif differences := ", ".join(_differences(then[line.id], line)):
            clauses.append(_text("member", name=line.name, differences=differences))
    if event.chair != chair_before and event.chair in now:
        clauses.append(_text("chair", name=now[event.chair].name))
    return clauses


def amendment_sentence(change: Amendment) -> str:
    changes = "; ".join(amendment_changes(change.roster_before, change.chair_before, change.event))
    when = {"time": time_vi(change.at), "date": date_vi(change.at)}
    return _text("sentence", **when, changes=changes, reason=change.event.reason)


def _differences(old: RosterLine, new: RosterLine) -> Iterator[str]:
    if old.name != new.name:
        yield _text("name", before=old.name)
    for field in ("honour", "circumstance"):
        if getattr(old, field) != getattr(new, field):
            yield _text(field)
    for flag in _FLAGS:
        if getattr(old, flag) != getattr(new, flag):
            yield _text(flag if getattr(new, flag) else f"not_{flag}")
    if old.temporary != new.temporary:
        yield _text(f"temporary_{new.temporary}")
    if old.title != new.title:
        yield _text("title", title=new.title) if new.title else _text("no_title", title=old.title)


def _text(key: str, /, **params: object) -> str:
    return say(f"reports.amended.{key}", **params)
