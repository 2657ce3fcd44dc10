<!-- At the upper committee's address: a member confirms or disputes what a session's log says. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import { Action } from '$lib/state/action.svelte';
  import type { Disputed, Testimony } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { confirm } from '$texts/vi/confirm';
  import { opinions } from '$texts/vi/opinions';
  import { backToCell, sessionIn } from '$features/session/confirming';
  import CommitteePage from '../enrolment/CommitteePage.svelte';
  import ConfirmDispute from './ConfirmDispute.svelte';
  import ConfirmStatement from './ConfirmStatement.svelte';
  import LeaveApp from '../enrolment/LeaveApp.svelte';
  import { missedIn, open, send, type Asked, type Missed } from './confirm';
  import { ownEnrolments, type Device } from '../enrolment/device';
  import HeldNumber from '../enrolment/HeldNumber.svelte';
  import NotEnrolled from './NotEnrolled.svelte';

  let { token = '' }: { token?: string } = $props();
  const t = texts(confirm);
  const opened = resource(() => open(token));
  const own = resource(ownEnrolments);
  const action = new Action();
  /** The session from whose closing screen the member came. */
  const wanted = sessionIn(location.search);

  let chosen = $state('');
  let disputing = $state(false);
  let about = $state<Disputed>('');
  let words = $state('');
  /** By id. The server never tells a mere link what was answered. */
  const given = $state<Record<string, Testimony['answer']>>({});

  const all = $derived(opened.value?.asked ?? []);
  const first = $derived(wanted ? all.find((one) => one.session_id === wanted) : all[0]);
  const asked = $derived(all.find((one) => one.id === chosen) ?? first);
  const held = $derived(own.value?.filter((one) => one.state === 'held') ?? []);
  const heldHere = $derived(held.filter((one) => one.member_id === asked?.device?.memberId));
  const becameTrusted = $derived(
    asked?.abridged &&
      own.value?.some(
        (one) => one.member_id === asked.device?.memberId && one.state === 'enrolled',
      ),
  );
  const stranger = $derived(!!opened.value && !asked && !opened.value.enrolled);
  const helper = $derived(self.installation?.helper_phone);
  // Waits for a late report, or for the officer's check.
  opened.poll(() => !asked && (stranger ? held.length > 0 : !!wanted) && 4000);
  own.poll(() => held.length > 0 && 6000);
  // Once an officer has checked this phone, it shows the whole statement and asks again.
  $effect(() => {
    if (!becameTrusted || disputing) return;
    untrack(() => {
      for (const id of Object.keys(given)) delete given[id];
      void opened.reload();
    });
  });
  const answerOf = (one: Asked) => given[one.id] ?? one.answer;
  const answer = $derived(asked && answerOf(asked));
  let missed: Missed = $derived(asked && !answer ? missedIn(asked.statement) : {});
  /** A tally sheet or a preselected answer is not confirmed from above it. */
  const mustScroll = $derived(asked?.statement.votes.some((vote) => vote.count || missed[vote.at]));
  /** On a shared phone, the cell's page may be signed in as any of its members. */
  const allAnswered = $derived(
    all.filter((one) => one.session_id === asked?.session_id).every(answerOf),
  );
  const back = $derived(
    asked?.cell_url ? backToCell(asked.cell_url, asked.session_id, allAnswered) : '',
  );
  const locked = $derived(opened.value?.locked);

  const unlock = (device: Device) =>
    action.run(async () => (opened.value = await open(token, device)), 'unlock');

  const give = (one: Asked, testimony: Required<Testimony>) =>
    action.run(async () => {
      await send(one, token, testimony, missed);
      given[one.id] = testimony.answer;
      show(one);
    }, 'answer');

  /** The button stands where the one that confirms stood, and a dispute cannot be taken back. */
  function dispute(one: Asked) {
    if (about || words.trim())
      void give(one, { answer: 'disputed', about: about || 'other', words });
    else action.error = t('what.missing');
  }

  function show(one: Asked, form = false) {
    [chosen, disputing, about, words, action.error] = [one.id, form, '', '', ''];
    scrollTo(0, 0);
  }

  function label(one: Asked) {
    const session = t('other', { name: one.statement.name, day: day(one.statement.opened_at) });
    return answerOf(one) ? session : t('waits', { session });
  }
