"""An addendum that the chair wrote: how it is found, and how it is signed."""

from server.oversight.desk.indexing import Indexer
from tests.server.documents.issuing.office import RECEIVED, by_name, people_after_report, tended
from tests.server.documents.issuing.signing import shown_to, signs
from tests.server.federation.corrections import NOTE, corrected
from tests.support.installations import SESSION, ok, review, send_once
from tests.support.waiting import until


async def test_chairs_addendum_is_found_as_such_and_signed_with_one_request(pair):
    cell, committee = pair
    chair, _, _, member = await people_after_report(pair)
    officer = await committee.officer()
    ok(await review(officer, False, NOTE))

    async def is_returned() -> bool:
        await send_once(cell.services, "review")
        return bool(await cell.events("report-reviewed"))

    async def is_received_again() -> bool:
        return len(await cell.events("report-received")) == 2

    async with cell.worker():
        await until(is_returned)
        await corrected(cell, chair.id)
        await until(is_received_again)

    async def finds(ask) -> list[tuple[str, str]]:
        hits = ok(await ask("POST", "/api/search", json={"text": "ra soat danh sach"}))["hits"]
        return [(hit["kind"], hit["link"]) for hit in hits]

    for site in pair:
        await Indexer(site.services).index()
    assert await finds(chair) == [("addendum", f"/phien/{SESSION}/van-ban/addendum")]
    assert await finds(officer.request) == [("addendum", f"/ho-so/{SESSION}?phan=van-ban")]
    assert await finds(member) == []

    (unsigned,) = (await chair.documents())["addendum"]["versions"]
    assert (unsigned["mine"], unsigned["mine_later"]) == (True, False)
    shown = [document for document in await shown_to(chair) if document["name"] == "addendum"]
    assert ok(await signs(chair, shown))["signed"] == ["addendum"]
    await tended(cell.services)
    await tended(committee.services)
    (received,) = by_name(await officer.get(RECEIVED))["addendum"]["versions"]
    assert (received["signed_by"], received["waits_for"]) == (["Đảng viên 01"] * 2, "")
    assert [finding["level"] for finding in received["findings"]] == ["note", "note", "ok"]
