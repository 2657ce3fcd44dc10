"""HTTP and WebSocket handlers of a running session."""

import base64

from starlette.responses import Response
from starlette.websockets import WebSocket

from server.base.errors import BadInput, NotFound
from server.base.model import Done
from server.federation.protocol.models import WorkerNote
from server.http.call import Call
from server.http.routing import Handler
from server.meeting.live import hall
from server.meeting.live import socket as live_socket
from server.meeting.live.media import device_id_of, member_token
from server.meeting.live.service import session_service
from server.session.law.context import CommandContext, RequiredRole, check_role, member_of
from server.session.law.opening import waiting_opens_at
from server.session.law.refusal import Unlawful
from server.session.law.requests import Command
from server.session.log.events import SheetPhotographed
from server.session.log.stages import ENDED, Stage
from server.session.view import models
from server.session.view.draft_models import DraftTextShown
from server.session.view.drafts import version_view
from server.session.view.motions import still_to_vote
from server.session.view.paper_ballots import matter_offers, may_see_count
from server.session.view.paper_models import KindProposed, MatterOffers, MotionWords
from server.session.view.signed import header_of
from server.store.meeting import presence
from voting.wording import read

MAX_BALLOT_BODY = 2 * 1024 * 1024  # bytes


async def show_view(call: Call) -> models.SessionView:
    session = session_service(call.services)
    viewer = await session.viewer(call.path["session_id"], call.principal)
    return await session.view(call.path["session_id"], viewer, call.now)


async def live(call: Call, socket: WebSocket) -> None:
    await live_socket.serve_websocket(call, socket, session_service(call.services))


async def show_chain(call: Call) -> models.ChainView:
    """Returns the headers of all log entries and the signed head, for clients to verify."""
    session = session_service(call.services)
    session_id = call.path["session_id"]
    entries = await session.log.entries(session_id)
    state = await session.state(session_id)
    return models.ChainView(
        installation=state.convened.installation,
        session=session_id,
        headers=[header_of(entry) for entry in entries[: state.seq]],
        head=session.head(state),
    )


async def show_draft_version(call: Call) -> DraftTextShown:
    """One version of an item's draft resolution, with its difference from the one before."""
    state = await session_service(call.services).state(call.path["session_id"])
    draft = state.draft_of(call.path["item_id"])
    numbers = {str(version.number): version.number for version in draft.versions} if draft else {}
    if draft is None or call.path["version"] not in numbers:
        raise NotFound("draft_version_unknown")
    return version_view(state, draft, numbers[call.path["version"]])


async def certify_device(call: Call[models.DeviceKeyBody]) -> models.DeviceCertificate:
    session_id = call.path["session_id"]
    return await session_service(call.services).certify_device_key(
        session_id, call.body, call.principal, call.now
    )


def command_handler(command: str) -> Handler:
    """Builds the HTTP handler that executes the named session command."""

    async def give_command(call: Call[Command]) -> models.Ack:
        session = session_service(call.services)
        session_id = call.path["session_id"]
        return await session.execute_command(
            session_id, command, call.body, call.principal, call.now
        )

    return give_command


async def media_token(call: Call) -> models.MediaToken:
    session = session_service(call.services)
    session_id = call.path["session_id"]
    person = await session.person(session_id, call.principal)
    state = await session.state(session_id)
    if state.convened.one_room:
        raise Unlawful("one_room")
    early = state.stage is Stage.CONVENED and call.now < waiting_opens_at(state)
    if state.stage in ENDED or early:
        raise Unlawful("media_not_open")
    identity = f"{person}.{device_id_of(call.principal.sign_in_id or '')}"
    return _media(call, session_id, identity)


def _media(call: Call, session_id: str, identity: str) -> models.MediaToken:
    config = call.services.config
    token = member_token(config, session_id, identity)
    return models.MediaToken(url=config.livekit_url, token=token, ice_servers=[])


async def remind(call: Call[models.ReminderBody]) -> Done:
    """Reminds one connected member that they have not voted yet."""
    body = call.body
    services = call.services
    session_id = call.path["session_id"]
    me = await services.session.person(session_id, call.principal)
    state = await services.session.state(session_id)
    check_role(RequiredRole.CHAIR_OR_SECRETARY, CommandContext(state, None, me, call.now))
    if state.pending is None or body.person not in still_to_vote(state.pending):
        raise Unlawful("nobody_to_remind")
    if not member_of(state, body.person).connected:
        raise Unlawful("person_dropped", name=state.name(body.person))
    await services.database.write(presence.remind, session_id, body.person, call.now)
    await session_service(services).hub.gather_now(session_id)
    return Done()


async def pair_room(call: Call) -> models.RoomPairing:
    return await hall.create_pairing_code(call)


async def list_rooms(call: Call) -> models.PairedRooms:
    return await hall.list_hall_devices(call)


async def end_room(call: Call) -> Done:
    return await hall.unpair_hall_device(call)


async def join_as_room(call: Call[models.PairBody]) -> models.RoomDevice:
    return await hall.pair_hall_device(call)


async def show_room(call: Call[models.RoomKeyBody]) -> models.RoomDevice:
    return await hall.hall_device_view(call)


async def receive_worker_event(call: Call[WorkerNote]) -> Done:
    """Appends the background worker's event to a session's log, which the worker cannot write."""
    note = call.body
    try:
        await session_service(call.services).append_system_event(
            note.session_id, note.type, note.data, call.now
        )
    except ValueError, KeyError:
        raise BadInput("bad_fields", fields="data") from None
    return Done()


async def list_matters(call: Call) -> MatterOffers:
    state = await call.services.session.state(call.path["session_id"])
    return MatterOffers(offers=list(matter_offers(state)))


async def propose_kind(call: Call[MotionWords]) -> KindProposed:
    body = call.body
    guess = read(body.text)
    return KindProposed(decision=guess.kind, words=guess.words)


async def show_sheet(call: Call) -> Response:
    """Returns the photograph of a tally sheet, if the caller may see its count."""
    session = session_service(call.services)
    session_id = call.path["session_id"]
    me = await session.person(session_id, call.principal)
    for motion in (await session.state(session_id)).motions.values():
        if motion.counting.photo == call.path["file"] and may_see_count(motion, me):
            entries = await session.log.entries(session_id, motion.counting.photo_seq - 1)
            event = entries[0].logged().event
            assert isinstance(event, SheetPhotographed)
            return Response(base64.b64decode(event.jpeg), media_type="image/jpeg")
    raise NotFound
