"""Pairing of the hall device: the meeting room's shared device, without name or vote.

A one-time code pairs the device. From then on it authenticates with the key that it was
given, so a reload or a power cut during the session needs no new pairing.
"""

import hmac
from datetime import timedelta

from server.accounts.identity import access_grants, throttling
from server.base.errors import NotFound
from server.base.keys import Keyring
from server.base.model import Done
from server.base.qr_codes import qr_svg
from server.config import Config
from server.http.call import Call
from server.http.client_addresses import client_address
from server.meeting.live.context import ROOM_CODE_STEP, code_scope, room_code
from server.meeting.live.media import is_pairing_valid, member_token
from server.meeting.live.media_orders import hall_may_publish
from server.meeting.live.service import session_service
from server.session.law.context import ROOM, CommandContext, RequiredRole, check_role
from server.session.law.refusal import Unlawful
from server.session.log.sites import site_name, site_of_device
from server.session.log.stages import COUNTED, ENDED
from server.session.log.state import State
from server.session.view import models
from server.store.database import Connection
from server.store.meeting import sessions as store
from server.store.tables.meeting import NO_CODE, RoomDeviceRow

PAIRING_CODE_TTL = timedelta(minutes=10)


def code_hash(keys: Keyring, code: str) -> str:
    """Keyed, because a reader of the database could try all eight digits in seconds."""
    return keys.mac("pairing-code", code.encode())


async def create_pairing_code(call: Call) -> models.RoomPairing:
    """Creates a one-time code that pairs a device as the room's camera and microphone."""
    services = call.services
    session_id = call.path["session_id"]
    state, person = await require_chair_or_secretary(call)
    require_hall(state)
    device = services.new_id()
    code = f"{int(services.keys.mac('pairing', device.encode())[:12], 16) % 10**8:08d}"
    expires = call.now + PAIRING_CODE_TTL
    actor = call.actor
    row = {
        "id": device,
        "session_id": session_id,
        "code_hash": code_hash(services.keys, code),
        "expires_at": expires,
        "person": person,
    }

    def add(conn: Connection) -> None:
        access_grants.require_recent_factor(conn, actor)
        store.add_pairing(conn, row, call.now)
        actor.audit(conn, "room.code", state.convened.cell_name)

    await services.database.write(add)
    return models.RoomPairing(code=f"{code[:4]} {code[4:]}", expires_at=expires, device=device)


def require_hall(state: State) -> None:
    """Raises Unlawful unless the session can have a hall device now."""
    if state.convened.one_room:
        raise Unlawful("one_room")
    if state.convened.mode != "hybrid":
        raise Unlawful("no_meeting_room")
    if state.stage in ENDED:
        raise Unlawful("media_not_open")


def check_in_link(config: Config, session_id: str, code: str) -> str:
    return f"{config.public_url}/phien/{session_id}/phong?ma={code}"


async def require_chair_or_secretary(call: Call) -> tuple[State, str]:
    """Returns the state and the caller's pseudonym. Raises Unlawful unless chair or secretary."""
    session = session_service(call.services)
    person = await session.person(call.path["session_id"], call.principal)
    state = await session.state(call.path["session_id"])
    check_role(RequiredRole.CHAIR_OR_SECRETARY, CommandContext(state, None, person, call.now))
    return state, person


async def list_hall_devices(call: Call) -> models.PairedRooms:
    """Lists the devices paired as the meeting room's camera and microphone, and who paired each."""
    state, _ = await require_chair_or_secretary(call)
    rows = await call.services.database.read(store.paired_rooms, call.path["session_id"])
    return models.PairedRooms(
        devices=[
            models.PairedRoom(id=row.id, at=row.paired_at, by=state.name(row.person or ""))
            for row in rows
            if row.paired_at and row.code_hash != NO_CODE and is_pairing_valid(state, row.person)
        ]
    )


async def unpair_hall_device(call: Call) -> Done:
    """Unpairs a meeting room's shared device, which loses its key and the call within seconds."""
    state, _ = await require_chair_or_secretary(call)
    session_id = call.path["session_id"]
    device = call.path["device_id"]

    def write(conn: Connection) -> None:
        if not store.end_pairing(conn, session_id, device, call.now):
            raise NotFound
        call.actor.audit(conn, "room.unpair", state.convened.cell_name)

    await call.services.database.write(write)
    return Done()


async def pair_hall_device(call: Call[models.PairBody]) -> models.RoomDevice:
    """Pairs a meeting room's shared device with a session by a one-time code. Rate limited."""
    services = call.services
    tries = [
        throttling.key(services.keys, throttling.LINK, "pairing", client_address(call.request))
    ]
    await services.database.write(throttling.count_attempt, tries, call.now)
    code = "".join(c for c in call.body.code if c.isdecimal())
    row = await services.database.write(store.use_pairing, code_hash(services.keys, code), call.now)
    if row is None:
        raise Unlawful("pairing_code_wrong")
    await services.database.write(throttling.record_success, tries, call.now)
    screen = await _screen(call, row)
    await services.database.write(call.acting_as(None).audit, "sign_in.room", screen.cell_name)
    return screen


async def hall_device_view(call: Call[models.RoomKeyBody]) -> models.RoomDevice:
    """Returns what the meeting room's shared device displays, and a fresh media token."""
    return await _screen(call, await _paired_device(call, call.body.key))


async def paired_session(call: Call, key: str) -> State:
    """The running session that the device with this key is paired with. Raises Unlawful."""
    return await _session_of(call, await _paired_device(call, key))


async def _paired_device(call: Call, key: str) -> RoomDeviceRow:
    device, _, mac = key.partition(".")
    keys = call.services.keys
    if not hmac.compare_digest(mac.encode(), _mac(keys, device).encode()):
        raise Unlawful("pairing_code_wrong")
    row = await call.services.database.read(store.paired_room, device)
    if row is None:
        raise Unlawful("pairing_code_wrong")
    return row


async def _session_of(call: Call, row: RoomDeviceRow) -> State:
    state = await call.services.session.state(row.session_id)
    if state.stage in ENDED:
        raise Unlawful("media_not_open")
    if not is_pairing_valid(state, row.person):
        raise Unlawful("pairing_code_wrong")
    return state


async def _screen(call: Call, row: RoomDeviceRow) -> models.RoomDevice:
    services = call.services
    config = call.services.config
    device = row.id
    session_id = row.session_id
    state = await _session_of(call, row)
    site = site_of_device(state, device)
    code = None
    picture = ""
    if state.stage in COUNTED:
        code = room_code(services.keys, code_scope(state, site), call.now)
        picture = qr_svg(check_in_link(config, session_id, code), sized=True)
    return models.RoomDevice(
        key=f"{device}.{_mac(services.keys, device)}",
        media=models.MediaToken(
            url=config.livekit_url,
            token=member_token(
                config, session_id, f"{ROOM}.{device}", can_publish=hall_may_publish(state)
            ),
            ice_servers=[],
        ),
        session=session_id,
        cell_name=state.convened.cell_name,
        title=state.convened.title,
        site=site_name(state, site) if state.sites else "",
        stage=state.stage.value,
        code=code,
        code_seconds_left=ROOM_CODE_STEP - int(call.now.timestamp()) % ROOM_CODE_STEP,
        qr_svg=picture,
        names={person: state.name(person) for person in (*state.members, *state.guests)},
        media_down=session_service(services).media.down,
    )


def _mac(keys: Keyring, device: str) -> str:
    return keys.mac("room-device", device.encode())
