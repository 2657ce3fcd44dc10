import { expect, test } from 'vitest';
import {
  durationMs,
  readPackets,
  writeClusters,
  writeFile,
} from '../src/features/recordings/playback/opus-webm';

/** The first byte of a packet with one frame of 20 ms. */
const TOC = 0x78;
const SPEECH = Uint8Array.of(TOC, ...new Array<number>(200).fill(7));
const EMPTY = Uint8Array.of(TOC | 3, 1);

test('one-byte packets get a second byte and keep their duration', () => {
  const old = [SPEECH, Uint8Array.of(TOC), Uint8Array.of(TOC | 1), EMPTY, SPEECH];
  const packets = readPackets(writeFile(old).buffer);
  expect(packets).toEqual([SPEECH, EMPTY, Uint8Array.of(TOC | 3, 2), EMPTY, SPEECH]);
  expect(durationMs(packets)).toBe(120);
});

test('a pause without packets is filled', () => {
  const file = Uint8Array.of(...writeClusters([SPEECH], 0), ...writeClusters([SPEECH], 60));
  expect(readPackets(file.buffer)).toEqual([SPEECH, EMPTY, EMPTY, SPEECH]);
});

test.each([
  ['empty', new Uint8Array()],
  ['all zeros', new Uint8Array(1000)],
  ['a web page', new TextEncoder().encode('<!doctype html><title>Wi-Fi</title>')],
  ['cut short', writeFile([SPEECH, SPEECH]).slice(0, -10)],
  ['dated days later', writeClusters([SPEECH], 2 ** 30)],
])('a file that is %s is refused', (_, file) => {
  expect(() => readPackets(file.buffer)).toThrow(RangeError);
});
