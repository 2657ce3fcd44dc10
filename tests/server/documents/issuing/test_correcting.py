"""How the officer sees a resolution's declared corrections and hidden changes."""

from dataclasses import replace

from server.documents.issuing import writing
from server.documents.issuing.drafting import draft_document
from server.documents.issuing.files import issued_files
from server.session.minutes.document import paragraph
from tests.server.documents.issuing.office import ISSUED, RECEIVED, by_name, reported, tended
from tests.server.documents.issuing.signing import code, headline, sentences_at
from tests.server.documents.issuing.voted import CANAL, adopted
from tests.support.drafting import LABOUR, LEVY
from tests.support.installations import SESSION, meeting_of, ok
from tests.support.meeting import Meeting

THIRD_POINT, PATH = "decided.m2.part.canal", f"{ISSUED}/resolution"


async def test_committee_sees_declared_resolution_correction_and_flags_hidden_one(
    pair, monkeypatch
):
    cell, committee = pair
    chair, _, scribe, member = await reported(cell, adopted(meeting_of(cell)))

    async def saving(words: str):
        revision = (await scribe.documents())["resolution"]["revision"]
        return await scribe("PUT", PATH, json={"revision": revision, "texts": {THIRD_POINT: words}})

    async def delivered() -> None:
        ok(await chair.sign("resolution"))
        for site in pair:
            await tended(site.services)

    assert code(await saving(CANAL.replace("Mên", "Mến"))) == "issue_place"  # version 1 is as voted
    ok(await scribe.issue("resolution"))
    refusal = await saving(CANAL.replace("Không bán", "Bán"))
    assert "điểm 3 phần II làm đổi từ phủ định" in refusal.text
    ok(await saving(CANAL.replace("Mên", "Mến")))
    assert code(await scribe.issue("resolution")) == "issue_reason"
    ok(await scribe.issue("resolution", "Sai tên"))
    await delivered()

    async with await committee.officer() as officer:
        received = by_name(await officer.get(RECEIVED))
        (voted,) = ok(await officer.get(f"/api/officer/sessions/{SESSION}/resolutions"))[
            "resolutions"
        ]
    for listed in (await chair.documents(), await member.documents(), received):
        (shown,) = listed["resolution"]["versions"][0]["corrections"]
        changed = [(run["kind"], run["text"]) for run in shown["runs"] if run["kind"] != "kept"]
        assert (shown["name"], changed) == (
            "Điểm 3 phần II",
            [("deleted", "Mên"), ("inserted", "Mến")],
        )
    assert (voted["draft"]["state"], voted["draft"]["parts"][-1]["text"]) == ("adopted", CANAL)
    assert [[row["text"] for row in change["parts"]] for change in voted["changes"]] == [[LABOUR]]
    verdict, tasks = await headline(committee, 0)
    assert "bản số 2: Bản này sửa hình thức" in sentences_at(verdict, "note")
    assert "“Mên” thành “Mến”" in sentences_at(verdict, "note")
    assert (
        "Nghị quyết" in sentences_at(verdict, "broken") + sentences_at(verdict, "unchecked"),
        tasks,
    ) == (
        False,
        [""],
    )

    def with_levy(history, issue):
        honest, voted = draft_document(history, issue), paragraph(LABOUR, "2.")
        blocks = (paragraph(LEVY, "2.") if block == voted else block for block in honest.blocks)
        return replace(honest, blocks=tuple(blocks))

    ok(await saving(CANAL))
    monkeypatch.setattr(writing, "draft_document", with_levy)
    ok(await scribe.issue("resolution", "Giữ nguyên văn"))
    await delivered()
    verdict, tasks = await headline(committee, 0)
    assert f"ở điểm 2 phần II. Đúng phải là: “{LABOUR}”" in sentences_at(verdict, "broken")
    assert ("sửa hình thức" in sentences_at(verdict, "note"), tasks) == (False, ["broken"])


async def test_text_added_after_an_earlier_releases_session_is_framed(pair):
    cell, _ = pair
    old = Meeting(replace(meeting_of(cell).state.convened, law=1, wording=1))
    old.gather().open().roll_call().to_items().to_vote()
    old.voted(p01="approve", p02="approve", p03="approve").to_close()
    chair, _, scribe, member = await reported(cell, old)
    ok(await scribe.issue("notice"))
    ok(await scribe.issue("resolution", plan=LEVY))
    files = await issued_files(cell.services, SESSION)
    assert b"set_apart" not in files["notice-v1.json"]
    ok(await chair.sign("resolution"))
    before, _, frame = (await member("GET", f"{PATH}/1.html")).text.partition('class="later"')
    assert (LEVY in before, LEVY in frame) == (False, True)

    (version,) = (await chair.documents())["resolution"]["versions"]
    assert version["later"] == [{"label": "Nhiệm vụ, giải pháp", "text": LEVY}]
