<!-- The page on which a member reads one paper of a session. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Header from '$lib/ui/Header.svelte';
  import { member } from '$texts/vi/member';
  import { t } from '$texts/vi/reader';
  import OwnReader from './OwnReader.svelte';

  let { id, document: wanted }: { id: string; document: string } = $props();
  const m = texts(member);
  const session = resource(() => get(`/api/sessions/${id}`));
  const found = $derived(session.value?.documents.find((one) => one.id === wanted));
</script>

{#if found}
  <main class="reading">
    <div class="top">
      <Header back="/phien/{id}" />
      <h1>{found.name}</h1>
    </div>
    {#key found.id}<OwnReader session={id} document={found} />{/key}
  </main>
{:else}
  {#if session.error}<Banner title={session.error} urgent />{/if}
  <main class="page">
    <Header back="/phien/{id}" />
    {#if session.value}<h1>{m('documentGone')}</h1>
    {:else if !session.error}<p class="second" role="status">{t('loading')}</p>{/if}
  </main>
{/if}

<style>
  .reading {
    display: flex;
    flex-direction: column;
    flex: 1;
    contain: size;
    min-height: 24rem;
    background: var(--surface);
  }
  .top {
    display: flex;
    align-items: center;
    gap: 0 8px;
    padding: 4px 16px 0;
  }
  .top > :global(header) {
    flex: none;
    max-width: 60%;
  }
  h1 {
    min-width: 0;
    font-size: 1.0625rem;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
</style>
