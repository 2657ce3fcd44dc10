"""Connects an identified caller's menu to the session's log, presence and media room."""

import asyncio
import contextlib
import time
from collections.abc import AsyncIterator, Callable
from dataclasses import replace
from datetime import datetime
from functools import partial

from server.base.errors import Unavailable
from server.base.gateway_protocol import CallReport, HangUp, Hearing, Key, Said
from server.http.call import Call
from server.meeting.calls.gateway_socket import GatewaySocket
from server.meeting.calls.telephone import queries
from server.meeting.calls.telephone.menu import Cast, Menu, SetMuted, ToggleHand
from server.meeting.calls.telephone.prompter import Prompter
from server.meeting.calls.telephone.situation import situation_of
from server.meeting.live.hub import DeviceHeartbeat
from server.meeting.live.media import member_token
from server.meeting.live.service import session_service
from server.meeting.live.telephones import device_of_call_id
from server.session.law import commands, telephone
from server.session.law.context import CommandContext, Events
from server.session.law.refusal import Unlawful
from server.session.law.requests import Command
from server.session.log.events import SYSTEM
from server.session.log.stages import ENDED
from server.session.log.state import State
from server.store.tables.meeting import TelephoneCodeRow
from signaling.shared.tasks import first_result

CHECK_SECONDS = 1.0  # between checks that the code is still valid
JOIN_SECONDS = 5.0  # for the gateway to join the media room, before the call counts as interrupted


