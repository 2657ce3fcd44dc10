import { expect, test } from 'vitest';
import { words } from '../mock/transcription';
import { Taken } from '../src/features/recordings/transcription/taken';

const heard = { ...words().lines[0]!, text: 'Dài hai trăm mét' };
const corrected = (text: string) => ({ ...heard, text, heard: heard.text });
const noted = (text: string, person: string | null = null) => ({
  notes: [{ id: 'n1', item_id: 'i1', person, text }],
  work: { petitions: [], tasks: [] },
});
const [current, outdated] = [false, true].map((outdated) => ({ note: 'n1', outdated }));

test('a note is outdated by each correction, until it is corrected too', () => {
  const taken = new Taken();
  expect(taken.find(noted('Dài hai trăm mét.'), corrected('Dài 200 m'))).toEqual(outdated);
  expect(taken.find(noted('Dài 200 m.'), corrected('Dài 200 m'))).toEqual(current);
  expect(taken.find(noted('Dài 200 m.'), corrected('Dài 300 m'))).toEqual(outdated);
  expect(taken.find(noted('Dài 200 m.'), corrected(''))).toEqual(outdated);
});

test("another's note in the same words is not this sentence's", () => {
  expect(new Taken().find(noted('Dài hai trăm mét.', 'p2'), heard)).toBeUndefined();
});

test('a corrected petition can be taken again only once it was withdrawn', () => {
  const [taken, line] = [new Taken(), corrected('Dài 200 m')];
  const minutes = { notes: [], work: { petitions: [{ text: 'Dài hai trăm mét.' }], tasks: [] } };
  expect(taken.find(minutes, line)).toEqual({ outdated: true });
  minutes.work.petitions.pop();
  expect(taken.find(minutes, line)).toBeUndefined();
});
