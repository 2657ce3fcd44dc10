"""A film's edit list: picture and sound at each moment, chapters and subtitles. Pure.

Times are milliseconds from the start of the recording, as in the player.
"""

import html
import re
from bisect import bisect_right
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import timedelta
from itertools import pairwise

from server.base.texts import say
from server.base.times import VIETNAM
from server.base.user_text import shorten
from server.recordings.models import (
    AFTER_COUNT_MS,
    RecordedCount,
    RecordedVoter,
    Recording,
    SegmentListed,
    TimelineMark,
    TrackListed,
    VoiceGain,
)

FRAME_MS = 50
PART_MS = 30_000  # rendered and stored in one step: an interruption loses no more
MIN_SPEECH_MS = 2000  # no cut to a speaker without the floor who speaks for less
SEGMENT_GAP_MS = 500  # the last frame is held this long between two segments
RESULT_MS = 8000  # how long a vote's result is shown
TITLE_MS = 5000  # how long the title card is shown
MAX_FILMED_FACES = 40  # more would not fit into one ffmpeg command


@dataclass(frozen=True, slots=True)
class Clip:
    """One segment of the recording, with its playback name, start time and participant."""

    file: str
    start: int
    who: str
    gains: tuple[VoiceGain, ...] = ()


@dataclass(frozen=True, slots=True)
class TitleCard:
    committee: str
    cell: str
    title: str
    details: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Take:
    """The period in which a clip is seen."""

    clip: Clip
    start: int
    end: int


@dataclass(frozen=True, slots=True)
class Face:
    """A tile of a roll call or vote: a voter, or a meeting room's camera."""

    name: str
    label: str
    voter: RecordedVoter | None
    takes: tuple[Take, ...]


@dataclass(frozen=True, slots=True)
class Shot:
    start: int
    end: int
    picture: Clip | None
    name: str
    matter: str  # the vote or the item
    hour: str
    instead: str  # shown where there is no picture
    title: TitleCard | None = None  # fills the whole frame
    count: RecordedCount | None = None
    faces: tuple[Face, ...] = ()  # of the count
    absent_names: tuple[str, ...] = ()  # of the count

    @property
    def clips(self) -> list[Clip]:
        face_clips = [take.clip for face in self.faces for take in face.takes]
        return [self.picture] if self.picture else face_clips


@dataclass(frozen=True, slots=True)
class Part:
    start: int
    end: int
    shots: tuple[Shot, ...]
    voices: tuple[Clip, ...]


