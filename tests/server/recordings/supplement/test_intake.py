"""Reporting lost speech to the speaker's device, and accepting the audio that it resends."""

import asyncio
from datetime import datetime, timedelta

import numpy as np
import pytest

from server.base.errors import Conflict
from server.recordings.supplement.intake import accept_piece, load_coverage
from server.recordings.supplement.models import LatePiece
from server.session.log import events
from server.verify.recording import supplement
from tests.server.recordings.supplement.turn import SPEAKER, Turn, counting, encoded
from tests.server.recordings.transcription.speaking import silence
from tests.support.installations import ok


async def test_device_is_told_exact_spans_missing_from_recording(turn: Turn) -> None:
    with_pause = np.concatenate([counting(0, 6), silence(8), counting(14, 15)])
    turn.live(0, with_pause, lost=(1, 2.6), end="ended")  # filled inside a segment
    turn.live(18, counting(18, 31), lost=(20, 28), end="muted")  # joined again, then stalled
    turn.live(35, counting(35, 42), lost=(36, 37))  # still open, as a dead recorder leaves it too
    await turn.over(162)
    assert await turn.told("missing") == [
        (1, 2.6),
        (15, 18),
        (20, 28),
        (31, 35),
        (36, 37),
        (42, 162),
    ]
    drops = [(1, 2.6), (15, 18), (20, 28), (42, 162)]
    assert await turn.told("unheard") == await turn.told("unheard", "p01") == drops
    assert await turn.told("unheard", "p05") == await turn.told("missing", "p05") == []

    first, second = turn.piece(20, 22), turn.piece(22, 25, "wav")
    for answer in await asyncio.gather(*map(turn.send, (first, second, first))):
        ok(answer)
    assert await turn.told("received") == [(20, 25)]
    assert (await turn.told("missing"))[2] == (25, 28)
    unheard = ok(await turn.sitting.ask("p01", "late-speech"))["unheard"]
    assert [span["sent_ms"] for span in unheard] == [0, 0, 5000, 0]
    assert len(list(turn.sitting.disk.directory.glob("segments/late-*"))) == 2


async def test_player_marks_unfilled_audio_dropouts(turn: Turn) -> None:
    turn.live(0, counting(0, 12), lost=(2, 10), end="muted")
    turn.live(15, counting(15, 16), end="ended")  # reloaded the page
    turn.live(20, counting(20, 22), end="stalled")
    turn.live(40, counting(40, 41), end="ended")  # slow to unmute in the next turn
    await turn.over(30)
    turn.sitting.meeting.give("p01", "give-floor", person=SPEAKER)
    await turn.over(20)
    ok(await turn.send(turn.piece(2, 5)))
    marks = ok(await turn.sitting.ask("p01", "recording"))["marks"]
    lost = [mark for mark in marks if mark["kind"] == "lost"]
    times = [(mark["at_ms"] / 1000, mark["end_ms"] / 1000) for mark in lost]
    assert times == [(5, 10), (16, 20), (22, 30)]
    assert lost[0]["label"] == "Bản ghi thiếu 5 giây tiếng của đồng chí Đảng viên 04"


async def test_chairs_mute_ends_audio_dropout_and_later_dropouts_are_still_marked(turn: Turn):
    turn.live(0, counting(0, 2), end="stalled")
    turn.sitting.meeting.wait(9).give("p01", "mute", person=SPEAKER, source="microphone")
    turn.live(30, counting(30, 42), lost=(32, 40), end="muted")
    await turn.over(40)
    marks = ok(await turn.sitting.ask("p01", "recording"))["marks"]
    lost = [
        (mark["at_ms"] / 1000, mark["end_ms"] / 1000) for mark in marks if mark["kind"] == "lost"
    ]
    assert lost == await turn.told("unheard", "p01") == [(2, 10), (32, 40)]
    assert await turn.told("missing") == [(2, 10)]
    assert [mark["at_ms"] for mark in marks if "không gửi bù được" in mark["detail"]] == [32_000]

    turn.sitting.meeting.give("p01", "abandon", reason="Chỉ thử đường truyền")
    await turn.sitting.site.hold(turn.sitting.meeting)
    coverage = ok(await turn.sitting.ask("p01", "late-speech"))
    assert [span["sendable"] for span in coverage["unheard"]] == [True, False]
    until = ok(await turn.sitting.ask("p01", "recording"))["late_speech_until"]
    assert datetime.fromisoformat(until).timestamp() * 1000 == coverage["deadline_ms"]
    ok(await turn.send(turn.piece(2, 10)))
    assert ok(await turn.sitting.ask("p01", "recording"))["late_speech_until"] is None


