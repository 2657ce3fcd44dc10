<!-- What is wrong: one tap, and words if the member wants. -->
<script lang="ts">
  import type { Disputed } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Field from '$lib/ui/Field.svelte';
  import { confirm } from '$texts/vi/confirm';

  let { about = $bindable(), words = $bindable() }: { about: Disputed; words: string } = $props();
  const t = texts(confirm);
  const TOPICS = ['attendance', 'ballot', 'result', 'other'] as const;
</script>

<h1 id="what">{t('what')}</h1>
<div role="radiogroup" aria-labelledby="what">
  {#each TOPICS as topic (topic)}
    <label class={{ chosen: about === topic }}>
      <input type="radio" name="about" value={topic} bind:group={about} />
      {t(`about.${topic}`)}
    </label>
  {/each}
</div>
<Field label={t('words')} rows={2} maxlength={1000} bind:value={words} />

<style>
  label {
    display: flex;
    align-items: center;
    min-height: 52px;
    padding: 6px 16px;
    border: 2px solid var(--line-strong);
    border-radius: var(--r-control);
    background: var(--surface);
    font-weight: 600;
  }
  label + label {
    margin-top: 8px;
  }
  .chosen {
    border-color: var(--ink);
    background: var(--sunken);
  }
  input {
    flex: none;
    width: 24px;
    height: 24px;
    margin: 0 12px 0 0;
    accent-color: var(--ink);
  }
</style>
