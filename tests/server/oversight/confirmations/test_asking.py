"""Which members the committee asks to confirm a reported session, how, and how often."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from server.base.times import vietnam_day
from server.federation.tables import registered_member
from server.oversight.confirmations import queries as confirmations_queries
from server.oversight.confirmations.asking import ask_members
from server.oversight.confirmations.tables import confirmation_link
from server.oversight.confirmations.witnesses import load_hearing, obstacles
from server.store.bodies.tree import place_cell
from server.store.database import Connection, Database
from server.store.federation import verdicts
from server.store.schema import upgrade
from server.store.tables.federation import peer
from server.store.tables.oversight import followed, inbox, verdict_summary
from tests.server.oversight.confirmations.members import (
    MEMBERS,
    WITNESSES,
    Phone,
    answer_text,
    by_link,
    held_and_delivered,
    held_with_resolution,
    listed,
    mailed,
    opened,
    registered,
    third_answer,
    visitor,
)
from tests.server.oversight.monthly_summaries.reports import add_body
from tests.support.installations import SESSION, Pair, ok
from tests.support.post_office import PostOffice
from tests.support.reported import delivered
from tests.support.snapshots import from_snapshot


async def test_members_get_one_confirmation_link_and_reminder_if_they_do_not_answer(
    pair: Pair, office: PostOffice
) -> None:
    await from_snapshot(pair, held_and_delivered)
    committee, write = pair[1], pair[1].services.database.write
    await registered(committee, 5)
    async with await committee.officer() as officer, visitor(committee) as http:
        ok(await officer.post(f"{MEMBERS}/r2/contact", json={"contact": "rieng@example.vn"}))
        assert await mailed(committee, office, hour=2) == {}
        await registered(committee, 6)  # the register lagged behind the summons
        links = await mailed(committee, office)
        assert sorted(links) == ["1", "3", "4", "5", "6", "rieng"]
        parts = [(await opened(http, links[n]))["statement"]["part"] for n in "456"]
        assert parts == ["attended", "put_out", "absent"]
        letter = office.taken[0].get_content() + office.taken[0]["Subject"]
        assert not any(word in letter for word in ("Nghị quyết", "Đảng viên", "bản Thử"))
        assert not any(row["answer"] for row in (await listed(officer)).values())

        # A corrected report has a new receipt. Only member 4 had been told something else.
        def corrected(conn: Connection) -> None:
            conn.execute(inbox.update().values(number=2))
            row = confirmations_queries.of_session(conn, SESSION)[3]
            confirmations_queries.put(
                conn, replace(row, statement=row.statement | {"part": "absent"})
            )

        await write(corrected)
        ok(await by_link(http, links["4"], "confirmed"))
        assert list(await mailed(committee, office)) == ["4"]
        ok(await by_link(http, links["rieng"], "confirmed"))
        ok(await by_link(http, links["3"], "disputed"))
        now = await listed(officer)
        assert (now[2]["way"], now[4]["answer"]) == ("verified_contact", None)

        assert ok(await officer.post(f"{WITNESSES}/reminder"))["no_reminder"]
        assert sorted(await mailed(committee, office)) == ["1", "4", "5", "6"]
        assert (await officer.post(f"{WITNESSES}/reminder")).json()["code"] == "reminded_lately"

        past = datetime.now(UTC) - timedelta(seconds=1)
        await write(lambda conn: conn.execute(confirmation_link.update().values(expires_at=past)))
        for token, code in ((links["1"], "expired"), ("0" * 32, "unknown")):
            answer = await http.post("confirmations/open", json={"token": token})
            assert answer.json()["code"] == f"confirmation_link_{code}"


@pytest.mark.logs("confirmations.list_own")
async def test_members_without_contact_details_confirm_by_officers_call_or_device(
    pair: Pair, office: PostOffice
) -> None:
    committee = pair[1]
    await from_snapshot(pair, held_and_delivered)
    await ask_members(committee.services)
    async with await committee.officer() as officer, visitor(committee) as http:
        answer = await third_answer(officer)
        assert answer["tone"] not in ("good", "bad")
        assert "chưa gửi danh sách đảng viên" in answer_text(answer)
        drawn = {n for n, row in (await listed(officer)).items() if row["sampled"]}
        assert 5 in drawn  # was put out
        assert len(drawn) in (3, 4)

        await registered(committee, email="", phone="123456")  # serves only for signing in
        phone = await Phone(http, 4).enrolled(officer)
        config = replace(committee.config, demo=True)  # which can send text messages
        await ask_members(replace(committee.services, config=config))
        hearing = await committee.services.database.read(load_hearing, SESSION)
        assert not any(row.links for row in hearing.members)
        assert (
            "chưa cài đặt"
            in next(obstacles(hearing, replace(committee.config, mail=None))).sentence
        )

        ok(await phone.answers("confirmed"))
        members = await listed(officer)
        assert drawn <= {n for n, row in members.items() if row["sampled"]}
        ok(
            await officer.post(
                f"{WITNESSES}/call", json={"id": members[5]["id"], "answer": "confirmed"}
            )
        )
        ways = {n: row["way"] for n, row in (await listed(officer)).items() if row["answer"]}
        assert ways == {4: "device", 5: "call"}
        assert (await officer.post(f"{WITNESSES}/reminder")).json()["code"] == "nobody_to_remind"

        # A cell that silences a device by renaming its owner is not silent about it.
        await Phone(http, 3).enrolled(officer)
        rename = (
            registered_member.update()
            .filter_by(id="r3")
            .values(name="Người khác", identity_since=datetime.now(UTC))
        )
        await committee.services.database.write(lambda conn: conn.execute(rename))
        assert "đã đổi tên" in " ".join(ok(await officer.get(WITNESSES))["obstacles"])


async def test_upgrade_requests_no_confirmations_for_earlier_reports(bare_database: Database):
    now = datetime.now(UTC)

    def report(conn: Connection, number: int) -> None:
        ids = {"peer_id": "p", "session_id": f"s{number}"}
        heard = {"starts_at": now, "heard_at": now, "stage": "closed", "status": {}}
        conn.execute(followed.insert().values(**ids, **heard, cell_id="c"))
        received = {"sha256": "", "blob": "", "receipt": "", "received_at": now}
        conn.execute(inbox.insert().values(**ids, **received, number=number))

    upgrade(bare_database, "0030")
    cell = peer.insert().values(id="p", kind="cell", key_id="", enrolled_at=now)
    await bare_database.write(lambda conn: conn.execute(cell))
    await bare_database.write(report, 1)
    upgrade(bare_database)
    await bare_database.write(report, 2)
    due = await bare_database.read(
        confirmations_queries.reports_to_confirm, now - timedelta(days=14)
    )
    assert [row.session_id for row in due] == ["s2"]


async def test_migration_requeues_verdict_and_confirmations_of_unreviewed_reports(
    bare_database: Database,
) -> None:
    now = datetime.now(UTC)

    def released(conn: Connection) -> None:
        conn.execute(peer.insert().values(id="p", kind="cell", key_id="", enrolled_at=now))
        for number, state in enumerate(("received", "accepted"), 1):
            ids = {"peer_id": "p", "session_id": state}
            heard = {"starts_at": now, "heard_at": now, "stage": "closed", "status": {}}
            conn.execute(followed.insert().values(**ids, **heard, cell_id="c"))
            received = {"sha256": "", "blob": "", "receipt": "", "received_at": now}
            conn.execute(inbox.insert().values(**ids, **received, number=number, state=state))
            checked = {"version": number, "checked_at": now, "due_at": now + timedelta(days=90)}
            conn.execute(verdict_summary.insert().values(**ids, **checked))
            asked = {"receipt_number": number, "with_register": True, "asked_at": now}
            confirmations_queries.put_round(conn, state, asked)

    upgrade(bare_database, "0058")
    await bare_database.write(released)
    upgrade(bare_database)
    due = await bare_database.read(confirmations_queries.reports_to_confirm, now)
    assert [report.session_id for report in due] == ["received"]
    assert await bare_database.read(verdicts.next_to_check, now)
    await bare_database.write(verdicts.mark_permit_doubts_stale, [("p", "c")])
    assert await bare_database.read(verdicts.next_due) == verdicts.AT_ONCE


async def test_members_confirmation_link_is_shown_to_officer_only_in_demo(pair: Pair) -> None:
    committee = pair[1]
    await from_snapshot(pair, held_and_delivered)
    await registered(committee)
    await ask_members(committee.services)
    async with await committee.officer() as officer:
        assert (await listed(officer))[4]["demo_link"] == ""
    await committee.stop()
    committee.config = replace(committee.config, demo=True)
    await committee.start()
    async with await committee.officer() as officer, visitor(committee) as http:
        token = (await listed(officer))[4]["demo_link"].rpartition("#")[2]
        assert (await opened(http, token))["statement"]["name"] == "Đảng viên 04"


async def test_cells_former_committee_sees_witnesses_read_only_without_phone_numbers(pair: Pair):
    committee = pair[1]
    await from_snapshot(pair, held_and_delivered)
    await registered(committee, 6, phone="0900000111")
    await ask_members(committee.services)
    root = committee.services.keys.installation_id

    def move(conn: Connection) -> None:
        add_body(conn, "base", root, "base")
        place_cell(conn, ("installation1", "cell1"), "base", vietnam_day(datetime.now(UTC)))
        conn.execute(followed.update().values(starts_at=datetime.now(UTC) - timedelta(days=2)))

    async with await committee.officer() as officer:

        async def shown() -> tuple[set[str], bool]:
            view = ok(await officer.get(WITNESSES))
            return {row["phone"] for row in view["members"]}, view["read_only"]

        assert await shown() == ({"0900000111"}, False)
        await committee.services.database.write(move)
        assert await shown() == ({""}, True)


async def test_statement_stored_without_adopted_text_keeps_its_hash_and_confirmation(
    pair: Pair, office: PostOffice
) -> None:
    committee, write = pair[1], pair[1].services.database.write
    await delivered(pair, held_with_resolution(pair[0]))
    await registered(committee)
    await mailed(committee, office)
    released_fields = {"at", "title", "own", "outcome", "in_favour", "base"}

    def store_as_released(conn: Connection) -> None:
        for row in confirmations_queries.of_session(conn, SESSION):
            votes = [{key: vote[key] for key in released_fields} for vote in row.statement["votes"]]
            released = {key: value for key, value in row.statement.items() if key != "record"}
            confirmations_queries.put(conn, replace(row, statement=released | {"votes": votes}))

    async with await committee.officer() as officer, visitor(committee) as http:
        phone = await Phone(http, 1).enrolled(officer)
        assert "adopted" in (await phone.waiting())["statement"]["votes"][0]
        await write(store_as_released)
        assert (await phone.waiting())["statement"]["votes"][0].keys() == released_fields
        ok(await phone.answers("confirmed"))
        await write(confirmations_queries.put_round, SESSION, {"receipt_number": 0})  # read again
        assert await mailed(committee, office) == {}
        assert (await listed(officer))[1]["answer"] == "confirmed"
