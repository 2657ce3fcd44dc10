"""Applies events about the agenda, the floor, shown attachments, tasks and the score."""

from dataclasses import replace
from datetime import datetime
from typing import Any

from server.session.log import events as e
from server.session.log.events import LoggedEvent
from server.session.log.fold_people import remove_from_floor
from server.session.log.state import Interval, ItemStage, State, Turn


def apply_item_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies an agenda, floor or mute event to the state; returns None for any other."""
    now = logged.time
    match logged.event:
        case e.ItemStarted(item):
            before, current = state.items[item], replace(state, current=item)
            started, spans = before.started_at or now, (*before.spans, Interval(now, None))
            return _item(current, item, stage=ItemStage.CURRENT, started_at=started, spans=spans)
        case e.ItemFinished(item, conclusion):
            left, spans = replace(state, current=None), _ended(state, item, now)
            return _item(
                left,
                item,
                stage=ItemStage.DONE,
                ended_at=now,
                spans=spans,
                conclusion=conclusion,
            )
        case e.ItemPostponed(item, reason):
            left = replace(state, current=None if state.current == item else state.current)
            spans = _ended(state, item, now)
            return _item(left, item, stage=ItemStage.POSTPONED, spans=spans, postponed_why=reason)
        case e.FloorAsked(person):
            return replace(_asked(state, person, now), queue=(*state.queue, person))
        case e.FloorWithdrawn(person) | e.HandLowered(person):
            queue = tuple(p for p in state.queue if p != person)
            return replace(_asked(state, person, None), queue=queue)
        case e.FloorGiven(person):
            turn = Turn(person, state.current, now, None)
            queue = tuple(p for p in state.queue if p != person)
            speaking = replace(state, floor=turn, turns=(*state.turns, turn), queue=queue)
            return _asked(speaking, person, None)
        case e.FloorEnded(person):
            return remove_from_floor(state, person, now)
        case e.AllMuted() as order:
            return replace(state, all_muted=(logged.seq, order))
        case e.Muted(person, source):
            if source == "microphone":
                state = replace(state, microphone_mutes=(*state.microphone_mutes, (person, now)))
            return replace(state, muted={**state.muted, (person, source): logged.seq})
        case _:
            return None


def _item(state: State, item: str, **change: Any) -> State:
    items = {**state.items, item: replace(state.items[item], **change)}
    return replace(state, items=items)


def _ended(state: State, item: str, now: datetime) -> tuple[Interval, ...]:
    return tuple(replace(span, end=span.end or now) for span in state.items[item].spans)


def _asked(state: State, person: str, at: Any) -> State:
    member = replace(state.members[person], asked_at=at)
    return replace(state, members={**state.members, person: member})
