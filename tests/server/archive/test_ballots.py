"""A secret vote's verdicts and dossiers on both servers, before and after retention ends."""

import asyncio
import zipfile
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

from server.archive.dossier import load_dossier_source, write_dossier
from server.archive.jobs import destroy_old_ballots
from server.federation.protocol.client import PeerClient
from server.session.law.replay import replay_findings
from server.store.federation import peers
from server.verify.command import verify_dossier
from server.verify.counting import recount
from server.verify.files.dossier import DossierVerdict, Means
from tests.server.archive.secret_vote import secret_vote_reported
from tests.support.installations import ok
from tests.support.live_session import SESSION
from tests.support.voting_cell import voting_cell
from voting import belenios

ADDED_UP = "cộng lại thì khớp"


def of_box(verdict: DossierVerdict) -> list[str]:
    """Returns the levels of the verdict's findings about the ballot box and ballot files."""
    findings = verdict.findings.found
    return [
        finding.level
        for finding in findings
        if finding.code.startswith("box:") or "ballots/" in finding.sentence
    ]


def names_in(path: Path) -> list[str]:
    with zipfile.ZipFile(path) as file:
        return file.namelist()


async def test_both_sides_can_recount_secret_ballots_until_they_are_destroyed(
    tmp_path: Path, monkeypatch
) -> None:
    later, path = datetime.now(UTC) + timedelta(days=400), tmp_path / "ho-so.zip"
    async with voting_cell(tmp_path) as voting, await voting.committee.officer() as officer:
        await secret_vote_reported(voting)
        sides = (
            (voting.cell, voting.chair.account.http, f"/api/sessions/{SESSION}"),
            (voting.committee, officer, f"/api/officer/sessions/{SESSION}"),
        )
        for _, http, base in sides:
            with monkeypatch.context() as patch:
                patch.delattr(belenios, "check_ballot")  # a view repeats no proof of a ballot
                shown = ok(await http.get(f"{base}/verdict"))
            box = shown["answers"]["votes"][-1]["box"]
            assert (box["voted"], box["rows"][0]["figures"][:17]) == (4, "1 xuất sắc, 3 tốt")
            assert any(check["ok"] and ADDED_UP in check["sentence"] for check in shown["checks"])

            path.write_bytes((await http.get(f"{base}/dossier")).content)
            assert sum("/evidence/ballots/" in name for name in names_in(path)) == 4
            verdict = await asyncio.to_thread(verify_dossier, path, Means(replay_findings))
            assert of_box(verdict) == ["ok"]
            assert await asyncio.to_thread(recount.main, path) == 0

        for site, http, base in sides:
            async with PeerClient(site.services.keys, site.services.clock) as client:
                await destroy_old_ballots(replace(site.services, clock=lambda: later), client)
            path.write_bytes((await http.get(f"{base}/dossier")).content)
            assert not any("ballots/" in name for name in names_in(path))
            # This dossier is dated before the destruction that it declares.
            verdict = await asyncio.to_thread(verify_dossier, path, Means(now=later))
            assert of_box(verdict) == ["unchecked"]

            row = await site.services.database.read(peers.received, SESSION)
            source = await load_dossier_source(site.services, SESSION, row, later)
            with await write_dossier(source, with_recording=False) as file:
                file.seek(0)
                path.write_bytes(file.read())
            for now, level in ((datetime.now(UTC), "unchecked"), (later, "erased")):
                verdict = await asyncio.to_thread(verify_dossier, path, Means(now=now))
                assert of_box(verdict) == [level]

        shown = ok(await voting.chair.account.http.get(f"/api/sessions/{SESSION}/verdict"))
        assert any("ghi là đã hủy phiếu" in check["sentence"] for check in shown["checks"])
