from recording.audio import RATE, wav
from server.base.confined import runner
from server.recordings.decoding import samples_of_each
from tests.support.forked_decoders import start_anew

SOUND = b"\1\2" * RATE


def test_undecodable_file_does_not_affect_rest_of_batch() -> None:
    assert samples_of_each([wav(SOUND), b"no sound", wav(SOUND)]) == [SOUND, None, SOUND]


def test_decoder_libraries_load_inside_sandbox(monkeypatch) -> None:
    monkeypatch.setattr(runner, "_start", start_anew)
    assert samples_of_each([wav(SOUND)]) == [SOUND]
