"""Signatures that wait for somebody who has left the cell or lost their office."""

from dataclasses import replace

from server.documents.issuing.queries import issuing as store
from server.documents.issuing.record import Record
from server.documents.reports.bundle import unpack_report
from server.federation.cell.reports import package_blob
from server.federation.committee.document_check import check_content
from server.routes import ROUTES
from tests.server.documents.issuing.office import (
    ISSUED,
    PASSWORD,
    RECEIVED,
    Person,
    by_name,
    later,
    leaves,
    people_after_report,
    tended,
)
from tests.server.documents.issuing.signing import passes
from tests.support.installations import SESSION, ok


async def signs(who: Person, name: str):
    last = (await who.documents())[name]["versions"][0]
    body = {"sha256": last["sha256"], "way": "server", "secret": PASSWORD}
    return ok(await who("POST", f"{last['url']}/signature", json=body))


async def to_sign(who: Person) -> list[list[str]]:
    return [task["documents"] for task in ok(await who("GET", "/api/me/tasks"))["signatures"]]


async def open_routes(who: Person) -> set[str]:
    """Returns the session and cell routes that answer this user with neither 403 nor 404."""
    routes = set()
    for route in ROUTES:
        if route.method != "WS" and route.path.startswith(("/api/sessions/{", "/api/cells/{")):
            path = route.path.format_map(Names(session_id=SESSION, cell_id="cell1", name="minutes"))
            body = {"sha256": "", "way": "server", "secret": "x"} if route.body else None
            if (await who(route.method, path, json=body)).status_code not in (403, 404):
                routes.add(f"{route.method} {route.path.partition('}')[2]}")
    return routes


class Names(dict[str, str]):
    def __missing__(self, key: str) -> str:
        return "pdf" if key == "form" else "1"


async def test_transferred_member_can_access_only_documents_awaiting_their_signature(pair):
    chair, deputy, scribe, member = await people_after_report(pair)
    ok(await scribe.issue("resolution"))
    form = {"name": "Lò Thị Mai", "phone": "", "kind": "official", "left_at": "2020-01-01"}
    change = {"member_id": "member3", "member": form}
    warned = ok(await deputy("POST", "/api/cells/cell1/members/effects", json=change))
    assert [task["documents"] for task in warned["signatures"]] == [["Biên bản"]]
    await leaves(scribe)
    await leaves(member)
    assert (await to_sign(scribe), await to_sign(member)) == ([["Biên bản"]], [])
    assert (await member("GET", ISSUED)).status_code == 404
    assert list(await scribe.documents()) == ["minutes"]
    assert await open_routes(scribe) == {
        "GET /issued",
        "GET /issued/{name}/{version}.{form}",
        "POST /issued/{name}/{version}/signature",
        "POST /issued/{name}/{version}/signed",
        "POST /signatures",
    }
    for other in ("report/1.pdf", "resolution/1.pdf"):
        assert (await scribe("GET", f"{ISSUED}/{other}")).status_code == 404
    assert "vẫn đăng nhập để ký" in (await deputy.documents())["minutes"]["impeded"]["sentence"]

    assert (await signs(scribe, "minutes"))["documents"] == []
    assert await to_sign(scribe) == []
    for path in (ISSUED, f"{ISSUED}/minutes/1.pdf"):
        assert (await scribe("GET", path)).status_code == 404
    assert (await chair.documents())["minutes"]["versions"][0]["mine"]

    await leaves(chair)
    assert await to_sign(chair) == [["Biên bản", "Báo cáo"]]  # no longer for the cell
    resolution = by_name(await passes(deputy, "resolution", "p01"))["resolution"]
    assert (resolution["number"], resolution["versions"][0]["mine"]) == ("Số 01-NQ/CB", True)


async def test_deputy_signs_for_expelled_or_dead_signer_and_committee_sees_why(pair):
    cell, committee = pair
    chair, deputy, scribe, member = await people_after_report(pair)
    assert (await passes(deputy, "minutes", "p03")).status_code == 409  # she is still here
    await leaves(scribe, "expelled")
    await leaves(chair, "died")
    for gone in (scribe, chair):
        assert ((await gone("GET", ISSUED)).status_code, await to_sign(gone)) == (404, [])
    assert (await passes(member, "minutes", "p03")).status_code == 403
    ok(await passes(deputy, "minutes", "p03"))
    assert (await passes(deputy, "minutes", "p03")).status_code == 409  # pressed twice
    ok(await passes(deputy, "minutes", "p01"))
    await signs(deputy, "minutes")

    await tended(later(cell, hours=1))
    await tended(committee.services)
    async with await committee.officer() as officer:
        findings = by_name(await officer.get(RECEIVED))["minutes"]["versions"][0]["findings"]
        verdict = ok(await officer.get(f"/api/officer/sessions/{SESSION}/verdict"))
    lawful = verdict["answers"]["lawful"]["grounds"]
    assert [row["tone"] for row in lawful if row["code"] == "signature_passed"] == ["info"] * 2
    assert {finding["level"] for finding in findings} == {"note", "ok"}
    text = " ".join(finding["sentence"] for finding in findings)
    for words in ("03 không ký vì đã ra khỏi Đảng", "01 không ký vì đã từ trần", "02 ký thay"):
        assert words in text

    (row,) = await cell.services.database.read(store.versions, store.OURS, SESSION)
    record = Record.from_signed_json(row.sealed)
    report = unpack_report(await cell.services.blobs.get(package_blob(SESSION)))
    (substitute,), writer = record.signers, record.passed[0].signer
    for change in (
        {"passed": ()},
        {"passed": record.passed[1:]},
        {"signers": (replace(substitute, person="p99"),)},
        {"signers": (replace(writer, person="p04"), substitute)},
    ):
        assert check_content(record.model_copy(update=change), b"", report).level == "broken"
