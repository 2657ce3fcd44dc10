<!-- The badge on every screen of a demo, so that nobody takes it for a real session. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { later } from '$texts/vi/ui-later';

  const t = texts(later);
</script>

<aside aria-label="Demo"><b>DEMO</b> <span>{t('demo')}</span></aside>

<style>
  aside {
    padding: 3px var(--side);
    background: var(--ink);
    color: var(--paper);
    font-size: 0.9375rem;
    line-height: 1.35;
  }
</style>
