"""What members see of the guests."""

from collections.abc import Mapping

from server.base.texts import say
from server.session.law.guests import has_voice, is_there
from server.session.log.guest_access import bar_of
from server.session.log.stages import RUNNING
from server.session.log.state import State
from server.session.view import models
from server.session.view.context import ViewContext


def guests_shown(state: State) -> tuple[models.GuestShown, ...]:
    return tuple(
        models.GuestShown(
            id=key,
            name=guest.name,
            committee=guest.committee,
            admitted=guest.stage == "in",
            in_room=guest.in_room,
            bar=say(f"guests.bar.{bar}") if (bar := bar_of(state, guest)) else "",
        )
        for key, guest in state.guests.items()
        if is_there(guest) and state.stage in RUNNING
    )


def guest_people(
    state: State, context: ViewContext, short_names: Mapping[str, str]
) -> tuple[models.Person, ...]:
    speakers = (key for key in state.guests if has_voice(state, key))
    return tuple(_person(state, key, short_names[key], context) for key in speakers)


def _person(state: State, key: str, short_name: str, context: ViewContext) -> models.Person:
    guest = state.guests[key]
    expected = guest.is_inside and not guest.in_room
    online = expected and key in context.connected_guests
    # Without the floor, a guest may just have been admitted and still be joining.
    dropped = expected and not online and state.floor is not None and state.floor.person == key
    return models.Person(
        id=key,
        name=guest.name,
        short_name=short_name,
        title=say("guests.title"),
        honour="",
        official=False,
        votes=False,
        attendance="dropped" if dropped else "present" if guest.is_inside else "left",
        place="in_room" if guest.in_room else "remote",
        connected=online,
        devices=int(online),
        since=guest.came_at,
        checked_in=False,
        vouched_by=[],
        reason="",
        line="none",
        key_id=None,
        microphone=(key, "microphone") in context.switched_on,
        camera=(key, "camera") in context.switched_on,
        asked_floor_at=None,
    )
