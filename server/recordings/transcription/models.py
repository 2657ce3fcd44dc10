"""Models of the stored transcript and its API views. Times are epoch milliseconds."""

from datetime import datetime
from typing import Literal, Self

from pydantic import Field, model_validator

from server.base.model import Model
from server.base.user_text import OneLine
from server.recordings.transcription.protocol import MAX_UTTERANCE_CHARS, Name, Recognised

Likely = Literal["opinion", "task", "petition"]
Help = Literal["summary", "petitions", "months"]


class Utterance(Recognised):
    """`text` stays as it was recognised; `mended` is what a person, or a name that a person
    once put right, made of it."""

    id: int
    track: Name
    person: Name | None  # None: the meeting room's microphone
    name: Name
    item: Name | None
    mended: str | None = None
    mended_by: Name = ""

    @property
    def said(self) -> str:
        return self.text if self.mended is None else self.mended


class Suggestion(Model):
    """What is left of a language model's answer when it has been checked."""

    text: str
    cites: list[int]
    topic: str


AdviceFailure = Literal["thinking", "cut_off", "slow"]


class Advice(Model):
    about: Help
    item: str | None
    asked_at: datetime
    state: Literal["waiting", "done", "failed"]
    suggestions: list[Suggestion]
    dropped: int
    cause: AdviceFailure | None = None  # of a failure, if the model was reached

    def without(self, changed: set[int]) -> Advice:
        """Returns a copy without the suggestions that quote one of the corrected utterances."""
        left = [quote for quote in self.suggestions if changed.isdisjoint(quote.cites)]
        return self.model_copy(update={"suggestions": left})


class Remaking(Model):
    """What is needed to get the first recognition back, after parts of it were replaced."""

    first_count: int = Field(ge=0)  # its utterances have the ids up to this
    replaced: list[Utterance]


class HandedTranscript(Model):
    """What the upper committee gets."""

    title: str = Field(default="", max_length=1000)
    cell_name: str = Field(default="", max_length=1000)
    recognisers: list[Name] = Field(default=[], max_length=100)
    items: dict[Name, str] = Field(default={}, max_length=1000)  # headings, by id
    roster: list[Name] = Field(default=[], max_length=2000)
    utterances: list[Utterance] = Field(default=[])
    unread: int = 0
    # Left out if absent, since a committee before release 0.7.0 refuses it.
    remaking: Remaking | None = Field(default=None, exclude_if=lambda value: value is None)

    @property
    def every_utterance(self) -> list[Utterance]:
        """The utterances, and those that were replaced."""
        return [*self.utterances, *(self.remaking.replaced if self.remaking else ())]

    @property
    def first_utterances(self) -> list[Utterance]:
        """The utterances of the first recognition, which the session's log identifies."""
        if self.remaking is None:
            return self.utterances
        lines = (line for line in self.every_utterance if line.id <= self.remaking.first_count)
        return sorted(lines, key=lambda line: (line.from_ms, line.id))

    @model_validator(mode="after")
    def _each_once(self) -> Self:
        if len({line.id for line in self.every_utterance}) < len(self.every_utterance):
            raise ValueError("two utterances have one id")
        return self


class Transcript(HandedTranscript):
    names: dict[str, str] = Field(default={})  # misheard name -> correct spelling
    advice: list[Advice] = Field(default=[])


class SpokenLine(Model):
    id: int
    person: str | None
    name: str
    item: str | None
    from_ms: int
    to_ms: int
    text: str
    doubtful: list[int]  # indexes of the low-confidence syllables
    heard: str  # the recogniser's original text, if it was corrected
    mended_by: str
    likely: Likely | None
    late: str = ""  # says that the speaker sent it later, and why


class SessionWords(Model):
    """A machine's text, never evidence."""

    stage: Literal["none", "open", "made"]
    version: int
    items: dict[str, str]
    lines: list[SpokenLine]
    unread: int  # segments of sound that could not be read
    advice: list[Advice] | None  # None: there is no language model to ask


class WordsOffered(Model):
    recognised: bool
    captions: bool
    stopped: bool  # the recogniser is down or failing; the transcript will catch up


class MendBody(Model):
    text: OneLine = Field(max_length=MAX_UTTERANCE_CHARS)  # empty: nothing was said
    before: str = Field(max_length=2 * MAX_UTTERANCE_CHARS)  # as it was read


class AdviceBody(Model):
    about: Help
    item: str | None = Field(default=None, max_length=40)


class MissedWords(Model):
    dropped: bool
    lines: list[SpokenLine]


class CaptionLine(Model):
    id: str
    name: str
    text: str


class CaptionLines(Model):
    lines: list[CaptionLine]
    stopped: bool = False  # the recogniser is down or failing


class SpeechSearch(Model):
    text: OneLine = Field(max_length=200)
    skip: int = Field(default=0, ge=0, le=1_000_000)  # sessions


class SpeechHit(Model):
    name: str
    at_ms: int
    pieces: list[str]  # of the text; every second one is a match
    link: str  # to that moment of the recording


class SpeechOfSession(Model):
    session_id: str
    cell_name: str
    title: str
    hits: list[SpeechHit]
    others: int


class SpeechHits(Model):
    sessions: list[SpeechOfSession]
    next: int | None  # the `skip` with which to go on; None: all were searched
