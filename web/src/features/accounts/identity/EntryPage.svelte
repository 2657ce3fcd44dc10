<!-- The frame of pages before sign-in: brand above, who runs this server below. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Header from '$lib/ui/Header.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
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
  <Lazy of={() => import('./Operator.svelte')} given={{}} />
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
</style>
