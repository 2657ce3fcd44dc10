"""A fake server for the transcriber: serves one recording and collects the results."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path

from recording.manifest import Record
from server.recordings.transcription.protocol import (
    START,
    HeardLine,
    Recognised,
    ScribeJob,
    Span,
    TrackText,
)

FOR_EVER = 10**13


@dataclass
class Notebook:
    directory: Path
    finished: bool = False
    captions: bool = False
    spans: Sequence[Span] = ((0, FOR_EVER),)
    done: bool = False
    texts: list[TrackText] = field(default_factory=list)
    fetched: list[str] = field(default_factory=list)
    troubles: dict[str, str] = field(default_factory=dict)
    shown: dict[str, HeardLine] = field(default_factory=dict)

    @property
    def said(self) -> list[tuple[str, Recognised]]:
        pairs = [(t.participant.partition(".")[0], u) for t in self.texts for u in t.utterances]
        return sorted(pairs, key=lambda pair: pair[1].from_ms)

    def jobs(self, starved: bool = False, wait: bool = False, **troubles: str) -> list[ScribeJob]:
        self.troubles = troubles
        job = ScribeJob(
            session_id=self.directory.name,
            spans=list(self.spans),
            known_until=FOR_EVER,
            finished=self.finished,
            captions=self.captions,
            phrases=["Lò Văn Chung", "Lường Thị Sen", "Vi Thị Duyên", "đồng chí Sen"],
            places={text.track: text.until for text in self.texts},
        )
        return [] if self.done else [job]

    def fetch_segment(self, _session_id: str, segment: Record) -> bytes:
        self.fetched.append(segment["file"])
        return (self.directory / segment["file"]).read_bytes()

    def submit_text(self, _session_id: str, text: TrackText) -> None:
        assert text.after == self.jobs()[0].places.get(text.track, START)
        self.texts.append(text)

    def publish_captions(self, _session_id: str, lines: Sequence[HeardLine]) -> None:
        self.shown |= {line.id: line for line in lines}

    def finish(self, _session_id: str) -> None:
        self.done = True
