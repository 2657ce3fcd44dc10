"""What an officer still gets, and is told, when a report's log cannot be read to its end."""

from dataclasses import replace

import pytest

from server.documents.reports.bundle import pack_report, unpack_report
from server.store.federation import peers
from server.verify.source import LOG
from tests.server.federation import replicated
from tests.server.oversight.portal.playable import recorded
from tests.support.installations import SESSION, Installation, Pair, ok
from tests.support.peers import cell_side, committee, pair
from tests.support.recorded import media
from tests.support.replication import settle

__all__ = ["cell_side", "committee", "media", "pair", "recorded"]

DOSSIER = f"/api/officer/sessions/{SESSION}"


async def break_stored_log(committee: Installation) -> None:
    """Replaces the 13th entry of the received log with a line that is no entry."""
    services = committee.services
    row = await services.database.read(peers.received, SESSION)
    package = unpack_report(await services.blobs.get(row.blob))
    lines = package.files[LOG].split(b"\n")
    lines[12] = b"{}"
    broken = replace(package, files=package.files | {LOG: b"\n".join(lines)})
    await services.blobs.put(row.blob, pack_report(broken, b"unused"))


async def test_list_of_attachments_says_that_it_may_lack_some(pair: Pair):
    await replicated.report(pair)
    async with await pair[1].officer() as officer:
        assert ok(await officer.get(f"{DOSSIER}/papers"))["is_complete"]
        await break_stored_log(pair[1])
        assert not ok(await officer.get(f"{DOSSIER}/papers"))["is_complete"]


async def test_signed_document_is_still_offered(pair: Pair):
    await replicated.document(pair)
    await settle(pair[0])
    await break_stored_log(pair[1])
    async with await pair[1].officer() as officer:
        (document,) = ok(await officer.get(f"{DOSSIER}/issued"))["documents"]
        download = await officer.get(document["versions"][0]["url"] + ".pdf")
    assert document["name"] == "notice"
    assert download.content.startswith(b"%PDF")


@pytest.mark.usefixtures("recorded")
async def test_film_is_refused_for_the_log_and_not_as_too_early(pair: Pair):
    await break_stored_log(pair[1])
    async with await pair[1].officer() as officer:
        ok(await officer.get(f"{DOSSIER}/recording"))
        refusal = await officer.post(f"{DOSSIER}/films/audio")
    assert refusal.json()["code"] == "film_without_log"
