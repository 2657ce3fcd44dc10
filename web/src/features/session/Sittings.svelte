<!-- The sittings of a session that was continued on another day, with links to the other ones. -->
<script lang="ts">
  import type { SittingLink } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { sittings as words } from '$texts/vi/sittings';

  interface Props {
    sittings: SittingLink[];
    current: string;
    /** The address of a session's page, without its id. */
    base: string;
  }
  let { sittings, current, base }: Props = $props();
  const t = texts(words);
</script>

<nav aria-label={t('sittings')}>
  {#each sittings as { session_id, number, meets_at } (session_id)}
    {const label = $derived(t('sitting', { n: number, day: day(meets_at) }))}
    {#if session_id === current}
      <strong aria-current="true">{label}</strong>
    {:else}
      <a href="{base}/{session_id}">{label}</a>
    {/if}
  {/each}
</nav>

<style>
  nav {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    column-gap: 20px;
  }
  a {
    display: inline-flex;
    align-items: center;
    min-height: 44px;
  }
</style>
