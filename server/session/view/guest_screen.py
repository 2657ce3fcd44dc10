"""All that a guest's browser is told about a session."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from server.base.model import Model
from server.session.log.guest_access import bar_of, readable_paper
from server.session.log.stages import ENDED, GATHERING, SPEAKING, Stage
from server.session.log.state import Guest, GuestStage, ItemStage, State
from server.session.view.agenda_models import Recess, ShownPlace
from server.session.view.models import MediaToken, MuteOrder, Speaking
from server.session.view.shared_parts import floor_view, mute_order, mutes_of

KeyFault = Literal["unknown", "expired", "elsewhere"]
ClosedPart = Literal["private", "over"]


class GuestPaper(Model):
    name: str
    pages: int
    place: ShownPlace


class GuestTurn(Model):
    """The floor and the chair's orders, under the names of a member's view."""

    me: str
    floor: Speaking | None
    all_muted: MuteOrder | None
    my_mutes: dict[str, int]
    stage: Literal["items", "recess"]  # "items" stands for every other stage
    hand: Literal["unavailable", "down", "up", "floor"]


class GuestScreen(Model):
    stage: KeyFault | GuestStage | Literal["early", "ended"]
    cell_name: str = ""
    title: str = ""
    starts_at: datetime | None = None
    name: str = ""
    speaks: bool = False
    item: str = ""
    names: dict[str, str] = Field(default={})
    turn: GuestTurn | None = None
    media: MediaToken | None = None
    media_down: bool = False  # the media engine does not answer
    recorded: bool = False  # the recorder runs; told only to an admitted guest
    paper: GuestPaper | None = None
    chair: str | None = None
    closed: ClosedPart | None = None  # why the chair cannot admit a waiting guest
    recess: Recess | None = None  # only for a guest who stays in the session during it
    now: datetime | None = None  # the server's clock


def guest_screen(state: State, key: str, name: str) -> GuestScreen:
    guest = state.guests.get(key)
    stage: GuestStage = guest.stage if guest else "out"
    screen = GuestScreen(
        stage=_screen_stage(state, stage),
        cell_name=state.convened.cell_name,
        title=state.convened.title,
        starts_at=state.starts_at,
        name=name,
        speaks=state.convened.under_law(4),
        closed=_closed_part(state, guest) if guest and stage == "asking" else None,
    )
    if guest is None or screen.stage != "in":
        return screen
    item = state.items.get(state.current or "")
    paper = readable_paper(state, guest)
    named_people = [state.chair, *([state.floor.person] if state.floor else [])]
    if not guest.is_speaker:
        named_people += [*state.members, *filter(state.can_speak, state.guests)]
    session_fields = {
        "chair": state.chair,
        "item": f"{item.label}. {item.line.title}" if item else "",
        "names": {person: state.name(person) for person in named_people},
        "turn": _turn(state, key) if screen.speaks else None,
        "paper": paper and GuestPaper.from_row(paper, place=ShownPlace.from_row(state.shown)),
    }
    return screen.model_copy(update=session_fields)


def _screen_stage(state: State, guest_stage: GuestStage) -> GuestStage | Literal["early", "ended"]:
    if state.stage in ENDED:
        return "ended"
    if state.stage in GATHERING:
        return "early"
    return guest_stage


def _closed_part(state: State, guest: Guest) -> ClosedPart | None:
    """Returns why a waiting guest cannot be admitted, or None if they can.

    The guest learns only whether an item that they may attend remains, never what the cell is
    doing.
    """
    if not bar_of(state, guest):
        return None
    invited_items = guest.invitation.items if guest.invitation else ()
    has_item_ahead = any(
        key == state.current or item.stage is ItemStage.WAITING
        for key, item in state.items.items()
        if key in invited_items or not invited_items
    )
    return "private" if has_item_ahead else "over"


def _turn(state: State, key: str) -> GuestTurn:
    hand: Literal["unavailable", "down", "up", "floor"] = "unavailable"
    if state.floor and state.floor.person == key:
        hand = "floor"
    elif state.stage in SPEAKING:
        hand = "up" if key in state.queue else "down"
    return GuestTurn(
        me=key,
        floor=floor_view(state),
        all_muted=mute_order(state),
        my_mutes=mutes_of(state, key),
        stage="recess" if state.stage is Stage.RECESS else "items",
        hand=hand,
    )
