<!-- The results of a signed document's verification. Those on certificates are folded. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { IssuedVersion } from '$lib/api/types';
  import Technical from '$lib/ui/Technical.svelte';
  import { shortHash } from '$lib/ui/fingerprint';
  import { t } from './issued';

  /** `children` are further technical details. */
  let { version, children }: { version: IssuedVersion; children?: Snippet } = $props();
  const folded = $derived(version.findings.filter(({ about }) => about === 'certificate'));
  const shown = $derived(version.findings.filter((one) => !folded.includes(one)));
  const noted = $derived(folded.some(({ level }) => level !== 'ok'));
</script>

{#snippet list(findings: IssuedVersion['findings'])}
  {#each findings as { level, sentence }, i (i)}
    <p><b class={level}>{t(`level.${level}`)}:</b> {sentence}</p>
  {/each}
{/snippet}

{#if version.reason && !version.corrections?.length}
  <p class="second">{t('why', { reason: version.reason })}</p>
{/if}
{@render list(shown)}
{#if folded.length}
  <p>{t(noted ? 'signatures.noted' : 'signatures', { n: folded.length })}</p>
{/if}
<Technical>
  {@render list(folded)}
  <p>{t('hash', { hash: shortHash(version.sha256) })}</p>
  {@render children?.()}
</Technical>

<style>
  p {
    overflow-wrap: anywhere;
  }
  .ok {
    color: var(--ok);
  }
  .unchecked,
  .broken {
    color: var(--warn);
  }
</style>
