"""Rulings, by which a Party body sets rules: validation, notices and withdrawal."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest

from server.accounts.people.rule_questions import TECHNICAL
from server.base.errors import NotFound, Refused
from server.store.accounts import accounts
from server.store.caller import Principal
from tests.support.desk import Desk

RULINGS = "/api/admin/rulings"
FLOOR = "floor.seconds"
UNSURE = "eligibility.counts_probationary"  # may be confirmed, not changed
DOCUMENT = {"issuer": "Đảng ủy xã Mường Tha", "number": "12-QĐ/ĐU", "date": "2026-11-01"}
CITED = "12-QĐ/ĐU ngày 01/11/2026, Đảng ủy xã Mường Tha"


def ruling(key: str, value: str, since: str = "2026-11-02") -> dict[str, Any]:
    return {"settings": [{"key": key, "value": value}], "effective_from": since, **DOCUMENT}


@pytest.fixture
async def people(desk: Desk, cell_id: str, member: Callable[..., dict[str, Any]]) -> list[Any]:
    """An administrator (who becomes the caller), the cell's secretary and a member."""
    members = []
    for n, roles in enumerate((["administrator"], ["secretary"], [])):
        path = "/api/cells/{cell_id}/members"
        person = await desk("POST", path, member(n), cell_id=cell_id)
        body = {"roles": roles}
        await desk("PUT", "/api/members/{member_id}/roles", body, member_id=person.id)
        members.append(person)
    desk.principal = Principal("account", account_id=members[0].account_id)
    return members


async def listed(desk: Desk, key: str) -> Any:
    return next(r for r in (await desk("GET", "/api/rules")).rules if r.key == key)


async def told(desk: Desk, person: Any) -> list[str]:
    rows = await desk.services.database.read(accounts.unseen_notices, person.account_id)
    return [row.code for row in rows if row.code.startswith("rule_")]


async def test_ruling_confirms_uncertain_rule_and_cites_document(desk: Desk, people: list[Any]):
    before = await listed(desk, UNSURE)
    assert (before.confidence, before.open_to) == ("inference", "confirmation")
    await desk("POST", RULINGS, ruling(UNSURE, before.value))
    shown = await listed(desk, UNSURE)
    assert (shown.value, shown.confidence, shown.source) == (before.value, "decided", CITED)
    [line, *_] = (await desk("POST", "/api/admin/security-log/search", {})).lines
    assert line.action == "rule.decide"
    assert CITED in line.subject
    assert await told(desk, people[1]) == []  # the value has not changed


async def test_rule_change_notifies_only_cell_leaders(desk: Desk, people: list[Any]) -> None:
    await desk("POST", RULINGS, ruling(FLOOR, "600"))
    shown = await listed(desk, FLOOR)
    assert (shown.words, shown.unit, shown.source) == ("600 giây", "giây", CITED)
    assert [await told(desk, person) for person in people] == [[], ["rule_changed"], []]
    desk.principal = Principal("account", account_id=people[1].account_id)
    *_, notice = (await desk("GET", "/api/me/notices")).notices
    assert "Trước là: 300 giây. Từ 02/11/2026 là: 600 giây, theo 12-QĐ/ĐU" in notice.text


async def test_future_ruling_applies_from_its_effective_date(desk: Desk, people: list[Any]) -> None:
    await desk("POST", RULINGS, ruling(FLOOR, "600", "2026-12-01"))
    shown = await listed(desk, FLOOR)
    assert (shown.value, shown.confidence) == ("300", "default")
    assert [(r.words, r.effective_from.month) for r in shown.rulings] == [("600 giây", 12)]
    assert await told(desk, people[1]) == ["rule_changed"]
    desk.now += timedelta(days=30)
    assert (await listed(desk, FLOOR)).value == "600"


@pytest.mark.logs("people.withdraw_ruling")
async def test_withdrawn_ruling_restores_value_and_stays_in_audit_log(
    desk: Desk, people: list[Any]
) -> None:
    await desk("POST", RULINGS, ruling(FLOOR, "600"))
    [mistaken] = (await listed(desk, FLOOR)).rulings
    path, body = RULINGS + "/{ruling_id}/withdraw", {"reason": "Ghi nhầm số"}
    await desk("POST", path, body, ruling_id=mistaken.id)
    shown = await listed(desk, FLOOR)
    assert (shown.value, shown.confidence, shown.rulings) == ("300", "default", [])
    lines = (await desk("POST", "/api/admin/security-log/search", {})).lines
    assert [line.action for line in lines[:2]] == ["rule.withdraw", "rule.decide"]
    assert "Ghi nhầm số" in lines[0].subject
    assert await told(desk, people[1]) == ["rule_changed", "rule_restored"]
    with pytest.raises(NotFound):
        await desk("POST", path, body, ruling_id=mistaken.id)


