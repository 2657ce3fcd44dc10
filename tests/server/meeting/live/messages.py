"""Reads the messages of the live socket."""

import asyncio
from itertools import pairwise
from typing import Any

from tests.support.live_session import SESSION, Person
from voting.signing import statement_hash


def chained(headers: list[dict[str, Any]]) -> None:
    """Asserts that log headers are consecutive, hash-linked and correctly hashed."""
    for before, after in pairwise(headers):
        assert after["seq"] == before["seq"] + 1
        assert after["prev"] == before["hash"]
    for header in headers:
        covered = {name: value for name, value in header.items() if name != "hash"}
        assert statement_hash({"session": SESSION, **covered}) == header["hash"]


async def stage_of(person: Person, stage: str) -> dict[str, Any]:
    async with asyncio.timeout(40):
        while (view := await person.view())["stage"] != stage:  # noqa: ASYNC110
            await asyncio.sleep(0.05)
        return view
