"""Correcting a returned report with an addendum, which leaves signed files unchanged."""

import io
import zipfile
from functools import partial
from typing import Any

import pytest

from server.base.times import from_text, to_text
from server.documents.reports.bundle import unpack_report
from server.federation.protocol import statements
from server.federation.protocol.models import ReportStatus
from server.session.log import events
from server.store.federation import peers as store
from server.store.meeting import events as event_store
from server.verify.command import verify
from tests.server.federation.corrections import DOSSIER, NOTE, TEXT, corrected
from tests.support.delivery import closed, deliver, package_of
from tests.support.installations import SESSION, Pair, ok, report_delivered, review, send_once
from tests.support.meeting import Meeting, meeting
from tests.support.waiting import until
from voting.signing import PublicKey, from_base64url


def sealed(m: Meeting) -> Meeting:
    m.append([events.ReportSealed("a" * 64, (), "", "")], events.SYSTEM)
    return m


def returned(m: Meeting, sha256: str = "a" * 64, at: str = "2026-12-04T01:00:00.000Z") -> Meeting:
    m.append([events.ReportReviewed(sha256, "returned", NOTE, at, "", "")], events.UPPER)
    return m


# ---- the law


def test_chair_or_secretary_may_correct_report_once_and_only_if_returned(pair: Pair):
    m = sealed(closed(pair[0]))
    assert m.refused("p01", "correct-report", text=TEXT).code == "report_not_returned"
    assert "correct-report" not in m.view("p01").may
    returned(m)
    assert m.view("p01").delivery.review.asks
    assert "correct-report" in m.view("p03").may
    assert m.refused("p04", "correct-report", text=TEXT).code == "not_chair_or_secretary"
    assert m.refused("p01", "correct-report", text="  ").code == "text_missing"
    minutes = m.state.minutes_text
    m.give("p03", "correct-report", text=TEXT)
    assert m.refused("p01", "correct-report", text=TEXT).code == "report_not_returned"
    corrections = m.view("p01").delivery.corrections
    assert [(c.version, c.by, c.text, c.reason) for c in corrections] == [
        (2, m.state.name("p03"), TEXT, NOTE)
    ]
    assert m.state.minutes_text == minutes


# ---- between two installations


async def test_corrected_report_arrives_as_second_version_beside_first(pair: Pair, tmp_path):
    cell_side, committee = pair
    meeting = closed(cell_side)
    await cell_side.hold(meeting)
    async with cell_side.worker(), await committee.officer() as officer:
        await until(lambda: cell_side.events("report-received"))
        first = ok(await officer.get(DOSSIER))
        assert (first["version"], first["former"]) == (1, [])
        ok(await review(officer, accept=False, note=NOTE))
        await send_once(cell_side.services, "review")
        decided = (await cell_side.events("report-reviewed"))[0].event
        key = (await cell_side.services.database.read(store.committees))[0].spki
        statement = statements.review(
            SESSION, first["sha256"], "returned", NOTE, from_text(decided.reviewed_at)
        )
        assert PublicKey.from_spki(from_base64url(key)).verify(statement, decided.signature)
        await corrected(cell_side)

        async def twice() -> bool:
            return len(await cell_side.events("report-received")) == 2

        await until(twice)
        dossier = ok(await officer.get(DOSSIER))
        assert (dossier["version"], dossier["state"]) == (2, "received")
        [tile] = ok(await officer.get("/api/officer/board"))["tiles"]
        assert (tile["to_review"], tile["corrected"]) == (True, True)
        assert [c["text"] for c in dossier["corrections"]] == [TEXT]
        (former,) = dossier["former"]
        assert (former["sha256"], former["review_note"]) == (first["sha256"], NOTE)
        assert "Thêm tệp addendum.pdf." in former["differences"]
        same = next(line for line in former["differences"] if line.startswith("Giữ nguyên"))
        assert all(name in same for name in ("minutes.pdf", "report.pdf", "minutes-read.txt"))
        for address in (f"{DOSSIER}/versions/1/minutes.pdf", f"{DOSSIER}/documents/addendum.pdf"):
            assert (await officer.get(address)).content.startswith(b"%PDF")
        assert (await officer.get(f"{DOSSIER}/versions/1/addendum.pdf")).status_code == 404
        assert (await officer.get(f"{DOSSIER}/versions/3/minutes.pdf")).status_code == 404
        verdict = ok(await officer.get(f"{DOSSIER}/verdict"))
        assert [c["sentence"] for c in verdict["checks"] if c["level"] == "broken"] == []
        sealed_two = [row.event.sha256 for row in await cell_side.events("report-sealed")]
        assert sealed_two == [first["sha256"], dossier["sha256"]]
    path = tmp_path / "report.zip"
    blob = (await cell_side.services.database.read(store.report_message, SESSION)).blob
    path.write_bytes(await cell_side.services.blobs.get(blob))
    findings = verify(path)
    assert findings.intact, findings.first_break


