/** How much of the others' video a device receives, and what an hour of that costs. */
import { Remembered } from '$lib/state/remembered.svelte';
import { megabytesPerHour } from './connection-quality';
import type { JoinOptions } from './join-options';

export const DATA_MODES = ['full', 'speakerOnly', 'listenOnly'] as const;
export type DataMode = (typeof DATA_MODES)[number];

/** What the member last chose on this device. */
export const lastMode = new Remembered<DataMode>('data-mode', 'full');

export const modeOf = ({ pictures, speaker }: JoinOptions): DataMode =>
  pictures ? 'full' : speaker ? 'speakerOnly' : 'listenOnly';

export const optionsOf = (mode: DataMode) => ({
  pictures: mode === 'full',
  speaker: mode === 'speakerOnly',
});

/** Kilobits in a second for both ways together. */
const FULL_KBPS = {
  /** Own camera in three layers, one large and four small pictures, sound. */
  good: 670 + 450 + 4 * 60 + 60,
  /** Small pictures only. */
  fair: 220 + 160 + 4 * 60 + 60,
};

/** Megabytes both ways. Those of the saving modes are from `make bench ARGS=data`, rounded up. */
export const hourlyCosts = (compactAudio = false, goodLine = true): Record<DataMode, number> => ({
  full: megabytesPerHour(FULL_KBPS[goodLine ? 'good' : 'fair']),
  speakerOnly: compactAudio ? 50 : 80,
  listenOnly: compactAudio ? 20 : 45,
});
