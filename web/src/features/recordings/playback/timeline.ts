/** Queries on a recording: which segment plays at a moment, who speaks, what the scale shows. */
import type { Recording, SegmentListed, TimelineMark, TrackListed } from '$lib/api/types';

interface Placed {
  segment: SegmentListed;
  index: number;
  /** Seconds into the file. */
  offset: number;
}

/** Segments this close are consecutive: the recorder dates each one separately. */
export const JOIN_MS = 150;

/** The segment that holds `ms`, or null in a gap. Segments are in order of time. */
export function segmentAt(track: TrackListed, ms: number): Placed | null {
  const index = indexAfter(track, ms) - 1;
  const segment = track.segments[index];
  if (!segment) return null;
  const end = segment.start_ms + segment.duration_ms;
  const continued = (track.segments[index + 1]?.start_ms ?? Infinity) - end <= JOIN_MS;
  return ms < end || continued ? { segment, index, offset: (ms - segment.start_ms) / 1000 } : null;
}

/** The index of the first segment that starts after `ms`, or the number of segments. */
export function indexAfter(track: TrackListed, ms: number): number {
  let low = 0;
  let high = track.segments.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (ms < track.segments[middle]!.start_ms) high = middle;
    else low = middle + 1;
  }
  return low;
}

export function covers(mark: TimelineMark, ms: number): boolean {
  return mark.at_ms <= ms && ms < (mark.end_ms ?? Number.POSITIVE_INFINITY);
}

/** What tells who speaks: who was heard, or, where that was not recorded, who had the floor. */
export const speaking = (recording: Recording): 'speech' | 'floor' =>
  recording.marks.some((mark) => mark.kind === 'speech') ? 'speech' : 'floor';

/** A person's pseudonym, or the name of a place. */
const keyOf = (one: { person: string | null }, name: string): string =>
  one.person ?? `place:${name}`;

/** Who speaks at `ms`: whoever has the floor, as in the room, whatever another open microphone
 * hears; else the latest person who began to be heard, and else the place that is heard. */
export function speakerAt(recording: Recording, ms: number): string | null {
  const latest = (kind: 'speech' | 'floor', placed = false) =>
    recording.marks
      .filter((mark) => mark.kind === kind && !mark.person === placed && covers(mark, ms))
      .reduce<TimelineMark | null>((a, b) => (a && a.at_ms > b.at_ms ? a : b), null);
  const mark = latest('floor') ?? latest('speech') ?? latest('speech', true);
  return mark && keyOf(mark, mark.label);
}

export function itemAt(recording: Recording, ms: number): TimelineMark | null {
  return recording.marks.findLast((mark) => mark.kind === 'item' && covers(mark, ms)) ?? null;
}

/** The picture to show large: what is chosen, else who speaks, else a clip, else who last spoke,
 * unless only others can be seen now. */
export function mainPerson(
  recording: Recording,
  ms: number,
  chosen: string | null,
  last: string | null,
): string | null {
  const now = chosen ?? speakerAt(recording, ms);
  if (now) return now;
  const clip = recording.tracks.find(
    (track) => track.source === 'screen_share_audio' && segmentAt(track, ms),
  );
  if (clip) return trackKey(clip);
  const seen = seenAt(recording, ms);
  if (last && (seen.includes(last) || !seen.length)) return last;
  const pictured = recording.tracks.find((track) => track.kind === 'video');
  return seen[0] ?? (pictured ? trackKey(pictured) : null);
}

/** The screen whose sharing began last, of those that are shared at `ms`. */
export function screenAt(recording: Recording, ms: number): TrackListed | null {
  const isShared = (track: TrackListed) => track.source === 'screen_share' && segmentAt(track, ms);
  return recording.tracks.findLast(isShared) ?? null;
}

/** A person's or place's camera that has a picture at `ms`. */
export function cameraAt(recording: Recording, key: string, ms: number): TrackListed | null {
  const isSeen = (track: TrackListed) =>
    track.source === 'camera' && trackKey(track) === key && segmentAt(track, ms);
  return recording.tracks.find(isSeen) ?? null;
}

export const trackKey = (track: TrackListed): string => keyOf(track, track.name);
export const rowKey = (row: Row): string => keyOf(row, row.name);

export const nameOf = (recording: Recording, key: string): string =>
  recording.tracks.find((track) => trackKey(track) === key)?.name ??
  recording.marks.find((mark) => mark.person === key)?.label ??
  '';

