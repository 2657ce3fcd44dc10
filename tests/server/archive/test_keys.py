"""Verifying genuine dossiers after either installation's key is rotated or lost."""

from datetime import UTC, datetime

from server.archive.dossier import load_dossier_source, write_dossier
from server.base.keys import rotate
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record
from server.store.federation import peers
from server.verify.command import verify_dossier
from server.verify.files.dossier import DossierVerdict, Means
from server.verify.findings import fingerprint
from tests.server.documents.issuing.office import reported, tended
from tests.server.federation.rotation import keys, new_unsigned_key, tell
from tests.support.installations import SESSION, Installation, ok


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
