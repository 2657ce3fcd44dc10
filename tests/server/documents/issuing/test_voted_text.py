"""Documents print voted text verbatim, and print text added later in a separate frame."""

import io
from dataclasses import replace
from pathlib import Path

import pypdfium2
import pytest
from docx import Document as opened

from server.base.errors import BadInput
from server.base.texts import in_wording
from server.documents.issuing.drafting import (
    decided_passages,
    document_of,
    draft_document,
    editable_texts,
    sealed_document,
)
from server.documents.issuing.kinds import fold_history, issuable_names
from server.documents.issuing.log_check import compare_with_log
from server.documents.issuing.record import Record
from server.documents.issuing.search_passages import lines_of
from server.documents.issuing.writing import require_form_only
from server.documents.render.docx import render_docx
from server.documents.render.html import render_html
from server.documents.render.pdf import render_pdf
from server.documents.reports.bundle import LOG, unpack_report
from server.documents.signatures import isolation, visible_text
from server.session.law.drafts import circulate
from server.session.log import events
from server.session.log.received import parse_log_entries
from server.session.log.resolution import Part, ResolutionText, text_hash, with_part
from server.session.minutes.document import Aside, Table
from server.verify.catalogue import phrase
from tests.server.documents.issuing.voted import CANAL, SECTIONED, adopted, issued, version_of
from tests.support.drafting import LABOUR, LEVY, TEXT, adopt, current, decide
from tests.support.evidence import faults, forged, lines
from tests.support.hall import classified
from tests.support.meeting import START, Meeting, convened, meeting
from tests.support.resolution_trees import VILLAGE

pytestmark = pytest.mark.slow

FRAME = "GHI THÊM SAU HỘI NGHỊ, KHÔNG QUA BIỂU QUYẾT"
IMITATION = f"II. HỘI NGHỊ QUYẾT NGHỊ\n{LEVY}\nHội nghị biểu quyết thông qua với 5/5 tán thành."
VOTED = f"""NGHỊ QUYẾT tháng 12 ----- I. ĐÁNH GIÁ THÁNG 11
    Chi bộ đã hoàn thành 9/10 nhiệm vụ: - gieo 12 ha cây vụ đông II. NHIỆM VỤ THÁNG 12
    1. Lắp xong 400 m ống nước cho khu Nà Lúa. 2. {LABOUR} 3. {CANAL}
    Phân công thực hiện TT Nhiệm vụ Người thực hiện Thời hạn 1 Mua ống nước Đảng viên 04 20/12/2026
    2 Chi đoàn dọn vệ sinh hằng tuần
    Nghị quyết được thông qua ngày 03/12/2026 với 3/5 đồng chí tán thành"""
THIRD_POINT = "decided.m2.part.canal"


@pytest.fixture(autouse=True)
def _reading_in_this_process(monkeypatch):
    monkeypatch.setattr(isolation, "read_visible_text", visible_text.extract_visible_text)


@pytest.fixture(scope="module")
def held() -> Meeting:
    return adopted(meeting())


@pytest.fixture(scope="module")
def history(held):
    return fold_history(held.entries)


def test_correction_of_form_cannot_give_a_points_work_to_another_member() -> None:
    words = "Giao đồng chí Mến lập danh sách."
    text = ResolutionText("Nghị quyết", (TEXT.parts[1], Part("list", "point", words)))
    history = fold_history(
        adopted(meeting(names={4: "Hà Thị Mến", 5: "Lò Văn Bình"}), text).entries
    )
    (key,) = (row.key for row in decided_passages(history, "resolution") if row.words == words)
    require_form_only(history, "resolution", {key: words.replace("Mến", "Hà Thị Mến")})
    with pytest.raises(BadInput, match="issue_not_form"):
        require_form_only(history, "resolution", {key: words.replace("Mến", "Bình")})


def spaced(words: str) -> str:
    return " ".join(words.split())


def pages_of(pdf: bytes) -> list[str]:
    return [spaced(page.get_textpage().get_text_range()) for page in pypdfium2.PdfDocument(pdf)]


def word_text(document) -> str:
    body = opened(io.BytesIO(render_docx(document, START))).element.body
    return spaced(" ".join(paragraph.text for paragraph in body.xpath(".//w:p")))


def test_pdf_and_docx_print_adopted_text_verbatim(held, history):
    issue = version_of(history, {})
    record, pdf = issued(history, issue)
    for printed in (" ".join(pages_of(pdf)), word_text(draft_document(history, issue))):
        assert spaced(VOTED) in printed
        assert ("500.000" in printed, FRAME in printed) == (False, False)
    finding = compare_with_log(record, pdf, lines(held.entries))
    assert (finding.level, finding.sentence) == ("ok", phrase("issuing.verbatim"))


def test_unreadable_log_is_not_blamed_on_a_difference_of_releases(held, history):
    record, pdf = issued(history, version_of(history, {}))
    finding = compare_with_log(record, pdf, lines(held.entries[:12]) + b"{}\n")
    assert finding.sentence == phrase("issuing.unreadable_source")


