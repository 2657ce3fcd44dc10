/** Types of captions, transcripts and speech search. These are the server's models. */
import type { components } from '$lib/api/schema';

type S = components['schemas'];

export type Advice = S['Advice'];
export type SessionWords = S['SessionWords'];
export type SpeechHits = S['SpeechHits'];
export type SpokenLine = S['SpokenLine'];
export type WordsOffered = S['WordsOffered'];

export interface CaptionLine {
  id: string;
  name: string;
  text: string;
}

/** A sentence as it stands in the minutes. */
export interface Entry {
  /** None for a task or a petition. */
  note?: string;
  /** The minutes have the words from before a correction. */
  outdated: boolean;
}

/** The minutes, for who may write them now. */
export interface Notes {
  entry: (line: SpokenLine) => Entry | undefined;
  /** The likeliest first. */
  ways: (line: SpokenLine) => { label: string; take: () => unknown }[];
}
