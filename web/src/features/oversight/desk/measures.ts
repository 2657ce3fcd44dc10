/** The figures of a session as they are drawn and read, and the addresses that belong to them. */
import type { SessionFigures } from '$lib/api/types';
import { texts } from '$lib/i18n';
import { figures } from '$texts/vi/figures';

const t = texts(figures);
type Figure = number | null | undefined;

export interface Measure {
  title: string;
  unit: string;
  /** The scale reaches at least so far. */
  top: number;
  value: (of: SessionFigures) => number | null;
  describe: (of: SessionFigures) => string;
}

const plain = (title: string, key: keyof SessionFigures, unit = '', top = 2): Measure => ({
  title,
  unit,
  top,
  value: (of) => of[key] ?? null,
  describe: (of) => `${of[key]}${unit}`,
});

const percent = (part: Figure, whole: Figure) =>
  whole ? Math.floor(((part ?? 0) * 100) / whole) : null;

const share = (
  title: string,
  part: keyof SessionFigures,
  whole: keyof SessionFigures,
): Measure => ({
  title,
  unit: '%',
  top: 100,
  value: (of) => percent(of[part], of[whole]),
  describe: (of) => `${of[part]}/${of[whole]}`,
});

const partlyShare = share(t('partly'), 'partly_present', 'attended');
const partly: Measure = {
  ...partlyShare,
  value: (of) => (of.partly_present == null ? null : partlyShare.value(of)),
};
const lead = plain(t('lead'), 'lead_hours', t('unit.hours'));

function describeLead(of: SessionFigures) {
  if (of.lead_hours === 0) return t('lead.lastHour');
  return (of.lead_hours ?? 0) < 0 ? t('lead.after') : lead.describe(of);
}

/** One chart each; a second measure is drawn dashed. */
export const CHARTS: readonly (readonly [Measure, ...Measure[]])[] = [
  [share(t('attendance'), 'attended', 'expected'), partly],
  [plain(t('minutes'), 'minutes', t('unit.minutes'))],
  [plain(t('speakers'), 'speakers')],
  [{ ...lead, describe: describeLead }],
  [plain(t('score'), 'score_claimed', '', 100), plain(t('reckoned'), 'score_reckoned', '', 100)],
  [share(t('tasks'), 'tasks_done', 'tasks_due')],
];

export const cellPath = (of: { peer_id: string; cell_id: string }) =>
  `${encodeURIComponent(of.peer_id)}/${encodeURIComponent(of.cell_id)}` as const;