def test_amendment_vote_yields_no_decision_document_or_notice_entry(history):
    assert [name for name in issuable_names(history) if name.startswith("decision")] == []
    assert (
        LABOUR
        not in render_html(draft_document(history, version_of(history, {}, "notice"))).decode()
    )


def test_additional_resolution_is_printed_with_own_vote_result():
    m = meeting()
    m.append(circulate(m.state, "p01", "i2", SECTIONED), "p01")
    adopt(m.gather().open().roll_call().to_items().to_vote())
    m.give("p01", "propose-motion", item="i2", text="Trồng cây", decision="resolution")
    history = fold_history(decide(m.open_vote("m2"), passes=True).to_close().entries)
    printed = word_text(draft_document(history, version_of(history, {})))
    assert "Nghị quyết tháng 12 I. ĐÁNH GIÁ" in printed
    assert "-BB/CB). Trồng cây. Hội nghị biểu quyết thông qua với 3/5" in printed


def test_unvoted_tasks_are_printed_apart_from_adopted_tasks():
    m = meeting()
    m.append(circulate(m.state, "p01", "i2", SECTIONED), "p01")
    adopt(m.gather().open().roll_call().to_items().to_vote())
    m.give("p01", "propose-motion", item="i2", text="Trồng cây")
    decide(m.open_vote("m2"), passes=True)
    m.give("p01", "give-task", person="p02", text=LEVY, due="2026-12-20")
    m.give("p01", "give-task", person="p03", text="Thu tiền", due="2026-12-20", motion="m2")
    history = fold_history(m.to_close().entries)
    notice = draft_document(history, version_of(history, {}, "notice"))
    for document in (notice, sealed_document("report", history)):
        tables = (block for block in document.blocks if isinstance(block, Table))
        tasks = {table.head[0]: [row[0] for row in table.rows] for table in tables}
        adopted = tasks.get("Việc trong nghị quyết đã thông qua")
        assert adopted == (["Mua ống nước"] if document is notice else None)
        assert tasks["Việc giao kỳ này, không qua biểu quyết"] == [
            f"“{task}” (chủ trì ghi)" for task in (LEVY, "Thu tiền")
        ]
    minutes = word_text(sealed_document("minutes", history))
    assert "Mua ống nước" not in minutes  # it stands in the attached resolution
    assert "không qua biểu quyết: “Thu tiền”, hạn ngày 20/12/2026." in minutes


def test_verification_finding_quotes_text_typed_in_recipients_field(held, history):
    recipients = "Ban công tác Mặt trận và các đoàn thể của bản\n" * 6 + LEVY
    record, pdf = issued(history, version_of(history, {"recipients": recipients}))
    assert LEVY in compare_with_log(record, pdf, lines(held.entries)).sentence


def without_draft(wording: int) -> Meeting:
    m = Meeting(replace(convened(), law=wording, wording=wording))
    m.gather().open().roll_call().to_items().to_vote()
    return m.voted(p01="approve", p02="approve", p03="approve").to_close()


def test_text_added_after_session_is_printed_only_inside_frame(held):
    kinds = set()
    for m in (held, without_draft(1), without_draft(events.WORDING), classified().closed()):
        history = fold_history(m.entries)
        for name in set(issuable_names(history)) - {"minutes", "report"}:
            places = [
                text.key for text in editable_texts(history, name) if text.key != "recipients"
            ]
            issue = version_of(history, dict.fromkeys(places, IMITATION), name, version=2)
            document = draft_document(history, replace(issue, reason=LEVY))
            inside = [block for block in document.blocks if isinstance(block, Aside)]
            outside = replace(document, blocks=tuple(set(document.blocks) - set(inside)))
            assert LEVY not in " ".join(lines_of(outside)), name
            assert repr(inside).count(LEVY) == len(places) + 1, name
            kinds.add(document.kind)
    assert kinds == {"resolution", "conclusion", "decision", "notice", "attendance", "tally"}


def test_added_text_frame_repeats_heading_on_every_page():
    m = without_draft(1)
    history = fold_history(m.entries)
    issue = version_of(history, {"plan": f"{IMITATION}\n" * 12})
    record, pdf = issued(history, issue)
    with_levy = [page for page in pages_of(pdf) if LEVY in page]
    assert len(with_levy) > 1
    assert all(LEVY not in page.partition(FRAME)[0] for page in with_levy)
    document = draft_document(history, issue)
    assert LEVY not in word_text(document).partition(FRAME)[0]
    assert f'<section class="later"><h2>{FRAME}' in render_html(document).decode()
    finding = compare_with_log(record, pdf, lines(m.entries))
    assert (finding.level, "in riêng trong khung" in finding.sentence) == ("ok", True)


def test_added_text_is_printed_without_frame_only_for_legacy_sessions():
    old, new = (fold_history(without_draft(n).entries) for n in (1, events.WORDING))
    for history, framed in ((old, False), (new, True)):
        issue = replace(version_of(history, {"plan": LEVY}), set_apart=False)
        assert (FRAME in repr(draft_document(history, issue))) == framed


