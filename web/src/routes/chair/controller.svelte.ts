/** The state that a console's components share: the view, the clock, and the queue of commands. */
import { Action } from '$lib/action.svelte';
import { errorCode, errorMessage } from '$lib/api/client';
import type { Component } from 'svelte';
import type { Act, AgendaItem, ItemState, Person, SessionView } from '$lib/api/types';
import { reactiveNow } from '$lib/clock.svelte';
import { promptFor, type PromptKind } from './acts';

/** The part of the live session that a console needs. */
export interface Source {
  readonly view: SessionView | null;
  /** The server's clock in milliseconds. */
  now(): number;
  give(command: string, body: Record<string, unknown>): Promise<unknown>;
}

export type Pressed = Pick<Act, 'code' | 'command' | 'body'>;

export interface Asking {
  kind: PromptKind;
  act: Pressed;
}

export class ConsoleController {
  asking = $state.raw<Asking | null>(null);
  /** A dialog of a panel: the console keeps it open when a tablet is turned and panels are redrawn. */
  form = $state.raw<{ Form: Component<any>; given?: object } | null>(null);
  /** Runs the command on its way. Refusals are kept in `refused`, which outlives it. */
  readonly action = new Action({ stepUp: true, concurrent: true });
  /** The code with which the last act was refused. */
  refusedAs = $state('');
  #refusal = $state.raw({ said: '', of: {} as Record<string, unknown>, then: '' });
  /** All pictures are shown, and the one that was pressed to stay large. */
  everybody = $state(false);
  pinned = $state('');
  /** The stage is drawn anew in another place: its switch was pressed and keeps the focus. */
  turned = false;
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
    return this.action.running;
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
    return this.view.people.find((person) => person.id === id);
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

  get chairs(): boolean {
    return this.view.my_roles.includes('chair');
  }

  /** Presses an act: asks first if it must. */
  press(act: Pressed) {
    this.refused = this.refusedAs = '';
    if (this.#own(act)) return;
    const kind = promptFor(act);
    if (kind === 'nothing') void this.send(act.command, act.body);
    else this.asking = { kind, act };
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

  #give(command: string, body: Record<string, unknown>): Promise<boolean> {
    this.refused = '';
    let given = false;
    const give = async () => {
      try {
        await this.#source.give(command, body);
        // Something else may be being asked by now.
        if (this.asking?.act.command === command) this.asking = null;
        given = true;
      } catch (error) {
        this.refusedAs = errorCode(error);
        this.#refusal = { said: errorMessage(error), of: body, then: this.#standing(body) };
      }
    };
    return this.action.run(give, command).then(() => given);
  }
}
