"""The verdict gives the true reason for each confirmation that does not count, and its remedy."""

from collections.abc import AsyncIterator
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any, get_args

import httpx
import pytest
from sqlalchemy import Executable

from server.oversight.confirmations import queries
from server.oversight.confirmations.tables import Way, confirmation
from server.oversight.confirmations.testimony import Outdated
from server.oversight.enrolment.devices import hold_after_recovery
from server.verify.answers import DeviceHold
from tests.server.oversight.confirmations.members import (
    MEMBERS,
    WITNESSES,
    Phone,
    by_link,
    held_and_delivered,
    listed,
    mailed,
    registered,
    third_answer,
    visitor,
)
from tests.support.installations import SESSION, Installation, Pair, ok
from tests.support.post_office import PostOffice
from tests.support.reported import expire_verdicts
from tests.support.snapshots import from_snapshot

CELL = MEMBERS.removesuffix("/members")
CHECK, ENROL = "Xem máy xong là được tính", "Cần đăng ký máy khác rồi xác nhận lại"
ON_DEVICE = "Cần xác nhận lại trên máy đã đăng ký"
REACH = "còn giữ máy thì xác nhận máy, mất thì thu hồi"


@dataclass
class Case:
    """A method named after a reason makes member 1 confirm in that way."""

    committee: Installation
    officer: httpx.AsyncClient
    http: httpx.AsyncClient
    office: PostOffice

    async def together(self) -> None:
        phones = [await Phone(self.http, n).enrolled(self.officer, "card") for n in (1, 2, 3)]
        await self._confirm_on(phones[0])

    async def shared(self) -> None:
        first = await Phone(self.http, 1).enrolled(self.officer)
        for n in (2, 3):
            await Phone(self.http, n, first.key).enrolled(self.officer)
        await self._confirm_on(first)

    async def recovered(self) -> None:
        phone = await Phone(self.http, 1).enrolled(self.officer)
        await self._confirm_on(phone)
        write = self.committee.services.database.write
        (answer,) = await write(queries.answers_of_session, SESSION)
        await write(hold_after_recovery, "r1", answer.at)

    async def revoked(self) -> None:
        await self.together()
        await self._revoke(disowned=False)

    async def disowned(self) -> None:
        await self._confirm_on(await Phone(self.http, 1).enrolled(self.officer))
        await self._revoke(disowned=True)

    async def cell_contact(self) -> None:
        links = await mailed(self.committee, self.office)
        ok(await by_link(self.http, links["1"], "confirmed"))

    async def verified_contact(self) -> None:
        await self._verify("1@example.vn")
        await self.cell_contact()

    async def call(self) -> None:
        await mailed(self.committee, self.office)
        answer = {"id": (await listed(self.officer))[1]["id"], "answer": "confirmed"}
        ok(await self.officer.post(f"{WITNESSES}/call", json=answer))

    async def contact_changed(self) -> None:
        await self.verified_contact()
        await self._verify("other@example.vn")

    async def statement_changed(self) -> None:
        phone = await Phone(self.http, 1).enrolled(self.officer)
        await self._confirm_on(phone)
        own = await phone.waiting()
        corrected = own["statement"] | {"cell_name": "Chi bộ khác"}
        await self.write(confirmation.update().filter_by(id=own["id"]).values(statement=corrected))

    async def _confirm_on(self, phone: Phone) -> None:
        await mailed(self.committee, self.office)
        ok(await phone.answers("confirmed"))

    async def _verify(self, contact: str) -> None:
        ok(await self.officer.post(f"{MEMBERS}/r1/contact", json={"contact": contact}))

    async def device(self) -> str:
        members = ok(await self.officer.get(f"{CELL}/enrolments"))["members"]
        return str(next(row for row in members if row["member_id"] == "r1")["devices"][0]["id"])

    async def _revoke(self, disowned: bool) -> None:
        url = f"{MEMBERS}/r1/devices/{await self.device()}/revoke"
        ok(await self.officer.post(url, json={"disowned": disowned}))

    async def write(self, query: Executable) -> None:
        await self.committee.services.database.write(lambda conn: conn.execute(query))
        await expire_verdicts(self.committee)


REASONS = {
    "together": CHECK,
    "shared": CHECK,
    "recovered": REACH,
    "revoked": ENROL,
    "disowned": ENROL,
    "cell_contact": ON_DEVICE,
    "verified_contact": ON_DEVICE,
    "call": ON_DEVICE,
    "contact_changed": ON_DEVICE,
    "statement_changed": ON_DEVICE,
}


@pytest.fixture
async def case(pair: Pair, office: PostOffice) -> AsyncIterator[Case]:
    await from_snapshot(pair, held_and_delivered)
    await registered(pair[1], 4)
    async with await pair[1].officer() as officer, visitor(pair[1]) as http:
        yield Case(pair[1], officer, http, office)


def stated_reasons(answer: dict[str, Any]) -> dict[str, str]:
    sentences = {row["code"].partition("_")[2]: row["sentence"] for row in answer["grounds"]}
    return {reason: sentences[reason] for reason in REASONS if reason in sentences}


def test_table_has_every_reason() -> None:
    assert {*REASONS, "device"} == {*get_args(DeviceHold), *get_args(Outdated), *get_args(Way)}


@pytest.mark.parametrize(("reason", "remedy"), REASONS.items(), ids=list(REASONS))
async def test_verdict_states_only_true_reason_and_remedy_that_is_still_possible(
    case: Case, reason: str, remedy: str
) -> None:
    await getattr(case, reason)()
    answer = await third_answer(case.officer)
    assert answer["headline"].startswith("0/")
    assert list(stated_reasons(answer)) == [reason]
    assert stated_reasons(answer)[reason] in answer["sentence"]
    assert remedy in stated_reasons(answer)[reason]
    witness = (await listed(case.officer))[1]
    assert (witness["not_counted"] or witness["way"]) == reason

    await case.write(confirmation.update().values(expires_at=datetime.now(UTC)))
    late = await third_answer(case.officer)
    assert "Đã hết hạn xác nhận" in late["sentence"]
    assert (remedy in stated_reasons(late)[reason]) == (remedy in (CHECK, REACH))

    if remedy in (CHECK, REACH):
        ok(await case.officer.post(f"{CELL}/checks", json={"device_ids": [await case.device()]}))
        checked = await third_answer(case.officer)
        assert checked["headline"].startswith("1/")
        assert stated_reasons(checked) == {}


async def test_dispute_from_held_device_is_not_blamed_on_the_cells_contact(case: Case) -> None:
    phones = [await Phone(case.http, n).enrolled(case.officer, "card") for n in (1, 2, 3)]
    await mailed(case.committee, case.office)
    ok(await phones[0].answers("disputed"))
    own = await Phone(case.http, 1).enrolled(case.officer)
    ok(await own.answers("confirmed"))
    keys = {row["key"] for row in (await third_answer(case.officer))["grounds"]}
    assert "confirmations.two_answers_device" in keys
    assert "confirmations.two_answers" not in keys
