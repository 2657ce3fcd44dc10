"""Storing, applying and withdrawing rulings, on both databases."""

from datetime import UTC, date, datetime, timedelta

import pytest

from server.store.accounts import people, rulings
from server.store.bodies.tree import own_body
from server.store.database import Connection, Database
from server.store.tables.bodies import RulingRow
from voting.rules import RuleValue

NOW = datetime(2027, 1, 5, 2, tzinfo=UTC)
DAY = date(2027, 1, 5)


@pytest.fixture
async def officer(database: Database) -> str:
    await database.write(people.create_account, "quyet", "0912000001", "Điêu Chính Quyết", NOW)
    return "quyet"


def enter(conn: Connection, n: int, key: str, value: RuleValue, since: date = DAY) -> None:
    document = {"issuer": "Đảng ủy xã Mường Tha", "number": f"{n}-QĐ/ĐU", "date": DAY}
    values = {"id": str(n), "key": key, "value": value, "effective_from": since, **document}
    authorship = {"account_id": "quyet", "created_at": NOW + timedelta(seconds=n)}
    rulings.create_ruling(conn, RulingRow(**values, **authorship, body_id=own_body(conn)))


@pytest.mark.parametrize(
    ("key", "value"),
    [
        ("floor.seconds", 600),
        ("base.clause_e_ordinary", True),
        ("quorum.attendance_floor", "2/3"),
        ("quorum.attendance_floor", None),
        ("online.barred_contents", ("election", "personnel")),
        ("online.barred_contents", ()),
    ],
)
async def test_ruling_of_any_value_type_applies_from_effective_date(
    database: Database, officer: str, key: str, value: RuleValue
) -> None:
    await database.write(enter, 1, key, value)
    rule = (await database.read(rulings.rules_on, DAY)).rule(key)
    assert (rule.value, rule.source) == (value, "1-QĐ/ĐU ngày 05/01/2027, Đảng ủy xã Mường Tha")
    before = await database.read(rulings.rules_on, DAY - timedelta(days=1))
    assert before.rule(key).source != rule.source


async def test_withdrawing_latest_ruling_restores_previous_value(database: Database, officer: str):
    for n, seconds in enumerate((600, 200), 1):
        await database.write(enter, n, "floor.seconds", seconds)
    assert (await database.read(rulings.rules_on, DAY)).number("floor.seconds") == 200
    line = {"ruling_id": "2", "reason": "Nhầm", "account_id": officer, "created_at": NOW}
    await database.write(rulings.withdraw_ruling, line)
    assert (await database.read(rulings.rules_on, DAY)).number("floor.seconds") == 600
    assert await database.write(rulings.lock_ruling, "2") is None
    assert await database.write(rulings.lock_ruling, "1") is not None
