import asyncio
import hashlib
from collections.abc import Callable
from datetime import timedelta

import pytest

from server.base.errors import BadInput, Conflict, NotFound
from server.meeting.convening import attachments
from tests.support.convening import SESSION, STARTS, Cell

Make = Callable[..., bytes]
DOCUMENT = SESSION + "/documents/{document_id}"


async def test_uploaded_pdf_serves_page_images_and_original_file(cell: Cell, pdf: Make) -> None:
    session, data = await cell.draft(), pdf(2)
    item = session.items[1].id
    uploaded = await cell.upload(session.id, data, item_id=item)
    assert (uploaded.name, uploaded.pages, uploaded.size) == ("Dự thảo nghị quyết", 2, len(data))
    assert (uploaded.sha256, uploaded.item_id) == (hashlib.sha256(data).hexdigest(), item)
    ids = {"session_id": session.id, "document_id": uploaded.id}
    page = await cell.desk("GET", DOCUMENT + "/pages/{page}", **ids, page="2")
    assert page.media_type == "image/webp"
    assert bytes(page.body)[8:12] == b"WEBP"
    for beyond in ("0", "3", "-1", "x", "1.webp", "²"):
        with pytest.raises(NotFound):
            await cell.desk("GET", DOCUMENT + "/pages/{page}", **ids, page=beyond)
    file = await cell.desk("GET", DOCUMENT + "/file", **ids)
    assert b"".join([bytes(chunk) async for chunk in file.body_iterator]) == data
    assert file.headers["content-disposition"].startswith("attachment; ")
    assert "D%E1%BB%B1%20th%E1%BA%A3o" in file.headers["content-disposition"]
    assert file.headers["x-content-type-options"] == "nosniff"


async def test_concurrent_uploads_are_rendered_one_at_a_time(
    cell: Cell, pdf: Make, monkeypatch: pytest.MonkeyPatch
) -> None:
    """This bounds memory when many cells upload on the same evening."""
    session, active, peak = await cell.draft(), 0, 0
    render = attachments.render_attachment

    async def counted(files: list[bytes]) -> tuple[bytes, list[bytes]]:
        nonlocal active, peak
        active += 1
        peak = max(peak, active)
        paper = await render(files)
        active -= 1
        return paper

    monkeypatch.setattr(attachments, "render_attachment", counted)
    uploaded = await asyncio.gather(*(cell.upload(session.id, pdf(n)) for n in (1, 2, 3)))
    assert [file.pages for file in uploaded] == [1, 2, 3]
    assert peak == 1


async def test_attachment_is_not_accessible_through_other_session(cell: Cell, pdf: Make) -> None:
    session, other = await cell.draft(), await cell.draft(title="Sinh hoạt chuyên đề")
    uploaded = await cell.upload(session.id, pdf(1))
    ids = {"session_id": other.id, "document_id": uploaded.id}
    with pytest.raises(NotFound):
        await cell.desk("GET", DOCUMENT + "/file", **ids)
    with pytest.raises(NotFound):
        await cell.desk("DELETE", DOCUMENT, **ids)
    with pytest.raises(BadInput):
        await cell.upload(other.id, pdf(1), item_id=session.items[0].id)


@pytest.mark.parametrize(
    ("filename", "name"),
    [
        (r"C:\Users\an\Báo cáo.PDF", "Báo cáo"),
        ("../../etc/passwd", "passwd"),
        ("a\x00b\u202egpj.pdf", "a bgpj"),
        (".pdf", "Tài liệu"),
        ("x" * 300 + ".pdf", "x" * 79 + "…" + "x" * 40),
    ],
)
async def test_attachment_filename_is_sanitised(cell: Cell, pdf: Make, filename: str, name: str):
    session = await cell.draft()
    assert (await cell.upload(session.id, pdf(1), filename=filename)).name == name


