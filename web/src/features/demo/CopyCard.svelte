<!-- One dossier: the passage that the visitor alters, and below it only what the verifier found. -->
<script lang="ts">
  import ToneIcon from '$features/verify/ToneIcon.svelte';
  import type { DemoChange, DemoVerdict } from '$lib/api/types';
  import type { Resource } from '$lib/state/resource.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { language, t, wordsOf } from './tour';

  interface Props {
    side: 'original' | 'copy';
    change?: DemoChange;
    verdict: Resource<DemoVerdict>;
  }
  let { side, change, verdict }: Props = $props();
  const kind = $derived(side === 'copy' && change ? change.kind : 'original');
  const checking = $derived(!verdict.value && !verdict.error);
</script>

<section class={[side, verdict.value?.tone, { checking }]} aria-label={t(`alter.${side}`)}>
  <div class="line">
    <h2>{t(`alter.${side}`)}</h2>
    <span class="meta">{t(`alter.${side}.about`)}</span>
  </div>
  <p class="line passage">
    {#if change}
      {const words = $derived(wordsOf(change))}
      {t(`alter.${change.kind}.what`, words)}
      <b>
        {#if side === 'copy'}<del>{words.before}</del>
          <ins>{words.after}</ins>{:else}{words.before}{/if}
      </b>
    {:else}
      {t('alter.nothing')}
    {/if}
  </p>
  {#if change?.quote}
    <blockquote class="passage" lang={language}>
      {#if side === 'copy'}<del>“{change.quote[language]}”</del>
      {:else}“{change.quote[language]}”{/if}
    </blockquote>
  {/if}
  <div class="says" role="status">
    {#if checking}
      {t('alter.checking')}
    {:else}
      <Loaded of={verdict}>
        {#snippet children({ tone, headline, altered, sentence })}
          <ToneIcon {tone} size={36} />
          <div>
            <p class="meta">{t('alter.says')}</p>
            <h3 class={tone}>{altered ? t(`altered.${altered}`) : headline[language]}</h3>
            <p>{sentence[language]}</p>
          </div>
        {/snippet}
      </Loaded>
    {/if}
  </div>
  {#if verdict.value}
    {#each verdict.value.parts as { label, value, tone }, index (index)}
      <p class="line">
        {label[language]}
        <b class={tone}>{value[language]}</b>
      </p>
    {/each}
    <div class="line">
      <details>
        <summary>{t('alter.details')}</summary>
        {#each verdict.value.findings as { tone, words }, index (index)}
          <p><ToneIcon {tone} size={16} /> {words[language]}</p>
        {/each}
      </details>
      <a href="/api/demo/copies/{kind}" download="{kind}.zip">{t('alter.download')}</a>
    </div>
  {/if}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
    font-size: 1rem;
  }
  section.bad {
    outline: 2px solid var(--red-ink);
  }
  .line,
  .says {
    display: flex;
    gap: 12px;
    padding: 8px 16px;
  }
  .line {
    align-items: baseline;
    justify-content: space-between;
  }
  .line:not(:first-child) {
    border-top: 1px solid var(--line);
  }
  .passage {
    background: var(--sunken);
  }
  blockquote {
    margin: 0;
    padding: 0 16px 8px;
  }
  .says {
    flex: 1;
    align-items: center;
  }
  .says,
  details {
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: 1.125rem;
  }
  h3 {
    font-size: 1.375rem;
  }
  b {
    text-align: right;
  }
  del {
    font-weight: 400;
  }
  section .good {
    color: var(--ok);
  }
  section .bad {
    color: var(--red-ink);
  }
  summary,
  a {
    flex: none;
    color: inherit;
    font-weight: 600;
    cursor: pointer;
  }
</style>
