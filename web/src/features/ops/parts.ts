/** The parts of the administrator's page, by the place of the navigation that holds them. */

const PLACES = {
  '/quan-tri': ['start', 'cells', 'staff', 'list', 'invitations', 'resets'],
  '/quan-tri/ket-noi': ['peers', 'followers'],
  '/quan-tri/quy-dinh': ['rules'],
  '/quan-tri/nhat-ky': ['audit', 'readings'],
  '/quan-tri/may-chu': ['health', 'keeping', 'restore', 'rooms'],
  '/quan-tri/theo-doi': ['followers'],
} as const;

export type Part = (typeof PLACES)[keyof typeof PLACES][number];

const places: [string, readonly Part[]][] = Object.entries(PLACES);

/** What the administrator of a body may not use. */
export const OF_INSTALLATION: readonly Part[] = [
  'start',
  'peers',
  'audit',
  'readings',
  'health',
  'keeping',
  'restore',
  'rooms',
];

export const partsAt = (path: string): readonly Part[] =>
  places.find(([one]) => one === path)?.[1] ?? PLACES['/quan-tri'];

/** Released alarm mails link to `/quan-tri?phan=health`, whichever place holds that part. */
export function addressOf(part: string | null): string | undefined {
  const place = places.find(([, parts]) => parts.some((one) => one === part));
  return place && `${place[0]}?phan=${part}`;
}
