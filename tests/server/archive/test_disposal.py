"""Destroying attachments and minor documents after their retention period, on both sides."""

import json
from dataclasses import replace
from datetime import UTC, datetime, timedelta

from server.archive.jobs import dispose_due
from server.base.keys import fingerprint
from server.base.times import from_text
from server.documents.issuing.queries import issuing
from server.federation.protocol.client import PeerClient
from server.meeting.convening.queries import drafts
from server.store.tables.meeting import DraftCommentRow
from server.verify.command import verify_dossier
from server.verify.files.dossier import Means
from tests.server.archive.disposals import KINDS, aged, do
from tests.server.archive.forger import files_in, zipped
from tests.server.archive.kept import forwarded, held_between
from tests.server.archive.paths import CHECKS, OURS, THEIRS, faults
from tests.server.documents.issuing.office import ISSUED, tended
from tests.server.recordings.retention.destruction import ruled
from tests.server.recordings.retention.escrow import escorted
from tests.support.installations import SESSION, ok, review, send_once
from tests.support.snapshots import from_snapshot
from tests.support.waiting import until


def made_at(dossier: bytes, at: datetime, key) -> bytes:
    files = files_in(dossier)
    seal = json.loads(files["seal.json"])
    seal["record"]["made_at"] = at.isoformat()
    seal["signature"] = key.sign(seal["record"])
    return zipped(files | {"seal.json": json.dumps(seal).encode()})


async def left(site) -> list[int]:
    """Runs the disposal job; returns the numbers of attachments and document files left.

    An attachment counts once, since a worker may or may not have stored its text yet.
    """
    async with PeerClient(site.services.keys, site.services.clock) as client:
        await dispose_due(site.services, client)
    under = site.services.blobs.list_folder
    attachments = {name.split("/")[1] for name in await under("document")}
    return [len(attachments) + len(await under("paper")), len(await under("issued"))]


async def test_destroying_records_needs_expired_retention_and_two_people(pair, tmp_path):
    cell, committee = pair
    meeting, (chair, deputy, scribe, _) = await from_snapshot(pair, held_between)
    ok(await scribe.issue("resolution"))
    author = meeting.state.members["p04"].line.member_id
    comment = DraftCommentRow(SESSION, "i2", "levy", author, "", "Xin góp công.", meeting.now)
    await cell.services.database.write(drafts.put_comment, comment)
    ok(await scribe.issue("notice", more="Quét đường"))
    ok(await chair.sign("notice"))
    await tended(cell.services)
    await escorted(cell)
    assert await do(chair, OURS, "ask") == "disposal_not_due"
    for site in pair:
        await ruled(site, "false", *(f"archive.{kind}_permanent" for kind in KINDS))
    assert await do(chair, OURS, "ask") == "disposal_not_due"
    await aged(*pair)
    assert await do(chair, OURS, "ask") == "disposal_unruled"
    for site in pair:
        await ruled(site, "5", *(f"archive.{kind}_years" for kind in KINDS))
    assert await do(chair, OURS, "ask") == "disposal_not_accepted"

    async with (
        await committee.officer() as officer,
        await committee.officer("administrator") as admin,
    ):
        ok(await review(officer, True))
        async with cell.worker():
            await until(lambda: cell.events("report-reviewed"))
        await aged(*pair)  # each line of a log sets the hour anew
        for kind in KINDS:
            assert await do(chair, OURS, "ask", kind) == "asked"
        assert await do(chair, OURS, "approve") == "destruction_by_two"
        assert ("đề nghị hủy: Tài liệu" in await deputy.notices(), await left(cell)) == (
            True,
            [1, 7],
        )
        assert await do(officer.request, THEIRS, "hold") == "held"
        for kind in KINDS:
            assert await do(deputy, OURS, "approve", kind) == "approved"
        assert (await left(cell), await left(committee)) == ([1, 7], [1, 1])
        assert await cell.services.database.read(drafts.comments, SESSION)
        assert "cấp trên đang giữ lại" in (await chair("GET", f"{OURS}/archive")).text

        assert await do(officer.request, THEIRS, "release") == "due"
        assert await left(cell) == [1, 7]  # the hold cancelled the approvals
        for kind in KINDS:
            assert await do(chair, OURS, "ask", kind) == "asked"
            assert await do(deputy, OURS, "approve", kind) == "approved"
            await do(officer.request, THEIRS, "ask", kind)
        for disposal in ok(await admin.get(CHECKS))["disposals"]:
            ok(
                await admin.post(
                    f"{CHECKS}/{SESSION}", json={"act": "approve", "kind": disposal["kind"]}
                )
            )
        assert await left(committee) == [0, 0]
        await forwarded(cell)
        await send_once(cell.services, "destruction", "document")
        to = committee.services.keys.installation_id
        assert not await cell.services.database.read(issuing.to_send, to)
        assert (await left(committee), await left(cell)) == ([0, 0], [0, 3])  # the resolution's
        assert not await cell.services.database.read(drafts.comments, SESSION)

        for site, ask, base in ((cell, chair, OURS), (committee, officer.request, THEIRS)):
            await ruled(site, "50", *(f"archive.{kind}_years" for kind in KINDS))  # too late
            # The log was not aged: to a verifier the term is over only in years to come.
            path, key = tmp_path / "dossier.zip", site.services.keys.seal
            later = datetime.now(UTC) + timedelta(days=7 * 365)
            means = Means(known=[fingerprint(key.public.spki)], now=later)
            path.write_bytes((await ask("GET", f"{base}/dossier")).content)
            early = verify_dossier(path, replace(means, now=from_text(meeting.entries[0].time)))
            assert (early.word, "phải lưu đến hết" in early.reasons[0]) == ("unknown", True)
            path.write_bytes(made_at(path.read_bytes(), later, key))
            verdict = verify_dossier(path, means)
            citing = [reason for reason in verdict.reasons if "12-QĐ/ĐU" in reason]
            assert (verdict.word, len(citing), await faults(site)) == ("destroyed", 2, ""), (
                verdict.reasons
            )
    assert ok(await chair("POST", "/api/search", json={"text": "quét đường"}))["hits"] == []
    assert (await chair("GET", f"{ISSUED}/notice")).status_code == 404
    assert await do(chair, OURS, "withdraw") == "disposal_done"
