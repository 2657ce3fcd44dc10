"""A member's download holds their own data and nothing else."""

import json
import re
from pathlib import Path
from typing import Any

import pytest
from sqlalchemy import Column, Connection, Table

from server.notebook.privacy.download_tables import COPIED, DERIVED, LEFT_OUT, NAMES_NOBODY
from server.oversight.desk.indexing import Indexer
from server.store.caller import Principal
from server.store.columns import UtcDateTime, whole_schema
from server.store.rows import insert_if_absent
from tests.server.notebook.assigned_tasks import with_tasks
from tests.support import convening
from tests.support.convening import Cell
from tests.support.desk import NOW, Desk
from tests.support.security_log import audit_lines
from tests.support.site import PASSWORD, Site

cell = convening.cell
TABLES = whole_schema().tables
OWNERS = ("account_id", "member_id", "about_id", "person_id", "reader")
# Columns that take only certain values. The two people share a cell, a session and a notice.
FIXED: dict[str, Any] = {
    "member.kind": "official",
    "member.temporary": "none",
    "member.left_reason": "transferred",
    "member_period.field": "exempt",
    "member_period.value": "yes",
    "record_entry.kind": "discipline",
    "audit.action": "sign_in.totp",
    "session.stage": "convened",
    "session.id": "shared",
    "cell_notice.id": "shared",
    "ruling.value": 1,
    "installation.id": "me",
    **dict.fromkeys(("cell_id", "session_id", "notice_id"), "shared"),
    **dict.fromkeys(("left_at", "withdrawn_at", "session.round"), None),
}
ALWAYS = """
    account.name account.phone role.role factor.kind factor.label outside_identity.issuer
    sign_in.device audit.address member.name member.phone member.email member.honour
    member.circumstance member.transferred_to dues_mark.month dues_mark.mark record_entry.title
    record_entry.issuer record_entry.number record_request.text record_request.answer
    privacy_notice.text
"""
IN_CELL = """
    cell_opinion.text cell_opinion.answer cell_opinion.answered_by task_report.state
    task_report.text cell_notice.title
"""
IN_SESSION = "session.title summons.reply summons.reason summons.answer draft_comment.text"


class Markers:
    """Gives two people a row in each table that names a person, with a marker in each text."""

    def __init__(self, conn: Connection) -> None:
        self.places: list[str] = []
        insert_if_absent(conn, TABLES["cell"], {"id": "shared", "created_at": NOW})
        review = {"cell_id": "shared", "year": 1, "due_on": NOW.date(), "opened_at": NOW}
        insert_if_absent(conn, TABLES["yearly_review"], review)
        for table in whole_schema().sorted_tables:
            if table.name not in NAMES_NOBODY.split():
                rows = [self._row(table, who) for who in ("me", "other")]
                assert insert_if_absent(conn, table, *rows), table.name

    def _row(self, table: Table, who: str) -> dict[str, Any]:
        return {column.name: self._value(column, who) for column in table.c}

    def _value(self, column: Column[Any], who: str) -> Any:
        for key in (str(column), column.name):
            if key in FIXED:
                return FIXED[key]
        if isinstance(column.type, UtcDateTime):
            return NOW
        if str(column) == "audit.n":  # beyond the numbers that PostgreSQL's sequence gives
            return 1000 + len(who)
        kind = type(column.type).__name__
        if kind.endswith("Integer"):
            return 1 if who == "me" or column.name == "year" else 2
        if column.foreign_keys or column.name in ("id", "version", *OWNERS):
            return who
        marker = f"Z{len(self.places):04}Z"
        self.places.append(str(column) if who == "me" else f"{column} of another")
        others = {"Boolean": False, "Date": NOW.date(), "LargeBinary": marker.encode()}
        return (others | {"JSON": {"strengths": marker}}).get(kind, marker)

    def found_in(self, text: str) -> set[str]:
        return {self.places[int(number)] for number in re.findall(r"Z(\d{4})Z", text)}


async def download(desk: Desk) -> tuple[str, str]:
    """Returns the part that a person reads, and the JSON."""
    page = (await desk("GET", "/api/me/data")).body.decode()
    readable, data = page.split('<script type="application/json" id="data">')
    return readable, data.partition("</script>")[0]


def test_every_table_is_declared_once() -> None:
    declared = [*(copied.table for copied in COPIED), DERIVED, *LEFT_OUT.values(), NAMES_NOBODY]
    assert sorted(" ".join(declared).split()) == sorted(TABLES)


def test_tables_that_name_nobody_have_no_column_for_a_person() -> None:
    personal = re.compile(r"account|member|person|guest|phone|email|(?<!bound)(?<!sign)_by$")
    columns = [column for name in NAMES_NOBODY.split() for column in TABLES[name].c]
    assert [str(column) for column in columns if personal.search(column.name)] == []


