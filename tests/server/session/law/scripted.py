"""Sessions written as one line, for tables.

    outcome("online law2: motion, p04 ask-floor, lower-hand p04") == "hand_of_present_member"

A script has optional `VARIANTS` of the convening, one of `MOMENTS`, and further steps. A step is a
method of `Scripted`, or a command: `[sender] name [person, item or motion] [field=value]`. The
default sender is p01. The clock stands at 19:30, the summoned time, until a step moves it.

p01 chairs, p02 is the deputy, p03 takes the minutes and p04 attends too, all remotely. p05 and the
probationary p06 stay away. Telephones are allowed.
"""

import shlex
from collections.abc import Callable
from dataclasses import replace
from datetime import datetime, time, timedelta
from functools import cache
from typing import Any, Self

from server.base.times import VIETNAM
from server.session.law import guests
from server.session.law.commands import LAWS, allowed_commands
from server.session.law.context import CommandContext
from server.session.law.leaderless import leaderless_timeout_events
from server.session.law.refusal import Unlawful
from server.session.log.events import SYSTEM, Convened, Event, GuestAsked, GuestInvited
from tests.support import callers
from tests.support.meeting import AGENDA, START, Meeting, convened

MOMENTS = {
    "waiting": "convened, connect p01 p02 p03 p04",
    "opened": "waiting, open, name-secretary p03",
    "roll": "opened, start-roll-call",
    "agenda": "roll, attend p01 p02 p03 p04, finish-roll-call",
    "items": "agenda, approve-agenda",
    "report": "items, start-item i1",
    "motion": "report, finish-item i1, start-item i2",
    "vote": "motion, open-vote m1",
    "counted": "vote, close-vote m1",
    "announced": "counted, announce m1",
    "concluded": "announced, later 20, finish-item i2, postpone-item i3, conclude",
    "minutes": "concluded, read-minutes",
    "agreed": "minutes, agree-minutes",
    "closed": "agreed, close",
}
VARIANTS = {
    "online": {"mode": "online"},
    "one-room": {"mode": "in_room"},
    "law1": {"law": 1},
    "law2": {"law": 2},
    "congress": {"kind": "congress"},
    "rehearsal": {"kind": "rehearsal"},
    "group": {"kind": "group", "cell_members": 50},
    "no-deputy": {"deputy": None},
    "no-items": {"items": ()},
    "secret-report": {"items": (replace(AGENDA[0], contents=("state_secret",)),)},
    "election-report": {"items": (replace(AGENDA[0], contents=("election",)),)},
    "paper-first": {"items": (replace(AGENDA[1], id="i1", decision="classify_member"),)},
    "unworded-first": {"items": (replace(AGENDA[2], id="i1", motion=None),)},
}
_FIELD_OF_ID = {"p": "person", "i": "item", "m": "motion", "g": "guest"}
_REQUIRED_FIELDS = {
    "reason": "Có việc",
    "text": "Nhất trí",
    "title": "Việc khác",
    "document": "QĐ 12",
    "code": "000000",
    "source": "camera",
    "choice": "approve",
    "with_reason": False,
    "agreed": True,
    "allowed": True,
    "admitted": True,
    "held": True,
}


def clock(text: str) -> datetime:
    """Returns a Vietnamese time on the day of the session."""
    return datetime.combine(START.date(), time.fromisoformat(text), VIETNAM)


def result_of(function: Callable[..., list[Event] | None], *arguments: Any) -> str:
    """Returns the code of the refusal, or else the types of the events, or else "nothing"."""
    try:
        return " ".join(event.TYPE for event in function(*arguments) or ()) or "nothing"
    except Unlawful as refusal:
        return refusal.code


