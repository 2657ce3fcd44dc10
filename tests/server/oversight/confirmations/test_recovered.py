"""A phone that was enrolled before a recovery may be lost, or be the robbed member's only voice."""

from collections.abc import AsyncIterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any

import httpx
import pytest

from server.oversight.confirmations.asking import ask_members
from server.oversight.enrolment.devices import hold_after_recovery
from server.oversight.enrolment.tables import member_device
from tests.server.oversight.confirmations.members import (
    MEMBERS,
    Phone,
    held_and_delivered,
    listed,
    registered,
    third_answer,
    visitor,
)
from tests.server.verify.recovering import recover
from tests.support.installations import Pair, meeting_of, ok
from tests.support.reported import delivered
from tests.support.snapshots import from_snapshot

CELL = MEMBERS.removesuffix("/members")
DOUBT = "recovered_decided"


@dataclass
class Recovered:
    """Member 3 was recovered during the session, and then cast the deciding ballot."""

    officer: httpx.AsyncClient
    old_phone: Phone

    async def old_device(self) -> Any:
        members = ok(await self.officer.get(f"{CELL}/enrolments"))["members"]
        return next(row for row in members if row["member_id"] == "r3")["devices"][0]

    async def codes(self) -> set[str]:
        return {row["code"] for row in (await third_answer(self.officer))["grounds"]}

    async def ballot_shown(self) -> str:
        (vote,) = (await self.old_phone.waiting())["statement"]["votes"]
        return str(vote["own"])


@pytest.fixture
async def recovered(pair: Pair) -> AsyncIterator[Recovered]:
    cell, committee = pair
    meeting = meeting_of(cell).gather("p02", "p03", "p04", "p05").open().roll_call().to_items()
    long_before = member_device.update().values(enrolled_at=meeting.now - timedelta(days=30))
    recover(meeting, "p03")
    ballots = dict.fromkeys(("p01", "p02", "p03"), "approve") | {"p04": "disapprove"}
    await registered(committee, 6)
    async with await committee.officer() as officer, visitor(committee) as http:
        old_phone = await Phone(http, 3).enrolled(officer)
        await committee.services.database.write(lambda conn: conn.execute(long_before))
        await delivered(pair, meeting.to_vote().voted(**ballots).to_close())
        await ask_members(committee.services)
        yield Recovered(officer, old_phone)


async def test_finder_reads_no_ballot_and_ends_no_doubt(recovered: Recovered) -> None:
    officer, lost = recovered.officer, recovered.old_phone
    assert await recovered.ballot_shown() == "voted"
    ok(await lost.answers("confirmed"))
    assert {DOUBT, "confirmed_recovered"} <= await recovered.codes()
    device = await recovered.old_device()
    assert device["doubt"] == "recovered"

    new_phone = await Phone(lost.http, 3).enrolled(officer)
    assert (await new_phone.waiting())["answer"] is None
    ok(await officer.post(f"{MEMBERS}/r3/devices/{device['id']}/revoke", json={}))
    assert {DOUBT, "confirmed_revoked"} <= await recovered.codes()
    ok(await new_phone.answers("confirmed"))
    assert DOUBT not in await recovered.codes()


async def test_finder_does_not_learn_what_the_new_phone_answered(recovered: Recovered) -> None:
    new_phone = await Phone(recovered.old_phone.http, 3).enrolled(recovered.officer)
    ok(await new_phone.answers("disputed"))
    assert (await recovered.old_phone.waiting())["answer"] is None


async def test_held_phones_dispute_is_not_shown_as_the_members(recovered: Recovered) -> None:
    ok(await recovered.old_phone.answers("disputed"))
    new_phone = await Phone(recovered.old_phone.http, 3).enrolled(recovered.officer)
    assert (await new_phone.waiting())["answer"] is None
    witness = (await listed(recovered.officer))[3]
    assert witness["sender_doubted"]
    assert [dispute["sender_doubted"] for dispute in witness["disputes"]] == [True]

    ok(await new_phone.answers("disputed"))
    assert not (await listed(recovered.officer))[3]["sender_doubted"]


async def test_robbed_members_dispute_outweighs_any_confirmation(recovered: Recovered) -> None:
    assert (await recovered.old_phone.waiting())["statement"]["recovered_at"]
    ok(await recovered.old_phone.answers("disputed"))
    takers_phone = await Phone(recovered.old_phone.http, 3).enrolled(recovered.officer, "card")
    ok(await takers_phone.answers("confirmed"))
    witness = (await listed(recovered.officer))[3]
    assert (witness["answer"], witness["way"]) == ("disputed", "device")
    assert {DOUBT, "disputed"} <= await recovered.codes()


async def test_member_who_kept_the_phone_needs_no_new_enrolment(recovered: Recovered) -> None:
    officer, phone = recovered.officer, recovered.old_phone
    ok(await phone.answers("confirmed"))
    assert (await phone.waiting())["answer"] == "confirmed"
    checked = {"device_ids": [(await recovered.old_device())["id"]]}
    ok(await officer.post(f"{CELL}/checks", json=checked))
    assert "1/5" in (await third_answer(officer))["headline"]
    codes = await recovered.codes()
    assert {DOUBT, "confirmed_abridged"} <= codes
    assert not codes & {"confirmed_recovered", "not_shown", "unconfirmable"}

    assert (await phone.waiting())["answer"] is None
    assert await recovered.ballot_shown() == "approve"
    ok(await phone.answers("confirmed"))
    assert not await recovered.codes() & {DOUBT, "confirmed_abridged"}


async def test_recovery_leaves_earlier_confirmations_direct(pair: Pair) -> None:
    committee = pair[1]
    await from_snapshot(pair, held_and_delivered)
    await registered(committee, 6)
    await ask_members(committee.services)
    async with await committee.officer() as officer, visitor(committee) as http:
        ok(await (await Phone(http, 3).enrolled(officer)).answers("confirmed"))
        before = await third_answer(officer)
        await committee.services.database.write(hold_after_recovery, "r3", datetime.now(UTC))
        assert await third_answer(officer) == before