@pytest.mark.parametrize("end", ["", "stopped"])
async def test_open_segment_or_stopped_recorder_is_not_marked_as_dropout(turn: Turn, end: str):
    turn.live(0, counting(0, 12), end=end)
    await turn.over(18)
    marks = ok(await turn.sitting.ask("p01", "recording"))["marks"]
    assert {mark["kind"] for mark in marks} & {"floor", "lost"} == {"floor"}


async def test_recorder_outage_counts_as_missing_audio_but_not_as_speaker_dropout(turn: Turn):
    turn.live(0, counting(0, 1))
    turn.sitting.meeting.recorder_stops().recorder_returns()
    await turn.over(1)
    assert (await turn.told("missing"), await turn.told("unheard")) == ([(1, 32)], [])
    ok(await turn.send(turn.piece(1, 3)))
    marks = ok(await turn.sitting.ask("p01", "recording"))["marks"]
    assert [mark["detail"] for mark in marks if mark["kind"] == "late"] == [
        "Lúc đó máy ghi gián đoạn."
    ]


async def test_invalid_late_audio_is_refused_without_side_effects(
    turn: Turn, monkeypatch: pytest.MonkeyPatch
) -> None:
    turn.live(0, counting(0, 2))
    turn.sitting.meeting.wait(29).give("p01", "mute", person=SPEAKER, source="microphone")
    await turn.over(10)
    ok(await turn.send(turn.piece(2, 4)))
    folder, good = turn.sitting.disk.directory, turn.piece(4, 6)
    before = {path: path.read_bytes() for path in folder.rglob("*.*")}
    wrong = {
        "late_signature": [
            good | {"audio": turn.piece(6, 8)["audio"]},
            good | {"from_ms": turn.ms(6), "to_ms": turn.ms(8)},
            turn.piece(4, 6, session="other"),
            turn.piece(4, 6, person="p05"),
        ],
        "late_not_allowed": [turn.piece(-2, 0), turn.piece(29, 31), turn.piece(41, 42)],
        "late_recorded": [turn.piece(1, 2), turn.piece(3, 5), turn.piece(2, 4, "wav")],
        "late_audio": [
            turn.piece(4, 6, audio=encoded(counting(4, 7))),
            turn.piece(4, 6, audio=encoded(counting(4, 5))),
            turn.piece(4, 6, audio=b"OggS and no more"),
            turn.piece(4, 6, "wav", encoded(counting(4, 6), "wav", "pcm_s16le")),
            turn.piece(4, 25, "wav"),
            good | {"audio": "not base64"},
        ],
    }
    for code, pieces in wrong.items():
        assert {(await turn.send(piece)).json().get("code") for piece in pieces} == {code}
    assert (await turn.send(good, "p05")).json()["code"] == "late_signature"
    listener = await turn.send(turn.piece(4, 6, person="p05"), "p05")
    assert listener.json()["code"] == "late_not_allowed"
    with monkeypatch.context() as patched:
        patched.setattr(supplement, "MAX_PIECES", 1)
        assert (await turn.send(good)).json()["code"] == "late_too_many"
    assert {path: path.read_bytes() for path in folder.rglob("*.*")} == before
    ok(await turn.send(good))


async def test_late_audio_is_refused_too_early_or_after_deadline(turn: Turn):
    meeting, services = turn.sitting.meeting, turn.sitting.site.services
    turn.live(0, counting(0, 2), end="stalled")
    await turn.over(6)
    first, second = LatePiece(**turn.piece(2, 4)), LatePiece(**turn.piece(4, 6))
    with pytest.raises(Conflict) as early:
        await accept_piece(services, meeting.state, SPEAKER, first, meeting.now)
    await turn.sitting.close()
    state = meeting.state
    last, after = (state.ended_at + timedelta(minutes=15, seconds=n) for n in (0, 1))
    await accept_piece(services, state, SPEAKER, first, last)
    await accept_piece(services, state, SPEAKER, first, after)  # a retry
    with pytest.raises(Conflict) as late:
        await accept_piece(services, state, SPEAKER, second, after)
    assert (early.value.code, late.value.code) == ("late_unsettled", "late_closed")
    assert (await load_coverage(services, state, last)).expects_more()
    assert not (await load_coverage(services, state, after)).expects_more()


@pytest.mark.parametrize("logged", [True, False])
async def test_dropout_before_speakers_first_word_is_listed_and_late_audio_is_expected(
    turn: Turn, logged: bool
) -> None:
    meeting, services = turn.sitting.meeting, turn.sitting.site.services
    for event in (events.Disconnected(SPEAKER), events.Connected(SPEAKER)):
        meeting.wait(3).append([event] if logged else [], events.SYSTEM)
    await turn.over(4)
    if not logged:
        assert await turn.told("unheard", "p01") == []
        ok(await turn.send(turn.piece(3, 6)))
    assert await turn.told("unheard", "p01") == [(3, 6)]
    assert (await load_coverage(services, meeting.state, services.clock())).expects_more()
