"""Each report and each decision appears once in the committee's folder for other systems."""

import asyncio
import hashlib
import io
import json
import os
import signal
import sys
import zipfile
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from python_calamine import CalamineWorkbook
from sqlalchemy import select

from server.archive.tables import dossier_number, folder_entry
from server.base.probe_state import ProbeState
from server.config import Config, ConfigError
from server.federation.tables import signed_decision
from server.ops.alarm_texts import describe_alarm
from server.ops.condition import evaluate_alarms
from server.ops.monitoring.health_checks import check_health
from server.store.federation import peers
from server.store.tables.accounts import audit
from tests.server.archive.report_folder import OtherSystem, receive_report, writer_for
from tests.server.federation.corrections import NOTE, corrected
from tests.support.delivery import closed
from tests.support.installations import Installation, Pair, ok, report_delivered, review, send_once
from tests.support.meeting import AGENDA
from tests.support.restoring import backed_up, restored
from tests.support.waiting import until
from voting.signing import PublicKey

CHIBO = (sys.executable, "-c", "import sys; from server.cli import main; sys.exit(main())")
# Runs `chibo worker`, which sends itself SIGKILL at a step of writing its second entry.
DOOMED_WORKER = """
import os, signal, sys
from server.cli import main

step = sys.argv.pop()
started_entries = 0

def kill_at_step(event, args):
    global started_entries
    name = str(args[0]) if event in ("open", "os.rename") else ""
    started_entries += name == "report.zip" and args[1] is None  # os.open has no mode text
    has_reached = {
        "half written": event == "open" and name == "index.json",
        "complete": event == "os.rename" and name.endswith("/entry"),
        "published": event == "open" and name.endswith("-report"),
    }
    if started_entries == 2 and has_reached[step]:
        os.kill(os.getpid(), signal.SIGKILL)

sys.addaudithook(kill_at_step)
sys.argv = ["chibo", "worker"]
main()
"""


@pytest.fixture
def other(tmp_path: Path) -> OtherSystem:
    return OtherSystem(tmp_path)


async def logged_entries(committee: Installation) -> list[str]:
    query = select(audit.c.subject).filter_by(action="report_folder.write")
    return sorted(await committee.services.database.read(lambda conn: conn.scalars(query).all()))


async def advice(committee: Installation) -> str:
    """Returns what the folder's alarm tells the administrator, or nothing without that alarm."""
    now = datetime.now(UTC)
    alarms = evaluate_alarms(await check_health(committee.services, ProbeState(), now), now)
    shown = (describe_alarm(alarm) for alarm in alarms if alarm.code == "report_folder_failing")
    return "".join(alarm.todo for alarm in shown)


async def test_report_and_every_decision_appear_once_with_an_index(pair: Pair, other: OtherSystem):
    committee = pair[1]
    sent = await receive_report(pair, "s1")
    async with await committee.officer() as officer:  # both before the worker looks
        ok(await review(officer, False, NOTE))
        ok(await review(officer, True))
        workbook = (await officer.get("/api/officer/transfer-list")).content
    await asyncio.gather(*(writer_for(pair, other.folder).run() for _ in range(3)))
    writer = writer_for(pair, other.folder)
    await writer.run()

    accepted, report, returned = other.take()
    entry = other.taken / report["entry"]
    assert sorted(file.name for file in entry.iterdir()) == ["index.json", "report.zip"]
    assert (entry / "report.zip").read_bytes() == sent
    digest = hashlib.sha256(sent).hexdigest()
    assert report["files"] == [{"name": "report.zip", "size": len(sent), "sha256": digest}]
    assert (report["kind"], report["session"]["has_state_secret"]) == ("report", False)
    dossier = report["dossier"]
    assert (dossier["code"], dossier["confirmed"]) == ("A80.07.NVTW.2027.01", False)
    assert (dossier["first_day"], dossier["retention"]) == ("2027-01-01", "Vĩnh viễn")
    minutes, cell_report = dossier["documents"]
    assert (minutes["file"], cell_report["file"]) == ("minutes.pdf", "report.pdf")
    assert cell_report["first_page"] == minutes["pages"] + 1
    assert returned["decision"]["note"] == NOTE
    assert (accepted["decision"]["state"], accepted["report"]) == ("accepted", report["report"])
    signed = json.loads((other.taken / accepted["entry"] / "decision.json").read_bytes())
    assert PublicKey.from_text(signed["spki"]).key_id == committee.services.keys.seal.key_id
    assert PublicKey.from_text(signed["spki"]).verify(signed["record"], signed["signature"])

    await writer.run()
    assert other.take() == []
    assert await logged_entries(committee) == sorted(os.listdir(other.taken))
    sheets = CalamineWorkbook.from_filelike(io.BytesIO(workbook))
    form = sheets.get_sheet_by_index(1, load_merged_cells=False)
    head, row, *_ = form.to_python()
    assert "chưa xác nhận" in form.name
    assert (head[1], row[1]) == ("Mã hồ sơ", "2027.01")
    assert (row[2], row[3], row[6]) == (dossier["title"], "01/01/2027", "Vĩnh viễn")


