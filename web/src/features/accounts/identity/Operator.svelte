<!-- Who runs this server, at the foot of the pages before sign-in. -->
<script lang="ts">
  import Server from '@lucide/svelte/icons/server';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { operator } from '$texts/vi/operator';

  const t = texts(operator);
  const place = $derived(self.installation?.place ?? '');
</script>

<footer>
  <div>
    <Server size={20} />
    <p>
      {t('runBy')} <b>{self.installation?.operator}</b>
      {t(place ? 'runAt' : 'runOnly', { place })}
    </p>
  </div>
</footer>

<style>
  footer {
    background: var(--sunken);
    border-top: 1px solid var(--line);
  }
  footer div {
    display: flex;
    gap: 14px;
    max-width: 520px;
    margin: 0 auto;
    padding: 14px 24px calc(14px + var(--safe-bottom));
    font-size: 1rem;
    line-height: 1.42;
    color: var(--ink-2);
  }
  footer b {
    color: var(--ink);
  }
  footer :global(svg) {
    margin-top: 2px;
  }
</style>
