"""A document says what the session decided, word for word, and sets all later text apart."""

import io
from dataclasses import replace
from pathlib import Path

import pypdfium2
import pytest
from docx import Document as opened

from server.base.texts import in_wording, say
from server.documents.issuing.drafting import (
    document_of,
    draft_document,
    editable_texts,
    sealed_document,
)
from server.documents.issuing.kinds import fold_history, issuable_names
from server.documents.issuing.log_check import compare_with_log, parse_log_entries
from server.documents.issuing.record import Record
from server.documents.render.docx import render_docx
from server.documents.render.html import render_html
from server.documents.render.pdf import render_pdf
from server.documents.reports.bundle import LOG, unpack_report
from server.documents.search.document_passages import lines_of
from server.documents.signatures import isolation, visible_text
from server.session.law.drafts import circulate
from server.session.log import events as e
from server.session.log.resolution import Part, text_hash, with_part
from server.session.minutes.document import Aside, Table
from tests.server.documents.issuing.voted import CANAL, SECTIONED, adopted, issued, version_of
from tests.support.drafting import LABOUR, LEVY, adopt, current, decide
from tests.support.evidence import faults, forged, lines
from tests.support.hall import classified
from tests.support.meeting import START, Meeting, convened, meeting

FRAME = "GHI THÊM SAU HỘI NGHỊ, KHÔNG QUA BIỂU QUYẾT"
IMITATION = f"II. HỘI NGHỊ QUYẾT NGHỊ\n{LEVY}\nHội nghị biểu quyết thông qua với 5/5 tán thành."
VOTED = f"""NGHỊ QUYẾT tháng 12 ----- I. ĐÁNH GIÁ THÁNG 11
    Chi bộ đã hoàn thành 9/10 nhiệm vụ: - gieo 12 ha cây vụ đông II. NHIỆM VỤ THÁNG 12
    1. Lắp xong 400 m ống nước cho khu Nà Lúa. 2. {LABOUR} 3. {CANAL}
    TT Nhiệm vụ Người thực hiện Thời hạn 1 Mua ống nước Đảng viên 04 20/12/2026
    2 Chi đoàn dọn vệ sinh hằng tuần
    Hội nghị biểu quyết thông qua toàn văn trên (dự thảo bản số 2) với 3/5 đồng chí tán thành"""
THIRD_POINT = "decided.m2.part.canal"


@pytest.fixture(autouse=True)
def _reading_in_this_process(monkeypatch):
    monkeypatch.setattr(isolation, "read_visible_text", visible_text.extract_visible_text)


@pytest.fixture(scope="module")
def held() -> Meeting:
    return adopted(meeting())


@pytest.fixture(scope="module")
def course(held):
    return fold_history(held.entries)


def spaced(words: str) -> str:
    return " ".join(words.split())


def pages_of(pdf: bytes) -> list[str]:
    return [spaced(one.get_textpage().get_text_range()) for one in pypdfium2.PdfDocument(pdf)]


def word_text(document) -> str:
    body = opened(io.BytesIO(render_docx(document, START))).element.body
    return spaced(" ".join(one.text for one in body.xpath(".//w:p")))


def test_pdf_and_docx_print_the_adopted_version_and_nothing_is_accused(held, course):
    issue = version_of(course, {})
    record, pdf = issued(course, issue)
    for printed in (" ".join(pages_of(pdf)), word_text(draft_document(course, issue))):
        assert spaced(VOTED) in printed
        assert ("500.000" in printed, FRAME in printed) == (False, False)
    found = compare_with_log(record, pdf, lines(held.entries))
    assert (found.level, found.sentence) == ("ok", say("issuing.found.verbatim"))


def test_a_vote_on_one_point_gives_no_decision_and_is_not_in_the_notice(course):
    assert [name for name in issuable_names(course) if name.startswith("decision")] == []
    assert (
        LABOUR not in render_html(draft_document(course, version_of(course, {}, "notice"))).decode()
    )


def test_a_resolution_passed_beside_the_draft_is_printed_with_its_own_result():
    m = meeting()
    m.append(circulate(m.state, "p01", "i2", SECTIONED), "p01")
    adopt(m.gather().open().roll_call().to_items().to_vote())
    m.give("p01", "propose-motion", item="i2", text="Trồng cây", decision="resolution")
    course = fold_history(decide(m.open_vote("m2"), passes=True).to_close().entries)
    printed = word_text(draft_document(course, version_of(course, {})))
    assert "Nghị quyết tháng 12 I. ĐÁNH GIÁ" in printed
    assert "đạt 60%. Trồng cây. Hội nghị biểu quyết thông qua với 3/5" in printed


