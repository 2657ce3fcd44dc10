"""The voices in the repository belong to the script's present text."""

from server.demo.script import LINES
from server.demo.speech import ESPEAK_OPTIONS, VOICES, spoken_texts, voice_file


def test_each_line_has_a_voice_file_of_its_text_and_no_file_is_left_over() -> None:
    expected_files = {voice_file(speaker, text) for speaker, text in spoken_texts()}
    assert set(VOICES.iterdir()) == expected_files, "run `python -m server.demo.speech`"
    assert sum(file.stat().st_size for file in expected_files) < 300_000


def test_each_speaker_has_a_voice_of_their_own() -> None:
    speakers = {line.speaker.slug for line in LINES}
    variants = {ESPEAK_OPTIONS[speaker].split()[1] for speaker in speakers}
    assert len(variants) == len(speakers) >= 4
