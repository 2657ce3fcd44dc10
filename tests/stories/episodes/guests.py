"""Invited guests speak, are refused, or never come."""

from tests.stories.random_writer import RandomWriter
from tests.stories.story import Guest
from tests.stories.writer import SECRETARY

FATES = ("heard", "heard", "heard", "uninvited", "refused", "tired of waiting", "admitted too late")


def receive_guest(w: RandomWriter) -> None:
    number = len(w.story.guests) + 1
    key, guest = f"g{number}", Guest(f"Khách {number}", w.random.choice(("speaker", "officer")))
    if guest.kind == "speaker" and w.item in w.secret_items:
        return
    w.story.guests.append(guest)
    items = (w.item,) if guest.kind == "speaker" else ()
    w.command("invite-guest", guest=key, called=guest.name, kind=guest.kind, items=items)
    fate = w.random.choice(FATES)
    if fate == "uninvited":
        w.command("uninvite-guest", guest=key)
        return
    if w.story.one_room:
        if fate == "heard":
            _hear_in_room(w, key, guest)
        return
    w.happen("guest-asks", guest=key)
    if fate == "heard":
        _hear(w, key, guest)
    elif fate == "refused":
        w.command("answer-guest", guest=key, admitted=False)
    else:
        if fate == "admitted too late":  # the page is closed, but the chair still sees its request
            w.wait(100)
            w.command("answer-guest", guest=key, admitted=True)
        _close_page(w, key)


def _hear(w: RandomWriter, key: str, guest: Guest) -> None:
    w.command("answer-guest", guest=key, admitted=True)
    guest.came = w.happen("guest-enters", guest=key)
    guest.words = f"Xin góp ý lần {key[1:]}."
    w.happen("guest-hand", guest=key)
    w.command("give-floor", person=key)
    w.wait(90)
    w.command("note", SECRETARY, item=w.item, person=key, text=guest.words)
    if w.chance(0.2):  # while holding the floor
        guest.gone = _close_page(w, key)
    else:
        w.happen("guest-done", guest=key)


def _hear_in_room(w: RandomWriter, key: str, guest: Guest) -> None:
    """The guest has no page, so the chair notes both the arrival and the departure."""
    guest.came = w.command("answer-guest", guest=key, admitted=True)
    guest.words = f"Xin góp ý lần {key[1:]}."
    w.command("give-floor", person=key)
    w.wait(90)
    w.command("note", SECRETARY, item=w.item, person=key, text=guest.words)
    if guest.kind == "speaker":
        guest.gone = w.command("answer-guest", guest=key, admitted=False)
    else:
        w.command("end-floor")


def _close_page(w: RandomWriter, key: str) -> int:
    w.wait(125)
    return w.happen("guest-page-closed", guest=key)
