"""The PDF that is enclosed with a dispatch."""

import pypdfium2
import typst

from server.store.accounts import people
from server.store.federation.dispatch_envelopes import enclosure_blob
from tests.server.documents.papers import unseen_samples as unseen
from tests.server.oversight.desk.dispatches import OURS, send
from tests.support.correspondence import exchange, of_cell
from tests.support.installations import Pair, ok


async def test_corrupt_dispatch_enclosure_is_not_served(pair: Pair) -> None:
    cell, committee = pair
    row = {"id": "cell1", "name": "Chi bộ bản Thử", "created_at": cell.services.clock()}
    await cell.services.database.write(people.create_cell, row)
    await exchange(cell)
    pdf = typst.compile(b"Directive")
    async with await committee.officer() as officer, await of_cell(cell, "secretary") as leader:
        file = ok(await officer.post("/api/officer/enclosures", files={"file": pdf}))["sha256"]
        ok(await send(officer, "paper", "Chỉ thị", file=file))
        await exchange(cell)
        (thread,) = ok(await leader.get(OURS))["threads"]
        path = f"{OURS}/{thread['dispatch']['id']}.pdf"
        assert (await leader.get(path)).content == pdf

        await cell.services.blobs.put(enclosure_blob(file), pdf[:-1])
        refused = await leader.get(path)
        assert refused.status_code == 503
        assert refused.json()["code"] == "dispatch_file_damaged"


async def test_enclosure_with_unseen_words_is_stored_only_as_its_previewed_copy(pair: Pair) -> None:
    _, committee = pair
    files = {"file": unseen.pdf(unseen.SENTENCE + unseen.OVER_NAME)}
    async with await committee.officer() as officer:
        refused = await officer.post("/api/officer/enclosures", files=files)
        preview = ok(await officer.post("/api/officer/previews", files=files))
        confirmed = {"preview": (None, preview["id"])}
        sha256 = ok(await officer.post("/api/officer/enclosures", files=confirmed))["sha256"]
    assert (refused.json()["code"], preview["omitted"]) == ("paper_unseen", ["unseen_text"])
    stored = pypdfium2.PdfDocument(await committee.services.blobs.get(enclosure_blob(sha256)))
    layer = stored[0].get_textpage().get_text_range()
    assert " ".join(layer.split()) == "Dong chi […] bi nhac nho"
