/** The state that a console's components share: the view, the clock, and the queue of commands. */
import { Action } from '$lib/state/action.svelte';
import { ApiError, errorCode, errorMessage } from '$lib/api/client';
import type { Component } from 'svelte';
import type { Act, AgendaItem, ItemState, Person, SessionView } from '$lib/api/types';
import { reactiveNow } from '$lib/state/clock.svelte';
import { isVoteOpening, plainBody, promptFor, type PromptKind } from './acts';

/** The part of the live session that a console needs. */
interface Source {
  readonly view: SessionView | null;
  readonly link?: string;
  readonly stale?: boolean;
  /** The server's clock in milliseconds. */
  now(): number;
  give(command: string, body: Record<string, unknown>): Promise<unknown>;
}

export type Pressed = Pick<Act, 'code' | 'command' | 'body'> & Partial<Act>;

export type PanelName = 'agenda' | 'people' | 'queue' | 'papers' | 'tasks' | 'chat';

/** A step that the work on the stage puts into the bar, before the server's. */
interface Offer {
  head: string;
  line: string;
  button: string;
  press: () => void;
  /** Why it cannot be pressed yet. */
  blocked?: string;
  other?: { button: string; press: () => void };
}

export interface Asking {
  kind: PromptKind;
  act: Pressed;
  /** The other acts of the same press. */
  before?: Pressed[];
  after?: Pressed[];
}

/** What the server wants read before it carries out a command. */
export interface Warning {
  text: string;
  /** The members whom the command would excuse although nobody answered their request. */
  unanswered: string[];
  answer: (proceed: boolean) => void;
}

export class ConsoleController {
  warning = $state.raw<Warning | null>(null);
  asking = $state.raw<Asking | null>(null);
  /** A dialog of a panel: the console keeps it open when a tablet is turned and panels are redrawn. */
  form = $state.raw<{ Form: Component<any>; given?: object } | null>(null);
  /** Runs the command on its way. Refusals are kept in `refused`, which outlives it. */
  readonly action = new Action({ stepUp: true, concurrent: true });
  /** The code with which the last act was refused. */
  refusedAs = $state('');
  #refusal = $state.raw({ said: '', of: {} as Record<string, unknown>, then: '' });
  panel = $state<PanelName | null>(null);
  offer = $state.raw<Offer | null>(null);
  readonly #source: Source;
  #last: Promise<unknown> = Promise.resolve();
  readonly #pressed = new Set<string>();
  /** Acts that a console does itself, such as signing; answers false when the act is not its own. */
  readonly #own: (act: Pressed) => boolean;

  constructor(source: Source, own: (act: Pressed) => boolean = () => false) {
    this.#source = source;
    this.#own = own;
  }

  /** The name of the command on its way. */
  get sending(): string {
    return this.warning ? '' : this.action.running;
  }

  /** The last refusal, until the next act, or until what it was about has changed. */
  get refused(): string {
    const { said, of, then } = this.#refusal;
    return said && (!then || then === this.#standing(of)) ? said : '';
  }
  set refused(said: string) {
    this.#refusal = { said, of: {}, then: '' };
  }

  /** How the person stands to whom an act was to be done, or what the chair is to do next. */
  #standing(of: Record<string, unknown>): string {
    const view = this.#source.view;
    const one = view?.people.find((person) => person.id === of.person);
    return one
      ? [one.attendance, one.connected, one.place].join()
      : [view?.next.act?.code, view?.next.blocked?.code].join();
  }

  /** Only read below a check that the first view has come. */
  get view(): SessionView {
    return this.#source.view!;
  }

  /** The server's clock; whoever reads it is drawn again every second. */
  get now(): number {
    reactiveNow();
    return this.#source.now();
  }

  person(id: string | null | undefined): Person | undefined {
    return this.view.people.concat(this.view.guest_people ?? []).find((person) => person.id === id);
  }

  name(id: string | null | undefined): string {
    return this.person(id)?.name ?? '';
  }

  item(id: string | null | undefined): ItemState | undefined {
    return this.view.items.find((state) => state.item.id === id);
  }

  get current(): AgendaItem | undefined {
    return this.item(this.view.current_item)?.item;
  }

  may(command: string): boolean {
    return this.view.may.includes(command);
  }

  get lost(): boolean {
    return this.#source.link === 'lost';
  }

