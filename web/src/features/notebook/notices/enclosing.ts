/** How a leader and an officer upload the files of a notice. */
import { upload } from '$lib/api/files';
import type { Preview } from '$lib/api/types';

type Progress = (part: number) => void;

export interface Enclosed {
  id: string;
  name: string;
}

export interface Enclosing {
  most: number;
  megabytes: number;
  preview: (form: FormData, onprogress: Progress) => Promise<Preview>;
  /** Resolves to the id by which the notice names the file. */
  store: (form: FormData, onprogress?: Progress) => Promise<string>;
}

export const atCell = (cell: string): Enclosing => ({
  most: 10,
  megabytes: 50,
  preview: (form, onprogress) => upload(`/api/cells/${cell}/notice-previews`, form, onprogress),
  store: async (form, onprogress) =>
    (await upload(`/api/cells/${cell}/notice-files`, form, onprogress)).id,
});

export const atCommittee: Enclosing = {
  most: 1,
  megabytes: 10,
  preview: (form, onprogress) => upload('/api/officer/previews', form, onprogress),
  store: async (form, onprogress) =>
    (await upload('/api/officer/enclosures', form, onprogress)).sha256,
};
