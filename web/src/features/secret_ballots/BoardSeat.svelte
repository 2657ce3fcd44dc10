<!-- A board member during one stage of a box: nothing to do until the close, then one press. -->
<script lang="ts">
  import { onMount, untrack, type Snippet } from 'svelte';
  import type { Motion } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { BoardPhone } from './protocol/trustee.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import { board } from '$texts/vi/board';

  interface Props {
    live: LiveSession;
    motion: Motion;
    above: Snippet;
    onfactor: (then: () => void) => void;
    doubted: boolean;
  }
  let { live, motion, above, onfactor, doubted }: Props = $props();
  const t = texts(board);
  const { id, stage } = untrack(() => motion.box!);
  const phone = untrack(() => new BoardPhone(live, motion.id, id, stage, onfactor));
  const { action } = phone;
  // The sheet must not cover the warning about the member's own ballot.
  const warned = $derived(doubted);
  let putAside = $derived(warned);

  /** In the roster's order, which is the one that people know. */
  const named = (people: string[]) =>
    (live.view?.people ?? [])
      .filter(({ id }) => people.includes(id))
      .map(({ id }) => ({ id, name: live.name(id) }));

  const saidLost = $derived(!!motion.box?.without_part.includes(live.view?.me ?? ''));
  $effect(() => {
    // If this fails, the chair asks a member who can in fact open the box.
    if (saidLost) untrack(() => phone.claimPart().catch(() => {}));
  });

  onMount(() => {
    void phone.start();
    return () => phone.stop();
  });
</script>

{#snippet retry()}
  <Button small onclick={phone.start}>{t('retry')}</Button>
{/snippet}

{#if phone.elsewhere}
  <Banner title={t('elsewhere')}>{t('useOther')}</Banner>
{:else if !phone.sum && (action.error || action.code)}
  <Banner urgent title={action.error || t('notReady')} action={retry} />
{:else if stage === 'keying'}
  <Banner kind="quiet" title={t('preparing')}>{t('stay')}</Banner>
{:else if stage === 'closed' && phone.decrypted && !phone.sum}
  <Banner kind="quiet" title={t('opening')} />
{:else if stage === 'closed' && putAside}
  <Banner title={t('due')}>
    {#snippet action()}
      <Button small kind="primary" onclick={() => (putAside = false)}>{t('show')}</Button>
    {/snippet}
  </Banner>
{:else if stage === 'closed' && phone.holds}
  <Sheet label={t('board')} title apart {above} onclose={() => (putAside = true)}>
    <p class="motion">{motion.text}</p>
    {#if motion.objections.length}
      <div class="objections" role="alert">
        <b>{t('objections')}</b>
        {#each motion.objections as objection, at (at)}<p>{objection}</p>{/each}
      </div>
    {/if}
    {#if phone.sum}
      {const { voters, silent } = $derived(phone.sum)}
      <h3>{t('voted', { count: voters.length })}</h3>
      <ol>
        {#each named(voters) as person (person.id)}<li>{person.name}</li>{/each}
      </ol>
      {#if silent.length}
        <h3>{t('notVoted', { count: silent.length })}</h3>
        <ol>
          {#each named(silent) as person (person.id)}<li>{person.name}</li>{/each}
        </ol>
      {/if}
    {:else}
      <label>{t('checking')}<progress value={phone.progress}></progress></label>
    {/if}
    {#snippet foot()}
      <div class="foot">
        <ErrorText text={action.error} />
        {#if phone.sum}
          <p>{t('compare')}</p>
          <Button kind="primary" wide busy={action.busy} onclick={phone.open}>{t('open')}</Button>
        {/if}
      </div>
    {/snippet}
  </Sheet>
{/if}

<style>
  .motion,
  .foot p {
    color: var(--ink-2);
  }
  .objections {
    margin-top: 12px;
    padding: 12px;
    border-radius: var(--r-small);
    background: var(--warn-tint);
    overflow-wrap: anywhere;
  }
  h3,
  label {
    display: block;
    margin: 16px 0 8px;
    font-size: 1.25rem;
    font-weight: 700;
  }
  ol {
    margin: 0;
    padding-left: 2.25em;
    list-style: decimal;
    font-size: 1.125rem;
  }
  li {
    padding: 4px 0;
  }
  progress {
    display: block;
    width: 100%;
    margin-top: 12px;
    accent-color: var(--ink);
  }
  .foot {
    display: grid;
    gap: 8px;
    padding-top: 8px;
    border-top: 1px solid var(--line);
  }
</style>
