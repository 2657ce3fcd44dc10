import io
from datetime import timedelta

import pytest
from PIL import Image

from server.base.errors import NotFound
from server.recordings.clock import RecordingClock
from server.recordings.playback.cell import build_recording, open_recording_file
from server.recordings.timeline import marks
from tests.server.recordings.playback.player import served, shown
from tests.support.desk import Desk
from tests.support.meeting import Meeting, meeting
from tests.support.recorded import SESSION, Recorded, StateOf


async def test_recording_tracks_have_names_and_share_one_timeline(
    desk: Desk, held: Meeting, recorded: Recorded
) -> None:
    recording = await shown(desk)
    assert recording.title == held.state.convened.title
    assert (recording.started_at, recording.duration_ms) == (recorded.start, 300_000)
    tracks = {t.id: (t.person, t.name, t.kind, t.source) for t in recording.tracks}
    assert tracks == {
        "TR_cam1": ("p01", "Đảng viên 01", "video", "camera"),
        "TR_mic1": ("p01", "Đảng viên 01", "audio", "microphone"),
        "TR_room": (None, "Phòng họp", "video", "camera"),
        "TR_mic4": ("p04", "Đảng viên 04", "audio", "microphone"),
    }
    camera = next(t for t in recording.tracks if t.id == "TR_cam1")
    assert [(s.start_ms, s.duration_ms) for s in camera.segments] == [(0, 1000), (100_000, 1000)]


async def test_player_lists_only_gaps_affecting_all_tracks(desk: Desk, recorded: Recorded) -> None:
    gaps = (await shown(desk)).gaps
    assert [(g.from_ms, g.to_ms, g.reason) for g in gaps] == [
        (60_000, 90_000, "máy chủ hoặc máy ghi khởi động lại")
    ]


async def test_timeline_marks_items_votes_speakers_absences_and_outages(
    desk: Desk, held: Meeting, recorded: Recorded
) -> None:
    marks = (await shown(desk)).marks
    by_kind = {kind: [m for m in marks if m.kind == kind] for kind in {m.kind for m in marks}}
    start = recorded.start

    def at(time):  # type: ignore[no-untyped-def]
        return (time - start) // timedelta(milliseconds=1)

    items = held.state.items
    assert [(m.at_ms, m.label, m.detail) for m in by_kind["item"]] == [
        (at(items["i1"].started_at), "1. Kết quả tháng 11", "Nhất trí báo cáo."),
        (at(items["i2"].started_at), "2. Nghị quyết tháng 12", "Đã thông qua."),
    ]
    [vote] = by_kind["vote"]
    motion = held.state.motions["m1"]
    assert (vote.at_ms, vote.end_ms) == (at(motion.opened_at), at(motion.closed_at))
    assert (vote.label, vote.outcome) == ("Thông qua Nghị quyết tháng 12", "passed")
    assert vote.detail == "3/5, cần 3: thông qua"
    [opinion] = by_kind["reserved"]
    assert (opinion.person, opinion.detail) == ("p02", "Xin bảo lưu ý kiến.")
    [turn] = by_kind["floor"]
    assert (turn.person, turn.label, turn.detail) == ("p04", "Đảng viên 04", "Kết quả tháng 11")
    [speech] = by_kind["speech"]
    assert (speech.person, speech.label) == ("p01", "Đảng viên 01")
    assert (speech.at_ms, speech.end_ms) == (10_000, 55_000)
    [away] = [m for m in by_kind["presence"] if m.person == "p05"]
    assert away.end_ms is not None
    assert 7000 <= away.end_ms - away.at_ms <= 9000
    [stop] = by_kind["incident"]
    assert (stop.label, stop.detail) == ("Máy ghi gián đoạn", "máy ghi không trả lời")
    assert all(0 <= m.at_ms <= 300_000 for m in marks)
    assert [m.at_ms for m in marks] == sorted(m.at_ms for m in marks)


def test_timeline_marks_late_arrival_and_postponed_item():
    m = meeting().gather("p01", "p02", "p03", "p04").open().roll_call().to_items().item("i1")
    m.wait(59).give("p01", "postpone-item", item="i1", reason="Chờ số liệu").item("i2")
    m.connect("p05").check_in("p05").wait(59)
    m.give("p01", "postpone-item", item="i2", reason="Chờ").item("i1").wait(59)
    m.give("p01", "finish-item", item="i1")
    start = int(m.state.waiting_at.timestamp() * 1000)
    clock = RecordingClock(start, start + 3_600_000)
    timeline = list(marks(m.state, clock))
    first, again = [mark for mark in timeline if mark.label.startswith("1.")]
    between = next(mark for mark in timeline if mark.label.startswith("2."))
    assert first.end_ms <= between.at_ms < between.end_ms <= again.at_ms
    [late] = [mark for mark in timeline if mark.kind == "presence"]
    assert (late.person, late.at_ms) == ("p05", 0)
    assert late.end_ms == clock.at(m.state.members["p05"].intervals[0].start)


