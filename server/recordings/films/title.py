"""The words of a film's title card. Pure."""

from server.base.texts import say
from server.base.times import VIETNAM
from server.recordings.films.script import TitleCard
from server.session.log.attendance import count_attendance
from server.session.log.state import State
from server.session.record.record import SessionRecord


def title_card(state: State) -> TitleCard:
    convened = state.convened
    details = _details(SessionRecord(state)) if state.opened_at else ()
    return TitleCard(convened.committee, convened.cell_name, convened.title, details)


def _details(record: SessionRecord) -> tuple[str, ...]:
    state = record.state
    start = record.opened_at.astimezone(VIETNAM)
    end = record.ended_at.astimezone(VIETNAM)
    attendance = count_attendance(state)
    held = say(
        "film.held",
        day=f"{start:%d/%m/%Y}",
        start=f"{start:%H:%M}",
        end=f"{end:%H:%M}" if end.date() == start.date() else f"{end:%d/%m/%Y, %H:%M}",
        attended=attendance.attended,
        members=attendance.members,
    )
    chairs = dict.fromkeys((*state.chairs, state.chair))
    return held, say("film.chair", name=", ".join(map(state.name, chairs)))
