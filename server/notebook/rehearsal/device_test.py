"""HTTP handlers for the device test before a session or a rehearsal."""

from typing import get_args

from server.base.model import Done
from server.http.call import Call
from server.meeting.live.media import member_token, new_test_room
from server.notebook.rehearsal import queries
from server.notebook.rehearsal.models import DeviceTestResult, DeviceTestRoom, Outcome
from server.session.law.refusal import Unlawful
from server.session.log.stages import ENDED
from server.store.meeting import rehearsals


async def open_room(call: Call) -> DeviceTestRoom:
    """Returns the tokens with which the caller's device tries the media engine."""
    session = call.services.session
    session_id = call.path["session_id"]
    await session.person(session_id, call.principal)
    state = await session.state(session_id)
    if state.convened.one_room:
        raise Unlawful("one_room")
    if state.stage in ENDED:
        raise Unlawful("media_not_open")
    config = call.services.config
    room = new_test_room(call.now)
    return DeviceTestRoom(
        url=config.livekit_url,
        sender=member_token(config, room, "sender"),
        receiver=member_token(config, room, "receiver"),
    )


async def report_result(call: Call[DeviceTestResult]) -> Done:
    """Keeps the caller's latest outcome for their leaders, and with a rehearsal.

    A session's record never contains it.
    """
    session_id = call.path["session_id"]
    person = await call.services.session.person(session_id, call.principal)
    if member_id := call.principal.member_id:
        await call.services.database.write(queries.keep_outcome, member_id, call.body.outcome)
    if rehearsals.is_rehearsal(session_id):
        await call.services.database.write(
            rehearsals.note_device_test, session_id, person, call.body.outcome, get_args(Outcome)
        )
    return Done()
