"""Invalid input to a ballot box is refused without effect, and ended boxes are erased."""

import json
import os
from collections.abc import Awaitable
from pathlib import Path
from typing import Any

import pytest
from sqlalchemy import update

from server.base.texts import say
from server.demo.headless import ServerRefused
from server.secret_ballots.queries import ballots, secrets
from server.secret_ballots.tables import box_ballot
from server.store.meeting import cell_boxes
from tests.support.installations import Installation, send_once
from tests.support.voting_cell import ALLOWED, VotingCell, rule, voting_cell
from voting import belenios

SLIPS = [[0, 1], [0, 1], [0, 2], [1, None], [0, 1]]
SUMS = ((4, 1, 0, 0), (0, 3, 1, 0))


async def held(site: Installation, box: str) -> tuple[set[str], set[str]]:
    """Returns the names of a ballot box's stored secrets and the hashes of its ballots."""
    database, keys = site.services.database, site.services.keys
    return set(await database.read(secrets.of_box, keys, box)), await database.read(
        ballots.hashes, box
    )


async def refusal(cell: VotingCell, act: Awaitable[Any]) -> str:
    async def stored() -> object:
        types = [row["type"] for row in cell.chair.headers if row["type"].startswith("box-")]
        return types, await held(cell.cell, cell.box)

    before = await stored()
    with pytest.raises(ServerRefused) as caught:
        await act
    await cell.settled()
    assert await stored() == before
    assert 400 <= caught.value.status < 500
    assert caught.value.message.endswith(".")
    return caught.value.code


def post(cell: VotingCell, person: str, route: str, body: dict[str, Any]) -> Awaitable[Any]:
    return cell.phones[person].member.send(f"boxes/{cell.box}/{route}", None, body)


async def test_invalid_keys_ballots_and_shares_do_not_disrupt_secret_vote(tmp_path: Path):
    async with voting_cell(tmp_path) as cell:
        await cell.propose("classify", "p01", "p02")
        await wrong_key_rounds(cell)
        await wrong_ballots(cell)
        await wrong_shares(cell)
        await cell.work()
        assert await cell.sums() == SUMS


async def wrong_key_rounds(cell: VotingCell) -> None:
    async def message(person: str) -> dict[str, Any]:
        phone = cell.phones[person]
        return phone.key_message(cell.motion, await phone.status(cell.motion))

    assert await refusal(cell, post(cell, "p01", "key", await message("p03"))) == "box_board_only"
    early = {"round": "signature", "payload": "x"}
    assert await refusal(cell, post(cell, "p03", "key", early)) == "box_round_early"
    for key_round in ("cert", "polynomial", "verification_key"):
        sent = await message("p03")
        for payload in ("{}", "[" * 5000, "chữ", sent["payload"]):  # the last is another's
            wrong = post(cell, "p04", "key", {"round": key_round, "payload": payload})
            assert await refusal(cell, wrong) == "box_round_wrong"
        await post(cell, "p03", "key", sent)
        again = await post(cell, "p03", "key", await message("p03"))  # as after a reload
        assert again["waiting"] == ["p04", "p05"]
        await cell.key_round()
    other_phone = belenios.make_cert(belenios.make_seed(os.urandom), 0, 3, os.urandom)
    wrong = post(cell, "p03", "key", {"round": "cert", "payload": other_phone})
    assert await refusal(cell, wrong) == "box_other_phone"
    assert len((await cell.phones["p03"].status(cell.motion))["polynomials"]) == 3
    assert (await cell.status())["polynomials"] == []
    await cell.work()
    forged = await message("p03") | {"payload": (await message("p04"))["payload"]}
    assert await refusal(cell, post(cell, "p03", "key", forged)) == "box_signature_invalid"
    await cell.key_round()
    await cell.work()


async def wrong_ballots(cell: VotingCell) -> None:
    first, second = cell.phones["p01"], cell.phones["p02"]
    text = await first.encrypt([3, 3], cell.motion)
    assert (await refusal(cell, first.send(text, cell.motion))).startswith(("ballot_", "vote_"))
    await cell.on_motion("open-vote")
    await first.send(text, cell.motion)
    await cell.settled()
    own = await second.encrypt([0, 0], cell.motion)
    swapped = json.loads(own)
    swapped["answers"].reverse()
    for wrong in ("", "{}", own + " ", json.dumps(swapped, separators=(",", ":"))):
        assert await refusal(cell, second.send(wrong, cell.motion)) == "box_ballot_wrong"
    unsigned = second.member.cast_encrypted(
        second.member.ballot("0" * 64, cell.motion), cell.box, own
    )
    assert await refusal(cell, unsigned) == "box_ballot_wrong"
    board = cell.phones["p03"].member
    listing = f"{board.path}/boxes/{cell.box}/ballots"
    assert await refusal(cell, board.account.get(listing)) == "box_still_open"
    await cell.vote(SLIPS)
    assert await refusal(cell, second.send(text, cell.motion)) == "box_ballot_copied"  # superseded

    last = await first.encrypt(SLIPS[0], cell.motion)
    signed = first.member.ballot(belenios.digest(last), cell.motion)
    ack = await first.member.cast_encrypted(signed, cell.box, last)
    await cell.on_motion("close-vote")
    assert (await first.member.cast_encrypted(signed, cell.box, last))["seq"] == ack["seq"]
    assert await refusal(cell, second.send(own, cell.motion)) == "ballot_motion_closed"
    assert await refusal(cell, first.member.account.get(listing)) == "box_board_only"
    assert len((await board.account.get(listing))["ballots"]) == 5


