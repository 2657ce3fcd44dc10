"""Notices from the secretary and from the committee, and who has read them."""

from datetime import UTC, datetime
from typing import Any

from server.notebook.notices.models import NoticeReport
from server.store.accounts import accounts, people
from tests.server.notebook.pushing import Pushes, pushes
from tests.server.notebook.villagers import MARKUP, Village, new_mail, office, village
from tests.server.oversight.portal.grants import standing
from tests.support.convening import cell
from tests.support.correspondence import of_cell
from tests.support.installations import Pair, ok, send_once, signed_post
from tests.support.peers import cell_side, committee, pair
from tests.support.post_office import PostOffice

__all__ = ["cell", "cell_side", "committee", "office", "pair", "pushes", "village"]
SENT, MINE, ABOVE = "/api/cells/a/notices", "/api/me/notices", "/api/officer/notices"


def readers(notice: Any) -> dict[str, bool]:
    return {reader["name"]: bool(reader["read_at"]) for reader in notice["recipients"]}


async def test_member_who_opened_notice_counts_as_read_and_gets_no_reminder(
    village: Village, office: PostOffice
) -> None:
    secretary, sen = village.who["secretary"], village.who["sen"]
    for _ in range(2):  # the first response was lost
        body = {"title": MARKUP, "text": "Dọn mương.\nMang cuốc."}
        (sent,) = (await secretary.ok("POST", SENT, body))["notices"]
    mails = await new_mail(village, office)
    assert len(mails) == 3
    assert all("/thong-bao" in mail.get_content() for mail in mails)
    assert not any(
        word in mail["Subject"] + mail.get_content() for mail in mails for word in ("img", "mương")
    )

    village.clock.forward(seconds=1)
    account = (await sen.ok("GET", "/api/me"))["account_id"]
    await village.services.database.write(
        accounts.replace_notices, "opinion_answered", [account], {}, village.clock()
    )
    first, second = (await sen.ok("GET", MINE))["notices"]
    assert (first["text"], first["sender"], second["sender"]) == (MARKUP, "Chi bộ a", "")
    await sen.ok("POST", f"{MINE}/seen", {"ids": [first["id"], second["id"]]})
    assert (await sen.ok("GET", MINE))["notices"] == [first]
    assert (await sen.ok("POST", f"{MINE}/{sent['id']}/open"))["text"] == body["text"]
    assert (await sen.ok("GET", MINE))["notices"] == []
    assert [row["read"] for row in (await sen.ok("GET", f"{MINE}/all"))["notices"]] == [True, True]

    await village.leaves("thinh")
    assert (await village.who["thinh"].ok("GET", f"{MINE}/all"))["notices"] == []
    assert (await village.who["thinh"]("POST", f"{MINE}/{sent['id']}/open")).status_code == 404
    (sent,) = (await secretary.ok("POST", f"{SENT}/{sent['id']}/remind"))["notices"]
    assert readers(sent) == {"minh": False, "sen": True}
    assert [mail["To"] for mail in await new_mail(village, office)] == ["minh@example.vn"]
    assert (await secretary("POST", f"{SENT}/{sent['id']}/remind")).json()[
        "code"
    ] == "notice_reminded"


async def test_notice_is_visible_only_to_recipients_until_withdrawn(
    village: Village, office: PostOffice
) -> None:
    secretary, sen = village.who["secretary"], village.who["sen"]
    for wrong, code in (
        ({"members": []}, "notice_to_nobody"),
        ({"members": ["sen", "stranger"]}, "notice_stranger"),
        ({"title": " "}, "notice_untitled"),
    ):
        assert (await secretary("POST", SENT, {"title": "Họp"} | wrong)).json()["code"] == code
    (sent,) = (await secretary.ok("POST", SENT, {"title": "Họp", "members": ["sen"]}))["notices"]
    opening = f"{MINE}/{sent['id']}/open"
    for name in ("minh", "stranger"):
        assert (await village.who[name]("POST", opening)).status_code == 404
    elsewhere = await village.who["stranger"]("POST", f"/api/cells/b/notices/{sent['id']}/withdraw")
    assert elsewhere.status_code == 404
    await secretary.ok("POST", f"{SENT}/{sent['id']}/withdraw")
    assert (await sen.ok("GET", f"{MINE}/all"))["notices"] == []
    assert (await sen("POST", opening)).json()["code"] == "notice_withdrawn"
    assert await new_mail(village, office) == []
    for n in range(19):
        await secretary.ok("POST", SENT, {"title": f"Số {n}"})
    assert (await secretary("POST", SENT, {"title": "Nữa"})).json()["code"] == "notices_too_many"
    assert len(await new_mail(village, office)) == 3  # one each, however many wait


