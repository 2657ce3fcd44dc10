<!-- The closing warnings for which the chair's bar has no room until they are asked for. -->
<script lang="ts">
  import { t } from '$texts/vi/chair';

  let { lines }: { lines: string[] } = $props();
</script>

<details>
  <summary>{t('step.more_warnings', { n: lines.length })}</summary>
  {#each lines as line (line)}<p>{line}</p>{/each}
</details>

<style>
  details {
    font-size: 1rem;
    line-height: 1.35;
    color: var(--ink-2);
  }
  summary {
    padding-block: 0.75em;
    color: var(--warn);
    font-weight: 600;
    cursor: pointer;
  }
</style>
