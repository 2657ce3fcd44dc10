"""A party group's decisions and notices from before release 0.5.0."""

from dataclasses import replace

import pytest

from server.documents.issuing import session_documents
from server.documents.issuing.files import issued_files
from tests.server.documents.issuing.office import (
    ISSUED,
    PASSWORD,
    RECEIVED,
    by_name,
    reported,
    tended,
)
from tests.support.installations import SESSION, meeting_of, ok
from tests.support.meeting import Meeting, convened


async def test_signed_decision_stays_valid_and_nothing_more_is_signed_for_the_cell(pair):
    cell, committee = pair
    items = tuple(replace(item, decision="ordinary") for item in convened().items)
    first = meeting_of(cell, kind="group", cell_members=50, items=items).state.convened
    old = Meeting(replace(first, law=3, wording=3))
    old.gather().open().roll_call().to_items().to_vote()
    old.voted(p01="approve", p02="approve", p03="approve").to_close()
    head, _, secretary, _ = await reported(cell, old)
    assert not [name for name in await head.documents() if name.startswith(("decision", "notice"))]
    with pytest.MonkeyPatch.context() as earlier_release:
        earlier_release.setattr(session_documents, "exceeds_authority", lambda *_: False)
        (decision,) = (name for name in await head.documents() if name.startswith("decision"))
        ok(await secretary.issue(decision))
        ok(await head.sign(decision))
        (notice,) = by_name(await secretary.issue("notice"))["notice"]["versions"]

    signature = {"sha256": notice["sha256"], "way": "server", "secret": PASSWORD}
    assert (await head("POST", f"{notice['url']}/signature", json=signature)).status_code == 404
    for name in (decision, "notice"):
        again = {"revision": 1, "version": 2, "reason": "Sai tên"}
        assert (await head("POST", f"{ISSUED}/{name}", json=again)).status_code == 404
    assert (await head("GET", f"{ISSUED}/{decision}/1.pdf")).content.startswith(b"%PDF")
    assert "notice-v1.pdf" in await issued_files(cell.services, SESSION)
    for site in pair:
        await tended(site.services)
    async with await committee.officer() as officer:
        (received,) = by_name(await officer.get(RECEIVED))[decision]["versions"]
    assert {finding["level"] for finding in received["findings"]} == {"ok", "note"}
