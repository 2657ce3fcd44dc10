<!-- Remembers who is signed in, and greets whoever has just come in by a link. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Me } from '$lib/api/types';
  import { router } from '$lib/browser/router.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import { t } from '$texts/vi/app';
  import { justJoined, rememberSignedIn } from './device-memory';
  import { remembered } from './remembered';

  let { me }: { me: Me } = $props();

  $effect(() => {
    const current = me;
    untrack(() => rememberSignedIn(current));
  });

  $effect(() => {
    if (router.path !== '/' && router.path !== '/mot-lan') justJoined.forget();
  });
</script>

{#if justJoined.value && me.member_id && router.path === '/'}
  <Banner kind="ok" title={t('signedIn')}>
    {#if remembered()?.unlockAlone}{t('nextTimeUnlock')}{/if}
  </Banner>
{/if}
