"""Detecting a validly signed resolution whose text differs from the vote."""

import asyncio
from dataclasses import replace

from server import cli
from server.documents.issuing import writing
from server.documents.issuing.drafting import draft_document
from server.session.minutes.document import paragraph
from tests.server.documents.issuing.office import people_after_report
from tests.support.installations import SESSION, ok


async def test_verify_command_detects_resolution_that_differs_from_vote(
    pair, monkeypatch, tmp_path, capsys
):
    chair, _, scribe, _ = await people_after_report(pair)
    ok(await scribe.issue("resolution", plan="Làm 30 m mương."))
    ok(await chair.sign("resolution"))
    other = (paragraph("Chi bộ nhất trí bán nhà văn hóa."),)
    monkeypatch.setattr(
        writing, "draft_document", lambda *args: replace(draft_document(*args), blocks=other)
    )
    ok(await scribe.issue("resolution", "Nhầm số mét", plan="Làm 300 m mương."))
    ok(await chair.sign("resolution"))
    path = tmp_path / "dossier.zip"
    path.write_bytes((await chair("GET", f"/api/sessions/{SESSION}/dossier")).content)
    status = await asyncio.to_thread(cli.main, ["verify", str(path)])
    output = capsys.readouterr().out
    assert status == 1, output
    assert "bản số 1: Số liệu và nội dung đã biểu quyết đúng" in output
    assert "Viết thêm: “Làm 30 m mương.”" in output
    assert "bản số 2: Văn bản không ghi đúng nội dung đã biểu quyết" in output
