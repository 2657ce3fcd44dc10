"""The month after a session: real signatures, a signer who leaves, and the committee's word."""

from datetime import timedelta
from typing import Any

from server.notebook.month.notes import from_committee
from server.store.federation import dispatches
from server.store.federation.dispatch_envelopes import sign_dispatch, sign_reply
from server.store.meeting.convening import change_session
from tests.server.documents.issuing.office import Person, leaves, reported
from tests.server.documents.issuing.signing import passes, shown_to, signs
from tests.server.federation.corrections import NOTE, corrected
from tests.support.installations import SESSION, Pair, ok, review, send_once


async def signing(leader: Person) -> tuple[str, str]:
    tasks = ok(await leader("GET", "/api/cells/cell1/month"))["tasks"]
    return next((one["status"], one["detail"]) for one in tasks if one["key"] == "sign")


async def test_signing_is_done_only_when_all_have_signed_and_reopens_on_a_return(
    pair: Pair,
) -> None:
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


async def test_a_finding_stays_until_answered_and_an_answer_for_a_month(pair: Pair) -> None:
    ours, theirs = pair[0].services, pair[1].services
    now, peer = ours.clock(), theirs.keys.installation_id
    common = {"receiver": ours.keys.installation_id, "cell_id": "cell1", "session_id": SESSION}

    async def arrives(**said: Any) -> Any:
        envelope = sign_dispatch(theirs.keys, now, issuer="Đảng ủy", by="Quyết", **common, **said)
        await ours.database.write(dispatches.put, peer, envelope, now)
        return envelope

    async def noticed(days: int) -> set[tuple[str, bool]]:
        found = await ours.database.read(from_committee, "cell1", now.date() + timedelta(days))
        return {(one.detail, one.urgent) for one in found}

    finding = await arrives(kind="finding", title="Họp", text="Thiếu điểm danh")
    await arrives(kind="petition_answer", title="Sửa cầu", text="Đã duyệt", about="k1")
    assert await noticed(1) == {("Thiếu điểm danh", True), ("Sửa cầu", False)}
    assert await noticed(40) == {("Thiếu điểm danh", True)}
    reply = sign_reply(ours.keys, now, finding, kind="answer", issuer="Chi bộ", by="An", text="Có")
    await ours.database.write(dispatches.put, peer, reply, now)
    assert await noticed(40) == set()
