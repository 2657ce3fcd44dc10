/** The labels of a command: button, headline and description, filled in from the view. */
import { amendmentOf } from '$features/session/protocol/question';
import { interpolate } from '$lib/i18n';
import { clock } from '$lib/i18n/format';
import { inEnglish } from '$lib/i18n/language';
import type { Act, Motion, Person } from '$lib/api/types';
import { t as box } from '$texts/vi/box';
import { acts, t } from '$texts/vi/chair';
import { yetToVote } from '$features/secret_ballots/box';
import { codeOf, opensVote } from '$features/session/console/acts';
import { spent } from '$features/session/console/clock';
import type { ConsoleController, Pressed } from '$features/session/console/controller.svelte';
import { t as course } from '$texts/vi/course';
import { unexcusedLine } from './unexcused';

interface ActLabels {
  button: string;
  head: string;
  line: string;
}

const text = (value: unknown): string => (typeof value === 'string' ? value : '');

/** More names than this are a list, not a sentence: the people column has them. */
const MOST_NAMES = 6;

/** The reader's own ballot, then whose are missing: by name while they are few. */
function standing(late: readonly Person[], motion: Motion | null, me: string | null): string {
  const others = late.filter((one) => one.id !== me);
  const names = others.map((one) => (inEnglish ? '' : 'đồng chí ') + one.short_name).join(', ');
  const say = motion?.box ? box : t;
  const missing =
    others.length > MOST_NAMES
      ? say('step.not_voted.many', { n: others.length })
      : names && say('step.not_voted', { names });
  // Who has no link is not present, and the dialog that closes the vote names them.
  const allVoted = motion?.hindered ? '' : motion?.box ? box('all') : t('step.all_voted');
  if (motion?.box)
    return `${others.length < late.length ? box('mine.none') : ''} ${late.length ? missing : allVoted}`;
  const uncounted =
    others.some((one) => one.place === 'in_room') && !motion?.ballots.some((one) => one.by_hand);
  const rest = uncounted ? `${missing} ${t('step.no_hands')}` : missing;
  if (others.length < late.length) return `${t('vote.mine.none')} ${rest}`;
  const own = motion?.my_choice ? `${t('vote.mine')} ${t(`vote.${motion.my_choice}`)}.` : '';
  return `${own} ${rest || allVoted}`;
}

/** Those whom the end of the roll call marks absent without a reason. */
function unexcusedAtRoll({ view, now }: ConsoleController): Person[] {
  if (view.was_server_down || now < Date.parse(view.starts_at)) return [];
  // Somebody who is connected waits to be counted, which is no absence without a reason.
  return view.people
    .filter((person) => person.attendance === 'expected' && !person.connected)
    .filter((person) => !person.reason && !person.excused_by_standing && !person.site_cut_off);
}

/** Before the announcement the server judges nothing yet, so only the count is said. */
const counted = (motion: Motion): string =>
  t('step.counted', { approve: motion.approve ?? 0, base: motion.base, needed: motion.needed });

/** Parameters come from the view; what the server names in the act wins. */
function parameters(controller: ConsoleController, act: Pick<Act, 'body'> & Partial<Act>) {
  const { view } = controller;
  const motionId = text(act.body.motion);
  const motion = view.motions.find((one) => one.id === motionId) ?? view.motion;
  const item = controller.item(text(act.body.item) || motion?.item_id || view.current_item)?.item;
  const person = controller.person(text(act.body.person));
  const present = view.people.filter((one) => one.attendance === 'present');
  const own: Record<string, string | number> = {
    number: item?.label ?? '',
    title: item?.title ?? '',
    minutes: item?.minutes ?? '',
    speaker: controller.person(view.floor?.person)?.short_name ?? '',
    items: view.items.length,
    present: present.length,
    absent: view.people.length - present.length,
    unexcused_line: unexcusedLine(unexcusedAtRoll(controller)),
    name: person?.name ?? '',
    guest: person?.name ?? '',
    given: person?.short_name ?? '',
    needed: view.quorum.needed_now,
    base: view.quorum.base,
    rule: motion?.rule ?? '',
    arithmetic: motion ? motion.arithmetic || counted(motion) : '',
    not_voted_line: standing(yetToVote(view, motion), motion, view.me),
  };
  for (const [key, value] of Object.entries(act.params ?? {})) {
    if (value !== null) own[key] = value;
  }
  return own;
}

const tidy = (sentence: string) => {
  const trimmed = sentence.replace(/\s+/g, ' ').trim();
  return trimmed.charAt(0).toUpperCase() + trimmed.slice(1);
};

