"""The secretary's checklist after a session: signatures and the committee's responses."""

from datetime import timedelta
from typing import Any

from server.notebook.checklist.api import from_committee
from server.store.federation import dispatches
from server.store.federation.dispatch_envelopes import sign_dispatch, sign_reply
from server.store.meeting.convening import change_session
from tests.server.documents.issuing.office import Person, leaves, reported
from tests.server.documents.issuing.signing import passes, shown_to, signs
from tests.server.federation.corrections import NOTE, corrected
from tests.support.installations import SESSION, Pair, ok, review, send_once


async def signing(leader: Person) -> tuple[str, str]:
    tasks = ok(await leader("GET", "/api/cells/cell1/month"))["tasks"]
    return next((task["status"], task["detail"]) for task in tasks if task["key"] == "sign")


async def test_signing_task_needs_all_signatures_and_reopens_on_returned_report(pair: Pair):
    cell, committee = pair
    chair, _, scribe, _ = await reported(cell)
    # It began an hour ago, which on the 1st can be last month.
    await cell.services.database.write(
        change_session, SESSION, {"starts_at": cell.services.clock()}
    )
    assert (await signing(chair))[0] == "Chờ ký"
    ok(await signs(chair, await shown_to(chair)))
    status, detail = await signing(chair)
    assert (status, detail.startswith("Biên bản: chờ")) == ("Chờ người khác", True)
    await leaves(scribe, "died")
    assert (await signing(chair))[0] == "Còn vướng"
    ok(await passes(chair, "minutes", "p03"))
    ok(await signs(chair, await shown_to(chair)))
    assert (await signing(chair))[0] == "Đã xong"

    async with await committee.officer() as officer:
        ok(await review(officer, accept=False, note=NOTE))
    await send_once(cell.services, "review")
    assert (await signing(chair))[0] == "Bị trả lại"
    await corrected(cell)
    assert (await signing(chair))[0] not in ("Bị trả lại", "Đã xong")


async def test_committee_finding_shows_until_answered_but_petition_answer_expires(pair: Pair):
    below, above = pair[0].services, pair[1].services
    now, peer = below.clock(), above.keys.installation_id
    common = {"receiver": below.keys.installation_id, "cell_id": "cell1", "session_id": SESSION}

    async def arrives(**fields: Any) -> Any:
        envelope = sign_dispatch(above.keys, now, issuer="Đảng ủy", by="Quyết", **common, **fields)
        await below.database.write(dispatches.put, peer, envelope, now)
        return envelope

    async def noticed(days: int) -> set[tuple[str, bool]]:
        notes = await below.database.read(from_committee, "cell1", now.date() + timedelta(days))
        return {(note.detail, note.urgent) for note in notes}

    finding = await arrives(kind="finding", title="Họp", text="Thiếu điểm danh")
    await arrives(kind="petition_answer", title="Sửa cầu", text="Đã duyệt", about="k1")
    assert await noticed(1) == {("Thiếu điểm danh", True), ("Sửa cầu", False)}
    assert await noticed(40) == {("Thiếu điểm danh", True)}
    reply = sign_reply(below.keys, now, finding, kind="answer", issuer="Chi bộ", by="An", text="Có")
    await below.database.write(dispatches.put, peer, reply, now)
    assert await noticed(40) == set()
