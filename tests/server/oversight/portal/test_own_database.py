"""Tampering with the committee's own database is detected; officers see signed data."""

from datetime import UTC, datetime, timedelta
from unittest.mock import AsyncMock

import httpx
import pytest
from sqlalchemy import Executable, func, select

from server.accounts.access.tables import access_head, access_line
from server.archive.fixity import SessionFixityCheck
from server.documents.search.tables import passage
from server.federation.tables import database_fault, signed_decision
from server.oversight.desk.indexing import Indexer
from server.oversight.verdict import own_records
from server.store.tables.accounts import account
from server.store.tables.oversight import inbox, summary
from tests.support.delivery import closed
from tests.support.installations import (
    SESSION,
    Installation,
    Pair,
    ok,
    report_delivered,
    review,
    send_once,
)
from tests.support.reported import delivered, expire_verdicts
from tests.support.restoring import backed_up, restored, signed_in_again

DOSSIER = f"/api/officer/sessions/{SESSION}"


async def edit(site: Installation, *statements: Executable) -> None:
    await site.services.database.write(lambda conn: [conn.execute(sql) for sql in statements])


async def own_grounds(officer: httpx.AsyncClient) -> dict[str, str]:
    """Returns the tones of the verdict's findings on the committee's database, by code.

    Also asserts that none of them blames the cell.
    """
    verdict = ok(await officer.get(f"{DOSSIER}/verdict"))
    assert [row for row in verdict["checks"] if row["level"] == "broken"] == []
    own = [row for row in verdict["answers"]["intact"]["grounds"] if row["code"].startswith("own_")]
    assert all("không phải của chi bộ" in row["sentence"] for row in own if row["tone"] == "doubt")
    return {row["code"]: row["tone"] for row in own}


async def test_tampered_committee_rows_raise_doubt_and_signed_values_are_shown(pair: Pair):
    cell, committee = pair
    await delivered(pair, closed(cell, "Đào 40 m3 đất"))
    await Indexer(committee.services).index()
    officer, administrator = await committee.officer(), await committee.officer("administrator")

    async def hit_count(text: str) -> int:
        return len(ok(await officer.post("/api/search", json={"text": text}))["hits"])

    async with officer, administrator:
        figures, hits = ok(await officer.get(f"{DOSSIER}/figures")), await hit_count("40 m3")
        assert (await own_grounds(officer), hits > 0) == ({}, True)
        stored = await committee.services.database.read(
            lambda conn: conn.execute(select(summary.c.figures)).scalar_one()
        )
        longer = summary.update().values(
            figures=stored | {"figures": stored["figures"] | {"minutes": 95}}
        )
        await edit(committee, longer)
        (repaired,) = ok(await officer.get(f"{DOSSIER}/figures"))["sessions"]
        assert [repaired | {"verdict": None}] == figures["sessions"]

        more = {name: func.replace(passage.c[name], "40", "400") for name in ("text", "words")}
        await edit(committee, passage.update().values(**more))
        await officer.post("/api/search", json={"text": "đào đất"})
        assert (await hit_count("400 m3"), await hit_count("40 m3")) == (0, hits)

        reviewer = select(account.c.id).limit(1).scalar_subquery()
        accepted = {"state": "accepted", "reviewed_by": reviewer, "reviewed_at": datetime.now(UTC)}
        await edit(committee, inbox.update().values(**accepted), access_line.delete())
        dossier = ok(await officer.get(DOSSIER))
        assert (dossier["state"], dossier["reviewed_by"]) == ("received", "")
        assert dossier["access"]["intact"] is False
        parts = ("own_figures", "own_passages", "own_decision", "own_access")
        assert await own_grounds(officer) == dict.fromkeys(parts, "doubt")
        assert "khác với hồ sơ đã ký" in (await administrator.get("/api/me/notices")).text


async def test_verdict_derives_the_index_again_only_if_its_rows_differ_from_their_seal(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
):
    cell, committee = pair
    await delivered(pair, closed(cell, "Đào 40 m3 đất"))
    await Indexer(committee.services).index()
    check_index = AsyncMock(wraps=own_records.check_index)
    monkeypatch.setattr(own_records, "check_index", check_index)
    async with await committee.officer() as officer:
        assert await own_grounds(officer) == {}
        check_index.assert_not_called()
        await edit(committee, passage.update().filter_by(kind="document").values(words="khac"))
        assert await own_grounds(officer) == {"own_passages": "doubt"}
        await edit(committee, summary.update().values(figures=None))
        assert await own_grounds(officer) == {"own_passages": "doubt", "own_figures": "doubt"}


async def test_signed_review_decision_overrides_tampered_database_row(pair: Pair):
    cell, committee = pair
    await cell.hold(closed(cell))
    await report_delivered(cell)
    async with await committee.officer() as officer:
        ok(await review(officer, False, "Thiếu danh sách"))
        assert await own_grounds(officer) == {}
        await edit(committee, inbox.update().values(state="accepted", review_note=""))
        await send_once(cell.services, "review")
        assert [row.event.state for row in await cell.events("report-reviewed")] == ["returned"]

        await edit(committee, account.update().values(name="Người khác"))
        await edit(committee, inbox.update().values(review_note="Tốt"))
        check = SessionFixityCheck(committee.services, SESSION)
        await check.run()
        assert len(check.faults) == 1
        dossier = ok(await officer.get(DOSSIER))
        assert (dossier["review_note"], dossier["reviewed_by"]) == ("Thiếu danh sách", "officer")

        as_migrated = signed_decision.update().values(body="", key_id="", signature="")
        await edit(committee, as_migrated, database_fault.delete())
        assert await own_grounds(officer) == {"own_unsigned": "info"}
        assert ok(await officer.get(DOSSIER))["state"] == "returned"


async def test_cells_copy_of_access_log_head_exposes_deleted_entries(pair: Pair):
    cell, committee = pair
    await cell.hold(closed(cell))
    await report_delivered(cell)
    async with await committee.officer() as officer:
        backup = await backed_up(committee, timedelta(0))
        ok(await officer.get(DOSSIER))
        await send_once(cell.services, "access_heads")
        await restored(committee, backup)
        await signed_in_again(committee)
        await send_once(cell.services, "access_heads")
        assert await own_grounds(officer) == {"own_restore": "info"}

        await officer.get(f"{DOSSIER}/documents/minutes.pdf")
        await send_once(cell.services, "access_heads")
        for _ in range(2):  # deleting the finding does not help: the cell presents its head again
            await edit(
                committee, access_line.delete(), access_head.delete(), database_fault.delete()
            )
            await expire_verdicts(committee)
            assert await own_grounds(officer) == {}
            await send_once(cell.services, "access_heads")
            assert await own_grounds(officer) == {"own_access": "doubt"}
