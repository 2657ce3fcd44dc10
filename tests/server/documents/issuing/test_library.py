"""The list of signed documents holds only those that the reader may open."""

from tests.server.documents.issuing.office import Person, people_after_report
from tests.support.installations import ok


async def listed(who: Person) -> list[str]:
    documents = ok(await who("GET", "/api/me/documents"))["documents"]
    assert {doc["name"] for doc in documents} <= set(await who.documents())
    return [f"{doc['title']} {doc['number']}" for doc in documents]


async def test_document_library_lists_only_signed_documents_user_may_read(pair):
    chair, deputy, scribe, member = await people_after_report(pair)
    ok(await scribe.issue("resolution"))
    ok(await scribe.sign("minutes"))
    assert await listed(chair) == [], "a signature is still missing on each"
    for name in ("report", "minutes", "resolution"):
        ok(await chair.sign(name))
    resolution, minutes = "Nghị quyết Số 01-NQ/CB", "Biên bản Số 01-BB/CB"
    assert await listed(deputy) == [resolution, minutes, "Báo cáo Số 01-BC/CB"]
    assert await listed(scribe) == [resolution, minutes]
    assert await listed(member) == [resolution]
