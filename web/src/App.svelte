<!-- The root component: shows the page for the address, after sign-in where the page needs it. -->
<script lang="ts">
  import { untrack, type Component } from 'svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { loadWithRetry } from '$lib/browser/lazy-load';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { go, inRehearsal, match, router, type Page } from '$lib/browser/router.svelte';
  import { ui } from '$texts/vi/ui';
  import { allPages, pages } from './pages';

  const t = texts(ui);
  let table = $state.raw(pages);
  const found = $derived(match(table, router.path));
  // Not `self.me`, which a fresh proof renews: the page would get its parameters anew, and open
  // again all that it had opened by them.
  const signedIn = $derived(!!self.me);
  interface Shown {
    page: Component<any>;
    params: Record<string, string>;
    path: string;
    row: Page;
    frame?: Component<any>;
  }
  let shown = $state.raw<Shown | null>(null);

  // Each of these is tried until it is there, and says so when that takes long.
  $effect(() => {
    if (!self.known) void loadWithRetry(() => self.load());
  });

  $effect(() => {
    if (!found && table === pages) void loadWithRetry(allPages).then((all) => (table = all));
  });

  $effect(() => {
    if (!self.known || !found) return;
    const { page, params } = found;
    untrack(() => page.ahead?.());
    if (!page.open && !signedIn) {
      // At the demo's own address there is nobody to be: choose a person first.
      const nobody = self.installation?.demo && !location.hostname.endsWith('.localhost');
      if (nobody && router.path === '/') return go('/trinh-dien', { replace: true });
      const back =
        router.path === '/' ? '' : `?ve=${encodeURIComponent(router.path + router.search)}`;
      go(`/dang-nhap${back}`, { replace: true });
      return;
    }
    let current = true;
    const path = router.path;
    const frame = page.place && loadWithRetry(() => import('./frame/Frame.svelte'));
    void Promise.all([loadWithRetry(page.load), frame]).then(([module, around]) => {
      if (current)
        shown = { page: module.default, params, path, row: page, frame: around?.default };
    });
    return () => (current = false);
  });
</script>

{#if self.installation?.demo}
  <Lazy of={() => import('$features/demo/DemoBar.svelte')} given={{}} />
{/if}
{#if inRehearsal()}
  <Lazy of={() => import('$features/notebook/rehearsal/Band.svelte')} given={{}} />
{/if}
{#if !found && table !== pages}
  <main class="page">
    <h1>{t('notFound')}</h1>
    <p class="second">{t('notFoundWhy')}</p>
    <Button kind="primary" href="/">{t('home')}</Button>
  </main>
{:else if shown}
  {#snippet content(shown: Shown)}
    {#key shown.path}
      <svelte:boundary onerror={(error) => console.error('The page failed:', error)}>
        <shown.page {...shown.params} />
        {#snippet failed(_error, reset)}
          <Banner title={t('broken')} urgent>{t('brokenWhy')}</Banner>
          <main class="page"><Button kind="primary" onclick={reset}>{t('retry')}</Button></main>
        {/snippet}
      </svelte:boundary>
    {/key}
  {/snippet}
  {#if shown.frame}
    <shown.frame page={shown.row}>{@render content(shown)}</shown.frame>
  {:else}
    {@render content(shown)}
  {/if}
{:else}
  <main class="page"><p class="second" role="status">{t('loading')}</p></main>
{/if}
