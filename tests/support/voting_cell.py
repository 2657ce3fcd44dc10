"""An online session on a cell's server and its committee's, both real, with headless phones."""

import asyncio
import secrets
from collections.abc import AsyncIterator, Iterable, Mapping
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, timedelta
from pathlib import Path
from random import Random
from typing import Any

from sqlalchemy import select

from server.app import build_services
from server.base.keys import new_id
from server.demo.box_phone import BoxPhone
from server.demo.headless import Account, HeadlessMember
from server.federation.cell.app_client import AppClient
from server.federation.protocol.client import PeerClient
from server.secret_ballots.jobs import BoxJob
from server.session.log.events import AgendaLine
from server.session.log.state import State
from server.store.accounts import people, rulings
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.tables.accounts import installation
from server.store.tables.bodies import RulingRow
from tests.support.installations import Installation, introduce
from tests.support.live_session import SESSION, enter, recorder
from tests.support.meeting import convened
from tests.support.restoring import backed_up, restored, signed_in_again
from voting.belenios import Marks

ALLOWED = {
    "online.secret_ballot_allowed": True,
    "online.barred_contents": (),
    "online.paper_only": (),
}
PATIENCE = 60.0  # seconds; a guard, not a claim


def rule(conn: Connection, values: Mapping[str, Any]) -> None:
    """Stores rulings with these values for the installation's own Party body."""
    now, account, since = datetime.now(UTC), new_id(), date(2023, 1, 1)
    people.create_account(conn, account, f"08{secrets.randbelow(10**8):08}", "Quản trị", now)
    body = conn.scalar(select(installation.c.id))
    for key, value in values.items():
        row = RulingRow(new_id(), key, value, since, "Đảng ủy", "7-QĐ", since, account, now, body)
        rulings.create_ruling(conn, row)


@dataclass
class VotingCell:
    """A cell, its committee and members' phones in a secret vote chaired by p01.

    No worker runs unless a test starts one; `work` runs the ballot box job once.
    """

    cell: Installation
    committee: Installation
    phones: dict[str, BoxPhone]
    board: tuple[str, ...]
    _recording: AsyncExitStack

    @property
    def chair(self) -> HeadlessMember:
        return self.phones["p01"].member

    @property
    def motion(self) -> dict[str, Any]:
        """The latest motion in the chair's view."""
        motion: dict[str, Any] = self.chair.view["motions"][-1]
        return motion

    @property
    def box(self) -> str:
        return str(self.motion["box"]["id"])

    async def state(self) -> State:
        return await self.cell.services.session.state(SESSION)

    async def settled(self) -> None:
        """Waits until every phone has seen the whole log."""
        seq = (await self.state()).seq
        for phone in self.phones.values():
            await phone.member.until(lambda view: view["head"]["seq"] >= seq, PATIENCE)

    async def give(self, command: str, **body: Any) -> None:
        await self.chair.command(command, **body)
        await self.settled()

    async def on_motion(self, command: str, **body: Any) -> None:
        await self.give(command, motion=self.motion["id"], **body)

    @asynccontextmanager
    async def job(self, services: CoreServices | None = None) -> AsyncIterator[BoxJob]:
        """Yields a new ballot box job, as in a worker that has just started."""
        services = services or self.cell.services
        app = AppClient(services.config, services.keys)
        async with PeerClient(services.keys, services.clock) as client:
            try:
                yield BoxJob(services, app, client)
            finally:
                await app.close()

    async def work(self) -> None:
        async with self.job() as job:
            await job.run()
        await self.settled()

    async def restore(self, site: Installation, backup: Path | None = None) -> None:
        """Restores the installation from `backup`, or from a backup made now."""
        await self._recording.aclose()
        await restored(site, backup or await backed_up(site, timedelta()))
        await signed_in_again(site)
        _record(self.cell, self._recording)

    async def status(self) -> dict[str, Any]:
        return await self.phones["p01"].status(self.motion)

    async def propose(self, purpose: str, *names: str, **more: Any) -> None:
        await self.give("propose-matter", item="i1", purpose=purpose, names=names, **more)

    async def elect_board(self) -> None:
        await self.propose("board", *self.board)
        await self.on_motion("open-vote")
        for phone in self.phones.values():
            await phone.member.cast(phone.member.ballot("approve", self.motion))
        await self.on_motion("close-vote")
        await self.on_motion("announce")

    async def key_round(self) -> None:
        for person in self.motion["box"]["board"]:
            await self.phones[person].key_round(self.motion)

    async def make_key(self) -> None:
        for _ in range(3):
            await self.key_round()
        await self.work()
        await self.key_round()
        await self.work()
        assert self.motion["box"]["stage"] != "keying", (await self.status())["problem"]

    async def vote(self, slips: Iterable[Marks]) -> None:
        for phone, marks in zip(self.phones.values(), slips, strict=False):
            await phone.vote(marks, self.motion)
        await self.settled()

    async def open_box(self) -> None:
        for person in self.board[-self.motion["box"]["threshold"] :]:
            await self.phones[person].open_box(self.motion)
        await self.settled()

    async def count(self) -> tuple[tuple[int, ...], ...]:
        """Closes the vote, decrypts the ballot box and returns the totals."""
        await self.on_motion("close-vote")
        await self.work()
        await self.open_box()
        await self.work()
        await self.work()
        return await self.sums()

    async def sums(self) -> tuple[tuple[int, ...], ...]:
        sheet = (await self.state()).motions[self.motion["id"]].counting.sheet
        assert sheet, (await self.status())["problem"]
        return sheet.marks


