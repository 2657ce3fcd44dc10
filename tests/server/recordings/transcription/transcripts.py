"""Sample transcripts, and the correction of names in them."""

from server.recordings.transcription.models import Transcript, Utterance
from server.recordings.transcription.names import apply_correction
from server.recordings.transcription.transcript import display_lines

ROSTER = ["Lường Thị Sen", "Vi Thị Duyên", "Lò Văn Hoà"]


def transcript(*texts: str) -> Transcript:
    same = {"track": "t", "person": "p01", "name": ROSTER[0], "item": None, "sure": [], "to_ms": 9}
    lines = [Utterance(id=n, from_ms=n, text=text, **same) for n, text in enumerate(texts)]
    return Transcript(roster=ROSTER, utterances=lines)


def mend(text: Transcript, number: int, written: str) -> Transcript:
    change = {"mended": written, "mended_by": "Thư ký"}
    return apply_correction(text, text.utterances[number].model_copy(update=change))


SPOKEN = (
    "kính thưa hội nghị tôi không đồng ý chi hai mươi lăm triệu đồng sửa nhà văn hóa xin hết ạ",
    "việc làm đường giao đồng chí sen phụ trách còn việc thu quỹ giao đồng chí duyên phụ trách",
)
TEXT = transcript(*SPOKEN)
SAID = {line.id: line for line in display_lines(TEXT, TEXT.utterances)}
