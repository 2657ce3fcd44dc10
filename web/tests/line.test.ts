import { expect, test } from 'vitest';
import { isPresentAndHeard, lineOf, type LineFacts } from '$features/meeting/room/line';
import { lineNotice } from '$features/meeting/room/line-notice';
import { diagnoseOutage, type Outage } from '$lib/media/outage';
import { judgeVoice, readingOf } from '$lib/media/voice';

const VALUES: { [Name in keyof LineFacts]: LineFacts[Name][] } = {
  pageLost: [false, true],
  link: ['on', 'off', 'joining', 'lost', 'refused', 'elsewhere', 'unable'],
  outage: [null, 'briefly', 'offline', 'refused', 'blocked', 'unexplained'],
  engineDown: [false, true],
  voice: ['unconfirmed', 'heard', 'cutOff'],
  pictures: ['shown', 'paused', 'somePaused'],
};
const EVERY = Object.entries(VALUES).reduce<object[]>(
  (rows, [name, values]) =>
    rows.flatMap((row) => values.map((value) => ({ ...row, [name]: value }))),
  [{}],
) as LineFacts[];
const FINE = EVERY[0]!;
const said = (facts: LineFacts) => lineNotice(lineOf(facts), true)?.title ?? '';

test.each<[Partial<LineFacts>, string]>([
  [{}, ''],
  [{ pictures: 'somePaused' }, 'Một số hình tạm dừng.'],
  [{ pictures: 'paused' }, 'Mạng rất yếu: chỉ có tiếng.'],
  [{ link: 'joining', outage: 'briefly' }, 'Đang kết nối hình và tiếng.'],
  [{ link: 'lost', outage: 'briefly', pictures: 'paused' }, 'Đang kết nối lại hình và tiếng.'],
  [{ link: 'lost', outage: 'unexplained' }, 'Chưa nối được tiếng và hình.'],
  [{ link: 'lost', outage: 'blocked' }, 'Mạng này chặn tiếng và hình.'],
  [{ outage: 'blocked', engineDown: true }, 'Hệ thống chưa truyền được tiếng và hình.'],
  [{ link: 'lost', outage: 'refused' }, 'Hệ thống chưa truyền được tiếng và hình.'],
  [{ link: 'lost', outage: 'offline', pageLost: true }, 'Máy này đang mất mạng.'],
  [{ link: 'lost', outage: 'briefly', pageLost: true }, 'Mất kết nối.'],
  [{ link: 'off', pageLost: true }, 'Mất kết nối.'],
  [{ pageLost: true, pictures: 'paused' }, 'Đang kết nối lại trang họp.'],
  [{ link: 'lost', outage: 'briefly', voice: 'heard' }, ''],
])('with %o the line reads "%s"', (facts, title) => {
  expect(said({ ...FINE, ...facts })).toBe(title);
});

test('a speaker who is heard reads nothing about missing sound', () => {
  const lines = new Set(EVERY.filter(({ voice }) => voice === 'heard').map(lineOf));
  expect([...lines].sort()).toEqual(['fine', 'pageLost', 'somePaused', 'soundOnly']);
});

test('a speaker is told that they are unheard exactly while they are cut off', () => {
  for (const facts of EVERY) expect(lineOf(facts) === 'unheard').toBe(facts.voice === 'cutOff');
});

test('nobody is promised a vote while the page is cut off', () => {
  for (const facts of EVERY.filter(({ pageLost }) => pageLost))
    expect(lineNotice(lineOf(facts), true)?.text ?? '').not.toContain('biểu quyết');
});

test('"present and heard" needs both halves', () => {
  const assured = EVERY.filter((facts) => isPresentAndHeard(facts, 'present'));
  const kinds = new Set(assured.map((facts) => `${facts.voice} ${facts.pageLost}`));
  expect([...kinds]).toEqual(['heard false']);
  for (const attendance of ['expected', 'dropped', 'left', undefined] as const)
    expect(isPresentAndHeard(assured[0]!, attendance)).toBe(false);
});

const FIREWALLED: Outage = {
  waitedMs: 25_000,
  online: true,
  failures: ['unreachable', 'unreachable'],
  answerMs: 80,
  hasConnected: false,
};

test.each<[string, Partial<Outage>, string]>([
  ['a firewall', {}, 'blocked'],
  ['a slow line', { answerMs: 1100 }, 'unexplained'],
  ['a line that has carried sound', { hasConnected: true }, 'unexplained'],
  ['a first attempt still under way', { failures: [] }, 'unexplained'],
  ['one failed attempt', { failures: ['unreachable'] }, 'unexplained'],
  ['a failing application', { failures: ['unreachable', 'application'] }, 'unexplained'],
  ['a refusal', { failures: ['unreachable', 'refused'] }, 'refused'],
  ['the first seconds', { waitedMs: 5000 }, 'briefly'],
  ['no network', { online: false }, 'offline'],
])('the diagnosis of %s', (_, outage, cause) => {
  expect(diagnoseOutage({ ...FIREWALLED, ...outage })).toBe(cause);
});

/** Eight seconds of speech at 50 packets a second. Each limit is the second at which that ends. */
function speech({ reportsUntil = 8, bytesUntil = 8, loss = 0 }) {
  return [0, 1, 2, 3, 4, 5, 6, 7, 8].map((second) => {
    const reported = Math.min(second, reportsUntil);
    const entries = [
      { type: 'candidate-pair', bytesReceived: 900 + 100 * Math.min(second, bytesUntil) },
      { type: 'outbound-rtp', kind: 'audio', packetsSent: 50 * second },
      {
        type: 'remote-inbound-rtp',
        kind: 'audio',
        timestamp: 7000 + 1000 * reported + second / 10,
        packetsLost: 50 * reported * loss,
      },
    ];
    const report = new Map(entries.map((entry) => [entry.type, entry]));
    return readingOf(report as RTCStatsReport, 1000 * second);
  });
}

test.each([
  ['reports arrive', {}, false, 'heard'],
  ['only the signalling is lost', {}, true, 'heard'],
  ['one report is lost', { reportsUntil: 6, bytesUntil: 6 }, false, 'heard'],
  ['a third of the voice is lost', { loss: 0.33 }, true, 'unconfirmed'],
  ['only the downlink has worked for four seconds', { reportsUntil: 4 }, false, 'unconfirmed'],
  ['only the downlink has worked for six', { reportsUntil: 2 }, false, 'cutOff'],
  ['nothing has come for three seconds', { reportsUntil: 5, bytesUntil: 5 }, false, 'cutOff'],
  ['reports end with the connection', { reportsUntil: 4 }, true, 'cutOff'],
])('the voice when %s', (_, line, isLost, voice) => {
  expect(judgeVoice(speech(line), isLost)).toBe(voice);
});

test('without statistics a voice is cut off only if the connection is', () => {
  const readings = [0, 4000].map((at) => readingOf(undefined, at));
  expect([judgeVoice(readings, false), judgeVoice(readings, true)]).toEqual([
    'unconfirmed',
    'cutOff',
  ]);
});