</script>

<svelte:head><title>{t('title')}</title></svelte:head>

{#snippet otherSessions()}
  {const others = $derived(all.filter((one) => one !== asked))}
  {#if others.length}<h2>{t('others')}</h2>{/if}
  {#each others as one (one.id)}
    <Button kind="quiet" small wide onclick={() => show(one)}>{label(one)}</Button>
  {/each}
{/snippet}

{#snippet heldNumbers()}
  {#each heldHere as enrolment (enrolment.member_id)}
    <p>{t(asked?.abridged ? 'held.recovered' : 'held.counts')}</p>
    <HeldNumber {enrolment} />
  {/each}
{/snippet}

<CommitteePage
  committee={opened.value?.committee ?? self.installation?.name ?? ''}
  member={asked?.statement.name}
  pinned={Boolean(asked) && !disputing && (answer ? !!back : !mustScroll)}
>
  <Loaded of={opened}>
    {#if stranger}
      <NotEnrolled {held} />
    {:else if !asked}
      <h1>{t(wanted ? 'awaited' : 'nothing')}</h1>
      <p role="status">{t(wanted ? 'awaited.how' : 'nothing.later')}</p>
      {@render otherSessions()}
    {:else if disputing}
      <ConfirmDispute bind:about bind:words />
    {:else}
      <p class="done" role="status">
        {#if answer}<CircleCheck size={28} /><b>{t(`done.${answer}`)}</b>{/if}
      </p>
      {#if answer}{@render heldNumbers()}{/if}
      <ConfirmStatement statement={asked.statement} page bind:missed />
      {#if asked.abridged && !answer}<p class="note">{t('abridged')}</p>{/if}
      {#if !asked.device && !answer}
        {#if asked.statement.votes.length}<p class="note">{t('bare')}</p>{/if}
        <LeaveApp />
      {/if}
      {#if !answer}<p class="note">{t('direct')}</p>{/if}
      {#if !answer && back}<Button kind="quiet" small wide href={back}>{t('later')}</Button>{/if}
      {@render otherSessions()}
    {/if}
    {#if !stranger && !disputing && (!asked || answer)}
      <Button kind="quiet" small wide href="/gop-y">{texts(opinions)('committee.title')}</Button>
    {/if}
  </Loaded>

  {#snippet foot()}
    <ErrorText text={action.error} />
    {#if asked && disputing}
      <p class="note">{t('unseen')}</p>
      <Button kind="primary" wide busy={action.busy} onclick={() => dispute(asked)}>
        {t('send')}
      </Button>
      <Button wide onclick={() => show(asked)}>{t('back')}</Button>
    {:else if asked}
      {#if locked}
        <Button
          kind="primary"
          wide
          busy={action.running === 'unlock'}
          onclick={() => unlock(locked)}
        >
          {t('unlock')}
        </Button>
      {/if}
      {#if !answer}
        <Button
          kind={locked ? 'second' : 'primary'}
          wide
          busy={action.running === 'answer'}
          onclick={() => give(asked, { answer: 'confirmed', about: '', words: '' })}
        >
          {t('yes')}
        </Button>
      {/if}
      {#if answer && back}<Button kind="primary" wide href={back}>{t('finish')}</Button>{/if}
      <Button wide onclick={() => show(asked, true)}>
        {t(answer === 'disputed' ? 'more' : 'no')}
      </Button>
    {:else if stranger}
      {#if !held.length}
        <Button kind={helper ? 'second' : 'primary'} wide href="/dang-ky">
          {t('stranger.card')}
        </Button>
      {/if}
      {#if helper}<Button kind="primary" wide href="tel:{helper}">{t('stranger.call')}</Button>{/if}
    {/if}
  {/snippet}
</CommitteePage>

<style>
  .note {
    font-size: 1rem;
    color: var(--ink-2);
  }
  .done {
    display: grid;
    grid-template-columns: auto 1fr;
    align-items: center;
    gap: 12px;
    padding: 12px 16px;
    border-radius: var(--r-control);
    background: var(--ok-tint);
    color: var(--ok);
  }
  .done:empty {
    position: absolute;
    padding: 0;
  }
  h2 {
    margin-top: 12px;
    font-size: 1.125rem;
  }
</style>