/** How the item at hand stands to its planned time. */
function timeLeft(controller: ConsoleController): string {
  const state = controller.item(controller.view.current_item);
  if (!state) return '';
  const { label: number, minutes } = state.item;
  const left = Math.ceil(minutes - spent(state, controller.now) / 60);
  if (left === 0) return t('step.time_up', { number });
  return t(left > 0 ? 'step.time_left' : 'step.time_over', { number, n: Math.abs(left) });
}

/** A press that finishes an item is named after where it leads. */
export function labelsOf(controller: ConsoleController, act: Pressed): ActLabels {
  const next = act.code === 'finish_item' ? act.then?.[0] : undefined;
  if (next?.command === 'conclude') return ownLabels(controller, next);
  if (next)
    return { ...ownLabels(controller, { ...next, code: 'next_item' }), line: timeLeft(controller) };
  const words = ownLabels(controller, act);
  const plannedEnd = controller.view.recess?.planned_end;
  if (act.command === 'resume' && plannedEnd) {
    const planned = t('step.resume_planned', { time: clock(plannedEnd) });
    return { ...words, line: `${planned} ${words.line}` };
  }
  const motion = controller.view.motions.find(({ id }) => id === act.body.motion);
  if (opensVote(act.code) && motion && motion.id !== controller.view.motion?.id) {
    // The stage still shows a later motion's result.
    const start = motion.text.replace(/^(.{100}\S*)\s.*/s, '$1…');
    return { ...words, line: `${t('step.earlier_motion', { text: start })} ${words.line}` };
  }
  const isFinal = [act, ...(act.then ?? [])].some(({ command }) => controller.isFinal(command));
  if (isFinal) return { ...words, line: `${words.line} ${t('final')}` };
  if (act.command !== 'give-floor' || !controller.view.floor) return words;
  return { ...words, line: t('step.floor_ends', parameters(controller, act)) };
}

/** What the bar says while somebody has the floor, heard or not, and nothing is due. */
export function speakerLabels(controller: ConsoleController): Omit<ActLabels, 'button'> | null {
  const { floor, next } = controller.view;
  if (!floor || !controller.chairs) return null;
  const isLost = controller.person(floor.person)?.attendance === 'dropped';
  const name = controller.name(floor.person);
  const head = t(isLost ? 'step.speaker_lost' : 'step.speaking', { name });
  const endsTurn = !next.blocked && next.act?.command === 'finish-item';
  const speaker = controller.person(floor.person)?.short_name ?? '';
  return { head, line: endsTurn ? t('step.step_ends_turn', { speaker }) : '' };
}

/** The next step leads to a secret ballot on devices. */
const onDevices = ({ view }: ConsoleController) => !!view.next.act?.code.endsWith('_box');

/** The catalogue's key, for acts whose words depend on more than their code. */
function variantOf({ view }: ConsoleController, act: Pressed): string {
  if (act.command === 'read-minutes' && view.stage === 'minutes') return 'read_again';
  if (act.command === 'close-vote' && act.then?.length) return 'close_and_announce';
  const isForGuest = view.guest_people?.some(({ id }) => id === act.body.person);
  return act.command === 'give-floor' && isForGuest ? 'give_guest_floor' : codeOf(act);
}

function ownLabels(controller: ConsoleController, act: Pressed): ActLabels {
  const code = variantOf(controller, act);
  const objected = code === 'announce' && act.params?.objections ? 'announce_objected' : code;
  const wrong = act.body.standing === 'as_convened' ? 'note_standing_wrong' : objected;
  const choosing = /^(open|repeat)_paper$/.test(code) && onDevices(controller);
  const usual = acts[choosing ? 'paper_instead' : wrong] ?? acts[act.command.replaceAll('-', '_')];
  const found =
    usual === acts.put_draft && controller.view.kind === 'group' ? acts.put_group_draft : usual;
  const action = amendmentOf(controller.view, act.body.amendment)?.action ?? 'change';
  const params = parameters(controller, act);
  if (!found) return { button: t('step.unknown'), head: t('step.unknown'), line: act.command };
  return {
    button: tidy(interpolate(found.button, params)),
    head: tidy(interpolate(found.head, { ...params, action: t(`step.amendment.${action}`) })),
    line: tidy(
      act.params?.recount
        ? t(controller.view.sites?.length ? 'step.recount_sites' : 'step.recount', params)
        : act.params?.postponed
          ? t('step.postponed', params)
          : code === 'repeat_box' && act.params?.exposure
            ? text(act.params.exposure)
            : code === 'open' && controller.view.mode === 'in_room'
              ? course('room.open')
              : interpolate(found.line, params),
    ),
  };
}
