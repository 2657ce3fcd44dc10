<!-- The page that shows one document of a session. -->
<script lang="ts">
  import { resource } from '$lib/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Header from '$lib/ui/Header.svelte';
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { member } from '$texts/vi/member';
  import Reader from './session/Reader.svelte';

  let { id, document: wanted }: { id: string; document: string } = $props();
  const t = texts(member);
  const session = resource(() => get(`/api/sessions/${id}`));
  const found = $derived(session.value?.documents.find((one) => one.id === wanted));
</script>

{#if session.error}<Banner title={session.error} urgent />{/if}
<main class="page">
  <Header back="/phien/{id}" />
  {#if found}
    <h1>{found.name}</h1>
    <Reader session={id} document={found} />
  {:else if session.value}
    <h1>{t('documentGone')}</h1>
  {:else if !session.error}
    <p class="second" role="status">{t('loadingPage')}</p>
  {/if}
</main>
