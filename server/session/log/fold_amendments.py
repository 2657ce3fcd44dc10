"""The fold of an amended summons: another roster, and perhaps another chair."""

from dataclasses import replace
from datetime import datetime

from server.session.log import events as e
from server.session.log.fold_people import member_as_convened
from server.session.log.state import Amendment, Member, State


def amended(state: State, event: e.SummonsAmended, actor: str, at: datetime) -> State:
    """The state with the new roster. Those who stay keep their connection and device keys."""
    members = {line.id: _member(state, line) for line in event.roster}
    former = {
        person: replace(member, connected=False)
        for person, member in {**state.former, **state.members}.items()
        if person not in members
    }
    before = state.convened
    names = {line.member_id: line.name for line in event.roster}
    convened = replace(
        before,
        roster=event.roster,
        chair=event.chair,
        deputy=event.deputy,
        cell_members=event.cell_members,
        tasks=tuple(replace(row, name=names.get(row.member_id, row.name)) for row in before.tasks),
    )
    amendment = Amendment(event, before.roster, before.chair, actor, at)
    after = replace(
        state,
        convened=convened,
        members=members,
        former=former,
        deputy=event.deputy,
        eligibility=event.eligibility,
        amendments=(*state.amendments, amendment),
    )
    # Whoever took the chair in the waiting room keeps it, unless the amendment decides otherwise.
    presiding = members.get(state.chair)
    stays = event.chair == before.chair and presiding is not None and not presiding.is_excluded
    if stays or event.chair == state.chair:
        return after
    chair = members[event.chair]
    away = None if chair.connected else chair.cut_off_at
    return replace(after, chair=event.chair, chair_away_since=away, question=None)


def _member(state: State, line: e.RosterLine) -> Member:
    known = state.members.get(line.id) or state.former.get(line.id)
    fresh = member_as_convened(line, state.rules)
    if known is None:
        return fresh
    if known.noted:  # it holds until another `standing-noted` lifts it
        noted = replace(line, suspended=known.line.suspended, prosecuted=known.line.prosecuted)
        return replace(known, line=noted)
    connected = known.connected and fresh.barred is None
    return replace(known, line=line, barred=fresh.barred, connected=connected)
