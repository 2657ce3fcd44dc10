<!-- The first page: the month of the cell at hand. Whoever is in no cell goes to their own place. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { cell } from '$lib/state/cell.svelte';
  import { self } from '$lib/state/me.svelte';
  import { go } from '$lib/browser/router.svelte';
  import { pin } from '$features/session/protocol/pins';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { ui } from '$texts/vi/ui';
  import { ADDRESSES, rolesOf } from './roles';

  const elsewhere = $derived(cell.id ? undefined : rolesOf(self.me)[0]);
  $effect(() => {
    if (elsewhere) go(ADDRESSES[elsewhere.places[0]], { replace: true });
  });

  // The first page after signing in: the keys that this device holds the server to from now on.
  $effect(() => {
    if (self.installation) pin(self.installation).catch(() => {});
  });
</script>

{#snippet loading()}
  <main class="page"><p class="second" role="status">{texts(ui)('loading')}</p></main>
{/snippet}

{#if cell.leads}
  <Lazy of={() => import('$features/home/Month.svelte')} given={{}} children={loading} />
{:else if !elsewhere}
  <Lazy of={() => import('$features/home/Home.svelte')} given={{}} children={loading} />
{/if}
