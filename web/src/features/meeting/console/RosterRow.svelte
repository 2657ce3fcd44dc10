<!-- One row of the roster: a person's state and the commands that concern them. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import MapPin from '@lucide/svelte/icons/map-pin';
  import Minus from '@lucide/svelte/icons/minus';
  import Phone from '@lucide/svelte/icons/phone';
  import X from '@lucide/svelte/icons/x';
  import { post, errorMessage } from '$lib/api/client';
  import type { Motion, Person } from '$lib/api/types';
  import { clock } from '$lib/i18n/format';
  import { phone as grouped } from '$lib/i18n/phone';
  import Button from '$lib/ui/Button.svelte';
  import { inGroups } from '$lib/ui/fingerprint';
  import ConnectionQuality from '$lib/ui/ConnectionQuality.svelte';
  import { t } from '$texts/vi/chair';
  import { t as sites } from '$texts/vi/sites';
  import { isOver } from '$features/session/sessions';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { siteOf } from '$features/session/site-of';
  import { hasVoted } from '$features/secret_ballots/box';
  import { ballotOf } from './groups';
  import { callOf, callStatus } from '../telephone/calls';
  import { labelsOf } from './labels';

  /** How long it is said that somebody was reminded; then it can be done again. */
  const REMINDED_MS = 15_000;

  interface Props {
    controller: ConsoleController;
    person: Person;
    motion?: Motion | null;
    /** The roll is being called: its acts stand in the row. */
    roll?: boolean;
    /** To be called at this number. */
    phone?: string;
    /** A dialog names the person: the row has only their state and all their actions. */
    alone?: boolean;
  }
  let {
    controller,
    person,
    motion = null,
    roll = false,
    phone = '',
    alone = false,
  }: Props = $props();
  let open = $state(false);
  const id = $props.id();

  const ballot = $derived(ballotOf(motion, person.id));
  const call = $derived(callOf(controller.view, person.id));
  const away = $derived(person.attendance !== 'present');
  /** The roll is not called yet, so that to be connected is to be here. */
  const uncounted = $derived(
    controller.view.stage === 'open' || controller.view.stage === 'roll_call',
  );

  const unreachedAt = $derived(
    controller.view.sites?.find((site) => site.unreached.includes(person.id)),
  );

  function role(): string {
    if (person.id === controller.view.chair) return t('person.chair');
    if (person.id === controller.view.secretary) return t('head.role.secretary');
    return person.title;
  }

  function where(): string {
    if (controller.view.sites?.length && !alone) return ''; // the heading says it
    if (person.place === 'in_room')
      return siteOf(controller.view, person.id)?.name ?? t('place.in_room');
    return person.place === 'remote' ? t('place.remote') : '';
  }

  function standing(): string {
    switch (person.attendance) {
      case 'dropped':
        return person.since ? t('person.lost', { time: clock(person.since) }) : '';
      case 'absent_reason':
        return person.reason
          ? t('person.absent_reason', { reason: person.reason })
          : t('person.absent_reason.bare');
      case 'absent':
        if (person.connected) return t('person.joined');
        if (unreachedAt) return sites('unreached', { name: unreachedAt.name });
        return t(person.unreached ? 'person.unreached' : 'person.absent');
      case 'left':
        return person.since ? t('person.left', { time: clock(person.since) }) : '';
      case 'removed':
        return t('person.removed');
      case 'expected':
        if (person.connected)
          return t(controller.view.opened_at ? 'person.joined' : 'person.waiting');
        return person.reason
          ? t('person.excused', { reason: person.reason })
          : t('person.not_seen');
      case 'present': {
        if (controller.view.floor?.person === person.id) return t('person.speaking');
        if (motion) return '';
        const place = controller.view.queue.indexOf(person.id);
        return place >= 0 ? t('person.asked', { n: place + 1 }) : '';
      }
    }
  }

  const detail = $derived(
    [
      role(),
      call && away ? '' : standing(),
      callStatus(controller.view, person.id),
      grouped(phone),
      away || ((call || person.place === 'in_room') && !person.connected) ? '' : where(),
      person.votes ? '' : t('person.no_vote'),
      person.devices > 1 ? t('person.devices', { n: person.devices }) : '',
      person.vouched_by.length === 1
        ? person.checked_in
          ? ''
          : t('person.vouched.one')
        : person.vouched_by.length > 1
          ? t('person.vouched')
          : '',
    ]
      .filter(Boolean)
      .map((part, i) => (i ? part.charAt(0).toLowerCase() + part.slice(1) : part))
      .join(', '),
  );

  interface Choice {
    label: string;
    press: () => void;
    /** What one press in the row may do: nothing that could record a false place or put out. */
    plain?: boolean;
  }
  const may = (command: string) =>
    controller.may(command) && !(person.too_late && /in-room|vouch|admit-/.test(command));
  function callActs(): Choice[] {
    if (!call) return [];
    const body = { person: person.id, call: call.call };
    const vouched = [person.id, ...call.vouched_by].includes(controller.view.me ?? '');
    const heard = call.stage === 'identifying' && person.microphone;
    return [
      { code: 'admit_call', command: 'admit-call', body, due: call.stage === 'waiting' },
      { code: 'vouch_call', command: 'vouch', body, due: heard && !vouched },
      { code: 'end_call', command: 'end-call', body, due: true },
    ]
      .filter((act) => act.due && may(act.command))
      .map((act) => ({
        label: labelsOf(controller, act).button,
        press: () => controller.press(act),
        plain: act.code !== 'end_call',
      }));
  }
  const acts = $derived.by((): Choice[] => {
    const found: Choice[] = [];
    const offer = (
      command: string,
      label: string,
      body: Record<string, unknown> = {},
      plain = true,
    ) => {
      if (may(command)) {
        const press = () => controller.do(command, { person: person.id, ...body });
        found.push({ label, press, plain });
      }
    };
    /** Of somebody whose device is connected it is asked again: they may well be far away. */
    const inRoom = (plain = !person.connected) => {
      const act = { code: 'mark_in_room', command: 'mark-in-room', body: { person: person.id } };
      if (!may(act.command)) return;
      const press = () => {
        if (person.connected) controller.asking = { kind: 'confirm', act };
        else controller.press(act);
      };
      found.push({ label: t('roll.in_room'), press, plain });
    };
    if (person.attendance === 'removed') {
      offer('readmit', t('act.readmit'));
      return found;
    }
    if (person.barred) {
      offer('note-standing', t('standing.wrong'), { standing: 'as_convened' });
      return found;
    }
    const self = person.id === controller.view.me;
    found.push(...callActs());
    if (!person.checked_in || away) {
      if (!self && person.connected && !person.vouched_by.includes(controller.view.me ?? '')) {
        offer('vouch', t('roll.vouch'));
      }
      if (person.attendance !== 'dropped' || controller.view.stage === 'roll_call') {
        inRoom();
        if (/^(expected|absent)/.test(person.attendance)) {
          if (!uncounted && !person.unreached && person.attendance !== 'expected') {
            offer('mark-in-room', t('roll.all_along'), { all_along: true });
          }
          const known = person.reason ? { reason: person.reason } : {};
          offer('mark-absent', t('roll.absent_reason'), { with_reason: true, ...known });
          if (person.attendance !== 'absent' || person.unreached) {
            // The documents do not call a connected member absent without a reason.
            const label = t(person.connected ? 'roll.not_checked_in' : 'roll.absent');
            offer('mark-absent', label, { with_reason: false, reason: '' });
          }
        }
      } else if (person.place === 'remote' && controller.view.mode === 'hybrid') {
        inRoom(false); // they may have hung up because they sit in a room
      }
    }
    if (!self && person.attendance === 'present') {
      if (controller.view.floor?.person !== person.id) offer('give-floor', t('act.give_floor'));
      if (person.microphone) offer('mute', t('act.mute.microphone'), { source: 'microphone' });
      if (person.camera) offer('mute', t('act.mute.camera'), { source: 'camera' });
      offer('hand-chair', t('act.hand_chair'));
    }
    const here = person.attendance === 'present' || (person.connected && uncounted);
    if (!self && here && person.id !== controller.view.secretary) {
      offer('name-secretary', t('act.name_secretary'), {}, false);
    }
    if (!away && person.place === 'in_room' && person.id !== controller.view.chair) {
      offer('mark-absent', t('roll.gone'), { with_reason: false, reason: '' });
      if (person.entered) offer('strike-check-in', t('roll.strike'));
    }
    if (!self && (person.connected || call) && controller.may('remove')) {
      const press = () => controller.do('remove', { person: person.id });
      found.push({ label: t('act.remove'), press, plain: false });
    }
    return found;
  });
  /** Present, and the vote waits for them. */
  const waited = $derived(
    motion?.state === 'open' &&
      person.votes &&
      !hasVoted(motion, person.id) &&
      person.connected &&
      person.attendance === 'present' &&
      person.id !== controller.view.me &&
      (controller.chairs || controller.view.me === controller.view.secretary),
  );
  let remindedAt = $state(0);
  const reminded = $derived(remindedAt > 0 && controller.now - remindedAt < REMINDED_MS);
  async function remind() {
    remindedAt = controller.now;
    try {
      await post(`/api/sessions/${controller.view.id}/reminders`, { person: person.id });
    } catch (error) {
      remindedAt = 0;
      controller.refused = errorMessage(error);
    }
  }
  const first = $derived(
    !alone && (roll || person.attendance === 'removed') && acts[0]?.plain !== false
      ? acts[0]
      : undefined,
  );
  const more = $derived(acts.filter((act) => act !== first));
