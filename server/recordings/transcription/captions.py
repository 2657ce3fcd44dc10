"""Live captions for members in the room, and catch-up text after a lost connection."""

import asyncio
import re
import time
from datetime import datetime, timedelta
from itertools import pairwise
from weakref import WeakValueDictionary

from starlette.websockets import WebSocket

from server.base.errors import Conflict, Forbidden, Refused
from server.base.model import Done
from server.base.times import epoch_ms
from server.http.call import Call
from server.http.services import Services
from server.http.sockets import wait_for_revocation
from server.meeting.live.service import session_service
from server.recordings.keys.session_keys import SessionKey, session_key
from server.recordings.queries import transcripts
from server.recordings.timeline import speaker
from server.recordings.transcription import consent
from server.recordings.transcription import health as transcription_health
from server.recordings.transcription import storage as transcription_storage
from server.recordings.transcription.models import CaptionLine, CaptionLines, MissedWords
from server.recordings.transcription.protocol import HeardLines, Span
from server.recordings.transcription.transcript import display_lines
from server.session.log.events import Readmitted
from server.session.log.stages import ENDED
from server.session.log.state import Attendance, Member, State
from server.verify.log.session_times import subtract_spans
from signaling.shared.sockets import close
from signaling.shared.tasks import first_result

# The most seconds between two messages, so that a page can tell silence from a dead connection.
HEARTBEAT_INTERVAL = 5.0
CATCH_UP_WINDOW = timedelta(minutes=15)  # must not expose the whole transcript
DROP_DETECTION_DELAY = timedelta(seconds=30)  # until a dead connection is logged, at most
MAX_DROPS = 20
UNSUPPORTED_DATA = 1003  # close code (RFC 6455 §7.4.1): this socket accepts no messages
REFUSAL_CLOSE_BASE = 4000  # a refusal closes the socket with this code plus its HTTP status
POLL_INTERVAL = 0.1  # seconds
STATUS_INTERVAL = 2.0  # seconds between checks of the rules and the recogniser
DEMAND_TTL = timedelta(seconds=60)  # captioning continues this long, in case a reader returns
MAX_CAPTION_AGE = timedelta(seconds=30)


class CaptionFeed:
    """Polls one session's stored captions on behalf of all its readers in this process."""

    def __init__(self, services: Services, key: SessionKey) -> None:
        self._services = services
        self._key = key
        self._lock = asyncio.Lock()
        self._polled_at = 0.0
        self._checked_at = 0.0
        self.stopped = False
        self._last_ciphertext: bytes | None = None
        self._lines: list[CaptionLine] = []

    async def lines(self) -> list[CaptionLine]:
        """Returns the latest captions. Calling this signals the demand that keeps them coming.

        Raises Conflict once a ruling forbids transcription.
        """
        # All readers wake at the same time, so that one poll serves them all.
        await asyncio.sleep(self._polled_at + POLL_INTERVAL - time.monotonic())
        async with self._lock:
            if time.monotonic() - self._checked_at >= STATUS_INTERVAL:
                await self._check_status()
                self._checked_at = time.monotonic()
            if time.monotonic() - self._polled_at >= POLL_INTERVAL:
                await self._poll()
                self._polled_at = time.monotonic()
        return self._lines

    async def _check_status(self) -> None:
        services = self._services
        now = self._services.clock()
        state = await services.session.state(self._key.session_id)
        if not await consent.transcription_allowed(services, state, now):
            raise Conflict("no_words")
        heartbeat = await services.database.read(transcription_health.last_heartbeat)
        self.stopped = heartbeat.is_overdue(now) or heartbeat.starved or bool(heartbeat.captions)

    async def _poll(self) -> None:
        database = self._services.database
        now = self._services.clock()
        session = self._key.session_id
        row = await database.read(transcripts.captions_of, session)
        if row is None:
            return
        if (row.wanted_until or now) < now + DEMAND_TTL / 2:
            await database.write(
                transcripts.set_captions, session, {"wanted_until": now + DEMAND_TTL}
            )
        if row.sealed is None or row.heard_at is None or now - row.heard_at > MAX_CAPTION_AGE:
            self._lines = []
        elif row.sealed != self._last_ciphertext:
            self._last_ciphertext = row.sealed
            self._lines = CaptionLines.model_validate_json(self._key.decrypt(row.sealed)).lines


# The feeds by instance and session. A feed lives as long as a socket uses it.
_feeds = WeakValueDictionary[tuple[str, str], CaptionFeed]()


async def receive_captions(call: Call[HeardLines]) -> Done:
    """Replaces the session's stored captions with the transcription service's latest."""
    services = call.services
    state = await services.session.state(call.path["session_id"])
    body = call.body
    lines = [
        CaptionLine(id=line.id, name=speaker(state, line.participant)[1], text=line.text)
        for line in body.lines
    ]
    key = await session_key(services, state.session)
    ciphertext = key.encrypt(CaptionLines(lines=lines).model_dump_json().encode())
    values = {"sealed": ciphertext, "heard_at": call.now}
    await services.database.write(transcripts.set_captions, state.session, values)
    return Done()


