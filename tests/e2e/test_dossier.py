"""Tests each row of tampering.md with the command and with the offline page."""

import asyncio
import os
import re
from collections.abc import AsyncIterator, Iterator
from datetime import UTC, datetime
from functools import cache, partial
from pathlib import Path

import pytest
import pytest_asyncio
from playwright.async_api import Page, async_playwright

from server import cli
from server.base.confined import runner
from server.documents.issuing.log_check import verify_dossier_document
from server.documents.signatures import isolation, visible_text
from server.documents.signatures.authority import CertificateAuthority
from server.recordings.committee.key_escrow import load_recorder_statements
from server.session.law.replay import replay_findings
from server.verify.command import verify_dossier
from server.verify.files.dossier import VERDICT_HEADLINES, Means
from server.verify.findings import MARK, fingerprint
from tests.server.archive.forger import DEEDS, Forger, Truth, files_in, flipped, zipped
from tests.server.archive.kept import acknowledged, destroy_recording, held, recorder_of
from tests.server.archive.signer import SIGNED, outside
from tests.server.documents.issuing.authorities import Authorities, running
from tests.server.documents.issuing.office import tended
from tests.server.documents.issuing.voted import SECTIONED
from tests.server.federation.corrections import corrected
from tests.support import forked_decoders
from tests.support.installations import SESSION, Installation, introduce, ok, review
from tests.support.waiting import until

pytestmark = [
    pytest.mark.browser,
    pytest.mark.asyncio(loop_scope="module"),
    pytest.mark.slow(slice=9),
]
PAGE = Path(__file__).with_name("tampering.md")
TABLE = PAGE.read_text().partition("| row |")[2]
ROWS = re.findall(r"^\| `(.+?)` \| (.+?) \| .+? \| (\w+) \| (.+) \|$", TABLE, re.M)
IN_EVERY_RUN = dict.fromkeys(("untouched", "ballot-changed", "media-changed"), pytest.mark.slow)
CASES = [pytest.param(*row, id=row[0], marks=IN_EVERY_RUN.get(row[0], ())) for row in ROWS]
EVERY = DEEDS | SIGNED
signatures = cache(lambda trust, *given: verify_dossier_document(*given, datetime.now(UTC), trust))


