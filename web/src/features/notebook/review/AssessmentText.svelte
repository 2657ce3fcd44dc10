<!-- A self-assessment, to read. -->
<script lang="ts">
  import { t } from '$texts/vi/review';
  import { PARTS, type OwnAssessment } from './review';

  let { text }: { text: OwnAssessment['text'] } = $props();
</script>

{#each PARTS.filter((part) => text[part]) as part (part)}
  <div>
    <b>{t(part)}</b>
    <p>{text[part]}</p>
  </div>
{/each}
{#if text.level}
  <div>
    <b>{t('level')}</b>
    <p>{t(text.level)}</p>
  </div>
{/if}

<style>
  p {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
