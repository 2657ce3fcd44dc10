<!-- At the upper committee's address: a member confirms or disputes what a session's log says. -->
<script lang="ts">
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
  import CommitteePage from '../enrolment/CommitteePage.svelte';
  import ConfirmDispute from './ConfirmDispute.svelte';
  import ConfirmStatement from './ConfirmStatement.svelte';
  import LeaveApp from '../enrolment/LeaveApp.svelte';
  import { missedIn, open, send, type Asked, type Missed } from './confirm';
  import type { Device } from '../enrolment/device';

  let { token = '' }: { token?: string } = $props();
  const t = texts(confirm);
  const opened = resource(() => open(token));
  const action = new Action();

  let chosen = $state('');
  let disputing = $state(false);
  let about = $state<Disputed>('');
  let words = $state('');
  /** By id. The server never tells a mere link what was answered. */
  const given = $state<Record<string, Testimony['answer']>>({});

  const all = $derived(opened.value?.asked ?? []);
  const asked = $derived(all.find((one) => one.id === chosen) ?? all[0]);
  const answerOf = (one: Asked) => given[one.id] ?? one.answer;
  const answer = $derived(asked && answerOf(asked));
  let missed: Missed = $derived(asked && !answer ? missedIn(asked.statement) : {});
  /** A tally sheet or a preselected answer is not confirmed from above it. */
  const mustScroll = $derived(asked?.statement.votes.some((vote) => vote.count || missed[vote.at]));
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

<CommitteePage
  committee={opened.value?.committee ?? self.installation?.name ?? ''}
  member={asked?.statement.name}
  pinned={Boolean(asked) && !answer && !disputing && !mustScroll}
>
  <Loaded of={opened}>
    {#snippet children({ enrolled })}
      {#if !asked}
        <h1>{t(enrolled ? 'nothing' : 'stranger')}</h1>
        <p>{t(enrolled ? 'nothing.later' : 'stranger.how')}</p>
        {#if !enrolled}<LeaveApp />{/if}
      {:else if disputing}
        <ConfirmDispute bind:about bind:words />
      {:else}
        <p class="done" role="status">
          {#if answer}<CircleCheck size={28} /><b>{t(`done.${answer}`)}</b>{/if}
        </p>
        <ConfirmStatement statement={asked.statement} page bind:missed />
        {#if !asked.device && !answer}
          {#if asked.statement.votes.length}<p class="note">{t('bare')}</p>{/if}
          <LeaveApp />
        {/if}
        {#if !answer}<p class="note">{t('direct')}</p>{/if}
        {#if all.length > 1}
          <h2>{t('others')}</h2>
          {#each all.filter((one) => one !== asked) as one (one.id)}
            <Button kind="quiet" small wide onclick={() => show(one)}>{label(one)}</Button>
          {/each}
        {/if}
      {/if}
    {/snippet}
  </Loaded>

  {#snippet foot()}
    <ErrorText text={action.error} />
    {#if asked && disputing}
      <p class="note">{t('unseen')}</p>
      <Button kind="primary" wide busy={action.busy} onclick={() => dispute(asked)}
        >{t('send')}</Button
      >
      <Button wide onclick={() => show(asked)}>{t('back')}</Button>
    {:else if asked}
      {#if locked}
        <Button
          kind="primary"
          wide
          busy={action.running === 'unlock'}
          onclick={() => unlock(locked)}>{t('unlock')}</Button
        >
      {/if}
      {#if !answer}
        <Button
          kind={locked ? 'second' : 'primary'}
          wide
          busy={action.running === 'answer'}
          onclick={() => give(asked, { answer: 'confirmed', about: '', words: '' })}
          >{t('yes')}</Button
        >
      {/if}
      <Button wide onclick={() => show(asked, true)}
        >{t(answer === 'disputed' ? 'more' : 'no')}</Button
      >
    {/if}
    {#if opened.value && !disputing && (!asked || answer)}<Button
        kind="quiet"
        small
        wide
        href="/gop-y">{texts(opinions)('committee.title')}</Button
      >{/if}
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