async def test_attachment_names_are_shortened_in_middle_and_made_unique(
    cell: Cell, pdf: Make, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def one_page(files: list[bytes]) -> tuple[bytes, list[bytes]]:
        return files[0], [b"page"]

    monkeypatch.setattr(attachments, "render_attachment", one_page)
    await cell.authorise()
    session, start = await cell.draft(), "Báo cáo kết quả thực hiện nghị quyết " * 5
    files = [f"{start}Phụ lục 1.pdf", f"{start}Phụ lục 2.pdf", f"{start}Phụ lục 2.pdf", "Scan.pdf"]
    names = [
        (await cell.upload(session.id, pdf(pages), filename=file)).name
        for pages, file in enumerate(files, 1)
    ]
    for name, end in zip(names, ("Phụ lục 1", "Phụ lục 2", "Phụ lục 2 (2)"), strict=False):
        assert (name[:15], name[-len(end) :], name.count("…")) == ("Báo cáo kết quả", end, 1)
        assert len(name) <= 120
        assert set(name.removesuffix(end).replace("…", "").split()) <= set(start.split())
    await cell.desk("POST", SESSION + "/convene", session_id=session.id)
    second = await cell.upload(session.id, pdf(5), filename="scan.pdf")
    assert second.name == "scan (2)"
    state = await cell.desk.services.session.state(session.id)
    assert sorted(doc.name for doc in state.documents) == sorted([*names, "scan (2)"])


async def test_refused_upload_leaves_no_files(cell: Cell, pdf: Make) -> None:
    session = await cell.draft()
    with pytest.raises(BadInput):
        await cell.upload(session.id, b"%PDF-1.7 broken")
    for content_type, body in (
        ("multipart/form-data; boundary=x", b"--x\r\nbroken"),
        ("multipart/form-data", b""),
        ("application/json", b"{}"),
        (
            "multipart/form-data; boundary=x",
            b'--x\r\nContent-Disposition: form-data; name="file"\r\n\r\ntext\r\n--x--\r\n',
        ),
    ):
        with pytest.raises(BadInput):
            await cell.post_form(session.id, content_type, body)
    with pytest.raises(BadInput):
        await cell.upload(session.id, pdf(1), surprise="1")
    shown = await cell.desk("GET", SESSION, session_id=session.id)
    assert shown.documents == []
    assert not list(cell.desk.services.blobs.files.names())  # type: ignore[attr-defined]


async def test_attachment_uploaded_under_one_day_before_session_needs_reason(cell: Cell, pdf: Make):
    session = await cell.draft()
    cell.desk.now = STARTS - timedelta(days=1)
    assert (await cell.upload(session.id, pdf(1))).late_reason is None
    cell.desk.now = STARTS - timedelta(hours=23, minutes=59)
    with pytest.raises(Conflict) as refusal:
        await cell.upload(session.id, pdf(1))
    assert "ít nhất 1 ngày" in refusal.value.message
    late = await cell.upload(session.id, pdf(2), late_reason="Cấp trên vừa gửi văn bản")
    assert late.late_reason == "Cấp trên vừa gửi văn bản"


async def test_duplicate_attachment_for_same_item_is_refused(cell: Cell, pdf: Make) -> None:
    session, paper = await cell.draft(), pdf(1)
    await cell.upload(session.id, paper)
    with pytest.raises(Conflict) as refusal:
        await cell.upload(session.id, paper, filename="Bản khác.pdf")
    assert "“Dự thảo nghị quyết”" in refusal.value.message
    await cell.upload(session.id, paper, item_id=session.items[0].id)


async def test_deleting_attachment_deletes_page_images(cell: Cell, pdf: Make) -> None:
    session = await cell.draft()
    uploaded = await cell.upload(session.id, pdf(2))
    ids = {"session_id": session.id, "document_id": uploaded.id}
    await cell.desk("POST", DOCUMENT + "/read", {"page": 1}, **ids)
    await cell.desk("DELETE", DOCUMENT, **ids)
    assert not list(cell.desk.services.blobs.files.names())  # type: ignore[attr-defined]
    with pytest.raises(NotFound):
        await cell.desk("GET", DOCUMENT + "/file", **ids)


async def test_reading_progress_keeps_furthest_page(cell: Cell, pdf: Make) -> None:
    session = await cell.draft()
    uploaded = await cell.upload(session.id, pdf(3))
    ids = {"session_id": session.id, "document_id": uploaded.id}
    for page in (2, 1):
        await cell.desk("POST", DOCUMENT + "/read", {"page": page}, **ids)
    cell.become(1)
    await cell.desk("POST", DOCUMENT + "/read", {"page": 3}, **ids)
    with pytest.raises(BadInput):
        await cell.desk("POST", DOCUMENT + "/read", {"page": 4}, **ids)
    seen = {}
    for n in (0, 1, 2):
        cell.become(n)
        shown = (await cell.desk("GET", SESSION, session_id=session.id)).documents[0]
        seen[n] = (shown.my_last_page, shown.readers)
    assert seen == {0: (2, 2), 1: (3, 2), 2: (0, 2)}


async def test_attachments_of_deleted_agenda_item_stay_with_session(cell: Cell, pdf: Make) -> None:
    session = await cell.draft()
    kept = await cell.upload(session.id, pdf(1), item_id=session.items[0].id)
    dropped = await cell.upload(session.id, pdf(1), item_id=session.items[1].id)
    body = session.model_dump(mode="json", include={"title", "starts_at", "place", "mode"})
    items = [session.items[0].model_dump(exclude={"number"})]
    changed = await cell.desk("PUT", SESSION, body | {"items": items}, session_id=session.id)
    item_ids = {d.id: d.item_id for d in changed.documents}
    assert item_ids == {kept.id: session.items[0].id, dropped.id: None}