async def test_notice_push_omits_title_and_skips_members_who_already_read_it(pushes: Pushes):
    desk = pushes.cell.desk
    waiting, reading = await pushes.subscribe(2), await pushes.subscribe(3)
    cell_id = pushes.cell.become(0).cell_id or ""
    sent = await desk("POST", "/api/cells/{cell_id}/notices", {"title": "Mương"}, cell_id=cell_id)
    pushes.cell.become(3)
    await desk("POST", MINE + "/{notice_id}/open", notice_id=sent.notices[0].id)
    await pushes.at(desk.now)
    (pushed,) = waiting.received()
    assert (pushed["page"], "Mương" in str(pushed), reading.received()) == ("/thong-bao", False, [])


async def test_committee_notice_reaches_members_and_read_receipts_return(pair: Pair):
    below = pair[0].services

    async def exchange() -> None:
        await send_once(below, "cell_names", "dispatch", "notice_readers")
        await send_once(below, "dispatch")

    new = {"id": "cell1", "name": "Chi bộ mới", "created_at": datetime.now(UTC)}
    await below.database.write(people.create_cell, new)
    await exchange()
    async with await pair[1].officer() as officer, await of_cell(pair[0], "deputy") as member:
        body = {"title": MARKUP, "cells": [{"peer_id": "installation1", "cell_id": "cell1"}]}
        (sent,) = ok(await officer.post(ABOVE, json=body))["notices"]
        url = f"{ABOVE}/{sent['id']}"
        (status,) = ok(await officer.get(f"{url}/readers"))["cells"]
        assert (status["received"], status["reported_at"]) == (False, None)
        await exchange()
        (received,) = ok(await member.get(MINE))["notices"]
        assert (received["text"], received["sender"]) == (MARKUP, "Đảng ủy xã Thử")
        assert readers(ok(await officer.get(f"{url}/readers"))["cells"][0]) == {"": False}
        ok(await member.post(f"{MINE}/{received['id']}/open"))
        await exchange()
        assert readers(ok(await officer.get(f"{url}/readers"))["cells"][0]) == {"": True}
        refused = await member.post(f"/api/cells/cell1/notices/{received['id']}/withdraw")
        assert refused.json()["code"] == "notice_of_committee"
        unknown = NoticeReport(dispatch_id="0" * 32, recipients=[]).model_dump_json().encode()
        ok(await signed_post(*pair, "/api/peer/notice-readers", unknown))

        ok(await officer.post(f"{url}/remind"))
        assert (await officer.post(f"{url}/remind")).json()["code"] == "notice_reminded"
        assert ok(await officer.post(f"{url}/withdraw"))["notices"][0]["withdrawn"]
        await exchange()
        assert ok(await member.get(f"{MINE}/all"))["notices"] == []

        await standing(pair[1], "another", "cell")
        assert ok(await officer.get(ABOVE))["notices"] == []
        assert (await officer.get(f"{url}/readers")).status_code == 404
        assert (await officer.post(ABOVE, json=body)).json()["code"] == "dispatch_cell"


async def test_deleted_member_is_removed_from_notice_recipients(village: Village) -> None:
    secretary, notices = village.who["secretary"], "/api/cells/a/notices"
    body = {"name": "Lò Thị Nhầm", "phone": "0900000151", "kind": "official"}
    mistake = (await secretary.ok("POST", "/api/cells/a/members", body))["id"]
    sent = await secretary.ok("POST", notices, {"title": "Lao động", "text": "Sáng thứ Bảy"})
    assert "Lò Thị Nhầm" in str(sent)
    await secretary.ok("DELETE", f"/api/members/{mistake}")
    assert "Lò Thị Nhầm" not in str(await secretary.ok("GET", notices))
