<!-- For a cell's leaders: the opinions that wait for an answer, the oldest first. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import type { components } from '$lib/api/schema';
  import { cell } from '$lib/state/cell.svelte';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { opinions as words } from '$texts/vi/opinions';
  import AnswerDialog from './AnswerDialog.svelte';
  import Exchange from './Exchange.svelte';
  import Folded from './Folded.svelte';

  const t = texts(words);
  const received = resource(() => get(`/api/cells/${cell.id}/opinions`));
  const action = new Action();
  let chosen = $state.raw<components['schemas']['Opinion'] | null>(null);
  /** By opinion, so that closing the dialog loses nothing. */
  const drafts = $state<Record<string, string>>({});
  let done = $state(false);

  async function answer(id: string) {
    const text = drafts[id] ?? '';
    received.value = await post(`/api/cells/${cell.id}/opinions/${id}/answer`, { text });
    delete drafts[id];
    [chosen, done] = [null, true];
  }

  keepUnsent(
    'answers',
    () => drafts,
    (kept) => Object.assign(drafts, kept),
  );
</script>

<p class="meta">{t('leader.who')}</p>
{#if done}<p role="status"><b>{t('answer.done')}</b></p>{/if}
<Loaded of={received}>
  {#snippet children({ opinions })}
    {const answered = $derived(opinions.filter((one) => one.answered_at))}
    {#each opinions.filter((one) => !one.answered_at).reverse() as opinion, i (opinion.id)}
      <Card>
        <Exchange {opinion} named />
        <div>
          <Button
            small
            kind={i ? 'second' : 'primary'}
            onclick={() => ([chosen, done, action.error] = [opinion, false, ''])}
          >
            {t('answer')}
          </Button>
        </div>
      </Card>
    {:else}
      <p class="second">{t('leader.none')}</p>
    {/each}
    {#if answered.length}
      <Folded>
        {#each answered as opinion (opinion.id)}<Card><Exchange {opinion} named /></Card>{/each}
      </Folded>
    {/if}
  {/snippet}
</Loaded>
{#if chosen}
  {const { id } = $derived(chosen)}
  <AnswerDialog
    opinion={chosen}
    {action}
    bind:text={() => drafts[id] ?? '', (typed) => (drafts[id] = typed)}
    onact={() => answer(id)}
    onclose={() => (chosen = null)}
  />
{/if}

<style>
  div {
    margin-top: 12px;
  }
</style>