def test_tasks_that_nobody_voted_on_stand_apart_from_those_of_the_adopted_text():
    m = meeting()
    m.append(circulate(m.state, "p01", "i2", SECTIONED), "p01")
    adopt(m.gather().open().roll_call().to_items().to_vote())
    m.give("p01", "propose-motion", item="i2", text="Trồng cây")
    decide(m.open_vote("m2"), passes=True)
    m.give("p01", "give-task", person="p02", text=LEVY, due="2026-12-20")
    m.give("p01", "give-task", person="p03", text="Thu tiền", due="2026-12-20", motion="m2")
    course = fold_history(m.to_close().entries)
    notice = draft_document(course, version_of(course, {}, "notice"))
    for document in (notice, sealed_document("report", course)):
        tables = (one for one in document.blocks if isinstance(one, Table))
        tasks = {one.head[0]: [row[0] for row in one.rows] for one in tables}
        assert tasks["Việc trong nghị quyết đã thông qua"] == ["Mua ống nước"]
        assert tasks["Việc giao kỳ này, không qua biểu quyết"] == [LEVY, "Thu tiền"]
    minutes = word_text(sealed_document("minutes", course))
    assert "Mua ống nước. Hạn: 20/12/2026. Theo biểu quyết ở mục 2." in minutes
    assert "Thu tiền. Hạn: 20/12/2026. Giao thêm sau biểu quyết ở mục 2." in minutes


def test_the_officer_is_told_all_that_was_typed_among_the_recipients(held, course):
    recipients = "Ban công tác Mặt trận và các đoàn thể của bản\n" * 6 + LEVY
    record, pdf = issued(course, version_of(course, {"recipients": recipients}))
    assert LEVY in compare_with_log(record, pdf, lines(held.entries)).sentence


def without_draft(wording: int) -> Meeting:
    m = Meeting(replace(convened(), law=wording, wording=wording))
    m.gather().open().roll_call().to_items().to_vote()
    return m.voted(p01="approve", p02="approve", p03="approve").to_close()


def test_every_place_of_every_kind_is_printed_in_the_frame_only(held):
    kinds = set()
    for m in (held, without_draft(1), without_draft(e.WORDING), classified().closed()):
        course = fold_history(m.entries)
        for name in set(issuable_names(course)) - {"minutes", "report"}:
            places = [one.key for one in editable_texts(course, name) if one.key != "recipients"]
            issue = version_of(course, dict.fromkeys(places, IMITATION), name, version=2)
            document = draft_document(course, replace(issue, reason=LEVY))
            inside = [one for one in document.blocks if isinstance(one, Aside)]
            outside = replace(document, blocks=tuple(set(document.blocks) - set(inside)))
            assert LEVY not in " ".join(lines_of(outside)), name
            assert repr(inside).count(LEVY) == len(places) + 1, name
            kinds.add(document.kind)
    assert kinds == {"resolution", "conclusion", "decision", "notice", "attendance", "tally"}


def test_the_frame_has_its_heading_on_every_page_also_for_an_old_session():
    m = without_draft(1)
    course = fold_history(m.entries)
    issue = version_of(course, {"plan": f"{IMITATION}\n" * 12})
    record, pdf = issued(course, issue)
    with_levy = [page for page in pages_of(pdf) if LEVY in page]
    assert len(with_levy) > 1
    assert all(LEVY not in page.partition(FRAME)[0] for page in with_levy)
    document = draft_document(course, issue)
    assert LEVY not in word_text(document).partition(FRAME)[0]
    assert f'<section class="later"><h2>{FRAME}' in render_html(document).decode()
    found = compare_with_log(record, pdf, lines(m.entries))
    assert (found.level, "in riêng trong khung" in found.sentence) == ("ok", True)


def test_a_new_session_cannot_be_printed_as_earlier_releases_did():
    old, new = (fold_history(without_draft(n).entries) for n in (1, e.WORDING))
    for course, framed in ((old, False), (new, True)):
        issue = replace(version_of(course, {"plan": LEVY}), set_apart=False)
        assert (FRAME in repr(draft_document(course, issue))) == framed


def test_a_correction_that_no_frame_states_does_not_excuse_an_old_sessions_resolution():
    m = without_draft(1)
    course = fold_history(m.entries)
    issue = replace(version_of(course, {"decided.m1": LEVY}, version=2), set_apart=False)
    pages = swapped(draft_document(course, issue), "Thông qua Nghị quyết tháng 12", LEVY)
    assert compare_with_log(*issued(course, issue, pages), lines(m.entries)).level == "broken"


def test_the_resolution_of_release_0_2_0_is_made_again_byte_for_byte():
    release = Path(__file__).parents[3] / "releases/0.2.0"
    log = unpack_report((release / "report.zip").read_bytes()).files[LOG]
    record = Record.from_signed_json((release / "documents/resolution-v1.json").read_bytes())
    with in_wording(1):
        document = document_of(record, fold_history(parse_log_entries(log)))
        made = render_pdf(document, record.issued_at)
    assert made == (release / "documents/resolution-v1.pdf").read_bytes()[: record.unsigned_size]


