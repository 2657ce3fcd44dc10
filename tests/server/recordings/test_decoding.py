from recording.audio import RATE, wav
from server.base.confined import runner
from server.recordings.decoding import samples_of_each
from tests.support.forked_decoders import start_anew

SOUND = b"\1\2" * RATE


def test_a_bad_file_does_not_cost_its_neighbours() -> None:
    assert samples_of_each([wav(SOUND), b"no sound", wav(SOUND)]) == [SOUND, None, SOUND]


def test_the_libraries_load_inside_the_confinement(monkeypatch) -> None:
    monkeypatch.setattr(runner, "_start", start_anew)
    assert samples_of_each([wav(SOUND)]) == [SOUND]