async def live_captions(call: Call, socket: WebSocket) -> None:
    """Streams new or extended captions over a WebSocket as `{"lines": [{id, name, text}]}`.

    Messages carry `"stopped": true` while the recogniser is down or failing.
    """
    await socket.accept()
    parts = (
        _send_captions(call, socket),
        _refuse_messages(socket),
        wait_for_revocation(call, socket),
    )
    await close(socket, await first_result(*parts))


async def _refuse_messages(socket: WebSocket) -> int:
    await socket.receive()
    return UNSUPPORTED_DATA


async def _send_captions(call: Call, socket: WebSocket) -> int:
    services = call.services
    sent_lines = list[CaptionLine]()
    sent_at = -HEARTBEAT_INTERVAL
    try:
        state = await services.session.state(call.path["session_id"])
        _require_in_room(call, state)
        if not await consent.transcription_allowed(services, state, call.now):
            raise Conflict("no_words")
        new_feed = CaptionFeed(services, await session_key(services, state.session))
        feed = _feeds.setdefault((services.config.instance, state.session), new_feed)
        with session_service(services).subscribe(state.session):  # keeps the session state current
            while True:
                latest_lines = await feed.lines()
                _require_in_room(call, session_service(services).log.cached(state.session) or state)
                new_captions = [line for line in latest_lines if line not in sent_lines]
                if new_captions or time.monotonic() - sent_at > HEARTBEAT_INTERVAL:
                    update = CaptionLines(lines=new_captions, stopped=feed.stopped)
                    await socket.send_text(update.model_dump_json(exclude_defaults=True))
                    sent_lines = latest_lines
                    sent_at = time.monotonic()
    except Refused as refusal:
        return REFUSAL_CLOSE_BASE + refusal.status


async def show_missed_speech(call: Call) -> MissedWords:
    """Returns what the others said recently while the member was disconnected.

    Outages come from the log and from the device (`?down=FROM-TO`, in ms), since the log
    has no short ones and none before the roll call.
    """
    state = await call.services.session.state(call.path["session_id"])
    person = _require_in_room(call, state)
    member = state.members[person]
    outages = [_parse_span(raw) for raw in call.request.query_params.getlist("down")[-MAX_DROPS:]]
    attended_spans = subtract_spans(_attended_spans(member, call.now), _removals(state, member))
    missed_spans = [
        (max(since, first), min(until, last))
        for since, until in (*_drops(member), *outages)
        for first, last in attended_spans
        if max(since, first) < min(until, last)
    ]
    if not missed_spans:
        return MissedWords(dropped=False, lines=[])
    transcript = await transcription_storage.try_load_transcript(call.services, state.session)
    if transcript is None:
        return MissedWords(dropped=True, lines=[])
    missed_lines = (
        line
        for line in transcript.utterances
        if line.said
        and line.person != person
        and any(line.to_ms > since and line.from_ms < until for since, until in missed_spans)
    )
    return MissedWords(dropped=True, lines=display_lines(transcript, missed_lines))


def _parse_span(text: str) -> Span:
    match = re.fullmatch(r"([0-9]{1,13})-([0-9]{1,13})", text)
    if match is None:
        raise Refused("missed_when")
    return int(match[1]), int(match[2])


def _drops(member: Member) -> list[Span]:
    returns = {absence.end for absence in member.returns}
    return [
        (epoch_ms(previous_stay.end - DROP_DETECTION_DELAY), epoch_ms(next_stay.start))
        for previous_stay, next_stay in pairwise(member.intervals)
        if previous_stay.end and next_stay.start not in returns
    ]


def _attended_spans(member: Member, now: datetime) -> list[Span]:
    """Returns when a member was recently present. Skips absences, which the chair may order."""
    absence_edges = (edge for absence in member.returns for edge in (absence.start, absence.end))
    last = member.since if member.attendance is Attendance.LEFT else now
    earliest = max(member.came_at or now, now - CATCH_UP_WINDOW)
    edges = [epoch_ms(max(edge or now, earliest)) for edge in (earliest, *absence_edges, last)]
    return list(zip(edges[::2], edges[1::2], strict=True))


def _removals(state: State, member: Member) -> list[Span]:
    """Returns the spans from each removal of a member to the readmission."""
    return [
        (epoch_ms(step.removed_at), epoch_ms(step.at))
        for step in state.corrected_steps
        if step.removed_at and step.event == Readmitted(member.line.id)
    ]


def _require_in_room(call: Call, state: State) -> str:
    """Returns the caller's pseudonym. Raises Forbidden unless they are visibly present."""
    person = state.person_of(call.member_id) or ""
    member = state.member(person)
    if member is None or member.is_excluded or not member.connected or state.stage in ENDED:
        raise Forbidden("words_outside")
    return person