</script>

<li class={{ alone }}>
  <div class="row">
    {#if alone}
      <div class="who"><span class="detail">{detail}</span></div>
    {:else if more.length}
      <button class="who" aria-expanded={open} aria-controls={id} onclick={() => (open = !open)}>
        <span class="name">{person.name}&nbsp;<ChevronDown size={18} /></span>
        {#if detail}<span class="detail">{detail}</span>{/if}
      </button>
    {:else}
      <div class="who">
        <span class="name">{person.name}</span>
        {#if detail}<span class="detail">{detail}</span>{/if}
      </div>
    {/if}
    <div class="end">
      {#if phone && !call}
        <Button small kind="quiet" href="tel:{phone}">
          {#snippet icon()}<Phone size={18} />{/snippet}
          {t('person.call')}<span class="sr"> {person.name}</span>
        </Button>
      {:else if ballot}
        <span class="word">
          {#if ballot.choice === 'approve'}<Check size={18} />{t('vote.approve')}
          {:else if ballot.choice === 'disapprove'}<X size={18} />{t('vote.disapprove')}
          {:else}<Minus size={18} />{t('vote.abstain')}{/if}
        </span>
      {:else if waited && reminded}
        <span class="word" role="status"><Check size={18} />{t('vote.reminded')}</span>
      {:else if waited}
        <Button small kind="quiet" onclick={remind}>
          {t('vote.remind')}<span class="sr"> {person.name}</span>
        </Button>
      {:else if first}
        <Button small kind="quiet" onclick={first.press}>{first.label}</Button>
      {:else if person.attendance === 'present' && person.place === 'in_room' && !person.connected}
        <span class="word"><MapPin size={18} />{t('line.in_room')}</span>
      {:else if person.connected && !isOver(controller.view)}
        <span class="word"><ConnectionQuality line={person.line} /></span>
      {/if}
    </div>
  </div>
  <div {id} class="more" hidden={!(open || alone) || !more.length}>
    {#if open || alone}
      <div class="acts" role="group" aria-label={t('person.actions', { name: person.name })}>
        {#each more as act (act.label)}
          <Button small kind="quiet" onclick={act.press}>{act.label}</Button>
          {#if act.label === t('roll.vouch')}
            <p class="help">{t('roll.vouch.help')}</p>
          {/if}
        {/each}
      </div>
      {#if person.key_id && !alone}
        <p class="help">{t('person.fingerprint', { key: inGroups(person.key_id) })}</p>
      {/if}
    {/if}
  </div>
</li>

<style>
  li {
    border-bottom: 1px solid var(--line);
    background: var(--surface);
  }
  .alone {
    border: 0;
    background: none;
  }
  .alone > div {
    min-height: 0;
    padding-inline: 0;
  }
  .row {
    display: flex;
    align-items: center;
    gap: 12px;
    min-height: 57px;
    padding: 6px 20px;
  }
  .who {
    flex: 1;
    min-width: 0;
    display: flex;
    flex-direction: column;
    align-items: flex-start;
    justify-content: center;
  }
  .name {
    font-size: 1.125rem;
    font-weight: 500;
    line-height: 1.3;
  }
  button.who {
    min-height: 48px;
    margin: -4px 0 -4px -8px;
    padding: 4px 8px;
    border: 0;
    border-radius: var(--r-chip);
    background: none;
    text-align: left;
  }
  .name :global(svg) {
    /* Takes no room: it never stands alone on a line. */
    margin-right: -18px;
    vertical-align: -3px;
    color: var(--ink-3);
    transition: rotate var(--fade);
  }
  [aria-expanded='true'] .name :global(svg) {
    rotate: 180deg;
  }
  .detail {
    font-size: 1rem;
    line-height: 1.35;
    color: var(--ink-3);
  }
  .end {
    flex: none;
    max-width: 55%;
    font-size: 1.0625rem;
    color: var(--ink-2);
  }
  .word {
    display: inline-flex;
    align-items: center;
    gap: 8px;
  }
  .more {
    padding: 4px 20px 14px;
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  .help {
    padding-top: 8px;
    font-size: 1rem;
    color: var(--ink-3);
  }
  .acts .help {
    width: 100%;
    padding: 0 0 8px;
  }
</style>
