"""Loads the session data that views and command checks need but the log does not hold.

The data comes from the database and from this process.
"""

import json
from datetime import datetime, timedelta
from typing import Any

from server.base.keys import Keyring
from server.meeting.convening.amendments import preparation_of
from server.meeting.convening.preparation import changes_blocking_opening
from server.meeting.live.hearing import stored_missed_sound
from server.meeting.live.voices import once_each
from server.session.law.context import RecorderFacts, TrackFact
from server.session.log.site_state import MAIN_SITE
from server.session.log.sites import site_of
from server.session.log.stages import ENDED
from server.session.log.state import State
from server.session.view.context import (
    ConnectionQuality,
    DeliveryFacts,
    DocumentShown,
    PersonConnection,
    ViewContext,
)
from server.store.database import Connection
from server.store.federation import peers, permits, report_obstacles
from server.store.meeting import cell_boxes, presence
from server.store.meeting import sessions as store

ROOM_CODE_STEP = 30  # seconds that one code of the meeting room holds
WITNESS_FRESH = timedelta(seconds=75)  # the log takes a countersignature about every 30 s
_BEST: tuple[ConnectionQuality, ...] = ("good", "fair", "poor", "none")
_NOT_CONNECTED = PersonConnection(0, "none", False, False)


def load_view_contexts(conn: Connection, states: list[State]) -> list[ViewContext]:
    """Loads each session's connections, attachments and recorder status, one query per table."""
    ids = [state.session for state in states]
    devices: dict[str, list[presence.Device]] = {key: [] for key in ids}
    for device in once_each(presence.devices(conn, devices)):
        devices[device.session].append(device)
    documents = _documents(conn, ids)
    certified_sign_ins = store.certified_sign_ins(conn, ids)
    last_reminders = presence.last_reminders(conn, ids)
    excuses = store.excuses(conn, ids)
    without_part = cell_boxes.without_part(conn, ids)
    is_paired = bool(peers.committees(conn))
    contexts = []
    for state, last in zip(states, store.last_checkpoints(conn, ids), strict=True):
        key = state.session
        ended = state.stage in ENDED
        contexts.append(
            ViewContext(
                people=_connected_people(devices[key]),
                missed_sound=stored_missed_sound(state, devices[key], last),
                recorder=recorder_facts(last.body, last.received_at) if last else None,
                documents=tuple(documents[key]),
                delivery=_delivery(conn, key) if ended else DeliveryFacts(),
                upper_paired=is_paired,
                certified=frozenset(certified_sign_ins[key]),
                reminded={} if ended else last_reminders[key],
                excuses={} if ended else excuses[key],
                without_part=frozenset() if ended else without_part[key],
            )
        )
    return contexts


def changes_since_convening(conn: Connection, state: State) -> tuple[tuple[str, ...], bool]:
    """Returns who changed status since the summons, and if the permit to meet online is revoked."""
    if state.convened.rehearsal:
        return (), False
    revocation = permits.revocation_of(conn, state.convened.cell_id, state.authorisation.number)
    return tuple(changes_blocking_opening(preparation_of(conn, state), state)), bool(revocation)


def last_recorder_facts(conn: Connection, session_id: str) -> RecorderFacts | None:
    row = store.last_checkpoint(conn, session_id)
    return None if row is None else recorder_facts(row.body, row.received_at)


def recorder_facts(statement: str, received_at: datetime) -> RecorderFacts:
    """Parses the recorder's periodic status report: its state, tracks and free disk space."""
    statement_fields = json.loads(statement)
    tracks = tuple(map(_track_fact, statement_fields["tracks"]))
    return RecorderFacts(
        at=received_at,
        state=statement_fields["state"],
        tracks=tracks,
        disk_free=statement_fields["disk_free"],
        problem=statement_fields.get("problem", ""),
        listeners=tuple(statement_fields.get("listeners", ())),
    )


def _track_fact(track: dict[str, Any]) -> TrackFact:
    person, _, device = track["participant"].partition(".")
    return TrackFact(person, track["source"], track["muted"], track["fresh"], device)


def person_of(identity: str) -> str:
    """The pseudonym in an identity `<person>.<device>`, or "room" for the meeting room's."""
    return identity.partition(".")[0]


def _connected_people(devices: list[presence.Device]) -> dict[str, PersonConnection]:
    """Returns each connected person's device count and media state."""
    people: dict[str, PersonConnection] = {}
    for device in devices:
        person_presence = people.get(device.person, _NOT_CONNECTED)
        lines = {person_presence.line, device.line}
        people[device.person] = PersonConnection(
            person_presence.devices + 1,
            next(quality for quality in _BEST if quality in lines or quality == "none"),
            person_presence.microphone or device.microphone,
            person_presence.camera or device.camera,
        )
    return people


def _documents(conn: Connection, session_ids: list[str]) -> dict[str, list[DocumentShown]]:
    pages: dict[str, dict[str, int]] = {}
    for mark in store.read_marks(conn, session_ids):
        pages.setdefault(mark.document_id, {})[mark.member_id] = mark.last_page
    by_session: dict[str, list[DocumentShown]] = {key: [] for key in session_ids}
    for row in store.documents(conn, session_ids):
        by_session[row.session_id].append(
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
        )
    return by_session


def _delivery(conn: Connection, session_id: str) -> DeliveryFacts:
    kinds = tuple(store.report_kinds(conn, session_id))
    row = store.report_delivery(conn, session_id)
    obstacle = report_obstacles.get(conn, session_id)
    if row is None:
        return DeliveryFacts(error=obstacle, documents=kinds)
    return DeliveryFacts(row.attempts, row.next_try_at, obstacle or row.error, kinds)


def code_scope(state: State, site: str) -> str:
    """Returns what a site's check-in code is derived from. The consoles show the chair's site's."""
    return state.session if site == site_of(state, state.chair) else f"{state.session}.{site}"


def room_code(keys: Keyring, scope: str, now: datetime, steps_ago: int = 0) -> str:
    """The meeting room's check-in code of this half minute: six digits."""
    step = int(now.timestamp()) // ROOM_CODE_STEP - steps_ago
    mac = keys.mac("room-code", f"{scope}:{step}".encode())
    return f"{int(mac[:12], 16) % 1_000_000:06d}"


def is_room_code_valid(keys: Keyring, scope: str, code: str, now: datetime) -> bool:
    """Checks a meeting room's check-in code against the current and previous half minute's."""
    digits = "".join(c for c in code if c.isdecimal())
    return digits in (room_code(keys, scope, now, ago) for ago in (0, 1))


def site_of_room_code(keys: Keyring, state: State, code: str, now: datetime) -> str | None:
    """Returns the site that shows this check-in code now, if any."""
    for site in (MAIN_SITE, *state.sites):
        if is_room_code_valid(keys, code_scope(state, site), code, now):
            return site
    return None


def recently_witnessed(state: State, now: datetime) -> bool:
    return state.witnessed_at is not None and now - state.witnessed_at < WITNESS_FRESH
