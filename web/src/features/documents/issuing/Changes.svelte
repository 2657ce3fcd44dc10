<!-- How a version differs from what the session decided: corrections of form, and later text. -->
<script lang="ts">
  import type { IssuedVersion } from '$lib/api/types';
  import Words from '$features/session/draft/Words.svelte';
  import { t } from './issued';

  interface Props {
    version: IssuedVersion;
    /** The document is on the screen too, with its frame for later text. */
    framed?: boolean;
  }
  let { version, framed = false }: Props = $props();
  const { corrections = [], later = [], set_apart, reason } = $derived(version);
</script>

{#if corrections.length}
  <div class="changes">
    <p><b>{t('changes.corrected')}</b></p>
    {#each corrections as { name, runs, weighty }, at (at)}
      <p class="words"><b>{name}:</b> <Words {runs} /></p>
      {#if weighty}<p class="weighty">{t('changes.weighty')}</p>{/if}
    {/each}
    <p class="second">{t('why', { reason })}</p>
  </div>
{/if}
{#if later.length && !(framed && set_apart)}
  <div class="changes">
    <p><b>{t('changes.later')}</b></p>
    {#if !set_apart}<p class="weighty">{t('changes.unframed')}</p>{/if}
    {#each later as { label, text } (label)}
      <p class="words"><b>{label}:</b> <i>{text}</i></p>
    {/each}
  </div>
{/if}

<style>
  .changes {
    display: grid;
    gap: 8px;
    margin: 4px 0;
    padding: 12px 14px;
    border-radius: var(--r-control);
    background: var(--sunken);
    overflow-wrap: anywhere;
  }
  .words {
    white-space: pre-line;
  }
  .weighty {
    color: var(--warn);
    font-weight: 600;
  }
</style>
