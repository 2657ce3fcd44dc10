"""Lightweight simulated member devices, and a session that is held with them."""

import asyncio
import json
import secrets
import time
from collections import defaultdict
from contextlib import suppress
from typing import Any

from server.demo.headless import Account, HeadlessMember, ServerRefused
from server.session.log.stages import RUNNING
from tests.bench.commune import Commune
from tests.bench.wire import Listener
from tests.support.drive import PATIENCE, RECORDER_BEHIND, step
from tests.support.live_session import Device
from voting.signing import to_base64url

TRIES, PAUSE = 40, 0.5  # of a request that is refused for the moment
CAMERA_WAIT = 10.0  # seconds after which a chair switches off cameras that are not recorded
CHOICES = ("approve", "approve", "disapprove", "abstain")


class Seat(Listener):
    """A simulated member: counts WebSocket messages and sends commands over one connection."""

    def __init__(self, commune: Commune, person: Device) -> None:
        super().__init__(commune.port, person)
        self._line: tuple[asyncio.StreamReader, asyncio.StreamWriter] | None = None

    async def ask(self, path: str, **body: Any) -> Any:
        data = json.dumps(body).encode() if body else b""
        head = {
            **self.person.headers,
            "Host": self.person.address,
            "Content-Type": "application/json",
            "Content-Length": str(len(data)),
        }
        lines = [f"POST /api/sessions/{self.person.session}/{path} HTTP/1.1"]
        lines += [f"{name}: {value}" for name, value in head.items()]
        request = "\r\n".join([*lines, "", ""]).encode() + data
        for _ in range(TRIES):
            with suppress(OSError, asyncio.IncompleteReadError):
                status, answer = await self._exchange(request)
                if status == 200:
                    return json.loads(answer)
                assert status in (429, 503), answer.decode()
            await asyncio.sleep(PAUSE)
        raise TimeoutError(path)

    async def _exchange(self, request: bytes) -> tuple[int, bytes]:
        if self._line is None or self._line[0].at_eof() or self._line[1].is_closing():
            # Each cell has its own address, because the server limits the connections of one.
            own = f"127.0.1.{self.person.session.removeprefix('session')}", 0
            self._line = await asyncio.open_connection("127.0.0.1", self.port, local_addr=own)
        reader, writer = self._line
        writer.write(request)
        head = (await reader.readuntil(b"\r\n\r\n")).lower()
        size = int(head.partition(b"content-length:")[2].split(b"\r\n")[0] or 0)
        return int(head[9:12]), await reader.readexactly(size)

    async def certify(self) -> None:
        spki = to_base64url(self.person.key.public.spki)
        await self.ask("device-keys", spki=spki, label="máy thử")

    async def give(self, command: str, **body: Any) -> Any:
        return await self.ask(f"commands/{command}", command_id=secrets.token_hex(8), **body)

    async def check_in(self, head: dict[str, Any]) -> None:
        self.person.seen = (head["seq"], head["hash"])
        await self.give("check-in", **self.person.check_in())

    async def vote(self, head: dict[str, Any], motion: dict[str, Any], choice: str) -> float:
        """Casts a ballot and returns the seconds until it was acknowledged."""
        self.person.seen = (head["seq"], head["hash"])
        body, begun = self.person.ballot(motion, choice), time.monotonic()
        ack = await self.give("cast-ballot", **body)
        assert ack["subject"] == self.person.previous
        return time.monotonic() - begun

    def stop(self) -> None:
        super().stop()
        if self._line:
            self._line[1].close()


class Gate:
    """Named barriers at which all sessions that are still running wait for each other."""

    def __init__(self, names: list[str]) -> None:
        self._living = set(names)
        self._at: dict[str, set[str]] = defaultdict(set)
        self._open: dict[str, asyncio.Event] = defaultdict(asyncio.Event)

    async def opened(self, place: str) -> None:
        """Waits until all sessions have reached the barrier `place`."""
        await self._open[place].wait()

    async def arrive(self, place: str, name: str) -> None:
        self._at[place].add(name)
        self._look()
        await self._open[place].wait()

    def leave(self, name: str) -> None:
        self._living.discard(name)
        self._look()

    def _look(self) -> None:
        for place, there in self._at.items():
            if self._living <= there:
                self._open[place].set()