class EditList:
    """Chooses the shots: a roll call or vote, else the newest screen, else the speaker.

    The title card replaces the first seconds of the picture. All audio tracks are mixed.
    """

    def __init__(self, recording: Recording, title: TitleCard | None = None) -> None:
        self.recording = recording
        self._title = title
        self.length = _round_up_to_frame(recording.duration_ms)
        self.parts = -(-self.length // PART_MS)
        pictures = [track for track in recording.tracks if track.kind == "video"]
        self.screens = [track for track in pictures if track.source != "camera"]
        self._cameras = [track for track in pictures if track.source == "camera"]
        self._floors = self._marks("floor")
        self._items = self._marks("item")
        self._speeches = [
            m for m in self._marks("speech") if self._end(m) - m.at_ms >= MIN_SPEECH_MS
        ]
        self._vote_marks = {vote.at_ms: vote for vote in self._marks("vote")}
        self._votes = list(self._vote_cues())

    def part(self, number: int) -> Part:
        start = number * PART_MS
        end = min(start + PART_MS, self.length)
        cuts = {at for at in map(_round_up_to_frame, self._changes(start)) if start < at < end}
        shots: list[Shot] = []
        for begins, ends in pairwise(sorted({start, end, *cuts})):
            shot = self._shot(begins, ends)
            if shots and replace(shots[-1], start=begins, end=ends) == shot:
                shot = replace(shots.pop(), end=ends)
            shots.append(shot)
        voices = [
            self._voice(track, segment)
            for track in self.recording.tracks
            if track.kind == "audio"
            for segment in track.segments
            if segment.start_ms < end and start < segment.start_ms + segment.duration_ms
        ]
        return Part(start, end, tuple(map(self._with_faces, shots)), tuple(voices))

    def _voice(self, track: TrackListed, segment: SegmentListed) -> Clip:
        end = segment.start_ms + segment.duration_ms
        gains = (
            gain
            for gain in self.recording.gains
            if gain.track == track.id and gain.at_ms < end and segment.start_ms < gain.end_ms
        )
        return replace(_clip(track, segment), gains=tuple(gains))

    def _with_faces(self, shot: Shot) -> Shot:
        if (count := shot.count) is None:
            return shot
        faces = []
        for voter in count.voters:
            if not voter.absent:
                cameras = [camera for camera in self._cameras if camera.person == voter.person]
                takes = _takes(cameras, shot.start, shot.end)
                faces.append(Face(voter.name, self._short_name(voter), voter, takes))
        for camera in self._cameras:
            if camera.person is None and _takes([camera], count.at_ms, count.end_ms):
                takes = _takes([camera], shot.start, shot.end)
                faces.append(Face(camera.name, camera.name, None, takes))
        filmed_places = [place for place, face in enumerate(faces) if face.takes]
        for place in filmed_places[MAX_FILMED_FACES:]:
            faces[place] = replace(faces[place], takes=())
        absent_names = tuple(self._short_name(voter) for voter in count.voters if voter.absent)
        return replace(shot, faces=tuple(faces), absent_names=absent_names)

    def _short_name(self, voter: RecordedVoter) -> str:
        return self.recording.short_names.get(voter.person, voter.name)

    def chapters(self) -> str:
        """Returns the session's title and a chapter per agenda item as an FFMETADATA file."""
        begins = {0: say("film.opening")} | {mark.at_ms: mark.label for mark in self._items}
        if self._items:
            begins.setdefault(self._end(self._items[-1]), say("film.closing"))
        title = f"{self.recording.cell_name}: {self.recording.title}"
        lines = [";FFMETADATA1", f"title={_metadata(title)}"]
        inside = sorted(at for at in begins if at < self.recording.duration_ms)
        for start, end in pairwise([*inside, self.length]):
            lines += ["[CHAPTER]", "TIMEBASE=1/1000", f"START={start}", f"END={end}"]
            lines.append(f"title={_metadata(begins[start])}")
        return "\n".join(lines) + "\n"

    def subtitles(self) -> str:
        """Returns WebVTT subtitles that describe the session's votes; empty without votes."""
        cues = [f"{_stamp(a)} --> {_stamp(b)}\n{_cue(text)}\n" for a, b, text in self._votes]
        return "\n".join(["WEBVTT\n", *cues]) if cues else ""

    def _vote_cues(self) -> Iterator[tuple[int, int, str]]:
        votes = self._marks("vote")
        limits = [*(vote.at_ms for vote in votes[1:]), self.length]
        count_ends = {count.at_ms: count.end_ms for count in self.recording.counts}
        for vote, limit in zip(votes, limits, strict=False):
            decided_at = min(count_ends.get(vote.at_ms, self._end(vote)), limit)
            question = say("film.vote", text=vote.label)
            if vote.outcome == "void":  # its repetition may follow at once
                question = f"{question} · {vote.detail}"
            if vote.at_ms < decided_at:
                yield vote.at_ms, decided_at, question
            if vote.detail and decided_at < limit:
                yield decided_at, min(decided_at + RESULT_MS, limit), vote.detail

    def _changes(self, start: int) -> Iterator[int]:
        """Yields every time at which the film may have to cut to another shot."""
        for mark in (*self._floors, *self._speeches, *self._items):
            yield from (mark.at_ms, self._end(mark))
        for begins, ends, _ in self._votes:
            yield from (begins, ends)
        yield TITLE_MS
        for count in self.recording.counts:
            yield from (count.at_ms, count.end_ms, count.end_ms + AFTER_COUNT_MS)
        for gap in self.recording.gaps:
            yield from (gap.from_ms, gap.to_ms)
        for track in (*self.screens, *self._cameras):
            for seg in track.segments:
                yield from (seg.start_ms, seg.start_ms + seg.duration_ms + SEGMENT_GAP_MS)
        yield start + -(round(self.recording.started_at.timestamp() * 1000) + start) % 60_000

    def _shot(self, at: int, end: int) -> Shot:
        if self._title and at < TITLE_MS:
            return Shot(at, end, None, "", "", "", "", title=self._title)
        shot = self._speaker_shot(at, end)
        counts = [c for c in self.recording.counts if c.at_ms <= at < c.end_ms + AFTER_COUNT_MS]
        is_gap = any(gap.from_ms <= at < gap.to_ms for gap in self.recording.gaps)
        if not counts or is_gap:
            return shot
        count = counts[-1]
        name = self._count_heading(count, at)
        matter = count.text or self.recording.cell_name
        return replace(shot, picture=None, name=name, matter=matter, instead="", count=count)

    def _count_heading(self, count: RecordedCount, at: int) -> str:
        """Returns the kind of count, with its result once announced, or that it was voided."""
        kind = say(f"film.count.{count.kind}")
        vote = self._vote_marks.get(count.at_ms)
        if vote is None or count.kind == "roll":
            return kind
        if vote.outcome == "void":
            return vote.detail
        return f"{kind} · {vote.detail}" if vote.detail and at >= count.end_ms else kind

    def _speaker_shot(self, at: int, end: int) -> Shot:
        speaker = self._speaker(at)
        picture = _newest_screen(self.screens, at)
        names = [speaker.label] if speaker else []
        if picture:
            names.append(say("film.screen", name=picture.who))
        elif (picture := _first(self._cameras_of(speaker), at)) and picture.who not in names:
            names.append(picture.who)
        gap = next((gap for gap in self.recording.gaps if gap.from_ms <= at < gap.to_ms), None)
        matters = [text for begins, ends, text in self._votes if begins <= at < ends]
        matters += [item.label for item in self._items if item.at_ms <= at < self._end(item)]
        time = (self.recording.started_at + timedelta(milliseconds=at)).astimezone(VIETNAM)
        return Shot(
            start=at,
            end=end,
            picture=picture,
            name=" · ".join(names),
            matter=matters[0] if matters else self.recording.title,
            hour=f"{time:%H:%M %d/%m/%Y}",
            instead=say("film.gap", reason=gap.reason) if gap else say("film.no_picture"),
        )

    def _speaker(self, at: int) -> TimelineMark | None:
        def claim(mark: TimelineMark) -> tuple[int, bool, bool, int]:
            speaks_until = min(self._end(mark), at + 1)  # alike for all who are speaking
            return speaks_until, mark.kind == "floor", mark.person is not None, mark.at_ms

        started_marks = (mark for mark in (*self._floors, *self._speeches) if mark.at_ms <= at)
        return max(started_marks, key=claim, default=None)

    def _cameras_of(self, speaker: TimelineMark | None) -> list[TrackListed]:
        """Returns the speaker's camera tracks, or the room's if they sent no media of their own."""
        if speaker is None:
            return self._cameras
        sends = any(track.person == speaker.person for track in self.recording.tracks)
        return [cam for cam in self._cameras if cam.person == (speaker.person if sends else None)]

    def _marks(self, kind: str) -> list[TimelineMark]:
        return [mark for mark in self.recording.marks if mark.kind == kind]

    def _end(self, mark: TimelineMark) -> int:
        return self.length if mark.end_ms is None else mark.end_ms


def _first(tracks: list[TrackListed], at: int) -> Clip | None:
    for track in tracks:
        if begun := bisect_right(track.segments, at, key=lambda segment: segment.start_ms):
            last = track.segments[begun - 1]
            if at < last.start_ms + last.duration_ms + SEGMENT_GAP_MS:
                return _clip(track, last)
    return None


def _takes(cameras: list[TrackListed], start: int, end: int) -> tuple[Take, ...]:
    """Returns the clips of one person's cameras that are seen in a period, in order."""
    cuts = {start, end}
    for camera in cameras:
        for segment in camera.segments:
            held_until = segment.start_ms + segment.duration_ms + SEGMENT_GAP_MS
            times = map(_round_up_to_frame, (segment.start_ms, held_until))
            cuts.update(at for at in times if start < at < end)
    takes: list[Take] = []
    for begins, ends in pairwise(sorted(cuts)):
        clip = _first(cameras, begins)
        if takes and takes[-1].clip == clip:
            takes[-1] = replace(takes[-1], end=ends)
        elif clip:
            takes.append(Take(clip, begins, ends))
    return tuple(takes)


def _newest_screen(screens: list[TrackListed], at: int) -> Clip | None:
    """Returns the screen whose sharing began last, of those that are shared at this time."""
    shared_screens = [screen for screen in screens if _first([screen], at)]
    return _first(sorted(shared_screens, key=lambda screen: -_shared_since(screen, at)), at)


def _shared_since(screen: TrackListed, at: int) -> int:
    """Returns when the unbroken run of segments began that is playing at this time."""
    since = screen.segments[0].start_ms
    for before, segment in pairwise(screen.segments):
        is_resumed = segment.start_ms > before.start_ms + before.duration_ms + SEGMENT_GAP_MS
        if is_resumed and segment.start_ms <= at:
            since = segment.start_ms
    return since


def _clip(track: TrackListed, segment: SegmentListed) -> Clip:
    return Clip(segment.url.rpartition("/")[2], segment.start_ms, track.name)


def _round_up_to_frame(ms: int) -> int:
    return ms + -ms % FRAME_MS


def _stamp(ms: int) -> str:
    return f"{ms // 3_600_000:02}:{ms // 60_000 % 60:02}:{ms // 1000 % 60:02}.{ms % 1000:03}"


def _line(text: str, most: int) -> str:
    """Shortens text to one line and replaces backslashes, which ffmpeg cannot always escape."""
    return shorten(" ".join(text.replace("\\", "＼").split()), most)


def _metadata(text: str) -> str:
    return re.sub(r"[=;#]", r"\\\g<0>", _line(text, 200))


def _cue(text: str) -> str:
    """Escapes text for a subtitle cue, including braces, which would be read as styling."""
    return html.escape(_line(text, 400), quote=False).replace("{", "｛").replace("}", "｝")