async def test_cell_logs_committee_decision_once_despite_repeated_polling(pair: Pair):
    """The committee signs each response anew, although the officer's decision is the same."""
    cell_side, _ = pair
    await cell_side.hold(closed(cell_side))
    database = cell_side.services.database
    await report_delivered(cell_side)
    async with await pair[1].officer() as officer:

        async def poll(state: str) -> tuple[str, Any] | None:
            """Polls the review; returns the stored response and log head once it has `state`."""
            await send_once(cell_side.services, "review")
            head = await database.read(event_store.head, SESSION)
            stored = (await database.read(store.report_message, SESSION)).body
            known = stored and ReportStatus.model_validate_json(stored).state == state
            return (stored, head) if known else None

        for state, decided in (
            ("received", None),
            ("returned", {"accept": False, "note": NOTE}),
            ("accepted", {"accept": True}),
        ):
            if decided:
                ok(await review(officer, **decided))
            first = await until(partial(poll, state))
            assert await poll(state) == first
        states = [row.event.state for row in await cell_side.events("report-reviewed")]
        assert states == ["returned", "accepted"]


async def test_returned_report_cannot_be_replaced_with_different_log(pair: Pair):
    cell_side, committee = pair
    m = closed(cell_side)
    first = package_of(cell_side, m)
    ok(await deliver(cell_side, committee, first))
    async with await committee.officer() as officer:
        ok(await review(officer, accept=False, note=NOTE))
    other = package_of(cell_side, closed(cell_side, "rà soát danh sách"))
    refused = await deliver(cell_side, committee, other)
    assert (refused.status_code, refused.json()["code"]) == (409, "report_differs")
    digest = unpack_report(first).sha256
    elsewhere = closed(cell_side, "rà soát danh sách")
    elsewhere.append([events.ReportSealed(digest, (), "", "")], events.SYSTEM)
    returned(elsewhere, digest).give("p03", "correct-report", text=TEXT)
    refused = await deliver(cell_side, committee, package_of(cell_side, elsewhere))
    assert (refused.status_code, refused.json()["code"]) == (409, "report_log_differs")


@pytest.mark.parametrize("version", [1, 3])
async def test_verifier_flags_non_consecutive_report_version(pair: Pair, tmp_path, version: int):
    cell_side, _ = pair
    m = returned(sealed(closed(cell_side)))
    m.append([events.ReportCorrected(version, "a" * 64, TEXT)], "p03", f"command-{version}")
    path = tmp_path / "report.zip"
    path.write_bytes(package_of(cell_side, m))
    assert zipfile.ZipFile(io.BytesIO(path.read_bytes())).testzip() is None
    broken = [f.sentence for f in verify(path).found if f.level == "broken"]
    assert any("đánh số bản không liên tục" in sentence for sentence in broken)


def test_correction_must_answer_every_section_of_return_note():
    m, digest = meeting().gather().open().give("p01", "abandon", reason="Mất điện"), "a" * 64
    note = "Xem lại\n[Biên bản] Thiếu giờ\n[Biểu quyết] Sai số"
    review = events.ReportReviewed(digest, "returned", note, to_text(m.now), "", "")
    m.append([events.ReportSealed(digest, (), "", ""), review], events.SYSTEM)
    for text in ("[Biên bản] Đã ghi", "[Biểu quyết] \n[Biên bản] Đã ghi, [Biểu quyết] cũng vậy"):
        refusal = m.refused("p03", "correct-report", text=text, by_section=True)
        assert (refusal.code, refusal.params) == ("section_unanswered", {"section": "Biểu quyết"})
    m.give("p03", "correct-report", text="[Biểu quyết] Đúng\n[Biên bản] Đã ghi", by_section=True)