class Caller:
    """One socket of a call. All that must outlast it is in the log or in the code's row."""

    def __init__(
        self,
        call: Call,
        gateway: GatewaySocket,
        prompter: Prompter,
        row: TelephoneCodeRow,
        person: str,
    ) -> None:
        self._services = call.services
        self._sessions = session_service(call.services)
        self._gateway = gateway
        self._prompter = prompter
        self._menu = Menu()
        self._session = row.session_id
        self._person = person
        self._call_id = call.path["call_id"]
        self._code_hash = row.code_hash
        self._unmuted_seq = row.unmuted_seq
        self._device = device_of_call_id(self._call_id)
        self._socket_id = call.services.new_id()
        self._heartbeat = DeviceHeartbeat(time.monotonic())
        self._hearing = self._had_floor = False
        self._join_by: float | None = None  # monotonic; None while kept out of the media room
        self._lock = asyncio.Lock()  # reports and changes of the session are handled one by one

    async def run(self, reports: AsyncIterator[CallReport]) -> None:
        await self._store(socket_id=self._socket_id)
        try:
            await first_result(self._follow_session(), self._receive(reports), self._check_code())
        finally:
            self._sessions.hub.forget_device(
                self._session, self._person, self._device, self._heartbeat
            )

    async def _follow_session(self) -> None:
        with self._sessions.subscribe(self._session) as subscription:
            while True:
                subscription.dirty.clear()
                async with self._lock:
                    if await self._end_if_unidentified():
                        await self._prompter.hang_up("not_identified")
                        return
                    if not await self._synchronise():
                        ended = (await self._state()).stage in ENDED
                        await self._prompter.hang_up("session_ended" if ended else "call_ended")
                        return
                    await self._prompter.remind(*self._menu.reminder())
                with contextlib.suppress(TimeoutError):
                    async with asyncio.timeout(CHECK_SECONDS):
                        await subscription.dirty.wait()

    async def _end_if_unidentified(self) -> bool:
        overdue = partial(telephone.overdue_events, now=self._services.clock())
        if not overdue(await self._state(), self._person, self._call_id):
            return False
        await self._append(overdue)
        return telephone.call_of(await self._state(), self._person, self._call_id) is None

    async def _check_code(self) -> None:
        """Ends the call if its code is withdrawn. Returns if a newer socket has the call."""
        while True:
            await asyncio.sleep(CHECK_SECONDS)
            row = await self._services.database.read(queries.by_hash, self._code_hash)
            if row is None:
                await self._append(telephone.ending_events)
            elif row.device == self._device and row.socket_id != self._socket_id:
                return

    async def _receive(self, reports: AsyncIterator[CallReport]) -> None:
        async for report in reports:
            async with self._lock:
                match report:
                    case HangUp():
                        await self._append(telephone.ending_events)
                        return
                    case Hearing(hearing=hearing):
                        self._hearing = hearing
                    case Said():
                        played = self._prompter.finished(report)
                        await self._prompter.say(*self._menu.played(played))
                    case Key(key=key):
                        await self._press(key)
                await self._synchronise()

    async def _synchronise(self) -> bool:
        """Brings gateway, lease and log in line with each other. False if the call is over."""
        state = await self._state()
        now = situation_of(state, self._person, self._call_id, self._unmuted_seq)
        if now is None:
            return False
        if self._had_floor and not now.floor:  # as a browser does at the end of a turn
            now = replace(now, muted=True)
        self._had_floor = now.floor
        admitted = now.place == "admitted"
        await self._gateway.admit(self._token if admitted else None, now.muted)
        await self._prompter.announce(*self._menu.update(now))
        if now.muted and self._unmuted_seq:  # so that only the caller's key unmutes
            await self._set_muted(True)
        await self._renew_lease(admitted and self._hearing, not now.muted)
        await self._log_hearing(state, admitted)
        return True

    def _token(self) -> str:
        identity = f"{self._person}.{self._device}"
        return member_token(self._services.config, self._session, identity, ["microphone"])

    async def _renew_lease(self, hearing: bool, microphone: bool) -> None:
        beat = self._heartbeat
        before = beat.line, beat.microphone
        beat.at = time.monotonic()
        beat.microphone = microphone
        beat.line = "good" if hearing else "none"
        await self._sessions.hub.record_heartbeat(
            self._session, self._person, self._device, beat, before != (beat.line, microphone)
        )

    async def _log_hearing(self, state: State, admitted: bool) -> None:
        if not admitted:
            self._join_by = None
            return
        if self._hearing:
            self._join_by = 0.0
        elif self._join_by is None:
            self._join_by = time.monotonic() + JOIN_SECONDS
        decide = partial(telephone.hearing_events, hearing=self._hearing)
        if time.monotonic() >= self._join_by and decide(state, self._person, self._call_id):
            await self._append(decide)

    async def _press(self, key: str) -> None:
        request = self._menu.press(key)
        try:
            match request:
                case Cast(motion, choice):
                    await self._append(
                        partial(telephone.ballot_events, motion_id=motion, choice=choice)
                    )
                    await self._prompter.say("ballot_recorded")
                case SetMuted(muted):
                    await self._set_muted(muted)
                case ToggleHand():
                    await self._toggle_hand()
                case prompts:
                    await self._prompter.say(*prompts)
        except Unlawful:
            await self._prompter.say("ballot_refused" if isinstance(request, Cast) else "refused")
        except Unavailable:
            await self._prompter.say("unavailable")

    async def _set_muted(self, muted: bool) -> None:
        seq = 0 if muted else (await self._state()).seq
        await self._store(unmuted_seq=seq)
        self._unmuted_seq = seq

    async def _toggle_hand(self) -> None:
        body = Command(command_id=self._services.new_id())
        person = self._person

        def decide(state: State, now: datetime) -> Events:
            command = telephone.hand_command(state, person, self._call_id)
            return commands.decide(command, CommandContext(state, body, person, now))

        now = self._services.clock()
        await self._sessions.log.append(self._session, person, body.command_id, now, decide)

    async def _append(self, events_of: Callable[[State, str, str], Events]) -> None:
        def decide(state: State, _now: datetime) -> Events:
            return events_of(state, self._person, self._call_id)

        await self._sessions.log.append(self._session, SYSTEM, None, self._services.clock(), decide)

    async def _state(self) -> State:
        log = self._sessions.log
        return log.cached(self._session) or await log.state(self._session)

    async def _store(self, **values: str | int) -> None:
        await self._services.database.write(queries.update_call, self._code_hash, values)