@pytest.fixture(scope="module", autouse=True)
def _forked_signing() -> Iterator[None]:
    """Forks the signing processes, because starting Python for each would dominate run time."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(runner, "_start", forked_decoders.start)
        patch.setattr(isolation, "read_visible_text", cache(visible_text.extract_visible_text))
        yield


@pytest.fixture(scope="module")
def others(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Authorities]:
    with running(tmp_path_factory.mktemp("authorities")) as authorities:
        yield authorities


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("dossiers")


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def truth(folder: Path, others: Authorities) -> Truth:
    """Genuine dossiers of a session that was reported, returned, corrected and accepted."""
    cell = Installation.prepare(folder / "cell", "cell", "Chi bộ bản Thử", "installation1")
    committee = Installation.prepare(folder / "committee", "committee", "Đảng ủy xã Thử")
    await cell.start()
    await committee.start()
    await introduce(cell, committee)
    meeting, (chair, _, scribe, _) = await held(cell, SECTIONED)

    async def has_statements() -> bytes:
        return (await load_recorder_statements(committee.services, SESSION))[0]

    async with await committee.officer() as officer:
        ok(await review(officer, False, "Xin bổ sung số liệu"))
        async with cell.worker():
            await until(lambda: cell.events("report-reviewed"))
            await corrected(cell)
            await until(lambda: acknowledged(cell, 2))
            await until(has_statements)
        ok(await scribe.issue("resolution", more="Làm 300 m mương."))
        for name in ("minutes", "addendum"):
            ok(await scribe.sign(name))
        for name in ("minutes", "resolution", "report", "addendum"):
            ok(await chair.sign(name))
        await tended(cell.services)
        ok(await review(officer, True))
        path = f"sessions/{SESSION}/dossier?recording=1"
        ours, theirs = await chair("GET", f"/api/{path}"), await officer.get(f"/api/officer/{path}")
        (folder / "page.html").write_bytes((await officer.get("/api/verifier")).content)
    await destroy_recording(cell, committee, chair)
    after = await chair("GET", f"/api/{path}")
    await cell.stop()
    await committee.stop()
    keys = {"cell": cell.services.keys.seal, "committee": committee.services.keys.seal}
    dossiers = {"cell": ours.content, "committee": theirs.content, "destroyed": after.content}
    own = CertificateAuthority(cell.services.keys)
    return Truth(dossiers, keys, meeting.keys["p04"], recorder_of(cell), own, others)


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def page(truth: Truth, folder: Path) -> AsyncIterator[Page]:
    async with async_playwright() as playwright:
        browser = await playwright.chromium.launch(executable_path="/usr/bin/chromium")
        page = await browser.new_page(offline=True)
        await page.goto((folder / "page.html").as_uri())
        yield page
        await browser.close()


async def rely(page: Page, trust: Path | None) -> None:
    if trust and await page.is_hidden("#distrust"):
        await page.set_input_files("#roots", [trust / name for name in os.listdir(trust)])
        await page.wait_for_selector("#distrust")
    elif not trust and await page.is_visible("#distrust"):
        await page.click("#distrust")


@pytest.mark.slow
async def test_documented_tampering_table_lists_every_tested_forgery():
    assert [row[0] for row in ROWS] == list(EVERY)


@pytest.mark.parametrize(("row", "who", "word", "says"), CASES)
async def test_cli_and_offline_verifier_give_documented_verdict_for_each_forgery(
    truth: Truth, page: Page, folder: Path, row: str, who: str, word: str, says: str
):
    forger, path = Forger(truth, who if who == "committee" else "cell"), folder / f"{row}.zip"
    known = [forger.rows[-1]["hash"]] if row.endswith("-known") else []
    known += [fingerprint(truth.keys["committee"].public)] if row == "own-acceptance" else []
    trust = truth.others.trusted_with_sha1(folder / "trust") if row.endswith("-trusted") else None
    forged = await asyncio.to_thread(EVERY[row], forger)
    path.write_bytes(forged if isinstance(forged, bytes) else forged.sealed())
    means = Means(replay_findings, partial(signatures, trust), known)
    verdict = await asyncio.to_thread(verify_dossier, path, means)
    sentences = [
        finding.sentence
        for finding in verdict.findings.found
        if finding.level != "ok" or word == "complete"
    ]
    assert (verdict.word, verdict.headline) == (word, VERDICT_HEADLINES[word]), verdict.reasons
    assert says in " ".join(sentences + verdict.reasons), sentences

    await page.fill("#known", "".join(known))
    await rely(page, trust)
    await page.set_input_files("#files", path)
    card = page.locator("article[data-word]", has_text=path.name)
    shown = await card.text_content(timeout=200_000)
    assert await card.get_attribute("data-word") == word, shown
    assert await card.locator("> h2").text_content() == verdict.headline
    assert await card.locator("h2 + ul li").all_text_contents() == verdict.reasons
    assert await card.locator("h3 + ul li").all_text_contents() == verdict.skipped + verdict.caveats
    assert verdict.about in shown
    checks = [f"{MARK[finding.level]}: {finding.sentence}" for finding in verdict.findings.found]
    assert await card.locator("> details li").all_text_contents() == checks
    answers = verdict.answers
    three = (answers.lawful, answers.intact, answers.witnesses) if verdict.evidence else ()
    assert await card.locator("section > p").all_text_contents() == [
        answer.sentence for answer in three
    ]


async def test_offline_verifier_names_unsupported_signature_algorithm(
    truth: Truth, page: Page, folder: Path
):
    made = await asyncio.to_thread(outside, Forger(truth, "cell"), md_algorithm="sha224")
    path = folder / "rare.zip"
    path.write_bytes(made.sealed())
    await page.set_input_files("#files", path)
    card = page.locator("article[data-word]", has_text=path.name)
    assert "trang này không kiểm được (sha224_rsa)" in await card.text_content(timeout=200_000)
    assert await card.get_attribute("data-word") == "unknown"


async def test_changing_or_removing_any_dossier_file_is_detected(truth: Truth, tmp_path: Path):
    files, path = files_in(truth.dossiers["cell"]), tmp_path / "changed.zip"
    for name, data in files.items():
        for other in (flipped(data), None):
            path.write_bytes(zipped(files | {name: other}))
            verdict = verify_dossier(path, Means())
            assert (verdict.word, verdict.sealed_by) == ("altered", ""), name


async def test_verify_command_prints_verdict_and_caveats(truth: Truth, tmp_path: Path, capsys):
    path = tmp_path / "ho-so.zip"
    forger = Forger(truth, "cell")
    path.write_bytes(
        forger.drop(*(n for n in forger.data if re.match("documents/(?!res)", n))).sealed()
    )
    known = fingerprint(truth.keys["committee"].public)
    assert await asyncio.to_thread(cli.main, ["verify", str(path), "--known", known]) == 0
    output = capsys.readouterr().out
    assert (
        f"Kết luận: {VERDICT_HEADLINES['gaps']}.\n  - Biên bản: hồ sơ chưa có bản ký số." in output
    )
    assert "mà đồng chí có khớp với hồ sơ" in output
    assert "Lưu ý: Có chữ ký hoặc dấu thời gian do chính máy chủ của chi bộ cấp" in output
    assert re.findall("Lưu ý: Chưa biết khóa có đúng là của (.+) không", output) == ["chi bộ"]
    assert "Chi bộ bản Thử, buổi họp ngày" in output
    assert "Không kiểm" not in output


async def test_offline_verifier_answers_in_english(truth: Truth, page: Page, folder: Path):
    path = folder / "english.zip"
    path.write_bytes(Forger(truth, "cell").sealed())
    await page.get_by_role("button", name="English").click()
    await page.set_input_files("#files", path)
    card = page.locator("article[data-word]", has_text=path.name)
    shown = await card.text_content(timeout=200_000)
    await page.get_by_role("button", name="Tiếng Việt").click()
    assert "Procedure followed? Too short" in shown
    assert "OK: Every action was replayed" in shown
    assert "Show each check" in shown
    assert "Đúng thủ tục?" in await card.text_content(timeout=200_000)
