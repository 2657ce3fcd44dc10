"""An officer's three steps for a new cell: who may take them, and what reaches the cell."""

from collections.abc import AsyncIterator
from datetime import UTC, date, datetime, timedelta
from typing import Any

import httpx
import pytest

from server.base.times import vietnam_day
from server.oversight.enrolment.devices import hold_after_recovery, signed_statement
from tests.server.oversight.desk.dispatches import send
from tests.support.correspondence import exchange, of_cell
from tests.support.installations import Pair, meeting_of, ok, send_once
from tests.support.meeting import Meeting
from tests.support.register import CELL, first_answer, synchronise, with_members
from tests.support.reported import delivered
from voting.signing import PrivateKey, to_base64url

UNLOCKING = "factor.passkey_alone"
LIST = "/api/officer/first-months"


def day(offset: int = 0) -> date:
    return vietnam_day(datetime.now(UTC)) + timedelta(days=offset)


def document(answers: dict[str, str]) -> dict[str, Any]:
    settings = [{"key": key, "value": value} for key, value in answers.items()]
    dates = {"date": f"{day(-1)}", "effective_from": f"{day(-1)}"}
    return {"settings": settings, "number": "25-QĐ/ĐU", **dates}


@pytest.fixture
async def officer(pair: Pair) -> AsyncIterator[httpx.AsyncClient]:
    await with_members(pair[0])
    await synchronise(pair[0])
    async with await pair[1].officer() as client:
        yield client


async def month(officer: httpx.AsyncClient) -> Any:
    return ok(await officer.get(f"{CELL}/first-month"))


async def questions_url(officer: httpx.AsyncClient) -> str:
    return f"/api/officer/bodies/{(await month(officer))['body_id']}/questions"


async def defaults(officer: httpx.AsyncClient) -> dict[str, str]:
    rules = ok(await officer.get(await questions_url(officer)))["rules"]
    return {rule["key"]: rule["value"] for rule in rules}


async def test_answers_bind_the_cell_and_make_one_notice(pair: Pair, officer: httpx.AsyncClient):
    url = await questions_url(officer)
    first, *_ = ok(await officer.get(url))["questions"]
    answers = await defaults(officer)
    assert (first["key"], answers[UNLOCKING]) == (UNLOCKING, "false")
    assert "biểu quyết thay" in first["cost"]
    assert (await month(officer))["open_questions"] == 10

    async with await of_cell(pair[0], "secretary") as leader:
        left = ok(await officer.post(url, json=document(answers | {UNLOCKING: "true"})))
        await send_once(pair[0].services, "tree")
        rules = {rule["key"]: rule for rule in ok(await leader.get("/api/rules"))["rules"]}
        (notice,) = ok(await leader.get("/api/me/notices"))["notices"]

    assert (left["questions"], (await month(officer))["open_questions"]) == ([], 0)
    assert (rules[UNLOCKING]["value"], rules[UNLOCKING]["binding"]) == ("true", True)
    assert notice["text"].startswith("Có các quy định mới theo 25-QĐ/ĐU")
    assert notice["text"].count("Thay đổi") == 1
    assert "chỉ bằng mở khóa máy? Nay là: có." in notice["text"]


async def test_committee_that_answered_the_earlier_twelve_is_asked_only_about_unlocking(
    pair: Pair, officer: httpx.AsyncClient
):
    earlier = await defaults(officer)
    del earlier[UNLOCKING]
    async with await pair[1].officer("administrator") as administrator:
        ruling = document(earlier) | {"issuer": "Đảng ủy xã"}
        ok(await administrator.post("/api/admin/rulings", json=ruling))
    assert await defaults(officer) == {UNLOCKING: "false"}
    assert (await month(officer))["open_questions"] == 1


@pytest.mark.logs("first_month.answer_questions")
@pytest.mark.parametrize(
    ("key", "value", "code"),
    [
        ("floor.seconds", "600", "question_not_open"),
        ("session.min_minutes", "60", "question_not_open"),
        ("recording.kept_months", "1", "rule_value_unfit"),
        ("online.barred_contents", "anything", "rule_value_unfit"),
        ("online.authorisation_required", "false", "rule_value_unfit"),
    ],
)
async def test_officer_sets_no_other_rule_and_changes_no_answer(
    officer: httpx.AsyncClient, key: str, value: str, code: str
):
    url = await questions_url(officer)
    ok(await officer.post(url, json=document({"session.min_minutes": "90"})))
    before = await defaults(officer)
    refused = await officer.post(url, json=document({UNLOCKING: "true", key: value}))
    assert refused.json()["code"] == code
    assert await defaults(officer) == before


