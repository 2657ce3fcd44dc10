"""Transfer to an outside archive, retention periods and scheduled integrity checks."""

import io
import zipfile
from datetime import UTC, date, datetime

from python_calamine import CalamineWorkbook

from server.archive.fixity_job import run_due_fixity_checks
from server.archive.metadata import retention_schedule
from server.base.probe_state import ProbeState
from server.ops.condition import evaluate_alarms
from server.ops.monitoring.health_checks import check_health
from server.recordings.queries import transcripts
from server.recordings.tables import transcript
from server.store.attachment_blobs import file_blob
from server.store.federation import dispatch_envelopes
from server.store.tables.access import cell_officer
from server.store.tables.federation import dispatch
from server.store.tables.meeting import event_payload
from server.store.tables.oversight import followed_header
from server.verify.command import verify_dossier
from server.verify.files.dossier import Means
from tests.server.archive.forger import flipped
from tests.server.archive.kept import held_between
from tests.server.archive.paths import OURS, faults
from tests.server.documents.issuing.office import ISSUED, later, reported
from tests.support.installations import SESSION, Installation, ok
from tests.support.snapshots import from_snapshot
from voting.rules import rules_at


def rows_of(sheet: bytes) -> list[list]:
    workbook = CalamineWorkbook.from_filelike(io.BytesIO(sheet))
    return workbook.get_sheet_by_index(0, load_merged_cells=False).to_python()


def test_retention_is_permanent_unless_ruling_sets_period():
    ruled = {"archive.papers_permanent": False, "archive.papers_years": 5}
    rules = rules_at(date(2026, 12, 1)).adjusted(ruled, "7-QĐ/ĐU")
    record, _, papers, _ = retention_schedule(rules, datetime(2026, 12, 31, 18, tzinfo=UTC))
    assert (record.words, record.until, record.uncertain) == ("Vĩnh viễn", None, True)
    assert (papers.until, papers.source) == (date(2032, 12, 31), "7-QĐ/ĐU")  # 2027 in Vietnam


async def test_package_holds_the_signed_version_until_a_newer_one_is_signed(pair):
    chair, _, scribe, _ = await reported(pair[0])

    async def resolution_and_steps() -> tuple[bytes, list[str]]:
        package = zipfile.ZipFile(io.BytesIO((await chair("GET", f"{OURS}/package")).content))
        steps = package.read("viec-can-lam.txt").decode().split("[ ] ")
        return package.read("02-nghi-quyet.pdf"), steps

    ok(await scribe.issue("resolution"))
    ok(await chair.sign("resolution"))
    ok(await scribe.issue("resolution", "Sai tên"))
    pdf, steps = await resolution_and_steps()
    assert pdf == (await chair("GET", f"{ISSUED}/resolution/1.pdf")).content
    assert "02-nghi-quyet.pdf là bản thứ 1, đã ký; bản thứ 2 chưa đủ chữ ký" in steps[1]
    assert "yêu cầu: 02-nghi-quyet.pdf." in steps[4]

    ok(await chair.sign("resolution"))
    pdf, steps = await resolution_and_steps()
    assert pdf == (await chair("GET", f"{ISSUED}/resolution/2.pdf")).content
    assert "nghi-quyet" not in steps[1]


async def test_package_names_a_resolution_that_is_not_yet_finalised(pair):
    chair, *_ = await reported(pair[0])
    package = zipfile.ZipFile(io.BytesIO((await chair("GET", f"{OURS}/package")).content))
    assert not any("nghi-quyet" in name for name in package.namelist())
    assert "còn thiếu Nghị quyết" in package.read("viec-can-lam.txt").decode()


