"""The demo's session with headless members, a room system and a telephone, all real programs."""

import asyncio
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from functools import partial

import httpx

from recording.audio import RATE, wav
from server.config import Config
from server.demo.client import acting_as, poll
from server.demo.headless import HeadlessMember
from server.demo.people import BY_SLUG, PEOPLE
from tests.support.call_signals import tone
from tests.support.drive import give, join_headless
from tests.support.gateway import gateway_settings, short_prompts
from tests.support.headless_session import CHAIR, OTHERS, SECRETARY
from tests.support.softphones import RoomSystem, Telephone
from tests.support.stack import Stack

CALLER, IN_BROWSER = "Tòng Thị Mai", "Lường Thị Sen"
PROMPT_HERTZ = {"refused": 1400, "muted": 1700}  # these prompts are tones, and the rest silent


async def soon(request, is_ready=bool):
    async with asyncio.timeout(90):
        return await poll(request, is_ready)


@dataclass
class SipSession:
    stack: Stack
    chair: HeadlessMember
    members: list[HeadlessMember]  # the minute-taker is the first
    hall: RoomSystem
    telephone: Telephone
    system: str
    code: str = ""

    @property
    def call(self):
        return next(iter(self.chair.view["telephones"]["calls"]), {})

    async def until_call(self, stage):
        await self.chair.until(lambda _: self.call.get("stage") == stage, 90)

    async def hall_status(self):
        systems = (await self.chair.account.get(f"{self.chair.path}/room-systems"))["systems"]
        return next(system["status"] for system in systems if system["id"] == self.system)

    async def connect_hall(self):
        """Calls the room system, or admits it if it has dialled in."""
        await self.chair.account.post(f"{self.chair.path}/room-systems/{self.system}/call")
        await soon(self.hall_status, "connected".__eq__)

    async def dial(self):
        caller = next(person for person in PEOPLE if person.name == CALLER)
        async with acting_as(cell_config(self.stack), caller) as account:
            issued = await account.post(f"{self.chair.path}/telephone/my-code")
        self.code = issued["code"].replace(" ", "")
        await self.telephone.call(f"sip:hop@127.0.0.1:{self.stack.env['CHIBO_SIP_PORT']}")
        self.telephone.type(f"{self.code}#")
        await self.until_call("waiting")

    async def vouch_for_caller(self):
        call = {key: self.call[key] for key in ("person", "call")}
        await give(self.chair, "admit-call", **call)
        await asyncio.sleep(1)
        self.telephone.type("6")
        await self.chair.until(
            lambda view: any(p["microphone"] and p["name"] == CALLER for p in view["people"]), 60
        )
        await self.until_call("identifying")
        for leader in (self.chair, self.members[0]):
            await give(leader, "vouch", **call)
        await self.until_call("attending")

    async def vote_by_telephone(self, key):
        cast = (await self.chair.account.get(f"{self.chair.path}/view"))["motion"]["cast"]
        await asyncio.sleep(1)
        self.telephone.type(key)
        async with asyncio.timeout(60):
            while self.chair.view["motion"]["cast"] <= cast:  # ignored until the read-back ends
                self.telephone.type("#")
                await asyncio.sleep(1.5)


def cell_config(stack):
    with open(f"/proc/{stack.pid('app')}/environ") as environ:
        return Config.load(dict(v.split("=", 1) for v in environ.read().split("\0") if "=" in v))


@asynccontextmanager
async def sip_session(folder, minutes=10, **site):
    sip = folder / "sip"
    stack = Stack(folder / "data", **gateway_settings(sip), **short_prompts(sip), **site)
    for code, hertz in PROMPT_HERTZ.items():
        (sip / f"{code}.wav").write_bytes(wav(tone(hertz, RATE, seconds=0.5).tobytes()))
    stack.program += ("--sip",)
    hall, telephone = RoomSystem(folder / "hall", minutes), Telephone(folder / "phone", minutes)
    async with AsyncExitStack() as leaving:
        leaving.callback(stack.stop)
        await asyncio.to_thread(stack.start)
        if site:
            await asyncio.to_thread(stack.add_application)
        async with acting_as(cell_config(stack), BY_SLUG["van"]) as administrator:
            system = await administrator.post(
                "/api/admin/room-systems", name="Hội trường", address=hall.address
            )
        leaving.enter_context(hall.running(sip, system["user"], system["password"]))
        leaving.enter_context(telephone.running())
        names = [name for name in (CHAIR, SECRETARY, *OTHERS) if name != IN_BROWSER]
        chair, *members = [await join_headless(stack, name, leaving) for name in names]
        async with httpx.AsyncClient(trust_env=False, timeout=30) as http:
            ready = partial(http.get, f"{stack.url}/readyz")
            await soon(ready, lambda answer: answer.json()["checks"]["gateway"] == "ok")
        yield SipSession(stack, chair, members, hall, telephone, system["id"])
