"""The rest of the cell: a headless quorum, whose chair speaks before a camera."""

import asyncio
from contextlib import AsyncExitStack
from pathlib import Path
from typing import Any

import httpx

from recording import synthetic
from server.demo.headless import Account, HeadlessMember
from server.demo.members import fresh_token
from server.demo.people import PEOPLE
from signaling.client.member import SyntheticMember
from tests.support import drive

BY_SLUG = {person.slug: person for person in PEOPLE}
MEMBER, LISTENER, CHAIR, SECRETARY = (BY_SLUG[slug] for slug in ("sen", "loi", "chung", "duyen"))
QUORUM = 11  # of the demo's twenty voters
VOTE_STEPS = ("open_vote", "put_draft")


class Cell:
    """The demo's session. Whatever it opens stays until `leaving` closes."""

    def __init__(self, url: str, leaving: AsyncExitStack) -> None:
        self.url = url
        self._leaving = leaving
        self._members: list[HeadlessMember] = []
        self.chairs_devices: SyntheticMember

    @property
    def chair(self) -> HeadlessMember:
        return self._members[0]

    @property
    def row(self) -> dict[str, Any]:
        """The member on the thin line, as the chair sees them."""
        return next(row for row in self.chair.view["people"] if row["name"] == MEMBER.name)

    def page(self, name: str) -> str:
        return f"{self.url}/phien/{self.chair.session_id}/{name}"

    async def account(self, phone: str) -> Account:
        http = httpx.AsyncClient(base_url=self.url, headers={"origin": self.url}, timeout=60)
        self._leaving.push_async_callback(http.aclose)
        account = Account(self.url, http=http)
        await account.post("/api/demo/sign-in", phone=phone)
        account.me = await account.get("/api/me")
        return account

    async def code(self, name: str) -> str:
        """Returns what the person's authenticator shows."""
        people = (await self.chair.account.get("/api/demo/people"))["people"]
        return str(next(person["code"] for person in people if person["name"] == name))

    async def gather(self, voice: Path, seconds: int) -> None:
        """Opens the session and leads it to just before its first vote."""
        named = (CHAIR, SECRETARY, MEMBER, LISTENER)
        others = [person for person in PEOPLE if person.kind == "official" and person not in named]
        for person in (CHAIR, SECRETARY, *others)[:QUORUM]:
            account = await self.account(person.phone)
            session = (await account.get("/api/sessions"))["sessions"][0]["id"]
            member = HeadlessMember(account, session)
            self._leaving.push_async_callback(member.leave)
            self._members.append(await member.join())
        await self._start_devices(voice, seconds)
        await drive.start_roll_call(self.chair, self._members[1].view["me"])
        await drive.everyone(self._members[1:], "check_in")
        await self.chair.check_in()
        await self._advance_to_vote()

    async def _start_devices(self, voice: Path, seconds: int) -> None:
        audio, video = voice.with_name("chair-voice"), voice.with_name("chair-picture")
        wav = await asyncio.to_thread(voice.read_bytes)
        await asyncio.to_thread(synthetic.voice, audio, wav, seconds)
        await asyncio.to_thread(synthetic.portrait, video, "Chủ trì", 120)
        url = (await self.chair.account.post(f"{self.chair.path}/media-token"))["url"]
        token = fresh_token(self.chair)
        self.chairs_devices = SyntheticMember(url, token, video=video, audio=audio, muted=False)
        self._leaving.push_async_callback(self.chairs_devices.stop)
        await self.chairs_devices.start()

    async def _advance_to_vote(self) -> None:
        while True:
            await self.chair.until(lambda view: bool(view["next"].get("act")), drive.PATIENCE)
            code = self.chair.view["next"]["act"]["code"]
            if code in VOTE_STEPS:
                return
            conclusion = {"text": "Thống nhất."} if code == "conclude" else {}
            await drive.press_next(self.chair, **conclusion)
