"""Restoring a cell's server during a secret vote: the chair's messages and recovery."""

import os
from contextlib import AsyncExitStack
from datetime import timedelta
from pathlib import Path

from server.base.texts import say
from server.demo.box_phone import BoxPhone
from server.demo.headless import HeadlessMember
from server.federation.cell.countersigning import LogHeadSender
from server.secret_ballots.queries import secrets
from tests.support.installations import send_once
from tests.support.live_session import SESSION
from tests.support.restoring import backed_up
from tests.support.voting_cell import VotingCell, voting_cell


async def witness(cell: VotingCell) -> None:
    async with cell.job() as job:
        await LogHeadSender(job.services, job.app, job.client).send(SESSION)


async def restore(cell: VotingCell, backup: Path | None = None) -> None:
    await cell.restore(cell.cell, backup)
    await send_once(cell.cell.services, "restore")


async def on_new_devices(cell: VotingCell, leaving: AsyncExitStack) -> None:
    """Rejoins everyone on new devices, since one that saw lost entries refuses to sign."""
    for person, phone in cell.phones.items():
        await phone.member.leave()
        member = HeadlessMember(phone.member.account, SESSION)
        leaving.push_async_callback(member.leave)
        cell.phones[person] = BoxPhone(await member.join(), os.urandom)


async def problem(cell: VotingCell) -> str | None:
    await cell.work()
    message: str | None = (await cell.status())["problem"]
    return message


async def test_restore_that_loses_countersigned_log_entries_blocks_secret_votes(tmp_path: Path):
    async with voting_cell(tmp_path) as cell, AsyncExitStack() as leaving:
        await cell.propose("classify", "p01", "p02")
        await cell.make_key()
        await cell.on_motion("open-vote")
        first, backup = cell.box, await backed_up(cell.cell, timedelta())
        for _ in range(3):  # so that the committee's copy stays the longer one
            await cell.vote([[1, 1]] * 5)
        await witness(cell)
        await restore(cell, backup)
        await on_new_devices(cell, leaving)

        assert await problem(cell) == say("trustee.history_differs")
        await cell.on_motion("void-vote", reason="Máy chủ vừa khôi phục")
        await cell.on_motion("repeat-vote")
        assert await problem(cell) == say("trustee.history_differs")
        assert cell.motion["box"]["stage"] == "keying"

        await cell.give("abandon", reason="Máy chủ vừa khôi phục")
        await cell.work()
        above = cell.committee.services
        assert await above.database.read(secrets.of_box, above.keys, first) == {}


async def test_unopened_ballot_box_must_be_requested_again_after_restore(tmp_path: Path) -> None:
    """Reusing the old request would hide lost log entries until the count."""
    async with voting_cell(tmp_path) as cell:
        await cell.propose("classify", "p01", "p02")
        for stage in ("keying", "ready"):
            await (cell.work() if stage == "keying" else cell.make_key())
            await restore(cell)
            assert await problem(cell) == say("refused.box_key_lost_unopened")
            assert cell.motion["box"]["stage"] == stage
            await cell.on_motion("request-box")
        await cell.make_key()
        assert await problem(cell) is None