@pytest.mark.usefixtures("database_url")
async def test_download_holds_exactly_the_markers_that_the_member_may_read(desk: Desk) -> None:
    write = desk.services.database.write
    markers = await write(Markers)
    desk.principal = Principal("account", account_id="me")

    async def holds(*expected: str) -> None:
        for part in await download(desk):
            assert markers.found_in(part) == set(" ".join(expected).split())

    async def change(table: str, where: dict[str, Any], **values: Any) -> None:
        statement = TABLES[table].update().filter_by(**where).values(values)
        await write(lambda conn: conn.execute(statement).rowcount)

    await holds(ALWAYS, IN_CELL, IN_SESSION)

    allowed = {"key": "online.barred_contents", "value": ["congress"], "body_id": "me"}
    await change("ruling", {"id": "me"}, **allowed)
    await write(lambda conn: conn.execute(TABLES["ruling_withdrawal"].delete()).rowcount)
    await holds(ALWAYS, IN_CELL, IN_SESSION, "self_assessment.draft")

    await change("summons", {"member_id": "me"}, person="p01")
    await change("event", {"seq": 1}, type="removed")
    await change("event_payload", {"seq": 1}, body='{"person":"p01"}')
    await holds(ALWAYS, IN_CELL, "self_assessment.draft")

    await change("member", {"id": "me"}, left_at=NOW.date())
    await holds(ALWAYS)

    # A membership of a second cell opens nothing of the first.
    await write(insert_if_absent, TABLES["cell"], {"id": "second", "created_at": NOW})
    await change("member", {"id": "other"}, account_id="me", cell_id="second")
    present, former = json.loads((await download(desk))[1])["cells"]
    assert "cell_opinion.text of another" in markers.found_in(str(present))
    assert markers.found_in(str(former)) <= set(ALWAYS.split())


async def test_attendance_stays_after_a_transfer_and_typed_markup_is_only_text(cell: Cell) -> None:
    await with_tasks(cell)
    await Indexer(cell.desk.services).index()
    cell.become(3)
    typed = "</script><img src=x>"
    request = {"member_id": cell.members[3].id, "text": typed}
    await cell.desk("POST", "/api/me/record/requests", request)
    readable, data = await download(cell.desk)
    (own,) = json.loads(data)["cells"]
    assert [task["text"] for task in own["tasks"]] == ["B", "A"]
    assert own["requests"][0]["text"] == typed
    assert "<img" not in readable + data
    assert set(re.findall(r"Lò Văn \w", readable + data)) == {"Lò Văn D"}
    assert all(words in readable for words in ("08:30 03/01/2027", "có mặt", "Phiếu kín"))

    cell.become(0)
    await cell.change(3, left_at="2027-01-03")
    cell.become(3)
    (own,) = json.loads((await download(cell.desk))[1])["cells"]
    attended = {"meets_at": "2027-01-03T01:30:00Z", "title": "", "mark": "present"}
    assert (own["attendance"], own["tasks"]) == ([attended], [])


async def test_download_is_logged_limited_and_needs_a_fresh_factor(tmp_path: Path) -> None:
    async with Site(tmp_path).running() as site:
        account_id = await site.person("0900000001", "Lò Thị Sen")
        browser = await site.signed_in("0900000001", "10.1.2.3")
        answers = [await browser("GET", "/api/me/data") for _ in range(6)]
        assert [answer.status_code for answer in answers] == [200] * 5 + [429]
        assert answers[0].headers["content-disposition"].startswith("attachment")
        assert "10.1.2.3" in answers[0].text
        logged = await site.services.database.read(audit_lines, 100)
        by = [row.account_id for row in logged if row.action == "account.data_downloaded"]
        assert by == [account_id] * 5
        site.clock.forward(minutes=11)
        assert (await browser("GET", "/api/me/data")).json()["code"] == "step_up_needed"


async def test_unfinished_sign_in_and_factor_are_not_listed_as_in_use(tmp_path: Path) -> None:
    async with Site(tmp_path).running() as site:
        await site.person("0900000001", "Lò Thị Sen")
        browser = await site.signed_in("0900000001")
        await browser.ok("POST", "/api/sign-in/totp")
        password = {"phone": "0900000001", "password": PASSWORD}
        await site.browser().ok("POST", "/api/sign-in/password", password)
        page = (await browser("GET", "/api/me/data")).text
        account = json.loads(page.partition('id="data">')[2].partition("</script>")[0])["account"]
        assert (len(account["sign_in"]), len(account["factor"])) == (1, 1)