async def test_authorisation_enters_the_cells_file_with_its_own_date(
    pair: Pair, officer: httpx.AsyncClient
):
    permit = {"number": "26-CV/ĐU", "until": f"{day(90)}", "signed_on": f"{day(-3)}"}
    for fault, code in (
        ({"until": None}, "dispatch_permit"),
        ({"signed_on": f"{day(2)}"}, "document_in_future"),
    ):
        assert (await send(officer, "permit", "Đồng ý", **permit | fault)).json()["code"] == code
    assert (await month(officer))["authorisation"] is None

    ok(await send(officer, "permit", "Đồng ý", **permit))
    await exchange(pair[0])
    async with await of_cell(pair[0], "secretary") as leader:
        (held,) = ok(await leader.get("/api/cells/cell1/authorisations"))["authorisations"]
    assert (held["number"], held["date"]) == (permit["number"], permit["signed_on"])
    assert (await month(officer))["authorisation"] == {"number": "26-CV/ĐU", "until": f"{day(90)}"}


@pytest.mark.parametrize("sent", [True, False])
async def test_only_an_unsent_authorisation_is_the_cells_own_claim(
    pair: Pair, officer: httpx.AsyncClient, sent: bool
):
    meeting = held_session(pair)
    cited = meeting.state.convened.authorisation
    if sent:
        until = max(f"{day()}", cited.valid_until)
        ok(await send(officer, "permit", "Đồng ý", number=cited.number, until=until))
    await delivered(pair, meeting)
    codes = {ground["code"] for ground in (await first_answer(officer))["grounds"]}
    assert ("permit_unchecked" in codes) != sent


async def test_first_report_ends_the_first_month(pair: Pair, officer: httpx.AsyncClient):
    assert len(ok(await officer.get(LIST))["cells"]) == 1
    await delivered(pair, held_session(pair))
    assert ok(await officer.get(LIST))["cells"] == []


def held_session(pair: Pair) -> Meeting:
    meeting = meeting_of(pair[0]).gather("p02", "p03", "p04").open().roll_call()
    meeting.to_items().to_vote().voted(p01="approve", p02="approve", p03="approve").to_close()
    return meeting


async def test_card_counts_enrolled_members_and_goes_when_all_is_done(officer: httpx.AsyncClient):
    ok(await officer.post(await questions_url(officer), json=document(await defaults(officer))))
    ok(await send(officer, "permit", "Đồng ý", number="26-CV/ĐU", until=f"{day(90)}"))
    members = ok(await officer.get(f"{CELL}/enrolments"))["members"]
    for enrolled, member in enumerate(members):
        (listed,) = ok(await officer.get(LIST))["cells"]
        assert (listed["enrolled"], listed["members"]) == (enrolled, 6)
        await enrol(officer, member["member_id"])
    assert ok(await officer.get(LIST))["cells"] == []


@pytest.mark.parametrize("settled_by", ["check", "revoke"])
async def test_recovery_is_listed_until_settled_and_a_new_phone_counts_meanwhile(
    pair: Pair, officer: httpx.AsyncClient, settled_by: str
):
    async def members() -> Any:
        return ok(await officer.get(f"{CELL}/enrolments"))["members"]

    async def enrolled_and_recovered() -> tuple[int, list[int]]:
        enrolled = sum(member["is_enrolled"] for member in await members())
        assert (await month(officer))["enrolled"] == enrolled
        cells = ok(await officer.get("/api/officer/recoveries"))["cells"]
        return enrolled, [cell["members"] for cell in cells]

    member_id = (await members())[0]["member_id"]
    await enrol(officer, member_id)
    [old] = (await members())[0]["devices"]
    assert await enrolled_and_recovered() == (1, [])

    services = pair[1].services
    await services.database.write(hold_after_recovery, member_id, services.clock())
    assert await enrolled_and_recovered() == (0, [1])
    await enrol(officer, member_id)
    assert await enrolled_and_recovered() == (1, [1])

    url = f"{CELL}/members/{member_id}/devices/{old['id']}/{settled_by}"
    ok(await officer.post(url, json={}))
    assert await enrolled_and_recovered() == (1, [])


async def enrol(officer: httpx.AsyncClient, member_id: str) -> None:
    """Enrols a device with the code on the officer's screen."""
    url = f"{CELL}/members/{member_id}/invitation"
    code = ok(await officer.post(url, json={"way": "officer"}))["cards"][0]["code"]
    key = PrivateKey.generate()
    signature = key.sign(signed_statement(member_id, "enrol", code))
    body = {"code": code, "spki": to_base64url(key.public.spki), "signature": signature}
    ok(await officer.post("/api/enrolment", json=body))
