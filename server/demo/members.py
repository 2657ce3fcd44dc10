"""Simulated members: they join a session with camera and voice, check in, speak, vote and count."""

import asyncio
import random
from collections.abc import Awaitable, Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack
from datetime import UTC, datetime

import httpx
import structlog

from server.config import Config
from server.demo.box_phone import BoxPhone, agreed_marks
from server.demo.client import acting_as
from server.demo.headless import HeadlessMember, ServerRefused
from server.demo.media import VOICE_SECONDS, portrait_of
from server.demo.people import EXTRAS, MINUTE_TAKER, FictionalPerson
from server.session.log.stages import ENDED
from signaling.client.errors import ConnectionLost

RETRY_SECONDS = 2.0
SPEAKER = EXTRAS[0]  # asks for the floor in every discussion
LISTENERS = (EXTRAS[5], EXTRAS[7])  # have no camera
_portraits = ThreadPoolExecutor(1)  # one at a time, to leave processor time for the servers
log = structlog.get_logger()


class SimulatedMember:
    """A simulated person who attends a demo session through the same API as the web pages."""

    def __init__(self, config: Config, person: FictionalPerson, choice: str = "approve") -> None:
        self.config = config
        self.person = person
        self.choice = choice
        self._random = random.Random(person.slug)
        self._discussed: set[str] = set()

    async def attend(self, session_id: str) -> None:
        """Takes part until the session ends, and signs in again after a failure."""
        while True:
            try:
                return await self._attend(session_id)
            except (ServerRefused, httpx.HTTPError, ConnectionLost, OSError) as error:
                log.info("simulated_member_retries", person=self.person.slug, why=repr(error))
                await asyncio.sleep(RETRY_SECONDS)

    async def _attend(self, session_id: str) -> None:
        video = None
        if self.person not in LISTENERS:
            drawn = _portraits.submit(portrait_of, self.person)
            video = await asyncio.wrap_future(drawn)
        from server.demo.devices import Devices  # large, and unused until a session

        async with acting_as(self.config, self.person) as account, AsyncExitStack() as cleanup:
            member = HeadlessMember(account, session_id)
            member.camera = video is not None
            cleanup.push_async_callback(member.leave)
            url = (await account.post(f"{member.path}/media-token"))["url"]
            media = Devices(url, fresh_token(member), self.person)
            cleanup.push_async_callback(media.stop)
            await media.start(video)
            await member.join()
            phone = BoxPhone(member)
            while member.view["stage"] not in ENDED:
                member.microphone = self.speaks(member)
                media.set_speaking(member.microphone)
                try:
                    await self.act(phone)
                except ServerRefused as refusal:
                    if refusal.status == 401 or refusal.code == "factor_stale":
                        raise
                    log.info("simulated_member_refused", code=refusal.code)
                await asyncio.sleep(self.reaction_seconds())

    def reaction_seconds(self) -> float:
        return self._random.uniform(0.4, 1.2)

    def speaks(self, member: HeadlessMember) -> bool:
        """Returns whether this member has the floor or, as minute-taker, presents a report."""
        view = member.view
        if view["floor"]:
            return bool(view["floor"]["person"] == view["me"])
        kind, seconds = current_item(member)
        return self.person == MINUTE_TAKER and kind == "report" and seconds < VOICE_SECONDS + 1

    async def act(self, phone: BoxPhone) -> None:
        """Takes the member's next action: checks in, votes, or asks for or leaves the floor."""
        await phone.serve()
        member = phone.member
        view = member.view
        match (view["next"].get("act") or {}).get("code"):
            case "check_in":
                await member.check_in()
            case "cast_ballot":
                await member.vote(self.choice)
            case "mark_slip":
                election = await phone.election(view["motion"])
                await phone.vote(agreed_marks(election.slip), view["motion"])
        if "leave-floor" in view["may"] and seconds_since(view["floor"]["since"]) > VOICE_SECONDS:
            await member.command("leave-floor")
        is_new = view["current_item"] not in self._discussed
        if self.person == SPEAKER and is_new and current_item(member)[0] == "discussion":
            self._discussed.add(view["current_item"])
            await member.command("ask-floor")


def current_item(member: HeadlessMember) -> tuple[str, float]:
    """Returns the current agenda item's kind and the seconds since it began."""
    for item in member.view["items"]:
        if item["state"] == "current":
            return item["item"]["kind"], seconds_since(item["started_at"])
    return "", 0.0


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
