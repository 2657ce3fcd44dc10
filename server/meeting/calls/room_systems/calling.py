"""The handlers with which a session's chair or secretary calls a room system."""

from server.accounts.identity import access_grants
from server.base.errors import Conflict, NotFound
from server.base.model import Done, Model
from server.http.call import Call
from server.meeting.calls.room_systems import queries
from server.meeting.calls.room_systems.status import CallStatus, System
from server.meeting.live.hall import require_chair_or_secretary, require_hall
from server.session.log.state import State
from server.store.database import Connection
from server.store.tables.meeting import NO_CODE, RoomDeviceRow


class CallableRoomSystem(Model):
    id: str
    name: str
    has_address: bool  # entered by the administrator, or known from its SIP registration
    status: CallStatus
    device: str | None  # while this session holds it; unpairing this device hangs up
    muted: bool


class CallableRoomSystems(Model):
    systems: list[CallableRoomSystem]


async def list_callable(call: Call) -> CallableRoomSystems:
    """Lists the room systems that this session may use, with the status of each one's call."""
    state, _ = await require_chair_or_secretary(call)
    registered_rooms = await call.services.database.read(queries.with_sip_registration, call.now)
    systems = []
    for system in await call.services.database.read(_usable, call, state):
        holder = system.holder(call.now)
        device = holder.id if holder and holder.session_id == state.session else None
        systems.append(
            CallableRoomSystem.from_row(
                system.row,
                has_address=bool(system.row.address) or system.row.id in registered_rooms,
                status=system.status(state.session, call.now),
                device=device,
                muted=bool(device) and system.row.muted,
            )
        )
    return CallableRoomSystems(systems=systems)


async def call_system(call: Call) -> Done:
    """Makes a room system the session's hall device: admits its waiting call, or else calls it."""
    state, person = await require_chair_or_secretary(call)
    require_hall(state)
    await call.services.database.write(_call, call, state, person)
    return Done()


def _usable(conn: Connection, call: Call, state: State) -> list[System]:
    if not call.services.config.gateway.enabled:
        return []
    return queries.usable_by(conn, state.convened.cell_id, state.session, call.actor.today)


def _call(conn: Connection, call: Call, state: State, person: str) -> None:
    system = queries.lock(conn, call.path["system_id"])
    now = call.now
    if system is None or system.row.id not in {one.row.id for one in _usable(conn, call, state)}:
        raise NotFound
    row = system.row
    status = system.status(state.session, now)
    if status == "busy":
        raise Conflict("room_system_busy", name=row.name)
    if status in ("ringing", "joining", "connected"):
        return
    if status != "waiting" and not queries.is_gateway_up(conn, now):
        raise Conflict("room_system_gateway_away")
    access_grants.require_recent_factor(conn, call.actor)
    call.actor.audit(conn, "room_system.call", row.name)
    new_id = call.services.new_id
    if system.holder(now) is None:
        device = RoomDeviceRow(
            id=new_id(),
            session_id=state.session,
            code_hash=NO_CODE,
            expires_at=now,
            paired_at=now,
            person=person,
            ended_at=None,
        )
        queries.pair(conn, row, device, now)
        queries.change(conn, row.id, {"muted": False, "mute_seq": state.seq})
    if status != "waiting":
        has_address = row.address or row.id in queries.with_sip_registration(conn, now)
        call_state = "queued" if has_address else "expected"
        values = {"call_id": new_id(), "call_state": call_state, "call_at": now}
        queries.change(conn, row.id, values)
