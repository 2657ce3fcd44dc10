"""Transcripts end to end: creation from encrypted audio, correction, delivery and access."""

import asyncio
import json
import os
import re
import signal
import sys
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from recording.audio import RATE, decoded
from server.accounts.access import queries as access_queries
from server.base.probe_state import ProbeState
from server.base.times import VIETNAM, epoch_ms
from server.ops.condition import evaluate_alarms
from server.ops.monitoring.health_checks import check_health
from server.recordings.queries import transcripts
from server.recordings.recogniser.app_client import AppRequestFailed
from server.recordings.storage.derived import ROW_DELETERS
from server.recordings.transcription import consent
from server.recordings.transcription import storage as transcription_storage
from server.recordings.transcription.protocol import HeardLine
from server.recordings.transcription.transcript import transcript_digest
from server.store.accounts import assignments
from server.store.tables.accounts import account
from tests.server.recordings.transcription.sitting import Sitting
from tests.server.recordings.transcription.speaking import SAID, clip, speak
from tests.support.installations import SESSION, Installation, introduce, ok
from tests.support.speech_model import TRANSCRIBING
from tests.support.waiting import until
from voting.rules import RuleSet, rules_of_log

# Use niceness 1: beside other tests, 10 would starve the process for minutes.
CHIBO = "from server import cli; from server.base import priority; priority.NICE = 1; cli.main()"


@pytest.mark.needs("strace")
async def test_transcriber_process_transcribes_frees_model_and_connects_only_to_application(
    sitting: Sitting, tmp_path: Path
) -> None:
    for person in ("p05", "p04"):
        speak(sitting.disk, person, clip(), sitting.now_ms)
        sitting.meeting.wait(10)
    next(sitting.disk.directory.glob("segments/TR_p05*.age")).write_bytes(b"damaged")
    site, calls = sitting.site, tmp_path / "calls"
    settings = {"CHIBO_DATA": str(site.config.data_dir), "CHIBO_APP_URL": site.url}
    await sitting.close()
    traced = ["strace", "-fq", "--seccomp-bpf", "-e", "trace=socket,connect,listen", "-o", calls]
    process = await asyncio.create_subprocess_exec(
        *(*traced, "-D", sys.executable, "-c", CHIBO, "scribe"),
        env={**os.environ, **settings, **TRANSCRIBING},
    )

    async def made() -> Any:
        assert process.returncode is None
        await asyncio.sleep(0.3)
        row, _ = await transcription_storage.load_transcript(site.services, SESSION)
        return row.stage == "made"

    async def has_dropped_libraries() -> bool:
        await asyncio.sleep(0.3)
        assert process.returncode is None
        mapped_files = await asyncio.to_thread(Path(f"/proc/{process.pid}/maps").read_text)
        return "onnxruntime" not in mapped_files

    try:
        await until(made, 220)
        await until(has_dropped_libraries, 60)
        assert os.getpriority(os.PRIO_PROCESS, process.pid) > os.nice(0)
    finally:
        process.send_signal(signal.SIGTERM)
        await process.wait()
    words = ok(await sitting.ask("p01", "words"))
    (line,) = words["lines"]
    assert (line["name"], line["item"], words["unread"]) == ("Đảng viên 04", "i1", 1)
    assert SAID in line["text"]
    opened = re.findall(r" (socket|connect|listen)\((.*)", calls.read_text())
    address = f'htons({site.port}), sin_addr=inet_addr("127.0.0.1")'
    assert any(address in arguments for _, arguments in opened)
    assert [
        call
        for call in opened
        if not re.search(f"{re.escape(address)}|AF_INET, SOCK_STREAM", call[1])
    ] == []


async def test_minute_taker_reads_plays_and_corrects_transcript_during_session(sitting: Sitting):
    speak(sitting.disk, "p04", clip(), sitting.now_ms)
    track_text = await sitting.says("p04", "tôi kiến nghị sửa đường vào bản hủi lướt")
    await asyncio.to_thread(sitting.scribe.submit_text, SESSION, track_text)  # its answer was lost
    with pytest.raises(
        AppRequestFailed, match="words_changed"
    ):  # a second scribe, which cut elsewhere
        await asyncio.to_thread(
            sitting.scribe.submit_text, SESSION, track_text.model_copy(update={"until": (2, 0)})
        )
    draft = ok(await sitting.ask("p03", "heard"))
    (line,) = draft["lines"]
    assert line["likely"] == "petition"
    assert (await sitting.ask("p03", f"heard?known={draft['version']}")).status_code == 204
    sound = await sitting.ask("p03", "heard/lines/1/sound")
    assert len(decoded(sound.content)) == 2 * 4 * RATE

    correction = {"before": line["text"], "text": "Tôi kiến nghị sửa đường vào bản Huổi Lướt."}
    ok(await sitting.ask("p03", "heard/lines/1", correction, "PUT"))
    late = await sitting.ask("p01", "words/lines/1", correction | {"text": "Khác"}, "PUT")
    assert late.json()["code"] == "words_changed"
    await sitting.says("room", "hủi lướt còn thiếu nước")
    first, second = await sitting.lines()
    assert (first["mended_by"], first["heard"]) == ("p03", track_text.utterances[0].text)
    assert (second["text"], second["person"]) == ("Huổi Lướt còn thiếu nước", None)
    assert await sitting.site.events("note-added") == []

    for path in ("heard", "heard/lines/1/sound", "words"):
        assert (await sitting.ask("p04", path)).status_code == 403
    await sitting.close()
    assert (await sitting.ask("p03", "heard")).json()["code"] == "draft_of_others"
    accesses = await sitting.site.services.database.read(access_queries.list_entries, SESSION)
    assert {"read", "played"} <= {json.loads(entry.body)["act"] for entry in accesses}


