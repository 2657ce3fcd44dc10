/** What an officer should listen to: incidents, lost and late speech, and votes that did not carry. */
import type { Recording, TimelineMark } from '$lib/api/types';
import { SAME_DROP_MS, subtract, type Span } from '../late-speech/spans';

export function pointsOf(recording: Recording): TimelineMark[] {
  const interruptsTurn = ({ person, at_ms }: TimelineMark) =>
    recording.marks.some(
      (turn) =>
        turn.kind === 'floor' &&
        turn.person === person &&
        turn.at_ms < at_ms &&
        at_ms <= (turn.end_ms ?? Infinity),
    );
  const hasSpeechMark = (away: TimelineMark) =>
    recording.marks.some(
      ({ kind, person, at_ms, end_ms }) =>
        (kind === 'late' || kind === 'lost') &&
        person === away.person &&
        at_ms <= (away.end_ms ?? Infinity) &&
        away.at_ms <= (end_ms ?? at_ms),
    );
  const points = recording.marks
    .filter(
      (mark) =>
        mark.kind === 'incident' ||
        mark.kind === 'late' ||
        mark.kind === 'lost' ||
        (mark.kind === 'presence' && interruptsTurn(mark) && !hasSpeechMark(mark)) ||
        (mark.kind === 'vote' && ['refused', 'failed', 'void'].includes(mark.outcome ?? '')),
    )
    .toSorted((a, b) => a.at_ms - b.at_ms);
  return joinLateSpeech(points);
}

/** Makes one point of the late speech from one drop. */
function joinLateSpeech(points: TimelineMark[]): TimelineMark[] {
  const joined: TimelineMark[] = [];
  for (const mark of points) {
    const last = joined.at(-1);
    const continues =
      last?.kind === 'late' &&
      mark.kind === 'late' &&
      last.person === mark.person &&
      last.detail === mark.detail &&
      mark.at_ms - (last.end_ms ?? last.at_ms) <= SAME_DROP_MS;
    if (continues) last.end_ms = mark.end_ms;
    else joined.push({ ...mark });
  }
  return joined;
}

/** The deadline for sending speech that the recording lacks, while it lies ahead. */
export const openDeadline = ({ late_speech_until: until }: Recording, now: number) =>
  until && now < Date.parse(until) ? until : null;

/** What stays heard after a reload: not the parts for which speech has arrived meanwhile. */
export function stillHeard(heard: Span[], before: Recording, now: Recording): Span[] {
  const late = (recording: Recording) =>
    pointsOf(recording)
      .filter(({ kind }) => kind === 'late')
      .map(({ at_ms, end_ms }) => ({ start: at_ms, end: end_ms ?? at_ms }));
  const isNew = ({ start, end }: Span) =>
    !late(before).some((old) => old.start === start && old.end === end);
  return subtract(heard, late(now).filter(isNew));
}
