"""Nothing that the cell's server stores, logs, sends or receives reveals a secret ballot."""

import asyncio
import json
import os
import re
import subprocess
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from typing import Any

import httpx
import pytest
from sqlalchemy import select
from structlog.testing import capture_logs

from server.demo.headless import HeadlessMember
from server.secret_ballots.queries import ballots, secrets
from server.secret_ballots.tables import box_secret
from tests.support.installations import Installation
from tests.support.restoring import backed_up
from tests.support.voting_cell import PATIENCE, voting_cell
from tests.support.waiting import until
from voting import belenios
from voting.belenios.group import G, Q, power
from voting.errors import BoxInvalid

SLIPS = [[0, 3], [0, None], [1, 2], [0, 2], [None, 2]]


@pytest.fixture
def traffic(monkeypatch: pytest.MonkeyPatch) -> list[bytes]:
    """Captures all HTTP and WebSocket traffic between phones, app, worker and committee."""
    seen: list[bytes] = []
    send, pieces, take = httpx.AsyncClient.send, httpx.Response.aiter_bytes, HeadlessMember._take

    async def sending(client: httpx.AsyncClient, request: httpx.Request, **more: Any) -> Any:
        seen.extend((request.url.raw_path, request.content))
        return await send(client, request, **more)

    async def receiving(response: httpx.Response, *more: Any) -> Any:
        whole = b"".join([piece async for piece in pieces(response, *more)])
        seen.append(whole)
        yield whole

    async def taking(member: HeadlessMember, message: dict[str, Any]) -> None:
        seen.append(json.dumps(message).encode())
        await take(member, message)

    monkeypatch.setattr(httpx.AsyncClient, "send", sending)
    monkeypatch.setattr(httpx.Response, "aiter_bytes", receiving)
    monkeypatch.setattr(HeadlessMember, "_take", taking)
    return seen


def disk(site: Installation) -> bytes:
    """Returns the contents of all of an installation's data files.

    A subprocess reads them: closing a file here would release SQLite's locks on it.
    """
    files = [path for path in site.config.data_dir.rglob("*") if path.is_file()]
    return subprocess.run(["cat", *files], check=True, capture_output=True).stdout


async def decrypted(site: Installation, box: str) -> bytes:
    stored = await site.services.database.read(secrets.of_box, site.services.keys, box)
    return json.dumps(stored).encode()


async def key_rows(site: Installation) -> list[bytes]:
    query = select(box_secret.c.encrypted)
    return await site.services.database.read(lambda conn: list(conn.scalars(query)))


def scalars(data: bytes) -> dict[str, str]:
    """Finds numbers in `data` that could be keys or randomness; maps public point to number."""
    numbers = {int(digits) for digits in re.findall(rb"[0-9]{60,77}", data)}
    return {power(G, number % Q): str(number) for number in numbers}


def opened(box: belenios.Box, keys: dict[str, str], texts: Iterable[str]) -> list[str]:
    """Returns the results of the individual ballots that the candidate keys can decrypt."""
    parts = {owner: keys[key] for owner, key in enumerate(box.keys, 1) if key in keys}
    results = []
    for text in texts:
        tally = belenios.add_up(box, [text])
        shares = {n: belenios.make_share(box, tally, part, os.urandom) for n, part in parts.items()}
        with suppress(BoxInvalid):
            results.append(belenios.result(box, tally, shares, 1))
    return results


@pytest.mark.core
async def test_cell_server_cannot_decrypt_ballots_and_erases_its_key_part(
    tmp_path: Path, traffic: list[bytes], caplog: pytest.LogCaptureFixture
) -> None:
    caplog.set_level("INFO")
    with capture_logs() as logged:
        async with voting_cell(tmp_path) as cell, cell.cell.worker():
            below, above = cell.cell, cell.committee
            await cell.propose("classify", "p01", "p02")
            await asyncio.gather(*(cell.phones[id_].make_key(cell.motion) for id_ in cell.board))
            await cell.on_motion("open-vote")
            await cell.vote(SLIPS)
            await until(lambda: _holds_all(above, cell.box))  # before anybody asks for a count
            box = await cell.phones["p01"].election(cell.motion)
            texts = await below.services.database.read(ballots.of_box, box.id)
            while_open, own_part = disk(below), await decrypted(below, box.id)
            committees_part = await decrypted(above, box.id)
            rows = {site.url: await key_rows(site) for site in (below, above)}
            backups = [(await backed_up(site)).read_bytes() for site in (below, above)]
            await cell.on_motion("close-vote")
            await cell.open_box()
            await cell.chair.until(lambda _: cell.motion["box"]["stage"] == "counted", PATIENCE)
            assert await cell.sums() == ((3, 1, 0, 0), (0, 0, 3, 1))
            await cell.on_motion("announce")
            afterwards = disk(below) + disk(above)

    logs = (repr(logged) + caplog.text).encode()
    everything = b"\n".join([while_open, own_part, backups[0], logs, *traffic])
    assert all(json.dumps(text).encode() in b"".join(traffic) for text in texts.values())
    candidates = scalars(everything + afterwards)
    assert [key in candidates for key in box.keys] == [True, False, False, False, False]
    assert opened(box, candidates, texts.values()) == []
    alphas = set(re.findall(r'"alpha":"(\w+)"', "".join(texts.values())))
    assert len(alphas) == 40
    assert not alphas & set(candidates), "the randomness of a ballot opens it"
    for phone in cell.phones.values():
        for secret in (*phone.seeds.values(), *phone.credentials.values()):
            assert secret.encode() not in everything
    for marks in SLIPS:
        assert json.dumps(marks).replace(" ", "").encode() not in everything.replace(b" ", b"")

    # The control: with the other trustees' parts, the same search reads every ballot.
    board = json.dumps([cell.phones[id_].parts[box.id] for id_ in cell.board[:2]]).encode()
    assert opened(box, candidates | scalars(committees_part), texts.values()) == []
    read = opened(box, candidates | scalars(committees_part + board), texts.values())
    plain = [[[int(mark == column) for column in range(4)] for mark in slip] for slip in SLIPS]
    assert sorted(json.loads(text)["result"] for text in read) == sorted(plain)

    # Stored encrypted, in no backup, and afterwards nowhere on either disk.
    assert candidates[box.keys[0]].encode() not in while_open + logs + b"".join(traffic)
    assert all(row[:32] in while_open for row in rows[below.url])
    for row in (*rows[below.url], *rows[above.url]):
        assert row[:32] not in afterwards + b"".join(backups)


async def _holds_all(site: Installation, box: str) -> bool:
    return len(await site.services.database.read(ballots.hashes, box)) == len(SLIPS)