async def test_ruling_that_shortens_step_up_period_applies_to_current_sign_in(
    desk: Desk, people: list[Any]
) -> None:
    desk.principal = Principal(
        "account",
        account_id=people[0].account_id,
        sign_in_id="phone",
        factor_at=desk.now,
        stepped_up_at=desk.now,
    )
    await desk("POST", RULINGS, ruling("factor.step_up_minutes", "3"))
    me = await desk("GET", "/api/me")
    assert me.stepped_up_until == desk.now + timedelta(minutes=3)


@pytest.mark.parametrize(
    ("key", "value", "more", "code"),
    [
        ("eligibility.threshold", "at_least_two_thirds", {}, "rule_fixed"),
        ("decision.resolution.threshold", "more_than_half", {}, "rule_fixed"),
        (UNSURE, "false", {}, "rule_value_changed"),
        (FLOOR, "nhiều", {}, "rule_value_unfit"),
        (FLOOR, "0", {}, "rule_value_unfit"),
        (FLOOR, "9" * 5000, {}, "rule_value_unfit"),
        ("quorum.attendance_floor", "4/3", {}, "rule_value_unfit"),
        ("base.clause_e_ordinary", "có", {}, "rule_value_unfit"),
        ("online.barred_contents", "election,anything", {}, "rule_value_unfit"),
        ("there.is.none", "1", {}, "rule_not_in_force"),
        (FLOOR, "600", {"number": " "}, "bad_document"),
        (FLOOR, "600", {"date": "2026-11-03"}, "document_in_future"),
        (FLOOR, "600", {"effective_from": "2026-10-31"}, "ruling_backwards"),
    ],
)
async def test_invalid_ruling_is_refused_with_message(
    desk: Desk, people: list[Any], key: str, value: str, more: dict[str, str], code: str
) -> None:
    before = await desk("GET", "/api/rules")
    with pytest.raises(Refused) as refusal:
        await desk("POST", RULINGS, {**ruling(key, value), **more})
    assert refusal.value.code == code
    assert refusal.value.message.endswith(".")
    assert await desk("GET", "/api/rules") == before


async def test_ruling_with_one_invalid_setting_writes_nothing(desk: Desk, people: list[Any]):
    settings = [{"key": FLOOR, "value": "600"}, {"key": UNSURE, "value": "false"}]
    with pytest.raises(Refused):
        await desk("POST", RULINGS, {**ruling(FLOOR, "600"), "settings": settings})
    assert (await listed(desk, FLOOR)).rulings == []


async def test_ruling_can_confirm_current_value_of_every_adjustable_rule(
    desk: Desk, people: list[Any]
) -> None:
    """Confirming all current values leaves no rule for an officer to confirm."""
    rules = (await desk("GET", "/api/rules")).rules
    settings = [{"key": r.key, "value": r.value} for r in rules if r.open_to is not None]
    await desk("POST", RULINGS, {**ruling(FLOOR, "300"), "settings": settings})
    after = (await desk("GET", "/api/rules")).rules
    assert [(r.key, r.value) for r in after] == [(r.key, r.value) for r in rules]
    assert {r.confidence for r in after} == {"decided", "seen", "reported"}


async def test_one_document_confirms_the_questions_and_no_other_rule(desk: Desk, people: list[Any]):
    before = await desk("GET", "/api/rules")
    answers = {question.key: question.choices[-1].value for question in before.questions}
    assert len(answers) == 13
    settings = [{"key": key, "value": value} for key, value in answers.items()]
    body = {"settings": settings, "effective_from": "2026-11-02", **DOCUMENT}
    after = await desk("POST", RULINGS, body)
    assert {rule.key: rule.value for rule in after.rules if rule.source == CITED} == answers
    marked = {rule.key for rule in after.rules if rule.unconfirmed}
    assert marked == {rule.key for rule in before.rules if rule.unconfirmed} - answers.keys()
    assert {"decision.discipline.ballot", "archive.record_years"} <= marked


async def test_technical_defaults_are_never_marked_unconfirmed(desk: Desk, people: list[Any]):
    technical = [rule for rule in (await desk("GET", "/api/rules")).rules if rule.technical]
    assert {rule.key for rule in technical} == TECHNICAL
    assert {(rule.confidence, rule.unconfirmed) for rule in technical} == {("default", False)}


async def test_one_document_makes_one_notice_that_names_each_change(desk: Desk, people: list[Any]):
    answers = {FLOOR: "600", "session.min_minutes": "120"}
    settings = [{"key": key, "value": value} for key, value in answers.items()]
    await desk("POST", RULINGS, {**ruling(FLOOR, "600"), "settings": settings})
    desk.principal = Principal("account", account_id=people[1].account_id)
    notices = (await desk("GET", "/api/me/notices")).notices
    [text] = [notice.text for notice in notices if CITED in notice.text]
    assert "Nay là: 600 giây" in text
    assert "Nay là: 120 phút" in text