/** Whose picture there is at `ms`, in an order that stays. */
export function seenAt(recording: Recording, ms: number): string[] {
  const pictures = recording.tracks.filter((track) => track.kind === 'video');
  return [...new Set(pictures.filter((track) => segmentAt(track, ms)).map(trackKey))].sort();
}

interface Row {
  person: string | null;
  name: string;
  speaking: TimelineMark[];
  /** Speech that this person sent later. */
  late: TimelineMark[];
  /** When this person was gone. */
  away: TimelineMark[];
}

/** When somebody else than `now` next begins to speak; null when nobody does any more. */
export function nextTurn(recording: Recording, ms: number, now: string | null): number | null {
  const begins = recording.marks.filter(
    (mark) =>
      mark.at_ms > ms &&
      (mark.kind === 'floor' ||
        (mark.kind === 'speech' && (mark.end_ms ?? Infinity) - mark.at_ms >= MOMENT_MS)),
  );
  const another = begins
    .toSorted((a, b) => a.at_ms - b.at_ms)
    .find((mark) => ![null, now].includes(speakerAt(recording, mark.at_ms)));
  return another?.at_ms ?? null;
}

/** One row for each voice or picture that was recorded or marked, who spoke first above. */
export function personRows(recording: Recording): Row[] {
  const rows = new Map<string, Row>();
  const row = (person: string | null, name: string): Row => {
    const key = keyOf({ person }, name);
    const found = rows.get(key);
    if (found) return found;
    const made: Row = { person, name, speaking: [], late: [], away: [] };
    rows.set(key, made);
    return made;
  };
  const kind = speaking(recording);
  for (const track of recording.tracks) row(track.person, track.name);
  for (const mark of recording.marks) {
    if (mark.kind === kind) row(mark.person, mark.label).speaking.push(mark);
    if (mark.kind === 'late' && mark.person) rows.get(mark.person)?.late.push(mark);
    if (mark.kind === 'presence' && mark.person) rows.get(mark.person)?.away.push(mark);
  }
  // A place has no roll that tells when it was there: its own pictures and sound do.
  for (const one of rows.values()) {
    if (one.person === null) one.away.push(...beyond(recording, one.name));
  }
  const began = (one: Row) => Math.min(...one.speaking.map((mark) => mark.at_ms), Infinity);
  return [...rows.values()].sort((a, b) =>
    began(a) > began(b) ? 1 : began(a) < began(b) ? -1 : 0,
  );
}

/** Before a place was first recorded, and after it was last. */
function beyond(recording: Recording, name: string): TimelineMark[] {
  const segments = recording.tracks
    .filter((track) => track.person === null && track.name === name)
    .flatMap((track) => track.segments);
  if (!segments.length) return [];
  const first = Math.min(...segments.map((one) => one.start_ms));
  const last = Math.max(...segments.map((one) => one.start_ms + one.duration_ms));
  const gone = (at_ms: number, end_ms: number): TimelineMark => {
    return { at_ms, end_ms, kind: 'presence', label: name, detail: '', person: null, outcome: '' };
  };
  return [gone(0, first), gone(last, recording.duration_ms)].filter(
    (one) => one.end_ms! - one.at_ms > MOMENT_MS,
  );
}

const MOMENT_MS = 5000;

/** Left edge and width in per cent of the scale. */
export function place(
  at: number,
  end: number,
  durationMs: number,
): { left: number; width: number } {
  const total = Math.max(durationMs, 1);
  const left = Math.min(100, Math.max(0, (at / total) * 100));
  const right = Math.min(100, Math.max(left, (end / total) * 100));
  return { left, width: right - left };
}

/** Seconds. Further apart the ear hears two rooms, and so it jumps. */
const APART = 0.25;
/** Closing a distance begins at the one and ends at the other, so that none stays. */
const UNEVEN = 0.03;
const EVEN = 0.008;

export const jumps = (late: number) => Math.abs(late) > APART;

/** The rate at which an element, which now runs at `rate`, follows the common clock. Of sound a
 * little speed goes unheard; pictures may hurry. */
export function correction(late: number, speed: number, rate: number, mayHurry: boolean): number {
  if (Math.abs(late) < (rate === speed ? UNEVEN : EVEN)) return speed;
  const more = mayHurry ? 0.3 : 0.05;
  return speed * (late > 0 ? 1 + more : 1 - more);
}
