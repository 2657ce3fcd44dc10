"""The recorder of one track: cuts its frames into segments, timestamps them and reports gaps.

Pure: packets, reports and the time go in, effects for the disk and for the client come out."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from recording import frames, journal
from recording.frames import Frame, Run
from recording.journal import RATES, SegmentHead, Unit
from recording.reorder import Lost
from recording.timing import MinOffset, TrackClock, Transits
from recording.webm import last_unit_ticks
from signaling.client.interface import RemoteTrack, opus, rtcp, rtp

SEGMENT_NS = 10_000_000_000
STALL_NS = 5_000_000_000
ASK_FOR_CUT_NS = 3_000_000_000  # LiveKit repairs no loss between a request and its keyframe
MUTED_QUIET_NS = 1_500_000_000  # LiveKit sends a second of silence after a mute
JUMP_NS = 2_000_000_000  # a longer pause in media time starts a new segment
GAP_NS = 100_000_000  # shorter holes are only counted as lost packets
STILL_NS = 1_000_000_000  # smaller differences between sender reports are network delay
MISDATED_NS = 60_000_000_000  # no packet travels so long: the sender's clock has jumped
REPORT_WITHIN_NS = 8_000_000_000  # browsers report on audio every 2.5 to 7.5 s
AUDIO_FRAME_SAMPLES = 960  # 20 ms
MS = 1_000_000


@dataclass(frozen=True, slots=True)
class Gap:
    """Media that should have been recorded and was not."""

    from_ms: int
    to_ms: int
    reason: str


@dataclass(frozen=True, slots=True)
class Begin:
    """An instruction to start a segment on disk; `first` is its first packet or keyframe."""

    head: SegmentHead
    first: bytes


@dataclass(slots=True)
class Append:
    """An instruction to append media, up to time `until_ns`, to the open segment's file."""

    head: SegmentHead
    data: bytes
    until_ns: int


@dataclass(frozen=True, slots=True)
class Close:
    """An instruction to finish a segment on disk; `why` is cut, muted, ended, stalled, disconnected
    or stopped. `slip_ns` is the sound that the sender's device lost without counting its time.
    """

    head: SegmentHead
    start_ns: int
    last_ticks: int
    packets: int
    lost: int
    gaps: tuple[Gap, ...]
    why: str
    slip_ns: int = 0


@dataclass(frozen=True, slots=True)
class WantKeyframe:
    pass


Effect = Begin | Append | Close | WantKeyframe | Gap


def merge_appends(effects: Iterable[Effect]) -> list[Effect]:
    """Merges the pending appends to each segment into one write, at the first one's position."""
    merged: list[Effect] = []
    runs: dict[tuple[str, int], tuple[int, list[Append]]] = {}
    for effect in effects:
        if isinstance(effect, Append):
            segment = effect.head.track, effect.head.index
            if segment in runs:
                runs[segment][1].append(effect)
                continue
            runs[segment] = len(merged), [effect]
        merged.append(effect)
    for index, run in runs.values():
        merged[index] = Append(
            run[0].head, b"".join([append.data for append in run]), run[-1].until_ns
        )
    return merged


@dataclass(frozen=True, slots=True)
class _Stall:
    """The last media frame before a track stalled, and the RTCP sender reports counted by then."""

    unit: Unit
    utc_ns: int
    reports: int


@dataclass(slots=True)
class _Open:
    head: SegmentHead
    first: Unit
    last: Unit
    previous_ticks: int | None  # of the unit before the last
    packets: int
    lost: int
    gaps: list[Gap]
    transits: Transits


