"""A film's title card, roll call and votes."""

from pathlib import Path

import numpy as np
import pytest
from PIL import Image

from recording.playback import PlaybackSegment, PlaybackTrack, Timeline
from server.recordings.films import cards, render
from server.recordings.films.script import EditList, TitleCard
from server.recordings.films.title import title_card
from server.recordings.timeline import recording_of
from tests.server.recordings.films.watching import decoded
from tests.support.meeting import GATHERING, START, Meeting, meeting


def held() -> Meeting:
    """The roll call lasts from second 10 to 15, and the vote from 20 to 25. p05 is absent."""
    m = meeting().gather("p01", "p02", "p03", "p04").open().wait(6).roll_call().to_items().to_vote()
    return m.voted(p02="approve", p01="disapprove", p03="approve").to_close()


def edit_list(m: Meeting) -> EditList:
    """p01's camera has two segments, p02's ends at second 22, and the others have none."""
    origin = round((START - GATHERING).timestamp() * 1000)
    spans = {"p01": [(0, 21_000), (21_000, 9000)], "p02": [(0, 22_000)]}
    tracks = []
    for person, own_spans in spans.items():
        segments = tuple(
            PlaybackSegment(n, origin + start, length, 0, 0, 0, "")
            for n, (start, length) in enumerate(own_spans)
        )
        tracks.append(PlaybackTrack(person, person, "camera", "video", segments))
    timeline = Timeline(origin, origin + 30_000, tuple(tracks), (), (), True)
    return EditList(recording_of(m.state, timeline, ""), title_card(m.state))


def test_title_card_gives_the_date_of_an_end_after_midnight() -> None:
    m = meeting().gather().open().roll_call().wait(5 * 3600).to_items()
    assert title_card(m.state).details[0].startswith("03/12/2026, 19:20–04/12/2026, 00:20 ·")


def test_film_opens_with_its_title_and_shows_those_present_in_each_count() -> None:
    shots = edit_list(held()).part(0).shots
    details = ("03/12/2026, 19:20–19:20 · Dự họp 4/6", "Chủ trì: Đảng viên 01")
    title = TitleCard("Đảng ủy xã Thử", "Chi bộ bản Thử", "Sinh hoạt thường kỳ tháng 12", details)
    assert (shots[0].end, shots[0].title) == (5000, title)
    motion = "Thông qua Nghị quyết tháng 12"
    assert [(s.start, s.end, s.name, s.matter, len(s.faces)) for s in shots if s.count] == [
        (10_000, 18_000, "Điểm danh", "Chi bộ bản Thử", 4),
        (20_000, 25_000, "Biểu quyết", motion, 4),
        (25_000, 28_000, "Biểu quyết · 2/5, cần 3: không thông qua", motion, 4),
    ]


def test_faces_and_absentees_have_short_names_that_tell_them_apart() -> None:
    names = ["Y Thim Niê", "H'Bia Niê", "Lò Thị Hoa", "Lò Văn An B", "Vi Thị Hoa", "Hà Thị Sen"]
    m = meeting(names=dict(enumerate(names, 1))).gather("p01", "p02", "p03", "p04").open().wait(6)
    (roll,) = (shot for shot in edit_list(m.roll_call().to_items()).part(0).shots if shot.count)
    assert [face.label for face in roll.faces] == ["Y Thim", "H'Bia", "Lò Hoa", "An B"]
    assert roll.absent_names == ("Vi Hoa",)


def test_film_says_that_a_vote_was_voided_although_its_repetition_follows_at_once() -> None:
    m = meeting().gather().open().wait(6).roll_call().to_items().to_vote().open_vote().wait(3)
    m.give("p01", "void-vote", motion="m1", reason="Chưa nghe rõ")
    m.give("p01", "repeat-vote", motion="m1").wait(3).cast("p02", "approve", "m2")
    edits = edit_list(m)
    headings = [shot.name for shot in edits.part(0).shots if shot.count]
    assert headings == ["Điểm danh", "Biểu quyết bị hủy: Chưa nghe rõ", "Biểu quyết"]
    assert "tháng 12 · Biểu quyết bị hủy: Chưa nghe rõ" in edits.subtitles()


@pytest.mark.needs("ffmpeg")
async def test_faces_play_in_their_tiles_and_ballots_appear_when_cast(tmp_path: Path) -> None:
    files = {}
    for name, colour in (("p01-0", "red"), ("p01-1", "lime"), ("p02-0", "blue")):
        Image.new("RGB", (160, 90), colour).save(tmp_path / "face.png")
        files[f"{name}.webm"] = decoded(tmp_path / "face.png", "-c:v", "libvpx", "-f", "webm")
    await render.render_part(edit_list(held()).part(0), files, 1, tmp_path)
    pixels = decoded(tmp_path / "part.mkv", "-s", "160x104", "-pix_fmt", "rgb24", "-f", "rawvideo")
    frames = np.frombuffer(pixels, np.uint8).reshape(-1, 104, 160, 3)
    assert len(frames) == 600

    def seconds_lit(voter: int, channel: int, above_bottom: int) -> tuple[float, float] | None:
        """Returns when a point of a tile is first and last bright, during the vote."""
        tile = cards.tiles(4, 1)[voter]
        row = (tile.top + tile.height - above_bottom) // 4
        column = (tile.left + tile.width * 3 // 4) // 4
        lit = np.flatnonzero(frames[400:560, row, column, channel] > 200)
        assert len(lit) == 0 or len(lit) == lit[-1] - lit[0] + 1, "it flickers"
        return (20 + lit[0] / 20, 20 + (lit[-1] + 1) / 20) if len(lit) else None

    red, green, blue = range(3)
    assert seconds_lit(0, red, 60) == pytest.approx((20, 21), abs=0.06)
    assert seconds_lit(0, green, 60) == pytest.approx((21, 28), abs=0.06)
    assert seconds_lit(1, blue, 60) == pytest.approx((20, 22.5), abs=0.06)
    for voter, cast_at in enumerate((22, 21, 23)):
        assert seconds_lit(voter, red, 8) == pytest.approx((cast_at, 28), abs=0.06)
    assert seconds_lit(3, red, 8) is None
