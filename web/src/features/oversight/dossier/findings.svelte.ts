/** What the officer and the cell write about one dossier: findings, answers and the conclusion. */
import { get, post } from '$lib/api/client';
import type { DossierUrl } from '$lib/api/routes';
import type { Ground, RemarkBody } from '$lib/api/types';
import { getCredential } from '$lib/browser/passkey';
import { texts } from '$lib/i18n';
import { clockSeconds } from '$lib/i18n/format';
import { inEnglish } from '$lib/i18n/language';
import { resource } from '$lib/state/resource.svelte';
import { keepUnsent } from '$lib/state/unsent.svelte';
import { dispatches } from '$texts/vi/dispatches';
import type { WriteRequest } from '../dispatches/write-request';
import { passing } from '../exchange/passing';
import { placeThreads, quotationsOf } from './point-lines';

const t = texts(dispatches);
const POLL_MS = 10_000;

type Petition = Parameters<typeof passing>[0];

interface Source {
  base: () => DossierUrl;
  points: () => readonly Ground[];
  /** Nothing is requested before this is true. */
  isWanted: () => boolean;
  openDialog: (request: WriteRequest) => void;
}

export const findingTitle = (moment: string | null): string =>
  moment ? t('find.at', { time: clockSeconds(moment) }) : t('find');

/** Create it while a component is being created. */
export class Findings {
  /** The unsent findings, by the key of their line. A line with an entry shows its form. */
  drafts = $state<Record<string, string>>({});
  readonly #sent;
  readonly #vietnamesePoints;

  constructor(private readonly source: Source) {
    this.#sent = resource(() => (source.isWanted() ? get(`${source.base()}/dispatches`) : null));
    this.#sent.poll(POLL_MS);
    this.#vietnamesePoints = resource(() =>
      inEnglish && this.hasAsked ? this.#loadVietnamesePoints() : null,
    );
    keepUnsent(
      'findings',
      () => this.drafts,
      (kept) => (this.drafts = kept),
    );
  }

  threads = $derived.by(() => this.#sent.value?.threads ?? []);
  petitions = $derived.by(() => this.#sent.value?.petitions ?? []);
  error = $derived.by(() => this.#sent.error);
  /** A finding has been sent to the cell. */
  hasAsked = $derived(this.threads.some(({ dispatch }) => dispatch.kind === 'finding'));
  hasDraft = $derived(Object.values(this.drafts).some(Boolean));
  /** A sentence on the findings that the cell has not answered. Empty if there are none. */
  unansweredWarning = $derived.by(() => {
    const unanswered = this.threads.filter(
      ({ dispatch, answers, concluded }) =>
        dispatch.kind === 'finding' && !answers.length && !concluded,
    );
    return unanswered.length ? t('conclude.open', { n: unanswered.length }) : '';
  });
  placed = $derived.by(() => {
    const points = inEnglish ? (this.#vietnamesePoints.value ?? []) : this.source.points();
    return placeThreads(this.threads, quotationsOf(points));
  });

  startDraft(lineKey: string) {
    this.drafts[lineKey] ??= '';
  }

  editDraft(lineKey: string, text: string) {
    this.drafts[lineKey] = text;
  }

  discardDraft(lineKey: string) {
    this.drafts = Object.fromEntries(
      Object.entries(this.drafts).filter(([key]) => key !== lineKey),
    );
  }

  /** Sends a line's draft. A line that the verdict no longer has is not quoted. */
  async sendDraft(lineKey: string, moment: string | null) {
    const written = this.drafts[lineKey]?.trim() ?? '';
    const points = inEnglish ? await this.#loadVietnamesePoints() : this.source.points();
    const quotation = quotationsOf(points).get(lineKey);
    const text = written && quotation ? `${quotation}\n\n${written}` : written;
    await this.#send({ kind: 'finding', moment, text });
    this.discardDraft(lineKey);
  }

  /** Opens the dialog for a finding that is about no point. */
  write(moment: string | null) {
    this.#ask(findingTitle(moment), { kind: 'finding', moment });
  }

  answer({ id, text }: Petition) {
    this.#ask(t('kind.petition_answer'), { kind: 'petition_answer', petition: id }, text);
  }

  passUp(petition: Petition) {
    const url = `${this.source.base()}/referrals` as const;
    this.source.openDialog(passing(petition, (body) => post(url, body).finally(this.#sent.reload)));
  }

  conclude() {
    const messages = this.threads.flatMap(({ dispatch, answers }) => [dispatch, ...answers]);
    const seen = messages.map(({ id }) => id);
    this.#ask(t('conclude'), { kind: 'conclusion', seen }, this.unansweredWarning);
  }

  #ask(title: string, body: Omit<RemarkBody, 'text'>, about = '') {
    this.source.openDialog({
      draft: `${body.kind} ${body.petition}`,
      title,
      about,
      send: (text) => this.#send({ ...body, text }),
      sign: body.kind === 'conclusion' ? (text) => this.#sign({ ...body, text }) : undefined,
    });
  }

  #send(body: RemarkBody) {
    return post(`${this.source.base()}/dispatches`, body).finally(this.#sent.reload);
  }

  async #sign(body: RemarkBody) {
    const question = post(`${this.source.base()}/signing-question`, body);
    const { options } = await question.finally(this.#sent.reload);
    const credential = options && (await getCredential({ options }));
    await this.#send({ ...body, credential });
  }

  async #loadVietnamesePoints(): Promise<readonly Ground[]> {
    const { answers } = await get(`${this.source.base()}/verdict?language=vi`);
    return answers?.points ?? [];
  }
}