class TrackRecorder:
    """Turns one track's RTP packets into disk writes, numbering segments from `index`."""

    def __init__(self, track: RemoteTrack, publisher: MinOffset, index: int, now_ns: int) -> None:
        self.track = track
        self.muted = track.muted
        self.state = "waiting"
        self._rate = RATES[track.kind]
        self._index = index
        self._frames = frames.reader(track.kind, track.level_id)
        self._ticks = rtp.Unwrapper(32)
        self._clock = TrackClock(self._rate, publisher)
        self._open: _Open | None = None
        self._first_index = index
        self._undated: tuple[Close, _Open] | None = None  # an ended segment that awaits its date
        self._size = (0, 0)
        self._heard_ns = now_ns
        self._hole: str | None = None  # why media is missing since `_covered_ns`
        self._covered_ns = 0
        self._newest: Unit | None = None  # the unit that ends at `_covered_ns`
        self._stall: _Stall | None = None
        self._returned = False  # unmuted, and not heard since
        self._reported_ns = now_ns  # when the last sender report was noticed
        self._reports = 0  # sender reports counted at `_reported_ns`
        self._asked_ns = 0
        self._lost_in_segment = 0
        self._unheard = 0  # packets missing by number; they may have been padding
        self._new_packets = 0  # received for the segment, not yet counted there

    def take_level(self) -> int:
        """Returns the loudest RFC 6464 level (-dBov) since the last call; 127 if none came."""
        return self._frames.take_level()

    @property
    def next_index(self) -> int:
        return self._index

    def packet(self, data: bytes, arrival_ns: int) -> list[Effect]:
        return self.packets_at_once([(data, arrival_ns)])

    def packets_at_once(self, batch: Sequence[tuple[bytes, int]]) -> list[Effect]:
        """Records a batch of packets; much cheaper than calling `packet` for each."""
        self._heard_ns = self._frames.push(batch) or self._heard_ns
        return self._take_frames()

    def _take_frames(self) -> list[Effect]:
        effects: list[Effect] = []
        while self._frames.waiting:
            if (run := self._take_run()) is not None:
                self._ticks.widen(run.last.ticks & 0xFFFFFFFF)
                self._clock.arrived(*run.fastest)
                self._new_packets += run.packets
                effects.append(self._append(run.records, run.previous_ticks, run.last))
            else:
                effects += self._handle(self._frames.take())
        return effects

    def _take_run(self) -> Run | None:
        """Takes the frames about which `_write` would have nothing to decide."""
        if self._open is None or self._hole or self._stall or self._returned or self._unheard:
            return None
        cut_at = self._open.first.ticks + SEGMENT_NS * self._rate // 1_000_000_000
        return self._frames.take_run(self._open.last, cut_at)

    def sender_report(self, ntp: int, rtp_time: int) -> None:
        self._clock.report(rtcp.ns_from_ntp(ntp), self._ticks.widen(rtp_time))

    def set_muted(self, muted: bool, now_ns: int) -> list[Effect]:
        if muted == self.muted:
            return []
        self.muted = muted
        self._heard_ns = now_ns
        self._hole = self._stall = None
        if muted:
            self.state = "muted"
            return []
        self._returned = True
        self.state = "recording" if self._open else "waiting"
        return [WantKeyframe()] if self.track.kind == "video" else []

    def tick(self, now_ns: int) -> list[Effect]:
        """Gives up lost packets, asks for keyframes, notices silence; call each second."""
        self._frames.expire(now_ns)
        effects = self._take_frames()
        if self._undated and self.track.kind == "audio":
            _, ended = self._undated
            if now_ns - ended.last.arrival_ns > REPORT_WITHIN_NS or not self._awaits_report(ended):
                effects += self._date()
        if self._is_static_screen(now_ns):
            effects += self._extend_last_frame(now_ns)
            return effects
        if self.muted:
            # Packets are still recorded: a track that claims to be muted may not be.
            if now_ns - self._heard_ns > MUTED_QUIET_NS:
                effects += self._close("muted")
            return effects
        if now_ns - self._heard_ns > STALL_NS and self.state == "recording":
            effects += self._close("stalled")
            self._hole = "no-media"
            self._note_stall()
            self.state = "stalled"
        if self.track.kind == "video" and self._wants_keyframe(now_ns):
            effects.append(WantKeyframe())
        return effects

    def _is_static_screen(self, now_ns: int) -> bool:
        """Whether a screen share is merely static. Browsers send nothing then, and some clients
        report it as muted; a participant who stops sharing ends the track."""
        if self._clock.reports != self._reports:
            self._reports = self._clock.reports
            self._reported_ns = now_ns
        still = now_ns - self._heard_ns > MUTED_QUIET_NS
        known = self.muted or now_ns - self._reported_ns < STALL_NS
        return self.track.source == "screen_share" and self._open is not None and still and known

    def _extend_last_frame(self, now_ns: int) -> list[Effect]:
        """Counts the last frame as still being shown."""
        assert self._open is not None
        self._covered_ns = now_ns
        return [Append(self._open.head, b"", now_ns)]

    def end(self, why: str) -> list[Effect]:
        """Flushes buffered packets and closes the last segment when the track ends."""
        self._frames.flush()
        effects = self._take_frames()
        self._count_lost()
        effects += self._close(why) + self._date()
        self.state = "ended"
        return effects

    def _wants_keyframe(self, now_ns: int) -> bool:
        if self._frames.broken:
            return True
        if not self._needs_cut() or now_ns - self._asked_ns < ASK_FOR_CUT_NS:
            return False
        self._asked_ns = now_ns
        return True

    def _handle(self, event: frames.Event) -> list[Effect]:
        if isinstance(event, Frame):
            self._new_packets += event.packets
            unit = Unit(self._ticks.widen(event.timestamp), event.arrival_ns, event.key, event.data)
            return self._write(unit, event.size if event.key else self._size)
        if isinstance(event, Lost):
            self._unheard += event.packets
            self._hole = self._hole or "loss"
            if self.track.kind == "video":
                self._count_lost()
        elif not self.muted:
            self._hole = self._hole or "loss"
            return [WantKeyframe()]
        return []

    def _write(self, unit: Unit, size: tuple[int, int]) -> list[Effect]:
        """Adds a frame to the open segment, first cutting or beginning a segment if necessary."""
        has_returned = self._returned
        self._returned = False
        effects: list[Effect] = []
        if has_returned:
            is_late = unit.arrival_ns - self._clock.utc_ns(unit.ticks) > STILL_NS
            if self._open is None and is_late:
                effects += self._date()
                self._clock.restart()  # a microphone that is off may stop its RTP time
        self._clock.arrived(unit.ticks, unit.arrival_ns)
        ahead_ns = self._ahead_ns(unit)
        if (
            ahead_ns is not None and -JUMP_NS <= ahead_ns <= 0
        ):  # the frame repeats one that was written
            return []
        if self._unheard:
            self._judge_loss(unit)
        if ahead_ns is not None:
            if self._jumps(unit, ahead_ns):
                if not has_returned and self._has_camera_paused(unit):
                    self._hole = self._hole or "no-media"
                effects += self._close("cut")
            elif not has_returned and self._may_have_stopped(unit, ahead_ns):
                effects += self._close("cut")  # before a report moves the clock
                self._note_stall()
            elif unit.key and (self._needs_cut(unit) or size != self._size):
                effects += self._close("cut", unit)
        if self._open is None:
            if not unit.key:  # only after a stall: the next keyframe begins the segment
                return [*effects, WantKeyframe()]
            effects += self._begin(unit, size)
        utc = self._clock.utc_ns(unit.ticks)
        if self._hole or self._stall:
            effects += self._gap(self._hole_until(unit, utc) or self._stopped_clock_gap(unit, utc))
        assert self._open is not None
        effects.append(self._append(journal.unit_bytes(unit), self._open.last.ticks, unit))
        return effects

    def _append(self, data: bytes, previous_ticks: int, last: Unit) -> Append:
        """Adds journal records, which end with the unit `last`, to the open segment."""
        segment = self._open
        utc = self._clock.utc_ns(last.ticks)
        assert segment is not None
        segment.packets += self._new_packets
        self._new_packets = 0
        transits = segment.transits
        transit = self._clock.transit
        transits.least = min(transits.least, transit)
        transits.final = transit
        if self._undated:  # a delay that passes was no slip
            previous_transits = self._undated[1].transits
            previous_transits.final = max(
                previous_transits.least, min(previous_transits.final, transit)
            )
        if last is not segment.first:
            segment.previous_ticks = previous_ticks
            segment.last = last
        if not self.muted:
            self.state = "recording"
        self._covered_ns = utc
        self._newest = last
        if last.key and self._clock.by_report:
            data += journal.clock_bytes(last.ticks, utc)
        return Append(segment.head, data, utc)

    def _has_camera_paused(self, unit: Unit) -> bool:
        """Returns whether an unmuted camera sent nothing for over JUMP_NS before this frame."""
        assert self._open is not None
        waited_ns = unit.arrival_ns - self._open.last.arrival_ns
        return self.track.source == "camera" and not self.muted and waited_ns > JUMP_NS

    def _may_have_stopped(self, unit: Unit, ahead_ns: int) -> bool:
        """Whether audio resumes later than its RTP time says. The next sender report shows whether
        the device stopped capturing or the link held the packets back."""
        assert self._open is not None
        waited_ns = unit.arrival_ns - self._open.last.arrival_ns
        return self.track.kind == "audio" and not self.muted and waited_ns - ahead_ns > STILL_NS

    def _note_stall(self) -> None:
        if self._newest is not None:
            self._stall = _Stall(self._newest, self._covered_ns, self._clock.reports)

    def _judge_loss(self, unit: Unit) -> None:
        """Counts skipped audio sequence numbers as lost, unless the audio is continuous.

        Browsers also spend sequence numbers on padding.
        """
        before = self._newest
        joins = before is not None and (
            0 < unit.ticks - before.ticks <= (opus.samples(before.data) or 0)
        )
        if joins:
            self._unheard = 0
            self._hole = None if self._hole == "loss" else self._hole
        self._count_lost()

    def _count_lost(self) -> None:
        self._lost_in_segment += self._unheard
        self._unheard = 0

    def _hole_until(self, unit: Unit, utc: int) -> Gap | None:
        hole = self._hole
        self._hole = None
        if hole is None or self._newest is None:
            return None
        since = self._covered_ns
        near = abs(unit.ticks - self._newest.ticks) * 1_000_000_000 <= JUMP_NS * self._rate
        if hole == "loss" and near:
            # A report may have moved the clock.
            since = self._clock.utc_ns(self._last_frame_ticks(self._newest))
        return Gap(since // MS, utc // MS, hole) if utc - since >= GAP_NS else None

    def _last_frame_ticks(self, unit: Unit) -> int:
        """Returns where a unit's last frame begins. A packet of audio may hold up to six."""
        if self.track.kind != "audio":
            return unit.ticks
        samples = opus.samples(unit.data) or 0
        return unit.ticks + max(0, samples - AUDIO_FRAME_SAMPLES)

    def _stopped_clock_gap(self, unit: Unit, utc: int) -> Gap | None:
        """Returns the gap of a stall during which the device's RTP clock stopped too, if any.

        The audio then looks continuous, and only the next sender report shows the missing time.
        """
        stall = self._stall
        if stall is None or self._clock.reports == stall.reports:
            return None
        self._stall = None
        played_ns = (unit.ticks - stall.unit.ticks) * 1_000_000_000 // self._rate
        missing_ns = utc - stall.utc_ns - played_ns
        if missing_ns < STILL_NS:
            return None
        return Gap(stall.utc_ns // MS, (stall.utc_ns + missing_ns) // MS, "no-media")

    def _gap(self, gap: Gap | None) -> list[Effect]:
        if gap is None:
            return []
        if gap.reason == "no-media":
            self._stall = None
        assert self._open is not None
        self._open.gaps.append(gap)
        return [gap]

    def _begin(self, unit: Unit, size: tuple[int, int]) -> list[Effect]:
        track = self.track
        head = SegmentHead(
            track.sid,
            self._index,
            track.kind,
            track.participant_identity,
            track.source,
            size[0],
            size[1],
        )
        self._index += 1
        self._size = size
        transits = Transits(self._clock.transit, self._clock.transit)
        self._open = _Open(head, unit, unit, None, 0, self._lost_in_segment, [], transits)
        self._lost_in_segment = 0
        return [Begin(head, unit.data)]

    def _close(self, why: str, successor: Unit | None = None) -> list[Effect]:
        segment = self._open
        self._open = None
        if segment is None:
            return []
        if successor is not None:
            last_ticks = successor.ticks - segment.last.ticks
        else:
            recent = [segment.last]
            if segment.previous_ticks is not None:
                recent.insert(0, Unit(segment.previous_ticks, arrival_ns=0, key=False, data=b""))
            last_ticks = last_unit_ticks(segment.head, recent)
            if self.track.source == "screen_share":
                stood = self._covered_ns - self._clock.utc_ns(segment.last.ticks)
                last_ticks = max(last_ticks, stood * self._rate // 1_000_000_000)
        lost_count = segment.lost + self._lost_in_segment
        self._lost_in_segment = 0
        close = Close(
            segment.head, 0, last_ticks, segment.packets, lost_count, tuple(segment.gaps), why
        )
        earlier = self._date()
        self._undated = close, segment
        # A camera begins with a frame or two of its smallest layer. Their arrival alone would date
        # them after the segment that follows, so they are dated together with it.
        opening = successor and segment.head.index == self._first_index and self._is_short(segment)
        # The application must learn of a mute at once, or it takes the silence for lost speech.
        waits = opening or (why != "muted" and self._awaits_report(segment))
        return earlier if waits else earlier + self._date()

    def _awaits_report(self, segment: _Open) -> bool:
        audio = self.track.kind == "audio"
        return audio and self._clock.may_have_slipped(segment.last.ticks, segment.transits)

    def _date(self) -> list[Effect]:
        """Dates and finishes the segment that waits for it, if any."""
        if self._undated is None:
            return []
        close, segment = self._undated
        self._undated = None
        start, slip = self._clock.date(segment.first.ticks, segment.last.ticks, segment.transits)
        if abs(segment.first.arrival_ns - start) >= MISDATED_NS:
            start = segment.first.arrival_ns
        return [replace(close, start_ns=start, slip_ns=slip)]

    def _is_short(self, segment: _Open) -> bool:
        ticks = segment.last.ticks - segment.first.ticks
        return 2 * ticks * 1_000_000_000 < SEGMENT_NS * self._rate

    def _needs_cut(self, unit: Unit | None = None) -> bool:
        if self._open is None:
            return False
        until = (unit or self._open.last).ticks
        return (until - self._open.first.ticks) * 1_000_000_000 >= SEGMENT_NS * self._rate

    def _ahead_ns(self, unit: Unit) -> int | None:
        """Returns the nanoseconds of media time between the open segment's end and `unit`."""
        if self._open is None:
            return None
        return (unit.ticks - self._open.last.ticks) * 1_000_000_000 // self._rate

    def _jumps(self, unit: Unit, ahead: int) -> bool:
        assert self._open is not None
        if self.track.source == "screen_share" and ahead > 0:
            ahead -= unit.arrival_ns - self._open.last.arrival_ns  # the time the screen was static
        return abs(ahead) > JUMP_NS
