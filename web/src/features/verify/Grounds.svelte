<!-- Grounds of an answer, one sentence each. -->
<script lang="ts">
  import type { Ground } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { answers } from '$texts/vi/answers';
  import ToneIcon from './ToneIcon.svelte';

  let { grounds }: { grounds: readonly Pick<Ground, 'tone' | 'sentence'>[] } = $props();
  const t = texts(answers);
</script>

{#if grounds.length}
  <ul>
    {#each grounds as { tone, sentence }, i (i)}
      <li>
        <ToneIcon {tone} />
        <p><span class="sr">{t(`tone.${tone}`)}: </span>{sentence}</p>
      </li>
    {/each}
  </ul>
{/if}

<style>
  li {
    display: flex;
    align-items: flex-start;
    gap: 8px;
    padding: 4px 0;
    font-size: 1rem;
    line-height: 1.35;
  }
  p {
    position: relative;
    min-width: 0;
    overflow-wrap: anywhere;
  }
</style>
