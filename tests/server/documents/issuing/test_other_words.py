"""A resolution that is well signed and sealed, and is not what was voted."""

import asyncio
from dataclasses import replace

from server import cli
from server.documents.issuing import writing
from server.documents.issuing.drafting import draft_document
from server.session.minutes.document import paragraph
from tests.server.documents.issuing.office import reported
from tests.support.installations import SESSION, ok


async def test_the_command_makes_each_version_anew(pair, monkeypatch, tmp_path, capsys):
    chair, _, scribe, _ = await reported(pair[0])
    ok(await scribe.issue("resolution", plan="Làm 30 m mương."))
    ok(await chair.sign("resolution"))
    other = (paragraph("Chi bộ nhất trí bán nhà văn hóa."),)
    monkeypatch.setattr(
        writing, "draft_document", lambda *of: replace(draft_document(*of), blocks=other)
    )
    ok(await scribe.issue("resolution", "Nhầm số mét", plan="Làm 300 m mương."))
    ok(await chair.sign("resolution"))
    path = tmp_path / "dossier.zip"
    path.write_bytes((await chair("GET", f"/api/sessions/{SESSION}/dossier")).content)
    status = await asyncio.to_thread(cli.main, ["verify", str(path)])
    told = capsys.readouterr().out
    assert status == 1, told
    assert "bản số 1: Số liệu và nội dung đã biểu quyết đúng" in told
    assert "Viết thêm: “Làm 30 m mương.”" in told
    assert "bản số 2: Văn bản không ghi đúng nội dung đã biểu quyết" in told
