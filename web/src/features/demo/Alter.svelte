<!-- The last step of the officer's tour: the visitor alters a copy, and the verifier checks both. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import FilePen from '@lucide/svelte/icons/file-pen';
  import Scissors from '@lucide/svelte/icons/scissors';
  import Vote from '@lucide/svelte/icons/vote';
  import { get } from '$lib/api/client';
  import type { DemoChange } from '$lib/api/types';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import CopyCard from './CopyCard.svelte';
  import { START_PAGE, tour } from './current-tour';
  import Languages from './Languages.svelte';
  import { language, t, wordsOf } from './tour';

  const ICONS = { ballot: Vote, speech: Scissors, minutes: FilePen };

  let chosen = $state.raw<DemoChange>();
  /** For each alteration that was tried, whether the verifier found it. */
  const found = $state<Record<string, boolean>>({});

  async function verify(kind: string) {
    const verdict = await get(`/api/demo/copies/${kind}/verdict`);
    if (kind !== 'original') found[kind] = verdict.tone === 'bad';
    return verdict;
  }

  const possible = resource(() => get('/api/demo/copies'));
  const original = resource(() => verify('original'));
  const copy = resource(() => (chosen ? verify(chosen.kind) : null), { clear: true });
  const counts = $derived({
    tried: Object.keys(found).length,
    found: Object.values(found).filter(Boolean).length,
    total: possible.value?.changes.length ?? 0,
  });
</script>

<svelte:head><title>{t('alter.title')}</title></svelte:head>

<main class="alter" lang={language}>
  <div class="body">
    <header>
      <div>
        <h1>{t('alter.title')}</h1>
        <p class="meta">{t('alter.lead')}</p>
      </div>
      <Languages />
    </header>
    <Loaded of={possible}>
      {#snippet children({ changes })}
        <div class="row">
          {#each changes as change (change.kind)}
            {const Icon = $derived(ICONS[change.kind])}
            <button
              class={{ untried: !(change.kind in found) }}
              data-kind={change.kind}
              aria-pressed={change === chosen}
              onclick={() => (chosen = change)}
            >
              <Icon size={24} />
              <span>
                <b>{t(`alter.${change.kind}`)}</b>
                {t(`alter.${change.kind}.how`, wordsOf(change))}
              </span>
              {#if change.kind in found}<Check size={20} />{/if}
            </button>
          {/each}
        </div>
        <div class="row cards">
          <CopyCard side="original" change={chosen} verdict={original} />
          <CopyCard side="copy" change={chosen} verdict={chosen ? copy : original} />
        </div>
      {/snippet}
    </Loaded>
  </div>
  <NextStepBar
    brief
    label={t('alter.next')}
    title={t('alter.count', counts)}
    detail={t('alter.limit')}
  >
    {#snippet others()}
      {#if chosen}<Button onclick={() => (chosen = undefined)}>{t('alter.restore')}</Button>{/if}
    {/snippet}
    {#snippet step()}
      <Button kind="primary" href={START_PAGE} onclick={() => tour.forget()}>
        {t('alter.finish')}
      </Button>
    {/snippet}
  </NextStepBar>
</main>

<style>
  main,
  .body {
    flex: 1;
    display: flex;
    flex-direction: column;
  }
  .body {
    gap: 12px;
    padding: 12px var(--side);
  }
  header,
  button {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
  }
  header {
    flex-wrap: wrap;
  }
  .row {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(19rem, 100%), 1fr));
    gap: 12px;
  }
  .cards,
  span {
    flex: 1;
  }
  button {
    padding: 10px 16px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-control);
    background: var(--surface);
    color: var(--ink);
    font-size: 1rem;
    text-align: left;
    cursor: pointer;
  }
  button[aria-pressed='true'] {
    background: var(--ink);
    color: var(--surface);
  }
  b {
    display: block;
    font-size: 1.125rem;
  }
</style>
