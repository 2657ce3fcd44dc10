"""A meeting in virtual time for tests: people, devices and a recorder that one can command.

m = meeting(official=5)
m.gather().open().roll_call().to_items()
m.vote(approve=3)
"""

import hashlib
from collections.abc import Callable, Iterable, Mapping
from copy import copy
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import cache
from typing import Any

import pytest

from server.base.times import from_text, to_text
from server.session.law import system
from server.session.law.commands import LAWS, decide_once
from server.session.law.context import (
    ROOM,
    CommandContext,
    CommentFact,
    ExternalFacts,
    Lookup,
    RecorderFacts,
    TrackFact,
)
from server.session.law.follow_up import follow_up_events
from server.session.law.recording import statement_events
from server.session.law.refusal import Unlawful
from server.session.log import events as log_events
from server.session.log.chain import GENESIS, Entry, make_entry
from server.session.log.fold import apply, fold, initial_state
from server.session.log.item_texts import Parts
from server.session.log.state import State
from server.session.view.context import ViewContext, Viewer
from server.session.view.models import Head, SessionView
from server.session.view.shared_parts import SharedViewParts
from server.session.view.view import view_of
from server.store.meeting.presence import LEASE
from voting.rules import RuleValue, rules_at
from voting.signing import PrivateKey, to_base64url

START = datetime(2026, 12, 3, 12, 30, tzinfo=UTC)  # 19:30 in Vietnam
GATHERING = timedelta(minutes=10)  # a session's people come so long before its time
DUE_NOTICE = timedelta(days=3)
AGENDA = (
    log_events.AgendaLine(id="i1", number=1, kind="report", title="Kết quả tháng 11", minutes=20),
    log_events.AgendaLine(
        id="i2",
        number=2,
        kind="vote",
        title="Nghị quyết tháng 12",
        minutes=20,
        motion="Thông qua Nghị quyết tháng 12",
        decision="resolution",
    ),
    log_events.AgendaLine(
        id="i3",
        number=3,
        kind="vote",
        title="Đề nghị kết nạp",
        minutes=20,
        motion="Đề nghị kết nạp quần chúng A",
        decision="admit_member",
    ),
)


def convened(
    official: int = 5,
    probationary: int = 1,
    exempt: int = 0,
    mode: str = "hybrid",
    items: tuple[log_events.AgendaLine, ...] = AGENDA,
    seal: PrivateKey | None = None,
    rules: Mapping[str, RuleValue] | None = None,
    starts_at: datetime = START,
    names: Mapping[int, str] | None = None,
    **more: Any,
) -> log_events.Convened:
    """Returns a Convened event for fictional members p01 (secretary), p02 (deputy), p03, ..."""
    count = official + probationary + exempt
    people = [
        log_events.RosterLine(
            id=f"p{n:02}",
            member_id=f"member{n}",
            name=(names or {}).get(n, f"Đảng viên {n:02}"),
            title={1: "Bí thư", 2: "Phó Bí thư"}.get(n, ""),
            honour="",
            official=n <= official or n > official + probationary,
            exempt=n > official + probationary,
            circumstance="work_far_from_home",
        )
        for n in range(1, count + 1)
    ]
    in_force = rules_at(starts_at.date()).adjusted(rules or {}, "cấp ủy")
    lapses = starts_at + timedelta(days=28)
    key = seal or PrivateKey.generate()
    fields: dict[str, Any] = {"mode": mode, **more}
    return log_events.Convened(
        installation="installation1",
        seal_key=key.key_id,
        seal_spki=to_base64url(key.public.spki),
        cell_id="cell1",
        cell_name="Chi bộ bản Thử",
        committee="Đảng ủy xã Thử",
        title="Sinh hoạt thường kỳ tháng 12",
        starts_at=to_text(starts_at),
        place="Trực tuyến",
        **fields,
        chair="p01",
        deputy="p02",
        roster=tuple(people),
        items=items,
        documents=(),
        authorisation=log_events.Authorisation(
            issuer="Đảng ủy xã Thử",
            number="12-CV/ĐU",
            date="2026-01-05",
            valid_until=f"{lapses:%Y-%m-%d}",
        ),
        eligibility=log_events.EligibilitySum(
            members=count,
            denominator=count,
            cannot_meet=count,
            needed=count // 2 + 1,
            eligible=True,
            sentence="đủ điều kiện",
        ),
        rule_version=in_force.version,
        rules=in_force.to_data(),
        web_bundle="0" * 64,
        law=log_events.LAW,
        wording=log_events.WORDING,
    )


