<!-- The frame of pages before sign-in: brand above, who runs this server below. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Server from '@lucide/svelte/icons/server';
  import Header from '$lib/ui/Header.svelte';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/me.svelte';
  import { signIn } from '$texts/vi/sign-in';

  let { children }: { children: Snippet } = $props();
  const t = texts(signIn);
</script>

<main>
  <Header />
  {@render children()}
  <a href="/huong-dan" target="_blank">{t('guide')}</a>
</main>
{#if self.installation?.operator}
  <footer>
    <div>
      <Server size={20} />
      <p>
        {t('runBy')} <b>{self.installation.operator}</b>
        {t(self.installation.place ? 'runAt' : 'runOnly', { place: self.installation.place })}
      </p>
    </div>
  </footer>
{/if}

<style>
  main {
    flex: 1;
    width: 100%;
    max-width: 520px;
    margin: 0 auto;
    padding: 20px 24px 32px;
    display: flex;
    flex-direction: column;
    gap: 20px;
  }
  main :global(h1) {
    font-size: 1.875rem;
  }
  a {
    align-self: start;
    padding: 10px 0;
  }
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
