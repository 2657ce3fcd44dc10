"""The photograph of a paper vote's tally sheet reaches the upper committee."""

from server.base.keys import Keyring
from server.session.log.events import SheetPhotographed
from tests.support.countersigning import say, told
from tests.support.hall import classified
from tests.support.installations import AN_HOUR_AGO, SESSION, Pair, ok
from tests.support.reported import delivered, get_verdict, sentences


async def test_officer_sees_tally_sheet_photo_with_vote_counts(pair: Pair):
    key = Keyring.open(pair[0].config.keys_dir).seal
    m = await delivered(pair, classified(seal=key, starts_at=AN_HOUR_AGO).closed())
    async with await pair[1].officer() as officer:
        [sheet] = ok(await officer.get(f"/api/officer/sessions/{SESSION}/tally-sheets"))["sheets"]
    logged = (entry.logged().event for entry in m.entries)
    assert [sheet["jpeg"]] == [row.jpeg for row in logged if isinstance(row, SheetPhotographed)]
    assert "Đảng viên 02: 1/4/1/0 phiếu, hoàn thành tốt nhiệm vụ" in sheet["figures"]
    verdict = await get_verdict(pair[1])
    assert sentences(verdict, "broken") == ""
    assert "ảnh biên bản kiểm phiếu phải do người đối chiếu" in sentences(verdict)


async def test_live_results_attributed_to_wrong_motion_fail_verification(pair: Pair):
    key = Keyring.open(pair[0].config.keys_dir).seal
    m = classified(seal=key, starts_at=AN_HOUR_AGO).closed()
    body = told(m, 0)
    first, second = body.results
    first["title"], second["title"] = second["title"], first["title"]
    ok(await say(*pair, body))
    await delivered(pair, m, witnessed=False)
    assert "báo lên kết quả khác với báo cáo" in sentences(await get_verdict(pair[1]), "broken")
