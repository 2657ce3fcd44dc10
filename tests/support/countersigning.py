"""Sends a running session's status to the committee."""

from server.federation.cell.progress import build_live_status, event_payloads, header_of
from server.federation.protocol.models import RunningBody
from server.session.log.fold import fold
from tests.support.installations import Installation, signed_post
from tests.support.meeting import Meeting


def told(m: Meeting, after: int, until: int | None = None) -> RunningBody:
    headers = [header_of(entry) for entry in m.entries]
    state = fold("s1", [entry.logged() for entry in m.entries[:until]])
    assert state
    return build_live_status(state, headers, event_payloads(m.entries), after, until)


async def say(cell_side: Installation, committee: Installation, body: RunningBody):
    data = body.model_dump_json().encode()
    return await signed_post(cell_side, committee, "/api/peer/running", data)