async def test_corrected_report_is_a_second_entry_of_the_same_dossier(
    pair: Pair, other: OtherSystem
):
    cell, committee = pair
    await cell.hold(closed(cell))

    async def has_two_receipts() -> bool:
        return len(await cell.events("report-received")) == 2

    async with cell.worker(), await committee.officer() as officer:
        await until(lambda: cell.events("report-received"))
        ok(await review(officer, False, NOTE))
        await send_once(cell.services, "review")
        await corrected(cell)
        await until(has_two_receipts)
    await writer_for(pair, other.folder).run()
    indexes = other.take()
    kinds = [(index["report"]["version"], index["kind"]) for index in indexes]
    assert kinds == [(1, "report"), (1, "decision"), (2, "report")]
    assert len({index["dossier"]["code"] for index in indexes}) == 1
    numbers = [document["number"] for document in indexes[-1]["dossier"]["documents"]]
    assert (numbers[0], len(numbers)) == ("Số 01-BB/CB", 3)


async def test_report_and_decision_that_a_cell_returns_after_a_restore_are_not_repeated(
    pair: Pair, other: OtherSystem
):
    cell, committee = pair
    backup = await backed_up(committee, timedelta(0))
    await cell.hold(closed(cell))
    await report_delivered(cell)
    async with await committee.officer() as officer:
        ok(await review(officer, True))
    await send_once(cell.services, "review")
    await writer_for(pair, other.folder).run()
    assert len(other.take()) == 2

    async def is_accepted_again() -> bool:
        report = await committee.services.database.read(peers.received, "s1")
        return report is not None and report.state == "accepted"

    await restored(committee, backup)
    assert not await is_accepted_again()
    async with cell.worker():
        await until(is_accepted_again)
    await writer_for(pair, other.folder).run()
    assert other.take() == []
    assert await logged_entries(committee) == sorted(os.listdir(other.taken))


async def test_dossier_keeps_its_code_after_a_restore(pair: Pair, other: OtherSystem):
    database = pair[1].services.database
    await receive_report(pair, "s2")
    await writer_for(pair, other.folder).run()
    assert [index["dossier"]["code"][-7:] for index in other.take()] == ["2027.01"]

    def lose_rows(conn):
        conn.execute(folder_entry.delete())
        conn.execute(dossier_number.delete())
        conn.execute(peers.inbox.update().values(received_at=datetime(2100, 1, 1, tzinfo=UTC)))

    await database.write(lose_rows)  # and s2 comes back after s1
    await receive_report(pair, "s1")
    await writer_for(pair, other.folder).run()
    (index,) = other.take()
    assert (index["session"]["id"], index["dossier"]["code"][-7:]) == ("s1", "2027.02")


