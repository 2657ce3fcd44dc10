<!-- A session's access log, as its members read it. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/me.svelte';
  import { resource } from '$lib/resource.svelte';
  import WorkHeader from '$lib/ui/WorkHeader.svelte';
  import { access } from '$texts/vi/access';
  import { desk } from '$texts/vi/desk';
  import Loaded from '$lib/ui/Loaded.svelte';
  import AccessLog from '../dossier/AccessLog.svelte';

  let { id }: { id: string } = $props();
  const t = texts(access);
  const titles = texts(desk);
  const record = resource(() => get(`/api/sessions/${id}/access`));
</script>

<svelte:head><title>{t('members')}</title></svelte:head>

<WorkHeader
  title={t('members')}
  detail={self.installation?.name ?? ''}
  who={self.me?.name ?? ''}
  back="/phien/{id}"
  backLabel={t('back')}
/>
<main>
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
  main > p {
    padding: 16px 20px 0;
  }
</style>
