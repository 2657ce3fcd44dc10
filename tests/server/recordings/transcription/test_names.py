"""Learning names from transcript corrections, and classifying utterances."""

import pytest

from server.recordings.transcription.transcript import (
    classify_utterance,
    display_lines,
    transcript_digest,
)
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
def test_only_name_corrections_propagate_to_other_transcript_lines(
    heard: str, written: str, elsewhere: str, reads: str
) -> None:
    before = transcript(heard, elsewhere)
    after = mend(before, 0, written)
    assert [line.text for line in display_lines(after, after.utterances)] == [written, reads]
    assert transcript_digest(after) == transcript_digest(before)


def test_restoring_original_text_undoes_learned_name_correction() -> None:
    taught = mend(transcript("bản là lúa", "đây là lúa", "kia là lúa"), 0, "bản Nà Lúa")
    undone = mend(taught, 1, "đây là lúa")
    assert [line.said for line in undone.utterances] == ["bản Nà Lúa", "đây là lúa", "kia là lúa"]


def test_keywords_classify_utterance_as_petition_task_or_opinion() -> None:
    expected = {
        "tôi đề nghị Đảng uỷ cấp thêm giống": "petition",
        "giao đồng chí sen làm xong trước tết": "task",
        "tôi không nhất trí": "opinion",
        "mời các đồng chí cho ý kiến": None,
        "giao thông còn khó": None,
    }
    assert {text: classify_utterance(text) for text in expected} == expected
