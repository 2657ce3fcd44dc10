<!-- Shows a resource: its content once loaded, a loading line before, its error with a retry. -->
<script lang="ts" generics="T">
  import type { Snippet } from 'svelte';
  import { texts } from '$lib/i18n';
  import type { Resource } from '$lib/state/resource.svelte';
  import { ui } from '$texts/vi/ui';
  import Banner from './Banner.svelte';
  import Button from './Button.svelte';

  let { of, children }: { of: Resource<T>; children: Snippet<[T]> } = $props();
  const t = texts(ui);
</script>

{#if of.error}
  <Banner urgent title={of.error}>
    {#snippet action()}<Button small onclick={of.reload}>{t('retry')}</Button>{/snippet}
  </Banner>
{/if}
{#if of.value}
  {@render children(of.value)}
{:else if !of.error}
  <p class="second" role="status">{t('loading')}</p>
{/if}