async def wrong_shares(cell: VotingCell) -> None:
    phone = cell.phones["p03"]
    share = await phone.share(cell.motion)
    assert await refusal(cell, post(cell, "p03", "shares", share)) == "box_share_early"

    database, (_, counted) = (
        cell.cell.services.database,
        (await cell.state()).motions[cell.motion["id"]].box.counted[0],
    )
    stored = await database.read(ballots.of_box, cell.box)
    change = update(box_ballot).where(box_ballot.c.hash == counted)
    other = next(text for digest, text in stored.items() if digest != counted)
    await database.write(lambda conn: conn.execute(change.values(text=other)))
    await cell.work()
    status = await cell.status()
    assert (status["problem"], status["waiting"][0]) == (say("refused.box_ballots_lost"), "cell")
    await database.write(lambda conn: conn.execute(change.values(text=stored[counted])))
    await cell.work()

    assert await refusal(cell, post(cell, "p01", "shares", share)) == "box_board_only"
    own_part = phone.parts[cell.box]
    phone.parts[cell.box] = cell.phones["p04"].parts[cell.box]
    assert await refusal(cell, phone.open_box(cell.motion)) == "box_share_wrong"
    await cell.open_box()
    phone.parts[cell.box] = own_part
    await phone.open_box(cell.motion)  # one too many is no error
    assert (await cell.status())["waiting"] == ["committee"]


async def test_stalled_ballot_box_shows_cause_and_cancelled_box_is_erased(tmp_path: Path) -> None:
    async with voting_cell(tmp_path, allowed_above=False) as cell:

        async def problem() -> str | None:
            await cell.work()
            return (await cell.status())["problem"]

        async def assert_erased(box: str) -> None:
            await cell.work()
            for site in (cell.cell, cell.committee):
                assert await held(site, box) == (set(), set())

        await cell.propose("classify", "p01", "p02")
        await cell.committee.stop()
        assert await problem() == say("box_problem.committee_away")
        await cell.committee.start()
        assert await problem() == say("refused.box_not_allowed")
        await cell.committee.services.database.write(rule, ALLOWED)
        assert await problem() is None

        await cell.key_round()
        replaced = cell.box
        await cell.on_motion("request-box", without=["p03"])
        await assert_erased(replaced)

        await cell.make_key()
        await cell.on_motion("open-vote")
        await cell.vote(SLIPS[:3])
        await cell.work()
        void = cell.box
        assert [len(stored) for stored in await held(cell.committee, void)] == [1, 3]
        await cell.on_motion("void-vote", reason="Máy hỏng")
        await assert_erased(void)

        await cell.on_motion("repeat-vote")
        await cell.make_key()
        await cell.vote(SLIPS[:1])
        await cell.give("abandon", reason="Mất điện")
        await assert_erased(cell.box)
        assert await cell.cell.services.database.read(cell_boxes.all_boxes) == []


async def test_restore_loses_key_part_so_secret_vote_is_repeated(tmp_path: Path) -> None:
    async with voting_cell(tmp_path) as cell:

        async def repeat_because(code: str) -> None:
            await cell.work()
            assert (await cell.status())["problem"] == say(f"refused.{code}")
            await cell.on_motion("void-vote", reason="Máy chủ vừa khôi phục")
            await cell.on_motion("repeat-vote")
            await cell.make_key()

        await cell.propose("classify", "p01", "p02")
        await cell.make_key()
        await cell.on_motion("open-vote")
        await cell.restore(cell.cell)
        assert await refusal(cell, cell.phones["p05"].vote([3, 3], cell.motion)) == "box_key_lost"
        await send_once(cell.cell.services, "restore")
        await repeat_because("box_key_lost")

        await cell.vote([[3, 3]] * 3)
        await cell.restore(cell.committee)
        await cell.on_motion("close-vote")
        await cell.work()
        await cell.open_box()
        await repeat_because("box_part_gone")

        await cell.vote(SLIPS)
        assert await cell.count() == SUMS
