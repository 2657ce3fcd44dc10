"""Live captions for members in the room, and catch-up text after a lost connection."""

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
from server.http.sockets import wait_for_revocation
from server.meeting.live.service import session_service
from server.recordings.keys.session_keys import session_key
from server.recordings.queries import transcripts as store
from server.recordings.transcription import consent
from server.recordings.transcription import storage as transcription_storage
from server.recordings.transcription.caption_feed import CaptionFeed
from server.recordings.transcription.models import CaptionLine, CaptionLines, MissedWords
from server.recordings.transcription.protocol import HeardLines, Span
from server.recordings.transcription.transcript import display_lines, speaker
from server.session.log.stages import ENDED
from server.session.log.state import Attendance, Member, State
from signaling.shared.sockets import close
from signaling.shared.tasks import first_result

HEARTBEAT_INTERVAL = (
    5.0  # seconds between messages at most, so that a page can tell silence from a dead connection
)
CATCH_UP_WINDOW = timedelta(minutes=15)  # must not expose the whole transcript
DROP_DETECTION_DELAY = timedelta(seconds=30)  # until a dead connection is logged, at most
MAX_DROPS = 20
UNSUPPORTED_DATA = 1003  # close code (RFC 6455 §7.4.1): this socket accepts no messages
_feeds = WeakValueDictionary[
    tuple[str, str], CaptionFeed
]()  # each lives as long as a socket holds it


async def receive_captions(call: Call[HeardLines]) -> Done:
    """Replace the session's stored captions with the transcription service's latest."""
    services = call.services
    state = await services.session.state(call.path["session_id"])
    body = call.body
    lines = [
        CaptionLine(id=line.id, name=speaker(state, line.participant)[1], text=line.text)
        for line in body.lines
    ]
    key = await session_key(services, state.session)
    encrypted = key.encrypt(CaptionLines(lines=lines).model_dump_json().encode())
    values = {"sealed": encrypted, "heard_at": call.now}
    await services.database.write(store.set_captions, state.session, values)
    return Done()


async def live_captions(call: Call, socket: WebSocket) -> None:
    """Streams new or extended captions over a WebSocket as `{"lines": [{id, name, text}]}`.

    Messages carry `"stopped": true` while the recogniser is down or failing.
    """
    await socket.accept()
    parts = (_send(call, socket), _listen(socket), wait_for_revocation(call, socket))
    await close(socket, await first_result(*parts))


async def _listen(socket: WebSocket) -> int:
    await socket.receive()
    return UNSUPPORTED_DATA


async def _send(call: Call, socket: WebSocket) -> int:
    services, sent, sent_at = call.services, list[CaptionLine](), -HEARTBEAT_INTERVAL
    try:
        state = await services.session.state(call.path["session_id"])
        _require_in_room(call, state)
        if not await consent.transcription_allowed(services, state, call.now):
            raise Conflict("no_words")
        own = CaptionFeed(services, await session_key(services, state.session))
        feed = _feeds.setdefault((services.config.instance, state.session), own)
        with session_service(services).subscribe(state.session):  # which keeps the fold up to date
            while True:
                newest = await feed.lines()
                _require_in_room(call, session_service(services).log.cached(state.session) or state)
                new_captions = [line for line in newest if line not in sent]
                if new_captions or time.monotonic() - sent_at > HEARTBEAT_INTERVAL:
                    update = CaptionLines(lines=new_captions, stopped=feed.stopped)
                    await socket.send_text(update.model_dump_json(exclude_defaults=True))
                    sent, sent_at = newest, time.monotonic()
    except Refused as refusal:
        return 4000 + refusal.status


async def show_missed_speech(call: Call) -> MissedWords:
    """Return what was said recently while the member was disconnected.

    Outages come from the log and from the device (`?down=FROM-TO`, in ms), since the log
    has no short ones and none before the roll call.
    """
    state = await call.services.session.state(call.path["session_id"])
    member = state.members[_require_in_room(call, state)]
    outages = [_span(raw) for raw in call.request.query_params.getlist("down")[-MAX_DROPS:]]
    gone = [
        (max(since, first), min(until, last))
        for since, until in (*_drops(member), *outages)
        for first, last in _attended_spans(member, call.now)
        if max(since, first) < min(until, last)
    ]
    text = (
        await transcription_storage.try_load_transcript(call.services, state.session)
        if gone
        else None
    )
    if text is None:
        return MissedWords(dropped=bool(gone), lines=[])
    missed = (
        line
        for line in text.utterances
        if line.said and any(line.to_ms > since and line.from_ms < until for since, until in gone)
    )
    return MissedWords(dropped=True, lines=display_lines(text, missed))


def _span(text: str) -> Span:
    match = re.fullmatch(r"([0-9]{1,13})-([0-9]{1,13})", text)
    if match is None:
        raise Refused("missed_when")
    return int(match[1]), int(match[2])


def _drops(member: Member) -> list[Span]:
    returns = {absence.end for absence in member.returns}
    return [
        (epoch_ms(left.end - DROP_DETECTION_DELAY), epoch_ms(back.start))
        for left, back in pairwise(member.intervals)
        if left.end and back.start not in returns
    ]


def _attended_spans(member: Member, now: datetime) -> list[Span]:
    """Returns the member's recent attendance, without absences, which may have been ordered."""
    absence_edges = (edge for absence in member.returns for edge in (absence.start, absence.end))
    last = member.since if member.attendance is Attendance.LEFT else now
    earliest = max(member.came_at or now, now - CATCH_UP_WINDOW)
    edges = [epoch_ms(max(edge or now, earliest)) for edge in (earliest, *absence_edges, last)]
    return list(zip(edges[::2], edges[1::2], strict=True))


def _require_in_room(call: Call, state: State) -> str:
    """Return the caller's pseudonym. Only members visibly present may read captions.

    Raises Forbidden.
    """
    person = state.person_of(call.principal.member_id or "") or ""
    member = state.member(person)
    if member is None or member.is_excluded or not member.connected or state.stage in ENDED:
        raise Forbidden("words_outside")
    return person
