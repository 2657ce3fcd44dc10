<!-- Switches the demo's own pages between English and Vietnamese. -->
<script lang="ts">
  import { language, t } from './tour';

  const LANGUAGES = [
    ['en', 'English'],
    ['vi', 'Tiếng Việt'],
  ] as const;
</script>

<div class="languages" role="group" aria-label={t('language')}>
  {#each LANGUAGES as [code, name] (code)}
    <button
      lang={code}
      aria-pressed={language.value === code}
      onclick={() => (language.value = code)}
    >
      {name}
    </button>
  {/each}
</div>

<style>
  .languages {
    display: flex;
    flex-wrap: wrap;
    overflow: hidden;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-control);
  }
  button {
    flex: auto;
    min-height: 48px;
    padding: 0 12px;
    border: 0;
    background: var(--surface);
    color: var(--ink);
    font-size: 1rem;
    outline-offset: -4px;
  }
  button[aria-pressed='true'] {
    background: var(--ink);
    color: var(--surface);
  }
</style>