async def test_every_listed_segment_is_served_whole_and_by_range(desk: Desk, recorded: Recorded):
    recording = await shown(desk)
    urls = [segment.url for track in recording.tracks for segment in track.segments]
    assert len(urls) == 5
    for url in urls:
        base, _, file = url.rpartition("/")
        assert base == f"/api/sessions/{SESSION}/recording"
        kind = "audio" if "mic" in file else "video"
        whole = await served(desk, file)
        assert (whole.status_code, whole.content) == (200, recorded.media[kind])
        assert whole.headers["content-type"] == f"{kind}/webm"
        assert whole.headers["cache-control"] == "private, no-store"
        part = await served(desk, file, range="bytes=10-19")
        assert (part.status_code, part.content) == (206, recorded.media[kind][10:20])
        assert part.headers["content-range"] == f"bytes 10-19/{len(recorded.media[kind])}"
    beyond = await served(desk, file, range="bytes=99999999-")
    assert beyond.status_code == 416


@pytest.mark.parametrize(
    "file",
    [
        "manifest.jsonl",
        "../s1/manifest.jsonl",
        "..%2fmanifest.jsonl",
        "segments/TR_cam1-00000.webm",
        "TR_cam1-00000.webm",
        "TR_cam1-2.webm",
        "TR_other-0.webm",
        "",
        "\x00",
    ],
)
async def test_unlisted_recording_filename_is_not_served(desk: Desk, recorded: Recorded, file: str):
    with pytest.raises(NotFound):
        await open_recording_file(desk.services, SESSION, file)


@pytest.mark.parametrize("session_id", ["..", "", "s1/..", "other", "S1", "s1\x00"])
async def test_recording_path_traversal_via_session_id_is_refused(
    desk: Desk, recorded: Recorded, session_id: str
) -> None:
    for act in (
        build_recording(desk.services, session_id),
        open_recording_file(desk.services, session_id, "TR_cam1-0.webm"),
    ):
        with pytest.raises(NotFound):
            await act


async def test_manifest_path_outside_recording_folder_is_refused(desk: Desk, recorded: Recorded):
    outside = recorded.directory.parent / "secret.webm"
    outside.write_bytes(b"secret")
    recorded.disk.record(
        "segment",
        file="../secret.webm",
        track="TR_x",
        index=0,
        kind="video",
        participant="p01.0",
        source="camera",
        width=1,
        height=1,
        start_utc_ms=recorded.ms(0),
        duration_ms=1,
        bytes=6,
    )
    with pytest.raises(NotFound):
        await open_recording_file(desk.services, SESSION, "TR_x-0.webm")


async def test_recording_thumbnail_is_served_but_leaves_no_jpg_file_on_disk(
    desk: Desk, recorded: Recorded
) -> None:
    recording = await shown(desk)
    assert recording.thumbnail == f"/api/sessions/{SESSION}/recording/thumbnail.jpg"
    first = await served(desk, "thumbnail.jpg")
    picture = Image.open(io.BytesIO(first.content))
    assert (picture.format, picture.width) == ("JPEG", 480)
    assert (await served(desk, "thumbnail.jpg")).content == first.content
    assert not list(desk.services.config.data_dir.rglob("*.jpg"))


async def test_unfinished_recording_plays_without_thumbnail(desk: Desk, recorded: Recorded) -> None:
    recorded.disk.record("resume")
    recorded.segment("TR_cam1", 2, "p01", "camera", 310)
    recording = await shown(desk)
    assert (recording.thumbnail, recording.duration_ms) == (None, 311_000)
    with pytest.raises(NotFound):
        await open_recording_file(desk.services, SESSION, "thumbnail.jpg")


async def test_recording_urls_use_given_base_path(desk: Desk, recorded: Recorded) -> None:
    base = f"/api/peer/sessions/{SESSION}/recording"
    recording = await build_recording(desk.services, SESSION, base)
    urls = [s.url for t in recording.tracks for s in t.segments]
    assert all(url.startswith(base + "/") for url in [*urls, recording.thumbnail or ""])


async def test_session_without_recording_returns_not_found_message(desk: Desk, held: Meeting):
    object.__setattr__(desk.services, "session", StateOf(held.state))
    with pytest.raises(NotFound) as refusal:
        await shown(desk)
    assert refusal.value.message.startswith("Chưa có bản ghi của buổi họp này.")
