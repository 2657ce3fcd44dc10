"""Members' opinions: to the secretary, or to the committee without the cell's knowledge."""

import re
from datetime import timedelta
from typing import Any

import httpx
import pytest

from server.accounts.access import queries as access_queries
from server.notebook.checklist.api import needs_attention
from server.notebook.opinions import queries as opinions_queries
from server.notebook.opinions.exchange import MAX_UNANSWERED, erase_old_opinions
from server.oversight.enrolment.devices import hold_after_recovery, signed_statement
from server.store.accounts import assignments
from server.store.columns import whole_schema
from server.store.database import Connection
from server.store.tables.accounts import audit
from server.store.tables.federation import peer
from tests.server.notebook.villagers import (
    MARKUP,
    Village,
    mail_settings,
    new_mail,
    office,
    village,
)
from tests.support.enrolment import CELL, Committee, MemberPhone, above
from tests.support.post_office import PostOffice

__all__ = ["above", "office", "village"]
OURS = "/api/cells/a/opinions"


@pytest.fixture
def settings(office: PostOffice) -> dict[str, str]:
    return mail_settings(office)


async def test_opinion_is_answered_once_and_hidden_from_other_members(
    village: Village, office: PostOffice
) -> None:
    secretary, sen, database = (
        village.who["secretary"],
        village.who["sen"],
        village.services.database,
    )

    async def waiting() -> list[str]:
        lines = await database.read(needs_attention, "a", village.clock().date())
        return [line.title for line in lines if line.link == "/y-kien"]

    for _ in range(2):  # the first response was lost
        (sent,) = (await sen.ok("POST", OURS, {"text": MARKUP}))["opinions"]
    assert await waiting() == ["1 ý kiến của đảng viên chờ trả lời"]
    assert (await village.who["minh"].ok("GET", f"{OURS}/own"))["opinions"] == []
    assert (await secretary.ok("GET", OURS))["opinions"] == [sent]
    answering = f"opinions/{sent['id']}/answer"
    foreign = await village.who["stranger"]("POST", f"/api/cells/b/{answering}", {"text": "Không"})
    assert foreign.status_code == 404
    for _ in range(2):
        await secretary.ok("POST", f"/api/cells/a/{answering}", {"text": "Sẽ sửa mương."})
    second = await secretary("POST", f"/api/cells/a/{answering}", {"text": "Khác"})
    assert second.json()["code"] == "opinion_answered"
    (seen,) = (await sen.ok("GET", f"{OURS}/own"))["opinions"]
    assert (seen["text"], seen["answer"]) == (MARKUP, "Sẽ sửa mương.")
    assert [row["link"] for row in (await sen.ok("GET", "/api/me/notices"))["notices"]] == [
        "/y-kien"
    ]
    (mail,) = await new_mail(village, office)
    assert mail["To"] == "sen@example.vn"
    assert "mương" not in mail.get_content()
    assert await waiting() == []

    assert (await sen("POST", OURS, {"text": " \n"})).json()["code"] == "opinion_empty"
    assert (await sen("POST", OURS, {"text": "a" * 2001})).is_client_error
    for n in range(5):
        await sen.ok("POST", OURS, {"text": f"Ý {n}"})
    assert (await sen("POST", OURS, {"text": "Nữa"})).json()["code"] == "opinions_too_many"
    for days, kept in ((364, 6), (2, 5)):  # what waits for an answer stays
        village.clock.forward(days=days)
        await erase_old_opinions(village.services)
        assert len(await database.read(opinions_queries.at_cell, "a")) == kept


async def call(
    phone: MemberPhone, n: int, text: str | None = None, **forged: str
) -> httpx.Response:
    """Sends an opinion to the committee as member `n`; without `text`, lists their opinions."""
    challenge = (await phone.browser.ok("GET", "/api/confirmations/challenge"))["challenge"]
    fields = {"challenge": challenge} | ({} if text is None else {"text": text})
    purpose, path = ("opinions", "/own") if text is None else ("opinion", "")
    proof = {"signature": phone.key.sign(signed_statement(f"m{n}", purpose, fields))}
    body = fields | {"member_id": f"m{n}", "proof": proof} | forged
    return await phone.browser("POST", f"/api/opinions{path}", body)


def row_counts(conn: Connection) -> dict[str, int]:
    return {
        name: len(conn.execute(tab.select()).all()) for name, tab in whole_schema().tables.items()
    }