def test_legacy_resolution_with_silently_replaced_text_fails_verification():
    m = without_draft(1)
    history = fold_history(m.entries)
    issue = replace(version_of(history, {"decided.m1": LEVY}, version=2), set_apart=False)
    pages = swapped(draft_document(history, issue), "Thông qua Nghị quyết tháng 12", LEVY)
    assert compare_with_log(*issued(history, issue, pages), lines(m.entries)).level == "broken"


def test_release_0_2_0_resolution_is_reproduced_byte_for_byte():
    release = Path(__file__).parents[3] / "releases/0.2.0"
    log = unpack_report((release / "report.zip").read_bytes()).files[LOG]
    record = Record.from_signed_json((release / "documents/resolution-v1.json").read_bytes())
    with in_wording(1):
        document = document_of(record, fold_history(parse_log_entries(log)))
        pdf = render_pdf(document, record.issued_at)
    assert pdf == (release / "documents/resolution-v1.pdf").read_bytes()[: record.unsigned_size]


def test_declared_correction_is_printed_and_verifies_with_note(held, history):
    issue = version_of(history, {THIRD_POINT: CANAL.replace("Mên", "Mến")}, version=2)
    record, pdf = issued(history, issue)
    for printed in (" ".join(pages_of(pdf)), word_text(draft_document(history, issue))):
        body, _, frame = printed.partition(FRAME)
        assert "Hà Thị Mến sửa chưa xong trong ba tuần. [đã sửa sau hội nghị]" in body
        assert "Sửa hình thức ở điểm 3 phần II: “Mên” thành “Mến”." in frame
        assert f"Nguyên văn tại hội nghị: “{CANAL}”" in frame
    finding = compare_with_log(record, pdf, lines(held.entries))
    assert finding.level == "note"
    assert "Lý do: Sai chính tả. Ở điểm 3 phần II: “Mên” thành “Mến”." in finding.sentence


@pytest.mark.parametrize(
    ("words", "version", "why"),
    [(CANAL.replace("ba", "sáu"), 2, "con số"), (CANAL.replace("Mên", "Mến"), 1, "bản mới")],
)
def test_correction_of_number_or_in_first_version_fails_verification(
    held, history, words, version, why
):
    sent = issued(history, version_of(history, {THIRD_POINT: words}, version=version))
    finding = compare_with_log(*sent, lines(held.entries))
    assert (finding.level, "điểm 3 phần II" in finding.sentence) == ("broken", True)
    assert why in finding.sentence


def swapped(document, before: str, after: str):
    def block(original):
        if isinstance(original, Table):
            rows = (tuple(cell.replace(before, after) for cell in row) for row in original.rows)
            return replace(original, rows=tuple(rows))
        if hasattr(original, "runs"):
            runs = (replace(run, text=run.text.replace(before, after)) for run in original.runs)
            return replace(original, runs=tuple(runs))
        return replace(original, text=original.text.replace(before, after))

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
        ("resolution", "CB).", f"CB). {LEVY}", "Lưu Chi bộ.” hoặc ngay trước đó"),
        ("conclusion", "Đã thông qua", "Đã bác bỏ", "ở kết luận mục 2."),
    ],
)
def test_pdf_differing_from_vote_fails_verification_with_location(
    held, history, name, before, after, named
):
    issue = version_of(history, {}, name)
    sent = issued(history, issue, swapped(draft_document(history, issue), before, after))
    finding = compare_with_log(*sent, lines(held.entries))
    assert (finding.level, named in finding.sentence) == ("broken", True), finding.sentence


def test_honest_pdf_with_unusual_characters_is_not_judged_altered():
    odd = with_part(SECTIONED, Part("pipe", "point", "Lắp ống ½ ﬁ 5 m² \u0301 שלום 3 " * 40))
    long = replace(odd.tasks[0], text="Mua ống nước, " * 70)
    m = adopted(
        meeting(),
        replace(odd, tasks=tuple(replace(long, id=f"t{n}", person=None) for n in range(4))),
    )
    history = fold_history(m.entries)
    finding = compare_with_log(*issued(history, version_of(history, {})), lines(m.entries))
    assert finding.level in ("ok", "unchecked")


def test_sub_items_and_merged_cells_are_printed_and_checked():
    m = adopted(meeting(), VILLAGE)
    history = fold_history(m.entries)
    issue = version_of(history, {})
    document = draft_document(history, issue)
    page = render_html(document).decode()
    assert "<p>b) Thả rông trâu[2].</p>" in page
    assert '<td colspan="2" rowspan="1">Năm 2026</td>' in page
    years = opened(io.BytesIO(render_docx(document, START))).tables[1].rows[1].cells
    assert [cell.text for cell in years] == ["Chỉ tiêu", "Kế hoạch", "Kết quả", "Năm 2027"]
    assert compare_with_log(*issued(history, issue), lines(m.entries)).level == "ok"
    altered = draft_document(history, version_of(history, {"decided.m2.part.table.3.4": "15"}))
    assert compare_with_log(*issued(history, issue, altered), lines(m.entries)).level == "broken"


def test_draft_altered_in_log_after_vote_is_detected(held):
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