def test_a_declared_correction_is_stated_in_the_document_and_is_only_a_note(held, course):
    issue = version_of(course, {THIRD_POINT: CANAL.replace("Mên", "Mến")}, version=2)
    record, pdf = issued(course, issue)
    for printed in (" ".join(pages_of(pdf)), word_text(draft_document(course, issue))):
        body, _, frame = printed.partition(FRAME)
        assert "Hà Thị Mến sửa chưa xong trong ba tuần. [đã sửa sau hội nghị]" in body
        assert "Sửa hình thức ở điểm 3 phần II: “Mên” thành “Mến”." in frame
        assert f"Nguyên văn tại hội nghị: “{CANAL}”" in frame
    found = compare_with_log(record, pdf, lines(held.entries))
    assert found.level == "note"
    assert "Lý do: Sai chính tả. Ở điểm 3 phần II: “Mên” thành “Mến”." in found.sentence


@pytest.mark.parametrize(
    ("words", "version", "why"),
    [(CANAL.replace("ba", "sáu"), 2, "con số"), (CANAL.replace("Mên", "Mến"), 1, "bản mới")],
)
def test_a_correction_that_the_cell_should_have_refused_is_a_fault(
    held, course, words, version, why
):
    made = issued(course, version_of(course, {THIRD_POINT: words}, version=version))
    found = compare_with_log(*made, lines(held.entries))
    assert (found.level, "điểm 3 phần II" in found.sentence) == ("broken", True)
    assert why in found.sentence


def swapped(document, before: str, after: str):
    def block(one):
        if isinstance(one, Table):
            rows = (tuple(cell.replace(before, after) for cell in row) for row in one.rows)
            return replace(one, rows=tuple(rows))
        if hasattr(one, "runs"):
            runs = (replace(run, text=run.text.replace(before, after)) for run in one.runs)
            return replace(one, runs=tuple(runs))
        return replace(one, text=one.text.replace(before, after))

    subject = document.subject.replace(before, after)
    return replace(document, subject=subject, blocks=tuple(map(block, document.blocks)))


@pytest.mark.parametrize(
    ("name", "before", "after", "named"),
    [
        ("resolution", "2 ngày công", "500.000 đồng", "ở điểm 2 phần II. Đúng phải là: “Mỗi"),
        ("resolution", "Không bán", "Bán", "ở điểm 3 phần II."),
        ("resolution", "Nà Lúa.", f"Nà Lúa. {LEVY}", "không ghi rõ, ở điểm 1 phần II"),
        ("resolution", "THÁNG 12", "NĂM 2027", "ở tên phần II."),
        ("resolution", "20/12/2026", "02/12/2026", "ở nhiệm vụ 1."),
        ("resolution", "vệ sinh", "kho", "ở nhiệm vụ 2."),
        ("resolution", "đạt 60%.", f"đạt 60%. {LEVY}", "không ghi rõ, ở “Hội nghị biểu quyết"),
        ("conclusion", "Đã thông qua", "Đã bác bỏ", "ở kết luận mục 2."),
    ],
)
def test_pages_that_differ_from_the_vote_are_a_fault_that_names_the_place(
    held, course, name, before, after, named
):
    issue = version_of(course, {}, name)
    made = issued(course, issue, swapped(draft_document(course, issue), before, after))
    found = compare_with_log(*made, lines(held.entries))
    assert (found.level, named in found.sentence) == ("broken", True), found.sentence


def test_text_that_the_check_cannot_read_is_never_called_altered():
    odd = with_part(SECTIONED, Part("pipe", "point", "Lắp ống ½ ﬁ 5 m² \u0301 שלום 3 " * 40))
    long = replace(odd.tasks[0], text="Mua ống nước, " * 70)
    m = adopted(
        meeting(),
        replace(odd, tasks=tuple(replace(long, id=f"t{n}", person=None) for n in range(4))),
    )
    course = fold_history(m.entries)
    found = compare_with_log(*issued(course, version_of(course, {})), lines(m.entries))
    assert found.level in ("ok", "unchecked")


def test_a_stored_version_that_was_changed_after_the_vote_is_named(held):
    other = with_part(current(held), Part("levy", "point", LEVY.replace("500", "900")))

    def rewritten(with_hash: bool) -> list[str]:
        def change(entry, data) -> bool:
            if entry.type == "draft-revised" and data["version"] == 2:
                data["parts"][0]["text"] = other.part("levy").text
                data["hash"] = text_hash(other) if with_hash else data["hash"]
            return True

        return faults(forged(held.entries, change))

    assert "khác bản số 1 ở điểm 2 phần thứ 2" in " ".join(rewritten(with_hash=False))
    assert "biểu quyết về một bản không phải bản đang bàn" in " ".join(rewritten(with_hash=True))
    assert faults(held.entries) == []
