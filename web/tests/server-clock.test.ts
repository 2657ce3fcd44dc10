import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ServerClock } from '$features/session/protocol/server-clock';

const START = Date.parse('2026-12-03T13:00:00Z');
let clock: ServerClock;

const receive = (second: number) => clock.note(new Date(START + 1000 * second).toISOString());
const wait = (seconds: number) => vi.advanceTimersByTime(1000 * seconds);
const shownSecond = () => (clock.now() - START) / 1000;

beforeEach(() => {
  vi.useFakeTimers({ now: new Date('2030-01-01T00:00:00Z') });
  clock = new ServerClock();
  receive(0);
});
afterEach(() => void vi.useRealTimers());

test('a message that an outage held back does not turn the clock back', () => {
  for (let second = 5; second <= 300; second += 5) {
    wait(5);
    receive(second - 1);
  }
  wait(35);
  receive(305);
  expect(shownSecond()).toBe(335);
});

test('a prompter message corrects a late first one', () => {
  wait(1);
  receive(9);
  expect(shownSecond()).toBe(9);
});

test.each([3600, -3600])("the next message corrects a device's clock set by %i s", (seconds) => {
  vi.setSystemTime(Date.now() + 1000 * seconds);
  wait(5);
  receive(5);
  expect(shownSecond()).toBe(5);
});

test("a server's clock that was set back is followed after a minute", () => {
  wait(61);
  receive(-100);
  expect(shownSecond()).toBe(-100);
});