async def test_document_transfer_to_outside_archive_is_packaged_and_recorded(pair):
    _, (chair, *_) = await from_snapshot(pair, held_between)
    package = zipfile.ZipFile(io.BytesIO((await chair("GET", f"{OURS}/package")).content))
    minutes = await chair("GET", f"{OURS}/reports/minutes.pdf")
    assert package.read("01-bien-ban-chua-ky.pdf") == minutes.content
    assert {"01-bien-ban-chua-ky.docx", "02-bao-cao-chua-ky.pdf", "02-bao-cao-chua-ky.docx"} < set(
        package.namelist()
    )
    assert "chưa đủ chữ ký: 01-bien-ban-chua-ky.pdf" in package.read("viec-can-lam.txt").decode()
    assert ["Số, ký hiệu", "Số 01-BB/CB"] in rows_of(package.read("phieu-thong-tin.xlsx"))

    empty = await chair("POST", f"{OURS}/filings", json={"place": "archive", "reference": " "})
    assert empty.json()["code"] == "filing_without_reference"
    for _ in range(2):
        request = {"place": "archive", "reference": "Hộp 3"}
        archive = ok(await chair("POST", f"{OURS}/filings", json=request))
    assert [filing["by"] for filing in archive["filings"]] == ["Đảng viên 01"]
    _, listed = rows_of((await chair("GET", archive["transfer_list"])).content)
    assert (listed[3], listed[5]) == ("=Sinh hoạt tháng 12", "Vĩnh viễn")
    assert listed[-1].endswith("Đảng viên 01: Hộp 3")

    async with await pair[1].officer() as officer, await pair[1].officer() as other:
        url = ok(await officer.get(f"/api/officer/sessions/{SESSION}/archive"))["transfer_list"]
        assert len(rows_of((await other.get(url)).content)) == 2
        assignment = {
            "peer_id": "installation1",
            "cell_id": "cell1",
            "assigned_at": datetime.now(UTC),
        }
        assignment["account_id"] = ok(await officer.get("/api/me"))["account_id"]
        await pair[1].services.database.write(
            lambda conn: conn.execute(cell_officer.insert(), assignment)
        )
        assert [len(rows_of((await user.get(url)).content)) for user in (officer, other)] == [2, 1]


async def alarmed(site: Installation) -> bool:
    now = site.services.clock()
    alarms = evaluate_alarms(await check_health(site.services, ProbeState(), now), now)
    return "archive_damaged" in [alarm.code for alarm in alarms]


async def test_scheduled_integrity_check_finds_damage_and_raises_alarm(pair, tmp_path):
    cell, committee = pair
    _, (chair, *_) = await from_snapshot(pair, held_between)
    blobs, upper_blobs = (site.config.data_dir / "blobs" for site in pair)
    originals = [*(blobs / "report").rglob("*.*"), *cell.config.recording_dir.rglob("*.webm")]
    copies, inbox = [*(upper_blobs / "recording").glob("*/*")], [*(upper_blobs / "inbox").iterdir()]
    assert (len(originals), len(copies), len(inbox)) == (9, 2, 1)
    for site, files in ((cell, originals), (committee, copies), (committee, inbox)):
        for file in files:
            file.write_bytes(flipped(file.read_bytes()))
        reported = await faults(site)
        assert [file.name for file in files if file.name not in reported] == []
        assert await alarmed(site)
        for file in files:
            file.write_bytes(flipped(file.read_bytes()))
        assert await faults(site) == ""

    (blobs / file_blob("d1")).unlink()
    (tmp_path / "dossier.zip").write_bytes((await chair("GET", f"{OURS}/dossier")).content)
    verdict = verify_dossier(tmp_path / "dossier.zip", Means())
    assert (verdict.word, "không còn tệp này" in verdict.reasons[0]) == ("gaps", True)
    salted = event_payload.update().where(event_payload.c.seq == 9).values(salt="00")
    await cell.services.database.write(lambda conn: conn.execute(salted))
    await run_due_fixity_checks(later(cell, days=29))
    assert not await alarmed(cell)
    await run_due_fixity_checks(later(cell, days=31))
    log, paper = ok(await chair("GET", f"{OURS}/archive"))["faults"]
    assert ("nhật ký buổi họp" in log, file_blob("d1") in paper) == (True, True)

    now = cell.services.clock()
    notice = dispatch_envelopes.sign_dispatch(
        committee.services.keys,
        now,
        kind="notice",
        receiver="r",
        cell_id="c",
        issuer="Đảng ủy",
        by="Cán bộ",
    )

    def rot(conn) -> None:
        transcripts.begin(conn, SESSION, "installation1", "cell1", now)
        conn.execute(transcript.update().values(sealed=b"rot"))
        conn.execute(followed_header.update().filter_by(seq=3).values(hash="0" * 64))
        row = dict.fromkeys(("id", "cell_id", "session_id", "kind", "about"), "") | dict(notice)
        row |= {"peer_id": "installation1", "kept_at": now, "body": f"{notice.body} "}
        conn.execute(dispatch.insert(), row)

    await committee.services.database.write(rot)
    reported = await faults(committee)
    assert [
        part for part in ("máy chép", "trong lúc họp", "trao đổi") if part not in reported
    ] == []
