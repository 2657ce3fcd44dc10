"""Builds test sessions and computes the verdict's answers: lawful, unchanged, witnesses."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from functools import cache
from typing import Any

from server.session.law.context import TrackFact
from server.session.law.replay import replay_findings
from server.verify.answers import Answer, Answers, Ground, Outside, Statement
from server.verify.chain import read_log
from server.verify.findings import Finding, Findings
from server.verify.log.session import read_session
from server.verify.verdict.answering import answer
from tests.support.evidence import lines
from tests.support.hall import people
from tests.support.meeting import DUE_NOTICE, START, Meeting, convened

MICROPHONE = TrackFact("p01", "microphone", False, True)
CAMERA = TrackFact("p01", "camera", False, True)
ALL = people(1, 7)
YES, NO = "approve", "disapprove"
FULL_LENGTH = 90 * 60  # seconds that a monthly session must last
ASKED = Outside(asked=True)


def manifest(seen: Iterable[str] = (), heard: Iterable[str] = ()) -> list[dict[str, Any]]:
    span = {"start_utc_ms": START.timestamp() * 1000 - 600_000, "duration_ms": 6_000_000}
    tracks = [(who, {"kind": "video", "source": "camera"}) for who in seen]
    tracks += [(who, {"kind": "audio", "source": "microphone"}) for who in heard]
    return [
        {"type": "segment", "participant": f"{who}.1", **track, **span} for who, track in tracks
    ]


def answers(
    m: Meeting,
    outside: Outside | None = ASKED,
    recording: list[dict[str, Any]] | None = None,
    more: Iterable[Finding] = (),
) -> Answers:
    return answers_to_log(lines(m.entries), outside, recording, more)


def answers_to_log(
    data: bytes,
    outside: Outside | None = ASKED,
    recording: list[dict[str, Any]] | None = None,
    more: Iterable[Finding] = (),
) -> Answers:
    findings = Findings()
    log = read_log(data.splitlines(), findings)
    read_session(log, findings)
    checks = [*findings.found, *replay_findings(data), *more]
    return answer(log, checks, outside, manifest(ALL, ALL) if recording is None else recording)


def confirmed(*who: str, way: Any = "device") -> Outside:
    return Outside(statements=dict.fromkeys(who, Statement("confirmed", way)), asked=True)


def ground_of(of: Answer, code: str) -> Ground:
    (ground,) = (ground for ground in of.grounds if ground.code == code)
    return ground


def seven(in_room: Iterable[str] = (), hindered: int = 7, **settings: Any) -> Meeting:
    """Returns a session of seven voters at a vote; `hindered` of them cannot meet in person."""
    if settings:
        return _play_seven(in_room, hindered, **settings)
    return _usual_seven(tuple(in_room), hindered).copy()


def _play_seven(in_room: Iterable[str], hindered: int, **settings: Any) -> Meeting:
    first = convened(official=7, probationary=0, **settings)
    roster = [
        replace(row, circumstance="none") if n < 7 - hindered else row
        for n, row in enumerate(first.roster)
    ]
    claim = replace(first.eligibility, cannot_meet=hindered)
    m = Meeting(replace(first, roster=tuple(roster), eligibility=claim), notice=DUE_NOTICE)
    remote = [person for person in ALL if person not in in_room]
    m.gather(*remote).open().in_sound_and_picture().give("p01", "start-roll-call")
    for person in remote:
        m.check_in(person)
    for person in in_room:
        m.give("p03", "mark-in-room", person=person)
    return m.give("p01", "finish-roll-call").to_items().wait(FULL_LENGTH).to_vote()


_usual_seven = cache(_play_seven)


def split(yes: int, of: int = 7) -> dict[str, str]:
    return {person: YES if n < yes else NO for n, person in enumerate(ALL[:of])}


def cast(m: Meeting, choices: Mapping[str, str], on: str = "m1") -> Meeting:
    for person, choice in choices.items():
        m.cast(person, choice, on)
    return m


def announced(m: Meeting, motion: str = "m1") -> Meeting:
    m.give("p01", "close-vote", motion=motion, despite_disconnected=True)
    return m.give("p01", "announce", motion=motion).to_close()


def repeated(m: Meeting, choices: Mapping[str, str]) -> Meeting:
    return announced(cast(m.give("p01", "repeat-vote", motion="m1"), choices, "m2"), "m2")
