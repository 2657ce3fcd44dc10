<!-- Ballots by name before the announcement: each member checks their own, and can object. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Check from '@lucide/svelte/icons/check';
  import Minus from '@lucide/svelte/icons/minus';
  import X from '@lucide/svelte/icons/x';
  import { Action } from '$lib/state/action.svelte';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Button from '$lib/ui/Button.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import PersonRow from './PersonRow.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import type { Motion } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { roomSheets } from '$texts/vi/room-sheets';
  import { vote } from '$texts/vi/vote';
  import { isSecret } from '$features/session/types';
  import { forRecord, t as course } from '$texts/vi/course';
  import { t as p } from '$texts/vi/paper';
  import { onPaper } from '$features/secret_ballots/paper/paper';

  interface Props {
    live: LiveSession;
    motion: Motion;
    above: Snippet;
    onclose: () => void;
  }
  let { live, motion, above, onclose }: Props = $props();
  const s = texts(roomSheets);
  const v = texts(vote);
  const icons = { approve: Check, disapprove: X, abstain: Minus };
  let writing = $state<'' | 'object' | 'reserve-opinion'>('');
  const secret = $derived(!!live.view && isSecret(live.view, motion.item_id));
  let text = $state('');

  let done = $state('');
  const action = new Action();

  const voted = $derived(new Set(motion.ballots.map((ballot) => ballot.person)));
  const silent = $derived(
    (live.view?.people ?? []).filter((person) => person.votes && !voted.has(person.id)),
  );

  async function send(event: SubmitEvent) {
    event.preventDefault();
    if (!secret && text.trim().length < 3) {
      action.error = s('opinionTooShort');
      return;
    }
    await action.run(async () => {
      const words = { text: secret ? forRecord('secret.words') : text.trim() };
      await live.give(
        writing,
        writing === 'object' ? { motion: motion.id, ...words } : { item: motion.item_id, ...words },
      );
      done = writing === 'object' ? s('objected') : s('reserved');
      writing = '';
      text = '';
    });
  }

  keepUnsent(
    () => `objection/${motion.id}`,
    () => text,
    (kept) => (text = kept),
  );
</script>

<Sheet
  label={motion.paper ? p('title') : s('resultTitle')}
  title
  apart
  {above}
  {onclose}
  foot={motion.paper ? undefined : foot}
>
  <p class="second">{motion.text}</p>
  {#if onPaper(motion)}
    <Lazy
      of={() => import('$features/secret_ballots/paper/PaperVote.svelte')}
      given={{ live, motion }}
    />
  {:else}
    <p class="why">{s('resultWhy')}</p>
    <div class="rows">
      {#each motion.ballots as ballot (ballot.person)}
        {const Icon = $derived(icons[ballot.choice])}
        <PersonRow
          name={live.name(ballot.person)}
          detail={ballot.by_hand ? s('byHand') : ballot.by_telephone ? s('byTelephone') : ''}
          current={ballot.person === live.view?.me}
        >
          {#snippet end()}<span class="choice"><Icon size={20} />{v(ballot.choice)}</span>{/snippet}
        </PersonRow>
      {/each}
      {#each silent as person (person.id)}
        <PersonRow name={person.name} current={person.id === live.view?.me}>
          {#snippet end()}{s('notVoted')}{/snippet}
        </PersonRow>
      {/each}
    </div>
  {/if}
  {#if motion.objections.length}
    <h3>{s('objections')}</h3>
    {#each motion.objections as objection, at (at)}<p>{objection}</p>{/each}
  {/if}
  <!-- The board's form needs the whole height. -->
  {#if motion.paper}{@render foot()}{/if}
</Sheet>

{#snippet foot()}
  {#if done}<p class="done" role="status"><Check size={22} />{done}</p>{/if}
  {#if writing}
    <form onsubmit={send} novalidate>
      {#if secret}<p>{course('secret.help')}</p>{:else}
        <Field
          label={writing === 'object' ? s('objectLabel') : s('reserveLabel')}
          rows={3}
          maxlength={1000}
          bind:value={text}
          error={action.error}
        />
        <CharacterNotice {text} />
      {/if}
      <Button type="submit" wide busy={action.busy}>
        {writing === 'object' ? s('objectSend') : s('reserveSend')}
      </Button>
    </form>
  {:else}
    <div class="acts">
      {#if motion.state === 'closed' && live.may('object')}
        <Button small wide onclick={() => (writing = 'object')}>{s('object')}</Button>
      {/if}
      {#if live.may('reserve-opinion')}
        <Button kind="quiet" small wide onclick={() => (writing = 'reserve-opinion')}>
          {s('reserve')}
        </Button>
      {/if}
    </div>
  {/if}
{/snippet}

<style>
  .why {
    padding: 4px 0 12px;
    font-weight: 600;
  }
  .rows {
    border: 1px solid var(--line);
    border-bottom: 0;
    border-radius: var(--r-card);
    overflow: hidden;
  }
  .choice,
  .done {
    display: inline-flex;
    align-items: center;
    gap: 8px;
  }
  .done {
    padding-bottom: 8px;
    font-weight: 600;
    color: var(--ok);
  }
  h3 {
    padding-top: 16px;
  }
  form,
  .acts {
    display: flex;
    flex-direction: column;
    gap: 10px;
  }
  /* A phone on its side: beside each other, so that the names keep their room. */
  @media (max-height: 26em) {
    form,
    .acts {
      flex-direction: row;
      align-items: end;
    }
    form > :global(.button) {
      width: auto;
    }
    form > :global(:first-child) {
      flex: 1;
    }
  }
</style>
