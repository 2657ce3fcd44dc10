"""Tests that the offline verifier page checks secret ballots as the verify command does."""

import asyncio
from pathlib import Path

import pytest
from playwright.async_api import async_playwright

from server.session.law.replay import replay_findings
from server.verify.command import verify_dossier
from server.verify.files.dossier import Means
from server.verify.findings import MARK
from tests.server.archive.forger import files_in, zipped
from tests.server.archive.secret_vote import secret_vote_reported
from tests.support.live_session import SESSION
from tests.support.voting_cell import voting_cell

pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=9)]


async def test_offline_verifier_checks_secret_ballots_and_names_voter_of_altered_one(
    tmp_path: Path,
) -> None:
    async with voting_cell(tmp_path) as cell:
        await secret_vote_reported(cell)
        http = cell.chair.account.http
        dossier = (await http.get(f"/api/sessions/{SESSION}/dossier")).content
        (tmp_path / "page.html").write_bytes((await http.get("/api/verifier")).content)
        hashes = dict((await cell.state()).motions[cell.motion["id"]].box.counted)
    files = files_in(dossier)
    first, second = (next(n for n in files if hashes[voter] in n) for voter in ("p01", "p02"))
    cases = (
        ("whole.zip", dossier, "cả 4 phiếu đều đúng mẫu"),
        ("changed.zip", zipped(files | {second: files[first]}), "Đảng viên 02 khác với phiếu"),
    )
    async with async_playwright() as playwright:
        browser = await playwright.chromium.launch(executable_path="/usr/bin/chromium")
        page = await browser.new_page(offline=True)
        await page.goto((tmp_path / "page.html").as_uri())
        for name, data, says in cases:
            (tmp_path / name).write_bytes(data)
            await page.set_input_files("#files", tmp_path / name)
            card = page.locator("article[data-word]", has_text=name)
            assert says in await card.text_content(timeout=200_000)
            means = Means(replay_findings)
            verdict = await asyncio.to_thread(verify_dossier, tmp_path / name, means)
            checks = [
                f"{MARK[finding.level]}: {finding.sentence}" for finding in verdict.findings.found
            ]
            assert await card.locator("> details li").all_text_contents() == checks
        await browser.close()
