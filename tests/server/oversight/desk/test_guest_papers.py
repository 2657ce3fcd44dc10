"""A visiting officer sees only the attachment that is being presented."""

from dataclasses import replace

import httpx

from server.base.times import to_text
from server.session.log.events import PaperShown
from server.store.attachment_blobs import page_blob, text_blob
from tests.server.session.showing import REPORT
from tests.support.correspondence import exchange, of_cell
from tests.support.countersigning import say, told
from tests.support.installations import SESSION, Pair, meeting_of, ok
from tests.support.meeting import Meeting


async def test_admitted_guest_sees_only_presented_document_unless_about_personnel(pair: Pair):
    m = meeting_of(pair[0])
    report = replace(REPORT, uploaded_at=to_text(m.now), late_reason="Mới viết xong")
    papers = (report, replace(report, id="d2", item_id="i3"))  # the item admits a member
    m = Meeting(replace(m.state.convened, documents=papers)).gather().open()
    m.append([PaperShown("d1", 2)], "p01", "command-show")
    for paper in papers:
        await pair[0].services.blobs.put(text_blob(paper.id), b'{"source": "pdf"}')
        await pair[0].services.blobs.put(page_blob(paper.id, 1), b"picture")
    await pair[0].hold(m)
    ok(await say(*pair, told(m, 0)))
    await exchange(pair[0])
    async with (
        await pair[1].officer() as officer,
        await of_cell(pair[0], "secretary", "p01") as chair,
        httpx.AsyncClient(base_url=pair[0].url, headers={"origin": pair[0].url}) as guest,
    ):
        visit = ok(await officer.post("/api/officer/visits", json={"session_id": SESSION}))
        key = {"key": visit["url"].partition("#")[2]}
        await exchange(pair[0])

        async def sees(**more: str) -> list[str]:
            paper = ok(await guest.post("/api/guest", json=key | more))["paper"]
            seen = [paper["place"]["document"]] if paper else []
            for document in ("d1", "d2"):
                for what in ("text", "page"):
                    body = key | more | {"document": document}
                    if (await guest.post(f"/api/guest/paper/{what}", json=body)).is_success:
                        seen.append(f"{document} {what}")
            return seen

        async def give(command: str, **body: object) -> None:
            body["command_id"] = f"command-{command}"
            ok(await chair.post(f"/api/sessions/s1/commands/{command}", json=body))

        assert await sees() == []
        (asking,) = ok(await chair.get("/api/sessions/s1/view"))["guests"]
        await give("answer-guest", guest=asking["id"], admitted=True)
        assert await sees() == ["d1", "d1 text", "d1 page"]
        assert await sees(browser="second") == []
        await give("show-paper", document="d2")
        assert await sees() == []
