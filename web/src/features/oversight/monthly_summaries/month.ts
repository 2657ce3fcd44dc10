/** The month at hand, the addresses of its pages, and its figures in words. */
import type { components } from '$lib/api/schema';
import { day } from '$lib/i18n/format';
import { number } from '$lib/i18n/written';
import { router } from '$lib/browser/router.svelte';
import { t } from '$texts/vi/monthly';

type S = components['schemas'];
export type BodyMonth = S['BodyMonth'];
type Counts = S['MonthCounts'];
type Trend = S['MonthTrend'];
export type ShownCell = S['ShownCell'];
export type CountedSession = S['CountedSession'];
export type SummaryDraft = S['SummaryDraft'];
export type Topic = S['PetitionTopic']['topic'];

export const TOPICS: readonly Topic[] = [
  ...(['roads', 'water', 'power', 'land', 'farming', 'welfare', 'education'] as const),
  ...(['health', 'environment', 'security', 'culture', 'party', 'other'] as const),
];
/** The worst first. */
export const VERDICTS = ['bad', 'doubtful', 'unchecked', 'sound'] as const;
const FIGURES = [
  ...(['cells', 'met', 'not_met', 'attendance', 'score', 'tasks', 'petitions'] as const),
  ...(['disputes', 'unmeasured', ...VERDICTS] as const),
];
export type Figure = (typeof FIGURES)[number] | Topic;

export function labelOf(name: string): string {
  const topic = TOPICS.find((one) => one === name);
  return topic
    ? t(`topic.${topic}`)
    : t(`figure.${FIGURES.find((one) => one === name) ?? 'cells'}`);
}

export const thisMonth = () => day(new Date()).split('/').slice(1).reverse().join('-');
export const monthAtHand = () => /thang=(\d{4}-\d\d)/.exec(router.search)?.[1] ?? thisMonth();
/** `2027-01` → `01/2027` */
export const written = (month: string) => month.split('-').reverse().join('/');

export function shifted(month: string, by: number): string {
  const [year = 0, n = 1] = month.split('-').map(Number);
  return new Date(Date.UTC(year, n - 1 + by)).toISOString().slice(0, 7);
}

export const monthUrl = (body: string, month: string) =>
  `/api/officer/bodies/${body}/months/${month}` as const;
export const bodyPage = (body: string, month: string, figure?: Figure) =>
  `/cap-tren/tong-hop/${body}${figure ? `/${figure}` : ''}?thang=${month}`;
export const draftPage = (body: string, month: string) =>
  `/cap-tren/bao-cao/${body}?thang=${month}`;

/** Each of the next three is empty where the figure is unknown. */
export const met = (of: Counts | Trend) =>
  of.cells ? t('of', { part: number(of.met), whole: number(of.cells) }) : '';
/** Cut and never rounded up, as in documents. */
const attendance = (of: Counts | Trend) =>
  of.expected ? `${number(Math.floor((of.attended * 1000) / of.expected) / 10, 1)}%` : '';
export const score = (of: Counts | Trend) => (of.scored ? number(of.score_sum / of.scored, 1) : '');

export const MEASURES = [
  ['met', met],
  ['attendance', attendance],
  ['score', score],
] as const;
