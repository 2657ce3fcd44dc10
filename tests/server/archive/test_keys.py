"""Verifying genuine dossiers after either installation's key is rotated or lost."""

from datetime import UTC, datetime

from server.archive.dossier import load_dossier_source, write_dossier
from server.base.keys import rotate
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record
from server.oversight.exports.cell import write_export
from server.store.federation import peers
from server.verify.command import main, verify_dossier
from server.verify.files.dossier import DossierVerdict, Means
from server.verify.findings import fingerprint
from tests.server.documents.issuing.office import closed, reported, tended
from tests.server.federation.rotation import keys, new_unsigned_key, tell
from tests.support.installations import SESSION, Installation, ok
from tests.support.waiting import until


async def verdict_of(side: Installation, *known: Installation) -> DossierVerdict:
    row = await side.services.database.read(peers.received, SESSION)
    source = await load_dossier_source(side.services, SESSION, row, datetime.now(UTC))
    path = side.config.data_dir / "dossier.zip"
    with await write_dossier(source, with_recording=False) as file:
        file.seek(0)
        path.write_bytes(file.read())
    try:
        return verify_dossier(path, Means(known=[fingerprint(keys(s).seal.public) for s in known]))
    finally:
        path.unlink()


async def test_rotated_or_lost_key_does_not_make_dossier_look_altered(pair):
    cell, _ = pair
    chair, *_ = await reported(cell)
    for side, other in (pair, pair[::-1]):
        await side.stop()
        for _ in range(2):
            rotate(side.config.keys_dir, "t")
        await side.start()
        ok(await tell(other, keys(side).installation_id, *keys(side).rotations))
    ok(await chair.sign("report"))
    await tended(cell.services)
    for side in pair:
        verdict = await verdict_of(side, *pair)
        assert verdict.word == "gaps", verdict.reasons
        assert "Chưa biết khóa" not in " ".join(verdict.caveats)
        assert verdict.caveats[-1].endswith("của từng văn bản ở đây: Báo cáo, bản 1.")

    for side in pair:
        await new_unsigned_key(side)
        verdict = await verdict_of(side, side)
        assert (verdict.word, "đã mất khóa" in " ".join(verdict.reasons)) == ("unknown", True)

    database = cell.services.database
    (row,) = await database.read(issuing.versions, issuing.OURS, SESSION)
    anew = Record.from_signed_json(row.sealed).columns(
        issuing.OURS, Record.from_signed_json(row.sealed).signed_json(keys(cell).seal)
    )
    assert await database.write(issuing.put, row, anew)
    verdict = await verdict_of(cell)
    assert (verdict.word, "Báo cáo, bản 1 không khớp" in verdict.reasons[-1]) == ("unknown", True)


async def pair_again(cell: Installation, committee: Installation) -> None:
    here = await cell.officer("administrator")
    there = await committee.officer("administrator")
    async with here, there:
        code = ok(await there.post("/api/admin/peers/code"))["code"]
        ok(await here.post("/api/admin/peers", json={"url": committee.url, "code": code}))
        typed = {"fingerprint": fingerprint(keys(cell).seal.public)}
        ok(await there.post(f"/api/admin/peers/{keys(cell).installation_id}/key", json=typed))


async def test_report_sealed_after_the_key_was_lost_is_unknown_and_not_altered(pair, tmp_path):
    cell, committee = pair
    await cell.hold(closed(cell, "Sửa mương trước ngày 20"))
    await new_unsigned_key(cell)
    await pair_again(cell, committee)
    async with cell.worker(), await committee.officer() as officer:
        await until(lambda: cell.events("report-received"))
        checks = ok(await officer.get(f"/api/officer/sessions/{SESSION}/verdict"))["checks"]
    assert [check["sentence"] for check in checks if check["level"] == "broken"] == []

    # A later rotation links the new key only to its own successor.
    await cell.stop()
    rotate(cell.config.keys_dir, "t")
    await cell.start()
    for side in pair:
        verdict = await verdict_of(side, *pair)
        assert verdict.word == "unknown", verdict.reasons
        assert any(reason.startswith("Báo cáo được niêm phong") for reason in verdict.reasons)
        assert verdict.answers.intact.tone == "doubt"

    path = tmp_path / "export.zip"
    with await write_export(cell.services, SESSION, datetime.now(UTC), False) as file:
        file.seek(0)
        path.write_bytes(file.read())
    assert main([str(path)]) == 2