async def test_transcript_is_hashed_in_log_sent_to_committee_searchable_and_encrypted(
    sitting: Sitting, committee: Installation, tmp_path: Path
) -> None:
    site = sitting.site
    await introduce(site, committee)
    await sitting.says("p04", "đường vào bản bị sạt lở")
    await sitting.close()
    await asyncio.to_thread(sitting.scribe.finish, SESSION)
    assert await asyncio.to_thread(sitting.scribe.jobs) == []
    assert await site.events("transcript-made") == []
    async with site.worker(), await committee.officer() as officer:
        await until(lambda: site.events("report-received"), 120)
        await asyncio.to_thread(sitting.scribe.jobs)

        async def arrived(ending: str) -> bool:
            text = await transcription_storage.try_load_transcript(committee.services, SESSION)
            return bool(text and text.utterances and text.utterances[0].said.endswith(ending))

        await until(lambda: arrived("sạt lở"))
        right = {"before": "", "text": "Đường vào bản bị sạt lở nặng."}
        ok(await sitting.ask("p01", "words/lines/1", right, "PUT"))
        await until(lambda: arrived("nặng."))
        (line,) = ok(await officer.get(f"/api/officer/sessions/{SESSION}/words"))["lines"]
        assert (line["text"], line["mended_by"]) == (right["text"], "p01")
        search = "/api/search/speech"
        (session,) = ok(await officer.post(search, json={"text": "duong vao"}))["sessions"]
        assert session["hits"][0]["pieces"] == ["", "Đường vào", " bản bị sạt lở nặng."]
        assert session["hits"][0]["link"] == f"/ho-so/{SESSION}?luc={line['from_ms']}"
        await (await committee.officer("administrator")).aclose()
        await committee.services.database.write(followed_by_another)
        assert ok(await officer.post(search, json={"text": "duong"}))["sessions"] == []
    for person, typed, hits in (("p01", "ĐƯỜNG", 1), ("p01", "dương", 0), ("p04", "đường", 0)):
        assert len(ok(await sitting.ask(person, search, {"text": typed}))["sessions"]) == hits
    (logged,) = await site.events("transcript-made")
    assert logged.event.sha256 == transcript_digest(
        await transcription_storage.try_load_transcript(committee.services, SESSION)
    )
    assert holding(tmp_path, "sạt lở") == []
    for side in (site, committee):
        row = await side.services.database.read(transcripts.get_transcript, SESSION)
        assert row.sealed.startswith(b"age-encryption.org/")
    for forget in ROW_DELETERS:
        await site.services.database.write(forget, SESSION)
    assert ok(await sitting.ask("p01", "words"))["stage"] == "none"


def followed_by_another(conn: Any) -> None:
    others = [row.id for row in conn.execute(account.select()) if row.name != "officer"]
    assignments.assign(conn, assignments.cell_of(conn, SESSION), others, datetime.now(UTC))


def holding(folder: Path, text: str) -> list[Path]:
    return [
        path for path in folder.rglob("*") if path.is_file() and text.encode() in path.read_bytes()
    ]


async def test_transcription_needs_rule_in_session_log_and_stops_if_ruling_disables_it(
    sitting: Sitting,
) -> None:
    state, now = sitting.meeting.state, datetime.now(UTC)
    older = RuleSet.of("older", (rule for rule in state.rules.entries if rule.key != consent.RULE))
    untold = replace(state, rules=rules_of_log(older.to_data()))
    assert not await consent.transcription_allowed(sitting.site.services, untold, now)

    await sitting.site.hold(sitting.meeting.give("p01", "recess").wait(60).give("p01", "resume"))
    (job,) = await asyncio.to_thread(sitting.scribe.jobs)
    (opened, paused), (resumed, _) = job.spans
    assert opened == epoch_ms(state.opened_at)
    assert resumed - paused >= 60_000
    assert {"Đảng viên 04", "Kết quả tháng 11"} <= set(job.phrases)
    offered = ok(await sitting.ask("p04", "recognition"))
    assert offered == {"recognised": True, "captions": True, "stopped": False}

    day = now.astimezone(VIETNAM).date().isoformat()
    paper = {"issuer": "Đảng ủy xã Thử", "number": "1-QĐ/ĐU", "date": day, "effective_from": day}
    async with (
        await sitting.site.officer("administrator") as administrator,
        sitting.captions("p05") as socket,
    ):
        await socket.recv()
        ruling = {"settings": [{"key": consent.RULE, "value": "false"}], **paper}
        ok(await administrator.post("/api/admin/rulings", json=ruling))
        await socket.wait_closed()
        assert socket.close_code == 4409
    assert await asyncio.to_thread(sitting.scribe.jobs) == []
    assert ok(await sitting.ask("p04", "recognition")) == dict.fromkeys(offered, False)
    with pytest.raises(AppRequestFailed, match="no_words"):
        await sitting.says("p04", "câu này không được giữ")