  /** Whether the view's counts may have changed unseen. */
  get stale(): boolean {
    return this.lost || !!this.#source.stale;
  }

  get chairs(): boolean {
    return this.view.my_roles.includes('chair');
  }

  /** The server lets only the chair and the named session secretary pair a hall device. */
  get pairsHall(): boolean {
    const { mode, me, secretary } = this.view;
    return mode === 'hybrid' && (this.chairs || me === secretary);
  }

  toggle(panel: PanelName) {
    this.panel = this.panel === panel ? null : panel;
  }

  /** Presses an act, with those that follow from it: asks first if one of them must. */
  press(act: Pressed) {
    this.refused = this.refusedAs = '';
    if (this.#own(act)) return;
    const acts = [act, ...(act.then ?? [])];
    const at = acts.findIndex((one) => this.#promptFor(one) !== 'nothing');
    const asked = acts[at];
    if (!asked) return void this.#sendAll(acts.map((one) => ({ ...one, body: plainBody(one) })));
    const [before, after] = [acts.slice(0, at), acts.slice(at + 1)];
    this.asking = { kind: this.#promptFor(asked), act: asked, before, after };
  }

  isFinal(command: string): boolean {
    return !!this.view.final?.includes(command);
  }

  /** The bar says that its own step is final. Any other final act asks first. */
  #promptFor(act: Pressed): PromptKind {
    const kind = promptFor(act);
    const warnsOfSound = isVoteOpening(act.command) && !!this.view.missed_sound?.length;
    if (kind === 'nothing' && warnsOfSound) return 'seconds';
    const { first, act: step } = this.view.next;
    const main = first ?? step;
    const isInBar = [main, ...(main?.then ?? [])].some((one) => one?.command === act.command);
    const unwarned = this.isFinal(act.command) && !isInBar;
    return kind === 'nothing' && unwarned ? 'confirm' : kind;
  }

  /** Sends what is being asked for, with its whole body. */
  async answer(body: Record<string, unknown>): Promise<void> {
    if (!this.asking) return;
    const { act, before = [], after = [] } = this.asking;
    if (await this.#sendAll(before)) await this.#sendAll([{ ...act, body }, ...after]);
  }

  /** Stops at a refusal. Each act that is done is taken off the list, so a retry skips it. */
  async #sendAll(acts: Pressed[]): Promise<boolean> {
    while (acts[0] && (await this.send(acts[0].command, acts[0].body))) acts.shift();
    return !acts.length;
  }

  /** Presses a command by its name, for buttons that stand beside a person or item. */
  do(command: string, body: Record<string, unknown> = {}) {
    this.press({ code: command.replaceAll('-', '_'), command, body });
  }

  /**
   * True when it is in the log. A refusal is kept in `refused` for the bar and the dialog.
   *
   * On a slow connection acts go one after another; the same one pressed again meanwhile is one.
   */
  async send(command: string, body: Record<string, unknown>): Promise<boolean> {
    const act = JSON.stringify([command, body]);
    if (this.#pressed.has(act)) return false;
    this.#pressed.add(act);
    const answered = this.#last.then(() => this.#give(command, body));
    this.#last = answered;
    try {
      return await answered;
    } finally {
      this.#pressed.delete(act);
    }
  }

  /** False if the server warned and the user turned back. */
  async #giveWithWarning(command: string, body: Record<string, unknown>): Promise<boolean> {
    try {
      await this.#source.give(command, { ...body, warn: true });
      return true;
    } catch (error) {
      if (!(error instanceof ApiError) || error.code !== 'warning') throw error;
      const unanswered = String(error.params?.unanswered ?? '')
        .split(' ')
        .filter(Boolean);
      const proceed = await new Promise<boolean>((answer) => {
        this.warning = { text: String(error.params?.text), unanswered, answer };
      });
      this.warning = null;
      if (proceed) await this.#source.give(command, body);
      return proceed;
    }
  }

  #give(command: string, body: Record<string, unknown>): Promise<boolean> {
    this.refused = '';
    let given = false;
    const give = async () => {
      try {
        given = await this.#giveWithWarning(command, body);
        // Something else may be being asked by now.
        if (this.asking?.act.command === command) this.asking = null;
      } catch (error) {
        this.refusedAs = errorCode(error);
        this.#refusal = { said: errorMessage(error), of: body, then: this.#standing(body) };
      }
    };
    return this.action.run(give, command).then(() => given);
  }
}
