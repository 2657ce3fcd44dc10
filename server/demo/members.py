"""Simulated members: they join a session with camera and voice, check in, speak, vote and count."""

import asyncio
import random
from collections.abc import Awaitable, Callable, Sequence
from contextlib import AsyncExitStack
from datetime import UTC, datetime
from itertools import cycle
from typing import TYPE_CHECKING, Any

import httpx
import structlog

from server.config import Config
from server.demo.box_phone import BoxPhone, agreed_marks
from server.demo.client import acting_as
from server.demo.headless import HeadlessMember, ServerRefused
from server.demo.people import FictionalPerson
from server.demo.portraits import portrait_file
from server.demo.script import COMMENTER, OPINIONS
from server.demo.speech import sound_of
from server.session.log.stages import ENDED
from signaling.client import assets
from signaling.client.assets import Frame
from signaling.client.errors import ConnectionLost

if TYPE_CHECKING:
    from server.demo.devices import Devices

RETRY_SECONDS = 2.0
TURN_SECONDS = 6
_opinions = cycle(OPINIONS)
log = structlog.get_logger()


class SimulatedMember:
    """A simulated person who attends a demo session through the same API as the web pages."""

    def __init__(self, config: Config, person: FictionalPerson, choice: str = "approve") -> None:
        self.config = config
        self.person = person
        self.choice = choice
        self.devices: Devices | None = None  # while they attend
        self._member: HeadlessMember | None = None
        self._random = random.Random(person.slug)
        self._discussed: set[str] = set()
        self._last_turn_began_at = ""

    @property
    def view(self) -> dict[str, Any]:
        return self._member.view if self._member else {}

    async def attend(self, session_id: str) -> None:
        """Takes part until the session ends, and signs in again after a failure."""
        while True:
            try:
                return await self._attend(session_id)
            except (ServerRefused, httpx.HTTPError, ConnectionLost, OSError) as error:
                log.info("simulated_member_retries", person=self.person.slug, why=repr(error))
            finally:
                self.devices = None
                self._member = None
            await asyncio.sleep(RETRY_SECONDS)

    async def _attend(self, session_id: str) -> None:
        from server.demo.devices import Devices  # large, and unused until a session

        portrait = assets.read(portrait_file(self.config, self.person))
        async with acting_as(self.config, self.person) as account, AsyncExitStack() as cleanup:
            member = HeadlessMember(account, session_id)
            member.camera = True
            cleanup.push_async_callback(member.leave)
            url = (await account.post(f"{member.path}/media-token"))["url"]
            devices = Devices(url, fresh_token(member), portrait)
            cleanup.push_async_callback(devices.stop)
            await devices.start()
            await member.join()
            self._member = member
            self.devices = devices
            phone = BoxPhone(member)
            while member.view["stage"] not in ENDED:
                devices.keep_unmuted(self.keeps_microphone_on())
                member.show_microphone(devices.is_unmuted)
                try:
                    await self.act(phone)
                except ServerRefused as refusal:
                    if refusal.status == 401 or refusal.code == "factor_stale":
                        raise
                    log.info("simulated_member_refused", code=refusal.code)
                await asyncio.sleep(self.reaction_seconds())

    def say(self, sound: Sequence[Frame]) -> None:
        if self.devices:
            self.devices.say(sound)

    def keeps_microphone_on(self) -> bool:
        return "leave-floor" in self.view["may"]

    def reaction_seconds(self) -> float:
        return self._random.uniform(0.4, 1.2)

    def is_ready_to_check_in(self) -> bool:
        return True

    def is_ready_to_vote(self) -> bool:
        return True

    async def act(self, phone: BoxPhone) -> None:
        """Takes the member's next action: checks in, votes, or uses the floor."""
        await phone.serve()
        member = phone.member
        view = member.view
        match (view["next"].get("act") or {}).get("code"):
            case "check_in" if self.is_ready_to_check_in():
                await member.check_in()
            case "cast_ballot" if self.is_ready_to_vote():
                await member.vote(self.choice)
            case "mark_slip":
                election = await phone.election(view["motion"])
                await phone.vote(agreed_marks(election.slip), view["motion"])
        await self.use_floor(member)

    async def use_floor(self, member: HeadlessMember) -> None:
        """Says one opinion in each turn. One member asks for the floor in every discussion."""
        view = member.view
        if "leave-floor" in view["may"]:
            began_at = view["floor"]["since"]
            if began_at != self._last_turn_began_at:
                self._last_turn_began_at = began_at
                self.say(sound_of(COMMENTER, next(_opinions)))
            elif seconds_since(began_at) > TURN_SECONDS:
                await member.command("leave-floor")
        is_new = view["current_item"] not in self._discussed
        if self.person == COMMENTER and is_new and _current_kind(view) == "discussion":
            self._discussed.add(view["current_item"])
            await member.command("ask-floor")


def _current_kind(view: dict[str, Any]) -> str:
    kinds = (row["item"]["kind"] for row in view["items"] if row["state"] == "current")
    return next(kinds, "")


def seconds_since(time: str) -> float:
    return (datetime.now(UTC) - datetime.fromisoformat(time)).total_seconds()


def fresh_token(member: HeadlessMember) -> Callable[[], Awaitable[str]]:
    async def token() -> str:
        try:
            media = await member.account.post(f"{member.path}/media-token")
        except ServerRefused as refused:  # the session has ended, and the member is about to leave
            raise ConnectionLost(refused.code) from None
        return str(media["token"])

    return token
