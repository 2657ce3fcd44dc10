"""Classifying each person's audio and video from a sample of the recording."""

from pathlib import Path
from types import SimpleNamespace

import numpy as np

from server.recordings.committee.selection import SpeakerInterval
from server.recordings.presence.child import measure_folder
from server.recordings.presence.grounds import presence_of, sample_grounds
from server.recordings.presence.jobs import Measured, choose_sample, sum_up
from server.verify.answers import Presence
from tests.server.recordings.presence.segments import segment
from tests.server.recordings.presence.signals import (
    hiss,
    hum,
    picture_file,
    sitting,
    sound_file,
    talk,
)
from tests.server.recordings.transcription.speaking import clip


def examined(folder: Path, source: str, *files: tuple[str, float, bytes]) -> dict[str, str]:
    for number, (_, _, data) in enumerate(files):
        (folder / f"{number}.{'video' if source == 'camera' else 'audio'}").write_bytes(data)
    sample = [segment(person, source, second) for person, second, _ in files]
    return sum_up(sample, Measured(**measure_folder(folder)))[source]


def test_voice_is_distinguished_from_silence_hum_noise_and_loops(tmp_path: Path):
    loop = np.tile(talk(1, 7), 2)
    sounds = [
        ("reader", 0, clip() * 10),
        ("speaker", 0, talk(2) + hiss(100)),
        ("speaker", 60, hiss(3)),
        ("quiet", 0, hiss(3)),
        ("mains", 0, hum()),
        ("street", 0, hiss(500)),
        ("short loop", 0, np.tile(talk(3, 1.7), 3)),
        ("long loop", 0, loop[:80_000]),
        ("long loop", 60, loop[121_234:201_234] / 2),
    ]
    files = [(person, at, sound_file(sound)) for person, at, sound in sounds]
    assert examined(tmp_path, "microphone", *files, ("torn", 0, files[1][2][:40])) == {
        "reader": "real",
        "speaker": "real",
        "quiet": "silence",
        "mains": "tone",
        "street": "noise",
        "short loop": "repeated",
        "long loop": "repeated",
        "torn": "unread",
    }


def test_identical_audio_counts_as_replay_only_at_different_times(tmp_path: Path):
    sounds = [
        ("left", 0, talk(1)),
        ("right", 1.2, talk(1)[16_000:] / 2 + hiss(20, 4)),
        ("early", 100, talk(2)),
        ("late", 400, talk(2)),
        ("two devices", 500, talk(3)),
        ("two devices", 500.3, talk(3)),
    ]
    files = [(person, at, sound_file(sound)) for person, at, sound in sounds]
    assert examined(tmp_path, "microphone", *files) == {
        "left": "shared",
        "right": "shared",
        "early": "repeated",
        "late": "repeated",
        "two devices": "real",
    }


def test_live_video_is_distinguished_from_blank_frozen_dark_and_replayed(tmp_path: Path):
    replayed = picture_file(sitting(3, 4))
    assert examined(
        tmp_path,
        "camera",
        ("member", 0, picture_file(sitting(1, 2))),
        ("covered", 0, picture_file(sitting(0, 2) * 0)),
        ("photo", 0, picture_file(sitting(0, 2, sway=0))),
        ("evening", 0, picture_file(sitting(2, 2, sway=0.2, light=0.08))),
        ("early", 0, replayed),
        ("late", 300, replayed),
        ("torn", 0, b"no film"),
    ) == {
        "member": "real",
        "covered": "blank",
        "photo": "still",
        "evening": "dark",
        "early": "repeated",
        "late": "repeated",
        "torn": "unread",
    }


def test_segment_sample_is_capped_covers_everyone_and_prefers_speaking_turns():
    records = [segment(f"p{n}", "microphone", 10 * at) for n in range(200) for at in range(30)]
    turn = SpeakerInterval("p7", 200_000, 210_000)
    sample = choose_sample(records, [turn], lambda record: str(record["start_utc_ms"] % 251))
    assert len(sample) == 400
    assert len({record["participant"] for record in sample}) == 200
    assert segment("p7", "microphone", 200) in sample


def test_missing_video_or_audio_raises_no_doubt():
    roster = [
        {"id": person, "name": person} for person in ("muted", "unfetched", "evening", "hall")
    ]
    log = [
        SimpleNamespace(seq=1, type="convened", data={"roster": roster}),
        SimpleNamespace(seq=2, type="checked-in", data={"person": "hall", "place": "in_room"}),
    ]
    sent = [segment(person, "camera") for person in ("unfetched", "evening")]
    sent += [segment(person, "microphone") for person in ("evening", "room")]
    results = {"camera": {"evening": "dark"}, "microphone": {"evening": "real", "room": "real"}}
    assert presence_of(log, sent, results) == {
        "muted": Presence(seen=False, heard=False),
        "unfetched": Presence(seen=None, heard=False),
        "evening": Presence(seen=None, heard=True),
        "hall": Presence(seen=False, heard=None),
        "room": Presence(seen=False, heard=True),
    }
    assert {ground.tone for ground in sample_grounds(results)} == {"info"}


def test_all_microphones_carrying_same_audio_raises_doubt():
    one_programme = dict.fromkeys(("p01", "p02", "p03"), "shared")
    assert [ground.tone for ground in sample_grounds({"microphone": one_programme})] == ["doubt"]
    neighbours = one_programme | {"p04": "real"}
    assert [ground.tone for ground in sample_grounds({"microphone": neighbours})] == ["info"]