@pytest.mark.logs("opinions.list_own")
async def test_opinion_to_committee_leaves_no_trace_visible_to_cell(above: Committee):
    phone, other, database = MemberPhone(above), MemberPhone(above), above.services.database
    await phone.enrol(0, await above.invite(0, "officer"))
    await other.enrol(1, await above.invite(1, "officer"))
    before = await database.read(row_counts)
    assert (await call(other, 0, "Giả")).json()["code"] == "device_unknown"
    assert (await call(phone, 0, "Thật", challenge="old")).status_code == 403
    (sent,) = (await call(phone, 0, f"{MARKUP}\r\n")).json()["opinions"]
    assert (await call(other, 1)).json()["opinions"] == []

    (task,) = (await above.officer.ok("GET", "/api/officer/opinions"))["opinions"]
    assert "Sen" not in str(task)
    url = f"{CELL}/opinions/{task['id']}"
    elsewhere = await above.officer("POST", f"{url}/open".replace("cell1", "cell2"))
    assert elsewhere.status_code == 404
    opened = await above.officer.ok("POST", f"{url}/open")
    assert (opened["member_name"], opened["text"], opened["way"]) == (
        "Lường Thị Sen",
        MARKUP,
        "device",
    )
    await above.officer.ok("POST", f"{url}/answer", {"text": "Sẽ kiểm tra."})
    assert (await call(phone, 0)).json()["opinions"][0]["answer"] == "Sẽ kiểm tra."

    after = await database.read(row_counts)  # no dispatch, and no mail to the cell's contact
    assert {name for name in after if after[name] != before[name]} == {
        "committee_opinion",
        "access_line",
        "access_head",
        "audit",
    }
    added = audit.select().order_by(audit.c.n).offset(before["audit"])
    entries = await database.read(lambda conn: conn.execute(added).all())
    assert [row.action for row in entries] == ["failed.device", "sign_in.device", "sign_in.device"]
    assert not any(row.subject or row.account_id or row.about_id or row.address for row in entries)
    me = (await above.officer.ok("GET", "/api/me"))["account_id"]
    lines = await database.read(access_queries.entries_since, above.clock() - timedelta(days=1))
    assert [(row.session_id, sent["id"] in row.body) for row in lines] == [(f"by-{me}", True)] * 2

    colleague = await above.person("0900000141", "Cán bộ khác", "officer")
    await above.rename(0)  # the cell gives the id to somebody else, who enrols
    await other.enrol(0, await above.invite(0, "officer"))
    assert (await call(other, 0)).json()["opinions"] == []
    assert (await above.officer.ok("POST", f"{url}/open"))["member_name"] == "Lường Thị Sen"
    await database.write(assign_to, colleague, above.clock())
    assert (await above.officer.ok("GET", "/api/officer/opinions"))["opinions"] == []
    assert (await above.officer("POST", f"{url}/open")).status_code == 403


@pytest.mark.parametrize("recovered", [True, False])
async def test_opinions_from_a_lost_phone_are_not_shown_as_the_members(
    above: Committee, recovered: bool
) -> None:
    lost = MemberPhone(above)
    await lost.enrol(0, await above.invite(0, "officer"))
    above.clock.forward(seconds=1)
    if recovered:
        await above.services.database.write(hold_after_recovery, "m0", above.clock())
    for n in range(MAX_UNANSWERED):
        assert (await call(lost, 0, f"Tôi nhặt được máy {n}")).is_success
    await above.on_device(0, "revoke", {})

    new = MemberPhone(above)
    await new.enrol(0, await above.invite(0, "officer"))
    opinions = (await call(new, 0, "Của tôi")).json()["opinions"]
    assert len(opinions) == MAX_UNANSWERED + 1
    for opinion in opinions:
        is_finders = opinion["text"] != "Của tôi"
        opened = await above.officer.ok("POST", f"{CELL}/opinions/{opinion['id']}/open")
        assert opinion["device_doubted"] == is_finders
        assert opened["way"] == ("doubted_device" if is_finders else "device")


async def test_phone_held_after_a_recovery_reads_no_earlier_opinion(above: Committee) -> None:
    phone = MemberPhone(above)
    await phone.enrol(0, await above.invite(0, "officer"))
    assert (await call(phone, 0, "Việc riêng của tôi")).is_success
    above.clock.forward(seconds=1)
    await above.services.database.write(hold_after_recovery, "m0", above.clock())
    opinions = (await call(phone, 0, "Tôi bị chiếm tài khoản")).json()["opinions"]
    assert [opinion["text"] for opinion in opinions] == ["Tôi bị chiếm tài khoản"]


def assign_to(conn: Connection, account_id: str, now: Any) -> None:
    conn.execute(peer.insert().values(id="peer1", kind="cell", spki="", key_id="", enrolled_at=now))
    assignments.assign(conn, ("peer1", "cell1"), [account_id], now)


async def test_opinion_link_goes_only_to_registered_contact_and_expires_if_it_changes(
    above: Committee, office: PostOffice
) -> None:
    visitor, contact = above.browser(), f"{CELL}/members/m0/contact"
    await above.officer.ok("POST", contact, {"contact": "sen@example.vn"})
    for typed in ("cell0@example.vn", *["Sen@example.vn"] * 4):
        assert await visitor.ok("POST", "/api/opinions/link", {"contact": typed}) == {"done": True}
    for typed, code in (("?", "opinion_contact"), ("0912345678", "opinion_no_channel")):
        assert (await visitor("POST", "/api/opinions/link", {"contact": typed})).json()[
            "code"
        ] == code
    mails = await new_mail(above, office)
    assert [email["To"] for email in mails] == ["sen@example.vn"] * 3
    (token,) = re.findall(r"/gop-y#(\w+)", mails[0].get_content())
    (sent,) = (await visitor.ok("POST", "/api/opinions", {"token": token, "text": "Hỏi"}))[
        "opinions"
    ]
    await above.officer.ok("POST", f"{CELL}/opinions/{sent['id']}/answer", {"text": "Đã rõ."})
    (mail,) = await new_mail(above, office)
    assert "Đã rõ" not in mail.get_content()
    caller = {"token": re.findall(r"/gop-y#(\w+)", mail.get_content())[0]}
    assert (await visitor.ok("POST", "/api/opinions/own", caller))["opinions"][0][
        "answer"
    ] == "Đã rõ."
    above.clock.forward(seconds=1)
    await above.officer.ok("POST", contact, {"contact": "moi@example.vn"})
    assert (await visitor("POST", "/api/opinions/own", caller)).json()[
        "code"
    ] == "opinion_link_unknown"
