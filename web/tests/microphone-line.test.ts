import { expect, test } from 'vitest';
import { withEncoding } from '../src/lib/media/microphone-sdp';
import {
  encodingOf,
  initialUplink,
  nextUplink,
  stepOf,
  STEPS,
} from '../src/lib/media/microphone-steps';

interface Line {
  kbps: number;
  rtt: number;
  loss?: number;
  speaks?: boolean;
  camera?: boolean;
}

/** What a step puts on the line: 66 bytes of headers in each packet, and its sound once or twice. */
function offeredKbps(step: number): number {
  const { packetMs, bitrate, redundant } = STEPS[step]!;
  return (66 * 8) / packetMs + (bitrate / 1000) * (redundant ? 2 : 1);
}

/** A member behind a queue of one second. Returns the step and the loss of every two seconds. */
function speak(...stretches: [seconds: number, line: Line][]) {
  const history: { step: number; loss: number }[] = [];
  let state = initialUplink;
  let queueMs = 0;
  for (const [seconds, line] of stretches) {
    const { kbps, rtt, speaks = true, camera = false } = line;
    for (let second = 0; second < seconds; second += 2) {
      const step = stepOf(state);
      const offered = speaks ? offeredKbps(step) : 1;
      const unboundedMs = Math.max(0, queueMs + (2000 * (offered - kbps)) / kbps);
      queueMs = Math.min(1000, unboundedMs);
      const overflow = ((unboundedMs - queueMs) * kbps) / (2000 * offered);
      const speechLoss = overflow + (line.loss ?? 0);
      history.push({ step, loss: overflow });
      state = nextUplink(state, { loss: 0, rtt: rtt + queueMs, speaks, speechLoss }, camera);
    }
  }
  return history;
}

const WIDE = { kbps: 5000, rtt: 40 };
const steps = (history: { step: number }[]) => [...new Set(history.map(({ step }) => step))];
const lostSeconds = (history: { loss: number }[]) =>
  history.reduce((sum, { loss }) => sum + 2 * loss, 0);

test.each([
  [WIDE, 0],
  [{ ...WIDE, loss: 0.1 }, 0],
  [{ kbps: 300, rtt: 300, loss: 0.03 }, 0],
  [{ kbps: 100, rtt: 600, loss: 0.05 }, 1],
  [{ kbps: 48, rtt: 1000, loss: 0.05 }, 2],
])('a member who listened first speaks on %o without a trial', (line, step) => {
  const history = speak([10, { ...line, speaks: false }], [600, line]).slice(5);
  expect(steps(history)).toEqual([step]);
  expect(lostSeconds(history)).toBe(0);
});

test.each([70, 48, 35, 24])('a line that narrows to %i kbit/s costs little speech', (kbps) => {
  const history = speak([20, WIDE], [900, { kbps, rtt: 40 }]);
  expect(lostSeconds(history)).toBeLessThan(0.02 * 900);
  const lastFourMinutes = history.slice(-120);
  const trials = lastFourMinutes.filter(
    ({ step }, at) => step > (lastFourMinutes[at + 1]?.step ?? step),
  );
  expect(trials.length).toBeLessThanOrEqual(1);
});

test('the microphone is back at its widest within a minute after the line', () => {
  const history = speak([20, WIDE], [16, { kbps: 48, rtt: 40 }], [60, WIDE]);
  expect(steps(history)).toEqual([0, 2, 1]);
  expect(history.at(-1)!.step).toBe(0);
});

test('silence does not widen the microphone, and a camera that gets through does', () => {
  const narrow = { kbps: 48, rtt: 40 };
  const silent = speak([16, narrow], [600, { ...narrow, speaks: false }]);
  expect(silent.at(-1)!.step).toBe(2);
  const seen = speak([16, narrow], [60, { ...WIDE, speaks: false, camera: true }]);
  expect(seen.at(-1)!.step).toBe(0);
});

test('a queue behind a camera does not narrow the microphone', () => {
  const history = speak([10, WIDE], [40, { ...WIDE, rtt: 700, camera: true }]);
  expect(steps(history)).toEqual([0]);
});

test('one bad moment changes nothing', () => {
  const history = speak([10, WIDE], [2, { ...WIDE, loss: 0.9 }], [10, WIDE]);
  expect(steps(history)).toEqual([0]);
});

const section = (mid: string, formats: string, parameters: string) =>
  [
    `m=audio 9 UDP/TLS/RTP/SAVPF ${formats}`,
    `a=mid:${mid}`,
    'a=rtpmap:63 red/48000/2',
    'a=fmtp:63 111/111',
    'a=rtpmap:111 opus/48000/2',
    `a=fmtp:111 ${parameters}`,
    '',
  ].join('\r\n');
const STEREO = 'minptime=10;stereo=1;sprop-stereo=1;maxaveragebitrate=510000;usedtx=1';

test.each([
  [0, '63 111', 'minptime=10;usedtx=1;maxaveragebitrate=24000\r\na=ptime:20'],
  [3, '111 63', 'minptime=10;usedtx=1;maxaveragebitrate=12000\r\na=ptime:120'],
])('step %i changes the section of the microphone alone', (step, formats, parameters) => {
  const clip = section('11', '63 111', STEREO);
  const answer = `v=0\r\n${section('1', '63 111', STEREO)}${clip}`;
  expect(withEncoding(answer, '1', STEPS[step]!)).toBe(
    `v=0\r\n${section('1', formats, parameters)}${clip}`,
  );
});

test.each([
  [1, true],
  [2, false],
])('step %i lets the browser probe the line: %s', (step, probes) => {
  const feedback = [
    'a=extmap:3 http://www.ietf.org/id/draft-holmer-rmcat-transport-wide-cc-extensions-01\r\n',
    'a=rtcp-fb:111 transport-cc\r\n',
  ];
  const answer = `${section('1', '111', STEREO)}${feedback.join('')}a=rtcp-fb:111 nack\r\n`;
  const encoded = withEncoding(answer, '1', STEPS[step]!);
  expect(feedback.map((line) => encoded.includes(line))).toEqual([probes, probes]);
  expect(encoded).toContain('a=rtcp-fb:111 nack');
});

test.each([0, 1, 2, 3])('with LiveKit step %i keeps the format, and its bytes', (step) => {
  const encoding = encodingOf(step, true);
  expect(withEncoding(section('1', '63 111', STEREO), '1', encoding)).toContain('SAVPF 63 111');
  expect(2 * encoding.bitrate).toBe([48_000, 48_000, 20_000, 12_000][step]);
});

test('an answer that was rewritten before states one packet length', () => {
  const rewritten = withEncoding(section('1', '63 111', STEREO), '1', STEPS[3]!);
  expect(withEncoding(rewritten, '1', STEPS[2]!).match(/a=ptime:\d+/g)).toEqual(['a=ptime:60']);
});
