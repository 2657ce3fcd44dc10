"""Loads a session's `ViewContext`: what views and the law need besides the log.

The data comes from the database and from this process.
"""

import json
from collections.abc import Iterable
from datetime import datetime, timedelta

from server.base.keys import Keyring
from server.meeting.convening.amendments import preparation_of
from server.meeting.convening.preparation import changes_blocking_opening
from server.session.law.case import RecorderFacts, TrackFact
from server.session.log.state import State
from server.session.view.context import (
    ConnectionQuality,
    DeliveryFacts,
    DocumentShown,
    PersonConnection,
    ViewContext,
)
from server.store.boxes import cell_boxes
from server.store.database import Connection
from server.store.federation import permits
from server.store.meeting import presence
from server.store.meeting import sessions as store

ROOM_CODE_STEP = 30  # seconds that one code of the meeting room holds
WITNESS_FRESH = timedelta(seconds=75)  # the log takes a countersignature about every 30 s
_BEST: tuple[ConnectionQuality, ...] = ("good", "fair", "poor", "none")


def load_view_context(conn: Connection, session_id: str, ended: bool) -> ViewContext:
    """The part of the view context that comes from the database."""
    devices = presence.devices(conn, [session_id])
    delivery = _delivery(conn, session_id) if ended else DeliveryFacts()
    return ViewContext(
        people=_people(devices),
        recorder=last_recorder_facts(conn, session_id),
        documents=_documents(conn, session_id),
        delivery=delivery,
        certified=store.certified_sign_ins(conn, session_id),
        reminded={} if ended else presence.last_reminders(conn, session_id),
        excuses={} if ended else store.excuses(conn, session_id),
        without_part=frozenset() if ended else cell_boxes.without_part(conn, session_id),
    )


def changes_since_convening(conn: Connection, state: State) -> tuple[tuple[str, ...], bool]:
    """Names of members whom the roster now counts differently than the summons, and whether the
    permit that it cites has been revoked."""
    if state.convened.rehearsal:
        return (), False
    revocation = permits.revocation_of(conn, state.convened.cell_id, state.authorisation.number)
    return tuple(changes_blocking_opening(preparation_of(conn, state), state)), bool(revocation)


def last_recorder_facts(conn: Connection, session_id: str) -> RecorderFacts | None:
    row = store.last_checkpoint(conn, session_id)
    return None if row is None else recorder_facts(row.body, row.received_at)


def recorder_facts(statement: str, received_at: datetime) -> RecorderFacts:
    """A statement of the recorder as the law reads it."""
    parsed = json.loads(statement)
    tracks = tuple(
        TrackFact(person_of(t["participant"]), t["source"], t["muted"], t["fresh"])
        for t in parsed["tracks"]
    )
    problem = parsed.get("problem", "")
    return RecorderFacts(received_at, parsed["state"], tracks, parsed["disk_free"], problem)


def person_of(identity: str) -> str:
    """The pseudonym in an identity `<person>.<device>`, or "room" for the meeting room's."""
    return identity.partition(".")[0]


def _people(devices: Iterable[presence.Device]) -> dict[str, PersonConnection]:
    people: dict[str, PersonConnection] = {}
    for device in devices:
        seen = people.get(device.person, PersonConnection(0, "none", False, False))
        lines = {seen.line, device.line}
        people[device.person] = PersonConnection(
            seen.devices + 1,
            next(quality for quality in _BEST if quality in lines or quality == "none"),
            seen.microphone or device.microphone,
            seen.camera or device.camera,
        )
    return people


def _documents(conn: Connection, session_id: str) -> tuple[DocumentShown, ...]:
    pages: dict[str, dict[str, int]] = {}
    for mark in store.read_marks(conn, session_id):
        pages.setdefault(mark.document_id, {})[mark.member_id] = mark.last_page
    return tuple(
        DocumentShown(
            id=row.id,
            item_id=row.item_id,
            name=row.name,
            pages=row.pages,
            size=row.size,
            sha256=row.sha256,
            uploaded_at=row.uploaded_at,
            late_reason=row.late_reason,
            last_pages=pages.get(row.id, {}),
        )
        for row in store.documents(conn, session_id)
    )


def _delivery(conn: Connection, session_id: str) -> DeliveryFacts:
    kinds = tuple(store.report_kinds(conn, session_id))
    row = store.report_delivery(conn, session_id)
    if row is None:
        return DeliveryFacts(documents=kinds)
    return DeliveryFacts(row.attempts, row.next_try_at, row.error, kinds)


def room_code(keys: Keyring, session_id: str, now: datetime, steps_ago: int = 0) -> str:
    """The meeting room's check-in code of this half minute: six digits."""
    step = int(now.timestamp()) // ROOM_CODE_STEP - steps_ago
    mac = keys.mac("room-code", f"{session_id}:{step}".encode())
    return f"{int(mac[:12], 16) % 1_000_000:06d}"


def is_room_code_valid(keys: Keyring, session_id: str, code: str, now: datetime) -> bool:
    """Whether the code is that of this half minute or, for slow typists, the last."""
    given = "".join(c for c in code if c.isdecimal())
    return given in (room_code(keys, session_id, now, ago) for ago in (0, 1))


def recently_witnessed(state: State, now: datetime) -> bool:
    return state.witnessed_at is not None and now - state.witnessed_at < WITNESS_FRESH