class Meeting:
    """A session in memory; `entries` is its log. Every act takes one second of virtual time."""

    def __init__(
        self, first: log_events.Convened, session_id: str = "s1", notice: timedelta = GATHERING
    ) -> None:
        self.session_id = session_id
        self.now = from_text(first.starts_at) - notice
        self.entries: list[Entry] = []
        self.keys: dict[str, PrivateKey] = {}
        self.counters: dict[str, int] = {}
        self.recording: RecorderFacts | None = None
        self.recorder_on = not first.one_room
        self.factor_at: datetime | None = None
        self.sso: log_events.SingleSignOn | None = None
        self.passkey_alone = False
        self.code_good = first.one_room
        self.switched_on: frozenset[tuple[str, str]] = frozenset()
        self.changed: tuple[str, ...] = ()
        self.excuses: dict[str, str] = {}
        self.unanswered: frozenset[str] = frozenset()
        self.comments: dict[str, CommentFact] = {}
        self.texts: dict[str, Parts] = {}  # the rows of the items' texts
        self.state = self._first(first)
        self.now = from_text(first.starts_at) - GATHERING
        self._commands = 0

    def copy(self) -> Meeting:
        """Returns a session that continues independently. States and entries are immutable."""
        other = copy(self)
        vars(other).update({k: copy(v) for k, v in vars(self).items() if type(v) in (list, dict)})
        return other

    def __deepcopy__(self, _memo: object) -> Meeting:
        return self.copy()

    # ---- the log

    def _first(self, first: log_events.Convened) -> State:
        line = self._entry(first, "p01", None, 1, GENESIS)
        return initial_state(self.session_id, line.logged())

    def _entry(
        self, event: log_events.Event, actor: str, command: str | None, seq: int, prev: str
    ) -> Entry:
        salt = hashlib.sha256(f"salt {seq}".encode()).digest()
        line = make_entry(
            self.session_id, seq, prev, to_text(self.now), actor, event, command, salt
        )
        self.entries.append(line)
        return line

    def append(
        self, events: Iterable[log_events.Event], actor: str, command: str | None = None
    ) -> None:
        """Appends events and their automatic follow-up events, as the real log writer does."""
        seq = self.state.seq
        self._append(events, actor, command)
        if self.state.seq > seq:
            self._append(follow_up_events(self.state, self.now), log_events.SYSTEM, None)

    def _append(self, events: Iterable[log_events.Event], actor: str, command: str | None) -> None:
        for event in events:
            line = self._entry(event, actor, command, self.state.seq + 1, self.state.head)
            self.state = apply(self.state, line.logged())

    # ---- commanding

    def give(self, actor: str, command: str, **body: Any) -> Meeting:
        """Advances the clock one second and executes a command; may raise Unlawful."""
        self.wait(1)
        self._commands += 1
        arguments = LAWS[command].carries.model_validate(
            {"command_id": f"command-{self._commands}", **body}
        )
        events = decide_once(
            command,
            CommandContext(self.state, arguments, actor, self.now, self.facts(LAWS[command].asks)),
        )
        self.append(events, actor, arguments.command_id)
        return self

    def give_to_a_dying_instance(
        self, written: bool, actor: str, command: str, **body: Any
    ) -> None:
        """Executes a command, simulates a server crash before the reply, and resends the command.

        `written` says whether the first attempt was committed. May raise Unlawful.
        """
        seq, here = self.state.seq, self.connected()
        body = {"command_id": f"unanswered-{self._commands}", **body}
        self.give(actor, command, **body)
        if not written:
            del self.entries[seq:]
        self.state = fold(self.session_id, (entry.logged() for entry in self.entries))
        stored = self.state.seq > seq
        seq = self.alive().alive(*here).state.seq
        try:
            self.give(actor, command, **body)
        except Unlawful:
            assert not stored, "what was done is not refused afterwards"
            raise
        assert not stored or self.state.seq == seq

    def refused(self, actor: str, command: str, **body: Any) -> Unlawful:
        """Asserts that a command is refused without changing the log, and returns the refusal."""
        seq = self.state.seq
        with pytest.raises(Unlawful) as caught:
            self.give(actor, command, **body)
        assert self.state.seq == seq
        assert caught.value.reason.endswith(".")
        return caught.value

    def facts(self, asks: frozenset[Lookup] = frozenset(Lookup)) -> ExternalFacts:
        """Returns a command's external facts, with only the lookups in `asks`, as the app does."""
        factor = self.factor_at or self.now
        recorder = self.recording if Lookup.RECORDING in asks else None
        changed = self.changed if Lookup.ROSTER in asks else ()
        excuses = self.excuses if Lookup.EXCUSES in asks else {}
        return ExternalFacts(
            factor,
            self.code_good,
            recorder,
            self.switched_on,
            changed,
            excuses=excuses,
            comments=self.comments if Lookup.COMMENTS in asks else {},
            texts=self.texts if Lookup.TEXTS in asks else {},
            unanswered=self.unanswered.intersection(excuses),
            sso=self.sso,
            passkey_alone=self.passkey_alone,
        )

    def wait(self, seconds: float) -> Meeting:
        self.now += timedelta(seconds=seconds)
        if self.recorder_on:
            self.hear_recorder()
        return self

    def hear_recorder(self, state: str = "recording", *tracks: TrackFact) -> Meeting:
        """Simulates a status report from the recorder at the current time."""
        shown = tracks or (TrackFact(self.state_chair(), "microphone", False, True),)
        self.recording = RecorderFacts(self.now, state, shown, 10**10)
        return self

    def state_chair(self) -> str:
        return self.state.chair if hasattr(self, "state") else "p01"

    def recorder_stops(self) -> Meeting:
        self.recorder_on = False
        return self.wait(30).tick()

    def recorder_returns(self) -> Meeting:
        self.recorder_on = True
        self.wait(1)
        return self._statement("")

    def confirm(self, *tracks: TrackFact) -> Meeting:
        """Logs the recorder's statement that it has these tracks."""
        return self.hear_recorder("recording", *tracks)._statement("")

    def in_sound_and_picture(self) -> Meeting:
        """Logs that the chair's microphone and camera, and a hall's device, are being recorded."""
        people = [self.state.chair, *([ROOM] if self.state.convened.mode == "hybrid" else [])]
        sources = ("microphone", "camera")
        tracks = (TrackFact(person, source, False, True) for person in people for source in sources)
        return self.hear_recorder("recording", *tracks)._statement("") if self.recorder_on else self

    def recorder_on_off(self, state: str, problem: str) -> Meeting:
        """Simulates the recorder reporting a state other than recording, with its cause."""
        self.recorder_on = False
        self.wait(1).hear_recorder(state)
        return self._statement(problem)

    def _statement(self, problem: str) -> Meeting:
        assert self.recording
        point = log_events.Checkpointed(
            hash="0" * 64,
            key_id="key",
            manifest_seq=1,
            manifest_head="0" * 64,
            nonce="",
            tracks=1,
            segments=1,
            bytes=1,
        )
        new_events = statement_events(self.state, self.recording, problem, point, [])
        self.append(new_events, log_events.RECORDER)
        return self

    def tick(self) -> Meeting:
        """Runs the application's periodic check for a silent recorder."""
        self.append(
            system.silence(self.state, self.recording and self.recording.at, self.now),
            log_events.SYSTEM,
        )
        return self

    def server_down(self, seconds: float, heard: Iterable[str] = ()) -> Meeting:
        """Restarts the application so much later, which disconnects all but the `heard`."""
        heard_at = self.now
        self.now += timedelta(seconds=seconds)
        self.append(system.restart_events(self.state, self.now, heard_at, LEASE), log_events.SYSTEM)
        return self.alive(*heard)

    # ---- people

    def alive(self, *people: str) -> Meeting:
        """Marks exactly these people as connected."""
        self.wait(1)
        self.append(
            system.presence_events(self.state, frozenset(people), self.now), log_events.SYSTEM
        )
        return self

    def connect(self, *people: str) -> Meeting:
        return self.alive(*self.connected(), *people)

    def drop(self, *people: str) -> Meeting:
        return self.alive(*(p for p in self.connected() if p not in people))

    def connected(self) -> list[str]:
        return [p for p, member in self.state.members.items() if member.connected]

    def certify(self, person: str) -> Meeting:
        key = PrivateKey.generate()
        self.keys[person] = key
        spki = to_base64url(key.public.spki)
        event = log_events.DeviceCertified(
            person, key.key_id, spki, "", "factor", to_text(self.now)
        )
        self.append([event], person)
        return self

    def check_in(self, person: str, **change: Any) -> Meeting:
        if self.state.convened.one_room:
            if person not in self.keys:
                self.certify(person)
            return self.give(person, "check-in-by-code", code="000000")
        return self.give(person, "check-in", **self.check_in_of(person, **change))

    def check_in_of(self, person: str, **change: Any) -> dict[str, Any]:
        """Returns a signed check-in as the member's device would make it now."""
        if person not in self.keys:
            self.certify(person)
        counter = self.counters[person] = self.counters.get(person, 0) + 1
        key = self.keys[person]
        statement = {
            "purpose": "check-in",
            "installation": self.state.convened.installation,
            "session": self.session_id,
            "member": person,
            "device": key.key_id,
            "counter": counter,
            "seen_seq": self.state.seq,
            "seen_head": self.state.head,
            **change,
        }
        return {"statement": statement, "signature": key.sign(statement)}

    def ballot(self, person: str, choice: str, on: str = "m1", **change: Any) -> dict[str, Any]:
        """Returns a signed ballot as the member's device would make it now."""
        last = self.state.ledger.last_of(person)
        motion = self.state.motions[on]
        statement = {
            "purpose": "ballot",
            "installation": self.state.convened.installation,
            "session": self.session_id,
            "motion": on,
            "motion_hash": motion.hash,
            "rule_version": motion.rule.rule_version,
            "choice": choice,
            "member": person,
            "device": self.keys[person].key_id,
            "counter": last.counter + 1 if last else 1,
            "previous": last.ballot_hash if last else None,
            "seen_seq": self.state.seq,
            "seen_head": self.state.head,
            **change,
        }
        return {"ballot": statement, "signature": self.keys[person].sign(statement)}

    def cast(self, person: str, choice: str, on: str = "m1") -> Meeting:
        return self.give(person, "cast-ballot", **self.ballot(person, choice, on))

    # ---- the usual way

    def gather(self, *people: str) -> Meeting:
        """Connects the chair and the given people, or everybody if none is given."""
        return self.alive(*(people or self.state.members), "p01")

    def open(self) -> Meeting:
        self.give("p01", "open")
        return self.give("p01", "name-secretary", person="p03")

    def roll_call(self, *people: str) -> Meeting:
        """Holds the roll call: the given people, or all who are connected, check in."""
        self.give("p01", "start-roll-call")
        for person in people or self.connected():
            self.check_in(person)
        return self.give("p01", "finish-roll-call")

    def to_items(self) -> Meeting:
        return self.give("p01", "approve-agenda")

    def item(self, item: str) -> Meeting:
        return self.give("p01", "start-item", item=item)

    def to_vote(self) -> Meeting:
        """Advances to item 2, where motion m1 is proposed."""
        self.item("i1").give("p01", "finish-item", item="i1")
        return self.item("i2")

    def open_vote(self, motion: str = "m1") -> Meeting:
        return self.give("p01", "open-vote", motion=motion)

    def voted(self, **choices: str) -> Meeting:
        """Holds and announces the vote on m1 with the given choices, such as p01="approve"."""
        self.open_vote()
        for person, choice in choices.items():
            self.cast(person, choice)
        self.give("p01", "close-vote", motion="m1", despite_disconnected=True)
        return self.give("p01", "announce", motion="m1")

    def to_close(self) -> Meeting:
        """Advances from the decided item 2 to the close of the session."""
        return self.to_agreement().give("p01", "close")

    def to_agreement(self) -> Meeting:
        """Advances from the decided item 2 until the minutes are agreed."""
        self.give("p01", "finish-item", item="i2", conclusion="Đã thông qua.")
        self.give("p01", "postpone-item", item="i3", reason="Thiếu hồ sơ")
        self.give("p01", "conclude", text="Tập trung thực hiện nghị quyết.")
        self.give("p01", "read-minutes")
        return self.give("p01", "agree-minutes", minutes_hash=self.state.minutes_hash)

    def view(self, person: str, context: ViewContext | None = None) -> SessionView:
        return view_of(self.parts(context), Viewer(person, "in1", self.now))

    def parts(self, context: ViewContext | None = None) -> SharedViewParts:
        head = Head(
            seq=self.state.seq,
            hash=self.state.head,
            time=self.state.time,
            key_id="key",
            signature=to_base64url(hashlib.sha512(self.state.head.encode()).digest()),
        )
        text = self.texts.get(self.state.current or "", ())
        context = replace(context or ViewContext(), recorder=self.recording, current_text=text)
        return SharedViewParts(self.state, context, self.now, head)


def meeting(**settings: Any) -> Meeting:
    return Meeting(convened(**settings))


def at_vote(**settings: Any) -> Meeting:
    """Returns a session with everybody present, at item 2 with motion m1 proposed."""
    return _play_opening(**settings) if settings else _usual_opening().copy()


def _play_opening(**settings: Any) -> Meeting:
    return meeting(**settings).gather().open().roll_call().to_items().to_vote()


_usual_opening = cache(_play_opening)


def refusal_code(action: Callable[..., object], /, *arguments: Any, **named: Any) -> str | None:
    """Returns the code with which the law refuses the action, or None if it accepts it."""
    try:
        action(*arguments, **named)
    except Unlawful as refused:
        return refused.code
    return None
