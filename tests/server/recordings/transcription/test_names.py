"""Names that stay right, and what an utterance probably is."""

import pytest

from server.recordings.transcription.cues import classify_utterance
from server.recordings.transcription.transcript import display_lines, transcript_digest
from tests.server.recordings.transcription.transcripts import mend, transcript


@pytest.mark.parametrize(
    ("heard", "written", "elsewhere", "reads"),
    [
        (
            "mời đồng chí xen",
            "Mời đồng chí Sen.",
            "đồng chí xen trồng xen",
            "Đồng chí Sen trồng xen",
        ),
        ("ở bản là lúa", "Ở bản Nà Lúa", "dân là lúa", "Dân Nà Lúa"),
        (
            "ông quang văn ban nói",
            "ông Quàng Văn Pản nói",
            "gặp quang văn ban",
            "Gặp Quàng Văn Pản",
        ),
        ("có hai hộ", "Có ba hộ. Hết", "có hai hộ", "Có hai hộ"),
        ("mời đồng chí duyên", "Mời đồng chí Sen", "hỏi đồng chí duyên", "Hỏi đồng chí Duyên"),
        ("ừ", "", "gặp lò văn hòa", "Gặp Lò Văn Hòa"),
    ],
)
def test_a_correction_teaches_names_and_nothing_else(
    heard: str, written: str, elsewhere: str, reads: str
) -> None:
    before = transcript(heard, elsewhere)
    after = mend(before, 0, written)
    assert [one.text for one in display_lines(after, after.utterances)] == [written, reads]
    assert transcript_digest(after) == transcript_digest(before)


def test_a_wrong_lesson_is_undone_by_writing_back_what_was_heard() -> None:
    taught = mend(transcript("bản là lúa", "đây là lúa", "kia là lúa"), 0, "bản Nà Lúa")
    undone = mend(taught, 1, "đây là lúa")
    assert [one.said for one in undone.utterances] == ["bản Nà Lúa", "đây là lúa", "kia là lúa"]


def test_opinions_tasks_and_petitions_are_picked_by_their_words() -> None:
    said = {
        "tôi đề nghị Đảng uỷ cấp thêm giống": "petition",
        "giao đồng chí sen làm xong trước tết": "task",
        "tôi không nhất trí": "opinion",
        "mời các đồng chí cho ý kiến": None,
        "giao thông còn khó": None,
    }
    assert {text: classify_utterance(text) for text in said} == said
