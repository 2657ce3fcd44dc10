"""A secret vote with the committee's server as a trustee."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from typing import Any

from server.accounts.people.rules_view import serialise_value
from server.federation.protocol.client import PeerClient
from server.secret_ballots.cell.committee_client import CommitteeTrustee
from server.secret_ballots.protocol import BoxCount
from server.secret_ballots.queries import ballots, secrets
from server.store.composition import build_core
from server.store.meeting import events
from tests.server.federation.secret_vote import RULING, SecretVote
from tests.support.installations import SESSION, Installation, meeting_of, ok


async def enter_ruling(site: Installation, values: dict[str, Any] = RULING) -> None:
    document = {"issuer": "Đảng ủy xã Thử", "number": "7-QĐ/ĐU", "date": "2026-01-05"}
    async with await site.officer("administrator") as administrator:
        settings = [{"key": key, "value": serialise_value(value)} for key, value in values.items()]
        body = {"settings": settings, "effective_from": "2026-01-05", **document}
        ok(await administrator.post("/api/admin/rulings", json=body))


@dataclass
class Both:
    cell: Installation
    committee: Installation
    client: PeerClient
    vote: SecretVote

    async def trustee(self) -> CommitteeTrustee:
        """Stores the vote's log and ballots at the cell; returns a client for the committee."""
        services, vote = self.cell.services, self.vote
        head = await services.database.read(events.head, SESSION)
        if head is None or head[0] < vote.m.state.seq:
            await self.cell.hold(vote.m)
        for digest, text in vote.texts.items():
            row = SESSION, vote.id, digest, text, services.clock()
            await services.database.write(ballots.add, *row)
        return CommitteeTrustee(services, self.client, SESSION, vote.id)

    async def opened(self) -> SecretVote:
        await enter_ruling(self.committee)
        trustee = await self.trustee()
        return self.vote.open(await trustee.sign(*self.vote.make_key(await trustee.key())))

    async def counted(self) -> BoxCount:
        (await self.opened()).cast_all().close().share()
        return await (await self.trustee()).count()

    async def has_part(self, box: str = "") -> bool:
        services = self.committee.services
        return bool(
            await services.database.read(secrets.of_box, services.keys, box or self.vote.id)
        )


@asynccontextmanager
async def secret_vote_between(cell: Installation, committee: Installation) -> AsyncIterator[Both]:
    """Yields a scripted secret vote between a cell and its committee.

    The cell's application must not run, or it would log that nobody is connected.
    """
    services = cell.services = build_core(cell.config)
    vote = SecretVote(meeting_of(cell, rules=RULING), services.keys.seal).request()
    async with PeerClient(services.keys, services.clock) as client:
        yield Both(cell, committee, client, vote)
    services.database.close()
