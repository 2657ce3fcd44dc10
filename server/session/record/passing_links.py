"""The moments in which a site's only link was the page of a member on their way online.

Documents and verdict state the time before and after such a moment as one loss of the link.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from server.session.log.history import BRIEF
from server.session.log.site_state import SiteOutage
from server.session.log.state import Place, State
from server.session.record.people import Absence
from server.session.record.periods import Period, duration


def joined_outages(state: State) -> list[SiteOutage]:
    outages: list[SiteOutage] = []
    for outage in state.site_outages:
        earlier = next((one for one in reversed(outages) if one.site == outage.site), None)
        if earlier and earlier.end and _is_passing(state, Period(earlier.end, outage.start)):
            people = tuple(dict.fromkeys((*earlier.people, *outage.people)))
            outages[outages.index(earlier)] = replace(earlier, people=people, end=outage.end)
        else:
            outages.append(outage)
    return outages


def joined_absences(state: State, absences: Iterable[Absence]) -> Iterator[Absence]:
    """Yields one member's absences. One whose cause somebody has stated stays apart."""
    earlier: Absence | None = None
    for absence in absences:
        if earlier and _is_one_loss(state, earlier, absence):
            earlier = replace(
                earlier,
                period=Period(earlier.period.start, absence.period.end),
                lasting=absence.lasting,
                missed=tuple(dict.fromkeys((*earlier.missed, *absence.missed))),
            )
            continue
        if earlier:
            yield earlier
        earlier = absence
    if earlier:
        yield earlier


def is_joined(absence: Absence, stated_absences: Iterable[Absence]) -> bool:
    """Whether an absence is stated as part of a longer one."""
    period = absence.period
    return any(
        stated.period.start <= period.start and period.end <= stated.period.end
        for stated in stated_absences
        if stated.cause == absence.cause == "disconnected"
    )


def _is_one_loss(state: State, earlier: Absence, later: Absence) -> bool:
    if any(part.cause != "disconnected" or part.explained for part in (earlier, later)):
        return False
    link = Period(earlier.period.end, later.period.start)
    is_site_loss = any(outage.start == link.end for outage in state.site_outages)
    return is_site_loss and _is_passing(state, link)


def _is_passing(state: State, link: Period) -> bool:
    """Whether a link was brief, saw no step of the proceedings, and ended with a move online."""
    if duration([link]) >= BRIEF:
        return False
    moves = (move for member in state.members.values() for move in member.moves)
    has_moved = any((move.place, move.at) == (Place.REMOTE, link.end) for move in moves)
    return has_moved and not any(link.start < step.at < link.end for step in state.history.steps)