async def test_faults_raise_the_alarm_and_delay_only_what_they_concern(
    pair: Pair, other: OtherSystem
):
    committee = pair[1]
    database = committee.services.database
    damaged = await receive_report(pair, "s1")
    await receive_report(pair, "s2")
    async with await committee.officer() as officer:
        ok(await review(officer, False, NOTE))
    forged = signed_decision.update().values(body=signed_decision.c.body.concat(" x"))
    await database.write(lambda conn: conn.execute(forged))
    blob = (await database.read(peers.received, "s1")).blob
    await committee.services.blobs.put(blob, damaged[:-1])
    writer = writer_for(pair, other.folder)

    other.folder.rmdir()
    assert await writer.run() is not None
    assert f"{other.folder} (ENOENT)" in await advice(committee)
    assert not other.folder.exists()

    other.folder.mkdir()
    await writer.run()
    assert [index["session"]["id"] for index in other.take()] == ["s2"]
    assert "buổi họp s1" in await advice(committee)

    await committee.services.blobs.put(blob, damaged)
    await writer.run()
    assert [(index["session"]["id"], index["kind"]) for index in other.take()] == [("s1", "report")]
    assert await advice(committee) == ""


async def test_state_secret_is_flagged_and_only_the_sealed_files_leave(
    pair: Pair, other: OtherSystem
):
    secret_item = replace(AGENDA[0], contents=("state_secret",))
    await receive_report(pair, "s1", mode="in_room", items=(secret_item, *AGENDA[1:]))
    await writer_for(pair, other.folder).run()
    (index,) = other.take()
    assert index["session"]["has_state_secret"] is True
    with zipfile.ZipFile(other.taken / index["entry"] / "report.zip") as report:
        kinds = {name.partition(".")[0] for name in report.namelist()}
    assert kinds == {"manifest", "signature", "log", "minutes", "minutes-read", "report"}


@pytest.mark.parametrize(
    ("settings", "complaint"),
    [
        ({"CHIBO_KIND": "cell", "CHIBO_REPORT_DIR": "/srv/reports"}, "Bỏ thiết đặt này"),
        ({"CHIBO_REPORT_DIR": "/srv"}, "chồng lên /srv/data"),
        ({"CHIBO_REPORT_DIR": "/srv/data/reports"}, "chồng lên /srv/data"),
        ({"CHIBO_DOSSIER_PREFIX": "A80/07"}, "nối bằng dấu chấm"),
    ],
)
def test_unusable_setting_is_refused(settings: dict[str, str], complaint: str):
    env = {"CHIBO_KIND": "committee", "CHIBO_DATA": "/srv/data"} | settings
    with pytest.raises(ConfigError, match=complaint):
        Config.load(env, at_work=False)


@pytest.mark.slow(slice=3)
async def test_killed_workers_write_every_report_once_and_it_verifies(
    pair: Pair, other: OtherSystem
):
    committee = pair[1]
    sessions = [f"s{number}" for number in range(1, 8)]
    for session_id in sessions:
        await receive_report(pair, session_id)
    settings = {"CHIBO_REPORT_DIR": str(other.folder), "CHIBO_SEAT": "worker-1"}
    env = os.environ | committee.env | settings
    indexes = []
    for step in ("half written", "complete", "published"):
        command = sys.executable, "-c", DOOMED_WORKER, step
        worker = await asyncio.create_subprocess_exec(*command, env=env)
        try:
            assert await asyncio.wait_for(worker.wait(), 120) == -signal.SIGKILL
        finally:
            if worker.returncode is None:
                worker.kill()
        indexes += other.take()
    assert len(indexes) == 5

    async def all_logged() -> bool:
        return len(await logged_entries(committee)) >= len(sessions)

    worker = await asyncio.create_subprocess_exec(*CHIBO, "worker", env=env)
    try:
        await until(all_logged, 120)
    finally:
        worker.terminate()
        await worker.wait()
    indexes += other.take()
    assert [index["session"]["id"] for index in indexes] == sessions
    names = sorted(os.listdir(other.taken))
    assert await logged_entries(committee) == names
    assert sorted(os.listdir(other.folder / ".chibo")) == names
    reports = [other.taken / name / "report.zip" for name in names]
    verifier = await asyncio.create_subprocess_exec(*CHIBO, "verify", *reports)
    assert await verifier.wait() == 0