class Sitting:
    """One cell's simulated session, chaired by a full headless client that checks the log."""

    def __init__(self, commune: Commune, number: int, gate: Gate) -> None:
        self.id, self._gate = f"session{number}", gate
        chair, *others = commune.cells[number - 1]
        account = Account(f"http://{commune.host}")
        account.http.timeout = PATIENCE
        account.http.cookies.set("chibo", chair.token)
        self._account = account
        self._chair: HeadlessMember | None = None
        self.seats = [Seat(commune, person) for person in others]
        self.failed = ""
        self.switched_off: set[str] = set()  # whose cameras
        self.ballots: list[float] = []  # seconds until each was acknowledged
        self.locked: list[float] = []  # seconds that the chair waited for each step, once open

    @property
    def chair(self) -> HeadlessMember:
        assert self._chair is not None, "it has not entered"
        return self._chair

    async def enter(self) -> None:
        account = self._account
        account.me = await account.get("/api/me")
        self._chair = HeadlessMember(account, self.id)
        self.chair.camera = self.chair.microphone = True
        for seat in self.seats:
            seat.start()
        await self.chair.join()
        async with asyncio.timeout(PATIENCE):
            await asyncio.gather(*(seat.shown.wait() for seat in self.seats))
        await asyncio.gather(*(seat.certify() for seat in self.seats))

    async def media_tokens(self) -> list[str]:
        chair_grant = await self._account.post(f"/api/sessions/{self.id}/media-token")
        others = await asyncio.gather(*(seat.ask("media-token") for seat in self.seats))
        return [grant["token"] for grant in (chair_grant, *others)]

    @property
    def silent(self) -> bool:
        """Whether the recorder keeps the chair of an open session waiting."""
        blocked = self.chair.view["next"].get("blocked") or {}
        code = str(blocked.get("code", ""))
        return self.chair.view["stage"] in RUNNING and code.startswith("recorder")

    async def hold(self, steady: float) -> None:
        """Runs the session in step with the others; the discussion lasts `steady` seconds."""
        try:
            await self._hold(steady)
        except Exception as error:
            self.failed = f"{type(error).__name__}: {error}"[:300]
            if self._chair and self._chair.view:
                self.failed += f"; next: {self._chair.view['next']}"[:300]
        finally:
            self._gate.leave(self.id)

    async def _hold(self, steady: float) -> None:
        votes = talked = 0
        while self.chair.view["stage"] != "closed":
            await self.chair.until(lambda view: bool(view["next"].get("act")), PATIENCE)
            code = self.chair.view["next"]["act"]["code"]
            code = "open_vote" if code == "put_draft" else code  # it opens the vote too
            if code == "start_item" and not talked:
                talked = 1
                await self._gate.arrive("talk", self.id)
                await asyncio.sleep(steady)
            if code == "open_vote":
                votes += 1
            if code in ("open", "start_roll_call", "open_vote", "conclude"):
                await self._gate.arrive(f"{code} {votes}", self.id)
            await self._press(code)
            if code == "start_roll_call":
                await self._check_in()
            if code == "open_vote":
                await self._gate.arrive(f"ballots {votes}", self.id)
                await self._vote()

    async def _press(self, code: str) -> None:
        more = {}
        if code == "name_secretary":
            more = {"person": self.seats[0].person.id}
        if code == "conclude":
            more = {"text": "Chi bộ thống nhất."}
        begun = time.monotonic()
        while True:
            await self._unlock(begun)
            act = step(self.chair)
            try:
                ack = await self.chair.command(act["command"], **{**act["body"], **more})
                break
            except ServerRefused as refused:  # the recorder fell silent in between
                if refused.code not in RECORDER_BEHIND or time.monotonic() - begun > PATIENCE:
                    raise
                await asyncio.sleep(PAUSE)
        if code != "open":  # the recorder joins before that
            self.locked.append(time.monotonic() - begun)
        await self.chair.until(lambda view: view["head"]["seq"] >= ack["seq"], PATIENCE)

    async def _unlock(self, begun: float) -> None:
        """Waits for the next step. If a camera blocks it, does what the console advises."""
        with suppress(TimeoutError):
            rest = begun + CAMERA_WAIT - time.monotonic()
            await self.chair.until(lambda _: bool(step(self.chair)), rest)
        while not step(self.chair):
            if act := self._switch_off_act():
                self.switched_off.add(act["body"]["person"])
                await self.chair.command(act["command"], **act["body"])
            await self.chair.until(
                lambda _: bool(step(self.chair) or self._switch_off_act()), PATIENCE
            )

    def _switch_off_act(self) -> dict[str, Any]:
        offered = (act for act in self.chair.view["next"]["others"] if act["code"] == "mute_camera")
        return next((act for act in offered if act["body"]["person"] not in self.switched_off), {})

    async def _check_in(self) -> None:
        head = self.chair.view["head"]
        await asyncio.gather(*(seat.check_in(head) for seat in self.seats))
        me = self.chair.view["me"]
        if not any(p["id"] == me and p["checked_in"] for p in self.chair.view["people"]):
            await self.chair.check_in()

    async def _vote(self) -> None:
        head, motion = self.chair.view["head"], self.chair.view["motion"]
        self.ballots += await asyncio.gather(
            *(
                seat.vote(head, motion, CHOICES[n % len(CHOICES)])
                for n, seat in enumerate(self.seats)
            ),
            self._chairs_vote(),
        )

    async def _chairs_vote(self) -> float:
        begun = time.monotonic()
        await self.chair.vote("approve")
        return time.monotonic() - begun

    async def leave(self) -> None:
        for seat in self.seats:
            seat.stop()
        if self._chair:
            await self._chair.leave()
        await self._account.close()