@asynccontextmanager
async def voting_cell(
    folder: Path,
    members: int = 5,
    decision: str = "classify_member",
    allowed_above: bool = True,
    kind: type[Installation] = Installation,
) -> AsyncIterator[VotingCell]:
    """Yields a session at its only item, with the last three members as counting board."""
    cell = kind.prepare(folder / "cell", "cell", "Chi bộ bản Thử", "installation1")
    committee = kind.prepare(folder / "committee", "committee", "Đảng ủy xã Thử")
    async with AsyncExitStack() as leaving:
        for site in (cell, committee):
            leaving.push_async_callback(site.stop)
        await asyncio.gather(cell.start(), committee.start())
        await introduce(cell, committee)
        if allowed_above:
            await committee.services.database.write(rule, ALLOWED)
        tokens = await _convene(cell, members, decision)
        recording = await leaving.enter_async_context(AsyncExitStack())
        _record(cell, recording)
        joining = (_join(cell, token, n, leaving) for n, token in enumerate(tokens.values()))
        phones = dict(zip(tokens, await asyncio.gather(*joining), strict=True))
        voting = VotingCell(cell, committee, phones, tuple(tokens)[-3:], recording)
        await _to_the_item(voting)
        await voting.elect_board()
        yield voting


def _record(cell: Installation, until: AsyncExitStack) -> None:
    """Starts a simulated recorder whose own services outlast a restart of the application."""
    services = build_services(cell.config)
    until.callback(services.database.close)
    until.enter_context(recorder(services))


async def _convene(cell: Installation, members: int, decision: str) -> dict[str, str]:
    services, now = cell.services, datetime.now(UTC)
    tokens = {f"p{n:02}": secrets.token_urlsafe(32) for n in range(1, members + 1)}
    await services.database.write(enter, tokens, now, probationary=0)
    item = AgendaLine(id="i1", number=1, kind="vote", title="Mục một", minutes=30)
    item = replace(item, motion="Nội dung đã chuẩn bị", decision=decision)
    first = convened(members, 0, 0, "online", (item,), services.keys.seal, ALLOWED, now)
    await services.session.convene(SESSION, first, "p01", now)
    return tokens


async def _join(cell: Installation, token: str, seed: int, leaving: AsyncExitStack) -> BoxPhone:
    account = Account(cell.url)
    leaving.push_async_callback(account.close)
    account.http.cookies.set("chibo", token)
    account.me = await account.get("/api/me")
    member = HeadlessMember(account, SESSION)
    leaving.push_async_callback(member.leave)
    return BoxPhone(await member.join(), Random(seed).randbytes)


async def _to_the_item(cell: VotingCell) -> None:
    def all_are_here(view: dict[str, Any]) -> bool:
        return all(person["connected"] for person in view["people"])

    await cell.chair.until(all_are_here, PATIENCE)
    await cell.chair.command("open")
    await cell.chair.command("name-secretary", person="p02")
    await cell.give("start-roll-call")
    await asyncio.gather(*(phone.member.check_in() for phone in cell.phones.values()))
    await cell.chair.command("finish-roll-call")
    await cell.chair.command("approve-agenda")
    await cell.give("start-item", item="i1")
