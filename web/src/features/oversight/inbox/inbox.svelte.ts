/** What waits for the officer besides dossiers. The header's link loads it for every page. */
import { get } from '$lib/api/client';
import { texts } from '$lib/i18n';
import { day } from '$lib/i18n/format';
import { Resource } from '$lib/state/resource.svelte';
import { access } from '$texts/vi/access';
import { dispatches } from '$texts/vi/dispatches';
import { t } from '$texts/vi/officer';
import { opinions } from '$texts/vi/opinions';
import { cellPath } from '../desk/measures';
import { hallPage } from '../enrolment/enrolments';
import { exchangeTasks } from '../exchange/tasks';
import { dueTasks } from '../monthly_summaries/tasks';
import { shortName } from '../portal/board';

export interface InboxItem {
  title: string;
  detail: string;
  /** Missing for a request for access, which is decided in the inbox itself. */
  href?: string;
  /** The session's id or the cell's path, by which a cell's page finds its own items. */
  about?: string;
}

class Inbox {
  readonly grants = new Resource(() => get('/api/officer/grants'));
  readonly opinions = new Resource(() => get('/api/officer/opinions'));
  readonly exchange = new Resource(() => get('/api/officer/exchange'));
  readonly summaries = new Resource(() => get('/api/officer/due-summaries'));
  readonly #replies = new Resource(() => get('/api/officer/tasks'));
  readonly #recoveries = new Resource(() => get('/api/officer/recoveries'));
  readonly #all = [
    this.grants,
    this.opinions,
    this.exchange,
    this.summaries,
    this.#replies,
    this.#recoveries,
  ];
  #reloading = false;

  get error(): string {
    return this.#all.find((source) => source.error)?.error ?? '';
  }

  get loaded(): boolean {
    return this.#all.every((source) => source.value);
  }

  /** Cells in which a phone may be lost. They have no `about`: a cell's page lists held phones. */
  get recoveries(): InboxItem[] {
    return (this.#recoveries.value?.cells ?? []).map((cell) => ({
      title: shortName(cell.cell_name),
      detail: t('recovered', { n: cell.members }),
      href: hallPage(cell.peer_id, cell.cell_id),
    }));
  }

  get items(): InboxItem[] {
    const unanswered = this.opinions.value?.opinions.filter((opinion) => !opinion.answered_at);
    const requests = this.grants.value?.grants.filter((grant) => grant.to_decide);
    return [
      ...this.recoveries,
      ...(this.#replies.value?.tasks ?? []).map((task) => ({
        title: shortName(task.cell_name),
        detail: texts(dispatches)(`task.${task.kind}`, { day: day(task.meets_at), n: task.count }),
        href: `/ho-so/${task.session_id}?phan=nhan-xet`,
        about: task.session_id,
      })),
      ...(unanswered ?? []).map((opinion) => ({
        title: shortName(opinion.cell_name),
        detail: texts(opinions)('officer.task', { day: day(opinion.sent_at) }),
        href: `/cap-tren/y-kien?mo=${opinion.id}`,
        about: cellPath(opinion),
      })),
      ...exchangeTasks(this.exchange.value).map((task) => ({ ...task, href: '/cap-tren/y-kien' })),
      ...dueTasks(this.summaries.value).map(({ name, words, href }) => ({
        title: name,
        detail: words,
        href,
      })),
      ...(requests ?? []).map(({ cell_name, name }) => ({
        title: shortName(cell_name),
        detail: texts(access)('grant.task', { name }),
      })),
    ];
  }

  async reload() {
    if (this.#reloading) return;
    this.#reloading = true;
    await Promise.all(this.#all.map((source) => source.reload()));
    this.#reloading = false;
  }

  /** Polls while the calling component lives, then forgets all: somebody else may sign in next. */
  poll() {
    this.#replies.poll(10_000);
    for (const source of [this.grants, this.opinions, this.exchange, this.#recoveries])
      source.poll(30_000);
    $effect(() => () => {
      this.#reloading = false;
      for (const source of this.#all) source.value = null;
    });
  }
}

const inbox = new Inbox();

/** The shared inbox, reloaded for the component that is being created. */
export function useInbox(): Inbox {
  $effect(() => void inbox.reload());
  return inbox;
}
