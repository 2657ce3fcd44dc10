"""Assigns a session to its committee, and builds the live status sent there while it runs.

The status carries the log's head, the stage, counts and results, but no names.
"""

import json
from collections.abc import Iterable, Sequence
from typing import Any

from server.base.times import vietnam_day
from server.federation.protocol.models import EVENTS_WITH_PAYLOAD, KeyPayload, RunningBody
from server.session.log.attendance import needed_now, quorum_now
from server.session.log.chain import Entry
from server.session.log.state import MotionStage, State
from server.store.core import CoreServices
from server.store.federation import routing
from server.store.tables.federation import PeerRow

BATCH = 1500  # headers in one message; about 600 kB
# Limit on the headers and keys in one message; the route accepts a megabyte.
MAX_MESSAGE_BYTES = 800_000


def header_of(entry: Entry) -> dict[str, Any]:
    """Returns a log entry's header and hash, without its payload."""
    return {**entry.header(), "hash": entry.hash}


def event_payloads(entries: Iterable[Entry]) -> list[KeyPayload]:
    """Returns the payloads sent along with log headers: device keys and the recording's end."""
    return [
        KeyPayload(seq=entry.seq, salt=entry.salt, body=entry.body)
        for entry in entries
        if entry.type in EVENTS_WITH_PAYLOAD
    ]


def _batch(headers: Sequence[dict[str, Any]], keys: Sequence[KeyPayload]) -> list[dict[str, Any]]:
    """Returns the leading headers that fit, with their payloads, into one message.

    A member could certify very many keys, and an oversized message would always be refused.
    """
    payloads = {key.seq: len(key.model_dump_json().encode()) for key in keys}
    batch: list[dict[str, Any]] = []
    size = 0
    for header in headers:
        size += len(json.dumps(header)) + payloads.get(header["seq"], 0)
        if batch and size > MAX_MESSAGE_BYTES:
            break
        batch.append(header)
    return batch


def build_live_status(
    state: State,
    headers: Sequence[dict[str, Any]],
    keys: Sequence[KeyPayload],
    after: int,
    until: int | None = None,
) -> RunningBody:
    """Builds a running session's status message for the committee, with the next log headers.

    It has at most one batch of the headers after entry `after`. `headers` and `keys` cover the
    whole log from entry 1. The message's `seq` and `head` are those of the last header included.
    """
    batch = _batch(headers[after : min(until or len(headers), after + BATCH)], keys)
    last = batch[-1] if batch else headers[after - 1]
    quorum = quorum_now(state)
    item = state.items.get(state.current or "")
    return RunningBody(
        session_id=state.session,
        cell_id=state.convened.cell_id,
        cell_name=state.convened.cell_name,
        title=state.convened.title,
        starts_at=state.starts_at,
        opened_at=state.opened_at,
        stage=state.stage.value,
        item=f"{item.label}. {item.line.title}" if item else "",
        present=quorum.present,
        base=quorum.base,
        needed=needed_now(state),
        results=[
            {"title": m.text, "arithmetic": m.result.sentence_vi, "passed": m.result.passed}
            for m in state.motions.values()
            if m.stage is MotionStage.ANNOUNCED and m.result
        ],
        recorder=state.recorder.stage.value,
        seq=last["seq"],
        head=last["hash"],
        prev_seq=after,
        headers=batch,
        keys=[key for key in keys if after < key.seq <= last["seq"]],
    )


async def committee_for(services: CoreServices, session_id: str) -> PeerRow | None:
    """Returns the committee that a session reports to, and saves that choice on first use.

    Returns None if no committee is paired, or if it is unclear which one applies.
    """
    database = services.database
    today = vietnam_day(services.clock())
    if bound := await database.read(routing.bound_committee, session_id):
        return bound
    if await database.read(routing.committee_of_session, session_id, today) is None:
        return None
    return await database.write(routing.bind_session, session_id, today)
