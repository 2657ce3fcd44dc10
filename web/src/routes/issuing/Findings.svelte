<!-- The results of a signed document's verification. -->
<script lang="ts">
  import type { IssuedVersion } from '$lib/api/types';
  import { t } from './issued';

  let { version }: { version: IssuedVersion } = $props();
</script>

{#if version.reason}<p class="second">{t('why', { reason: version.reason })}</p>{/if}
{#each version.findings as { level, sentence }, i (i)}
  <p><b class={level}>{t(`level.${level}`)}:</b> {sentence}</p>
{/each}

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
