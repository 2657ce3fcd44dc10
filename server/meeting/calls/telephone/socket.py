"""The WebSocket of one telephone call, up to a valid code."""

import asyncio
from collections.abc import AsyncIterator
from datetime import datetime, timedelta

from starlette.websockets import WebSocket

from server.base.errors import TooMany, Unavailable
from server.base.gateway_protocol import CALL_REPORT, CallReport, HangUp, Key
from server.http.call import Call
from server.http.security_events import log_failure
from server.meeting.calls.gateway_socket import GatewaySocket
from server.meeting.calls.telephone import codes, queries
from server.meeting.calls.telephone.caller import Caller
from server.meeting.calls.telephone.prompter import Prompter
from server.meeting.live.service import session_service
from server.meeting.live.telephones import device_of_call, device_of_call_id
from server.session.law import telephone
from server.session.law.context import Events
from server.session.law.refusal import Unlawful
from server.session.log.events import SYSTEM, CallEnded
from server.session.log.stages import ENDED
from server.session.log.state import State
from server.store.accounts import people
from server.store.database import Connection
from server.store.meeting import presence
from server.store.tables.meeting import TelephoneCodeRow
from signaling.shared.sockets import close

ATTEMPTS = 3  # in one call
CODE_SECONDS = 45.0  # for each attempt
CLOSE_NORMAL = 1000
CLOSE_TRY_AGAIN = 1013
_REFUSAL_PROMPTS = {"call_too_early": "not_open", "call_in_progress": "code_in_use"}


async def serve_telephone(call: Call, socket: WebSocket) -> None:
    """Serves a new call, or continues one whose socket was lost."""
    await socket.accept()
    gateway = GatewaySocket(socket)
    prompter = Prompter(gateway)
    reports = gateway.reports(CALL_REPORT)
    device = device_of_call_id(call.path["call_id"])
    close_code = CLOSE_NORMAL
    try:
        row = await call.services.database.read(queries.by_device, device)
        if row is None:
            await gateway.admit(None)
            row = await _identify(call, prompter, reports)
        if row is not None:
            state = await call.services.session.state(row.session_id)
            person = state.person_of(row.member_id) or ""
            await Caller(call, gateway, prompter, row, person).run(reports)
    except* Unavailable:  # the gateway reconnects, and the call continues from what is stored
        close_code = CLOSE_TRY_AGAIN
    await close(socket, close_code)


async def _identify(
    call: Call, prompter: Prompter, reports: AsyncIterator[CallReport]
) -> TelephoneCodeRow | None:
    """Asks for a code and logs the caller's arrival. Returns None if the call is over."""
    services = call.services
    try:
        for attempt in range(ATTEMPTS):
            await prompter.say(*(["code_wrong"] if attempt else []), "enter_code")
            code = await asyncio.wait_for(_read_code(reports), CODE_SECONDS)
            if code is None:
                return None
            row = await services.database.write(
                codes.look_up, services.keys, code, services.clock()
            )
            if row is not None and (arrived := await _arrive(call, row)):
                return arrived
            await log_failure(services, "failed.telephone", "")
        await prompter.hang_up("code_blocked")
    except TimeoutError:
        await prompter.hang_up("code_timeout")
    except TooMany:
        await log_failure(services, "failed.locked", "")
        await prompter.hang_up("code_blocked")
    except Unlawful as refusal:
        await prompter.hang_up(_REFUSAL_PROMPTS.get(refusal.code, "not_allowed"))
    return None


async def _read_code(reports: AsyncIterator[CallReport]) -> str | None:
    digits = ""
    async for report in reports:
        match report:
            case HangUp():
                break
            case Key(key="#") if digits:
                return digits
            case Key(key="*" | "#"):
                digits = ""
            case Key(key=digit):
                digits = (digits + digit)[: codes.DIGITS + 1]
    return None


async def _arrive(call: Call, row: TelephoneCodeRow) -> TelephoneCodeRow | None:
    """Binds the code to this call. Returns None if the code has expired. Raises Unlawful."""
    services = call.services
    call_id = call.path["call_id"]
    log = session_service(services).log
    device = device_of_call_id(call_id)
    state = await log.state(row.session_id)
    person = state.person_of(row.member_id)
    if person is None or state.stage in ENDED:
        return None
    await _end_lost_call(call, state, person)

    def arrival(fresh: State, now: datetime) -> Events:
        return telephone.arrival_events(fresh, person, call_id, now)

    def bind(conn: Connection, _state: State) -> None:
        queries.update_call(conn, row.code_hash, {"device": device, "unmuted_seq": 0})
        lease = presence.Lease(
            session=row.session_id,
            person=person,
            device=device,
            line="none",
            microphone=False,
            camera=False,
            age=timedelta(),
        )
        presence.renew(conn, services.config.instance, [lease])
        member = people.member_by_id(conn, row.member_id)
        caller = call.acting_as(member.account_id if member else None)
        caller.audit(conn, "sign_in.telephone", state.convened.cell_name)

    await log.append(state.session, SYSTEM, None, services.clock(), arrival, bind)
    return await services.database.read(queries.by_device, device)


async def _end_lost_call(call: Call, state: State, person: str) -> None:
    """Ends the member's earlier call if its lease has expired, so that they can call again."""
    services = call.services
    earlier_call = state.members[person].call
    if earlier_call is None:
        return
    leases = await services.database.read(presence.devices, [state.session])

    def ending(fresh: State, _now: datetime) -> Events:
        return (
            [CallEnded(person, earlier_call.id)] if fresh.calls.get(person) == earlier_call else []
        )

    if all(lease.device != device_of_call(earlier_call) for lease in leases):
        log = session_service(services).log
        await log.append(state.session, SYSTEM, None, services.clock(), ending)
