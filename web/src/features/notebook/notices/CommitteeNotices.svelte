<!-- For an officer: notices to the members of the cells that they follow. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { notices as words } from '$texts/vi/notices';
  import { addressed, choicesOf, onlyCells } from '$features/oversight/dispatches/addressees';
  import CellReports from './CellReports.svelte';
  import SentNotice from './SentNotice.svelte';
  import WriteNotice from './WriteNotice.svelte';
  import { atCommittee } from './enclosing';

  const t = texts(words);
  const sent = resource(() => get('/api/officer/notices'));
  const reminded = $state<string[]>([]);
  const known = async () => onlyCells(await get('/api/officer/cells'));
  const addressees = resource(known);
  const to = $derived(addressees.value?.bodies?.length ? 'bodies' : 'cells');
  const choices = async () => choicesOf(await known());

  async function send(
    said: { title: string; text: string },
    chosen: string[] | null,
    [file = '']: string[],
  ) {
    const to = addressed(await known(), chosen);
    sent.value = await post('/api/officer/notices', { ...said, ...to, file });
  }

  async function remind(id: string) {
    await post(`/api/officer/notices/${id}/remind`);
    reminded.push(id);
  }

  const withdraw = async (id: string) =>
    (sent.value = await post(`/api/officer/notices/${id}/withdraw`));
</script>

<WriteNotice title={t('committee.title')} {to} {choices} enclosing={atCommittee} onsend={send} />
<Loaded of={sent}>
  {#snippet children({ notices })}
    {#each notices as notice (notice.id)}
      {const { id, withdrawn, from_above } = $derived(notice)}
      <SentNotice
        {notice}
        sender={from_above ? `${notice.issuer}, ${notice.author}` : notice.author}
        status={withdrawn ? t('withdrawn') : ''}
        onremind={withdrawn ? null : () => remind(id)}
        onwithdraw={withdrawn || from_above ? null : () => withdraw(id)}
      >
        {#if notice.file}<p>{t('committee.file')}</p>{/if}
        <CellReports {id} />
        {#if reminded.includes(id)}<p role="status">{t('committee.reminded')}</p>{/if}
      </SentNotice>
    {:else}
      <p class="second">{t('none')}</p>
    {/each}
  {/snippet}
</Loaded>