async def test_captions_and_missed_speech_are_limited_to_present_members(sitting: Sitting) -> None:
    await sitting.says("p01", "câu đã nghe")
    assert not (await asyncio.to_thread(sitting.scribe.jobs))[0].captions
    async with sitting.captions("p05") as socket:
        assert json.loads(await socket.recv()) == {"lines": []}
        assert (await asyncio.to_thread(sitting.scribe.jobs))[0].captions
        heard = HeardLine(id="a", participant="p04.0a1b2c3d", text="kính thưa")
        await asyncio.to_thread(sitting.scribe.publish_captions, SESSION, [heard])
        while not (shown := json.loads(await socket.recv())["lines"]):
            pass
        assert shown == [{"id": "a", "name": "Đảng viên 04", "text": "kính thưa"}]
        await sitting.site.hold(sitting.meeting.wait(40).drop("p05"))
        assert (await sitting.ask("p05", "missed")).json()["code"] == "words_outside"
        await socket.wait_closed()
        assert socket.close_code == 4403
    sitting.meeting.give("p06", "leave")
    await sitting.says("p04", "câu bị lỡ")
    await sitting.site.hold(sitting.meeting.connect("p05").check_in("p06"))
    await sitting.says("p04", "câu sau đó")
    assert [line["text"] for line in ok(await sitting.ask("p05", "missed"))["lines"]] == [
        "Câu bị lỡ"
    ]
    for person in ("p02", "p06"):
        assert ok(await sitting.ask(person, "missed")) == {"dropped": False, "lines": []}

    async def missed(person: str, since: int) -> list[str]:
        response = await sitting.ask(person, f"missed?down={since}-{sitting.now_ms}")
        return [line["text"] for line in ok(response)["lines"]]

    assert await missed("p02", sitting.now_ms - 2000) == ["Câu sau đó"]  # too short for the log
    assert await missed("p06", 0) == ["Câu đã nghe", "Câu sau đó"]
    assert await missed("p04", 0) == ["Câu đã nghe"]  # nobody misses their own words
    assert (await sitting.ask("p02", "missed?down=1e9")).json()["code"] == "missed_when"

    removed_ms = sitting.now_ms
    sitting.meeting.give("p01", "remove", person="p02", reason="Bàn việc của đồng chí ấy")
    await sitting.says("p04", "câu không được nghe")
    sitting.meeting.give("p01", "readmit", person="p02")
    await sitting.says("p04", "câu khi đang vào lại")
    await sitting.site.hold(sitting.meeting.connect("p02"))
    caught_up = await missed("p02", removed_ms)
    assert "Câu không được nghe" not in caught_up
    assert "Câu khi đang vào lại" in caught_up


async def test_absent_or_failing_transcriber_raises_alarm_and_informs_users(sitting: Sitting):
    probes = ProbeState()

    async def alarms(minutes: int = 0) -> list[tuple[str, bool]]:
        now = sitting.site.services.clock() + timedelta(minutes=minutes)
        raised = evaluate_alarms(await check_health(sitting.site.services, probes, now), now)
        return [(alarm.code, alarm.urgent) for alarm in raised if "scribe" in alarm.code]

    assert await alarms() == []  # it may be starting
    async with sitting.captions("p05") as socket:
        assert json.loads(await socket.recv()) == {"lines": [], "stopped": True}
    await asyncio.to_thread(sitting.scribe.jobs, text="status 500")
    assert await alarms() == [("scribe_fails", False)]
    assert ok(await sitting.ask("p03", "recognition"))["stopped"]
    await asyncio.to_thread(sitting.scribe.jobs)
    assert await alarms() == []
    assert await alarms(2) == [("scribe_away", False)]
    sitting.set(recognises=False)
    assert await alarms(2) == []


async def test_stored_transcript_opens_without_a_speech_model(sitting: Sitting) -> None:
    await sitting.says("p04", "tôi nhất trí")
    await sitting.close()
    sitting.set(recognises=False, captions=False, folder=None)
    assert "nhất trí" in str(await sitting.lines())
