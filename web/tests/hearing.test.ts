// @vitest-environment happy-dom
/** What a device reports of the sound that it missed, and what the chair is asked. */
import type { Room } from 'livekit-client';
import { expect, test, vi } from 'vitest';
import { ConsoleController } from '../src/features/session/console/controller.svelte';
import { extendLog, resumeLog, toHearing, type HearingLog } from '../src/features/session/hearing';
import { Reception } from '../src/lib/media/reception';
import { oneRoomView } from './views';

/** Adds a sample every two seconds: `x` for one without sound. */
function sampled(samples: string, log = resumeLog(null, 100_000)): HearingLog {
  for (const sample of samples) log = extendLog(log, log.until + 2000, sample === 'x');
  return log;
}

test("gaps are reported by the server's clock, and a single empty sample is none", () => {
  expect(toHearing(sampled('xxx..x..xx'), 5000)).toEqual({
    since: 105,
    gaps: [
      [105, 111],
      [121, 125],
    ],
    ongoing: true,
  });
  expect(toHearing(sampled('xx.x'), 0).ongoing).toBe(false);
});

test('gaps are forgotten after three minutes, so that they always fit a heartbeat', () => {
  expect(sampled('xx' + '.'.repeat(90)).gaps).toEqual([]);
  expect(sampled('xx.'.repeat(500)).gaps.length).toBeLessThan(60);
});

test('a reload is part of the gap, but a longer absence is not known to be one', () => {
  const before = sampled('.xx');
  expect(resumeLog(before, 112_000).gaps).toEqual([[102_000, 112_000]]);
  expect(resumeLog(before, 150_000)).toEqual({ since: 150_000, until: 150_000, gaps: [] });
});

test.each([
  ['3 % of the packets are lost', { received: 97, lost: 3 }, false],
  ['most packets are lost', { received: 30, lost: 70 }, true],
  ['an open microphone sends nothing', {}, true],
  ['every microphone is muted', { isMuted: true }, false],
  ['signalling is down, and packets arrive', { isOn: false, isMuted: true, received: 99 }, false],
  ['signalling is down, and none arrive', { isOn: false, isMuted: true }, true],
])('whether sound is lacking when %s', async (_, given, isLacking) => {
  const usual = { received: 0, lost: 0, isMuted: false, isOn: true };
  const { received, lost, isMuted, isOn } = { ...usual, ...given };
  const counts = { id: 'voice', type: 'inbound-rtp', packetsReceived: 0, packetsLost: 0 };
  const track = { getRTCStatsReport: async () => new Map([['voice', { ...counts }]]) };
  const speaker = { audioTrackPublications: new Map([['voice', { isMuted, track }]]) };
  const room = { remoteParticipants: new Map([['p01', speaker]]) } as unknown as Room;
  const reception = new Reception();
  await reception.isLacking(room, isOn);
  Object.assign(counts, { packetsReceived: received, packetsLost: lost });
  expect(await reception.isLacking(room, isOn)).toBe(isLacking);
});

test.each([
  ['open_vote', 'open-vote'],
  ['repeat_vote', 'repeat-vote'],
  ['open_box', 'open-vote'],
  ['put_draft', 'put-draft'],
  ['put_amendment', 'put-amendment'],
])('%s asks first only if somebody missed sound', (code, command) => {
  const asked = [[], [{ person: 'p04', ongoing: false }]].map((missed_sound) => {
    const view = { ...oneRoomView(), final: [], missed_sound };
    const controller = new ConsoleController({ view, give: vi.fn(), now: () => 0 });
    controller.press({ code, command, body: {} });
    return controller.asking?.kind;
  });
  expect(asked).toEqual([undefined, 'seconds']);
});
