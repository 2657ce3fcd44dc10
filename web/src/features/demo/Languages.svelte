<!-- Switches the demo and its screens between English and Vietnamese. -->
<script lang="ts">
  import { switchLanguage } from '$lib/i18n/language';
  import { language, t } from './tour';

  const LANGUAGES = [
    ['en', 'English'],
    ['vi', 'Tiếng Việt'],
  ] as const;
</script>

<div class="languages" role="group" aria-label={t('language')}>
  {#each LANGUAGES as [code, name] (code)}
    <button lang={code} aria-pressed={language === code} onclick={() => switchLanguage(code)}>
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