class Scripted(Meeting):
    dial, join, hang_up, press = callers.dial, callers.join, callers.hang_up, callers.press

    def __init__(self, first: Convened) -> None:
        super().__init__(first)
        self.now, self.code_good = START, True

    def wait(self, seconds: float) -> Self:
        """Acts take no time here."""
        return super().wait(0)

    def at(self, text: str) -> Self:
        self.now = clock(text)
        return self

    def later(self, seconds: str) -> None:
        self.now += timedelta(seconds=float(seconds))

    def attend(self, *people: str) -> None:
        for person in people:
            self.check_in(person)

    def suspend(self, person: str) -> None:
        self.play(f"note-standing {person} standing=suspended since=2026-12-01")

    def interrupt(self, person: str) -> None:
        callers.hears(self, person, False)

    def restore(self, person: str) -> None:
        callers.hears(self, person, True)

    def knock(self, guest: str) -> None:
        request = GuestAsked(guest, "Cán bộ", "Đảng ủy xã Thử", "dispatch")
        self.append(guests.request_admission(self.state, request), SYSTEM)

    def invite(self, guest: str, kind: str = "speaker", place: str = "remote", *items: str) -> None:
        invitation = GuestInvited(guest, f"Khách {guest}", "Trạm y tế", kind, place, items)
        self.append(guests.invite(self.state, invitation), "p01")

    def uninvite(self, guest: str) -> None:
        self.append(guests.uninvite(self.state, guest), "p01")

    def let_in(self, guest: str) -> None:
        self.play(f"knock {guest}, answer-guest {guest}")
        self.append(guests.enter(self.state, guest), SYSTEM)

    def hand(self, guest: str) -> None:
        self.append(guests.raise_hand(self.state, guest), guest)

    def depart(self, guest: str) -> None:
        self.append(guests.leave(self.state, guest), SYSTEM)

    def play(self, steps: str) -> Self:
        for step in steps.split(", "):
            name, *words = shlex.split(step)
            if name in MOMENTS:
                self.play(MOMENTS[name].removeprefix("convened, "))
            elif name in LAWS:
                self._command("p01", name, *words)
            elif name[1:].isdigit():
                self._command(name, *words)
            else:
                getattr(self, name)(*words)
        return self

    def _command(self, sender: str, name: str, *words: str) -> None:
        fields = LAWS[name].carries.model_fields
        usual = {**_REQUIRED_FIELDS, "minutes_hash": self.state.minutes_hash}
        body = {key: usual[key] for key in fields.keys() & usual if fields[key].is_required()}
        for word in words:
            key, _, value = word.rpartition("=")
            body[key or _FIELD_OF_ID[word[0]]] = {"yes": True, "no": False}.get(value, value)
        if "call" in fields and body["person"] in self.state.calls:
            body = callers.call(self, body["person"]) | body
        self.give(sender, name, **body)

    def logged(self, steps: str) -> list[Event]:
        seq = self.state.seq
        return [entry.logged().event for entry in self.play(steps).entries[seq:]]

    def outcome(self, steps: str) -> str:
        return result_of(self.logged, steps)

    def offered_to(self, command: str) -> str:
        """Returns the people whose screens offer the command."""
        state, facts = self.state, self.facts()
        contexts = (
            CommandContext(state, None, person, self.now, facts) for person in state.members
        )
        return " ".join(
            context.actor for context in contexts if allowed_commands(context, [command])
        )


@cache
def summons() -> Convened:
    return convened(rules=callers.TELEPHONE_RULING)


def roster_with(**changes: dict[str, Any]) -> tuple:
    """Returns the usual roster with changes such as `p05={"exempt": True}`."""
    return tuple(replace(line, **changes.get(line.id, {})) for line in summons().roster)


@cache
def _played(variants: str, steps: str) -> Scripted:
    if steps == "convened":
        changes = {key: value for name in variants.split() for key, value in VARIANTS[name].items()}
        return Scripted(replace(summons(), **changes))
    earlier, _, last = MOMENTS.get(steps, steps).rpartition(", ")
    return _played(variants, earlier).copy().play(last)


def after(script: str) -> Scripted:
    variants, _, steps = script.rpartition(": ")
    return _played(variants, steps).copy()


def outcome(script: str) -> str:
    """Returns the result of the last step. The earlier ones must succeed."""
    earlier, _, last = script.rpartition(", ")
    return after(earlier).outcome(last)


def timed_out(m: Meeting) -> Meeting:
    """Everybody goes home, and the application ends the session a day later."""
    m.alive().now += timedelta(days=1)
    m.append(leaderless_timeout_events(m.state, START, m.now), SYSTEM)
    return m
