/** Tracks which utterances are in the minutes, also when they were corrected since. */
import { asSentence } from './utterances';
import type { Entry, SpokenLine } from './types';

interface Minutes {
  notes: { id: string; item_id: string | null; person: string | null; text: string }[];
  work: { petitions: { text: string }[]; tasks: { text: string }[] };
}

export class Taken {
  #lastSeenAs = new Map<number, string>();

  find({ notes, work }: Minutes, line: SpokenLine): Entry | undefined {
    for (const words of [line.text, this.#lastSeenAs.get(line.id), line.heard]) {
      if (!words) continue;
      const same = (one: { text: string }) => one.text === asSentence(words);
      const note = notes.find(
        (one) => one.item_id === line.item && one.person === line.person && same(one),
      );
      if (!note && ![...work.petitions, ...work.tasks].some(same)) continue;
      this.#lastSeenAs.set(line.id, words);
      return { note: note?.id, outdated: words !== line.text };
    }
  }
}
