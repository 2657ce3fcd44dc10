<!-- A session's access log, as its members read it. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import { access } from '$texts/vi/access';
  import { desk } from '$texts/vi/desk';
  import Loaded from '$lib/ui/Loaded.svelte';
  import AccessLog from './AccessLog.svelte';

  let { id }: { id: string } = $props();
  const t = texts(access);
  const titles = texts(desk);
  const record = resource(() => get(`/api/sessions/${id}/access`));
</script>

<main>
  <h2>{t('members')}</h2>
  <p class="second">{t('members.help')}</p>
  <Loaded of={record}>
    {#snippet children(value)}
      <AccessLog title={titles('access.title')} record={value.cell} />
      <AccessLog title={titles('access.committee')} record={value.committee} />
    {/snippet}
  </Loaded>
</main>

<style>
  main {
    flex: 1;
    min-width: 0;
  }
  h2,
  main > p {
    padding: 16px 20px 0;
  }
</style>
