<!-- For a cell's leaders: the notices that its members were sent, and who has read them. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import LinkRows from '$lib/ui/LinkRows.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { notices as words } from '$texts/vi/notices';
  import Readers from './Readers.svelte';
  import SentNotice from './SentNotice.svelte';
  import UnreadyFile from './UnreadyFile.svelte';
  import WriteNotice from './WriteNotice.svelte';
  import { atCell } from './enclosing';
  import { readCount } from './readers';

  const t = texts(words);
  const sent = resource(() => get(`/api/cells/${cell.id}/notices`)).poll(60_000);
  let most = $state(5);

  async function choices() {
    const { members } = await get(`/api/cells/${cell.id}/members`);
    return members
      .filter((one) => !one.left_at && one.id !== self.me?.member_id)
      .map((one) => ({ value: one.id, label: one.name }));
  }

  async function send(
    said: { title: string; text: string },
    members: string[] | null,
    files: string[],
  ) {
    sent.value = await post(`/api/cells/${cell.id}/notices`, { ...said, members, files });
  }

  const remind = async (id: string) =>
    (sent.value = await post(`/api/cells/${cell.id}/notices/${id}/remind`));
  const withdraw = async (id: string) =>
    (sent.value = await post(`/api/cells/${cell.id}/notices/${id}/withdraw`));
</script>

<WriteNotice
  title={t('sent.title')}
  to="members"
  {choices}
  enclosing={atCell(cell.id)}
  onsend={send}
/>
<Loaded of={sent}>
  {#snippet children({ notices })}
    {#each notices.slice(0, most) as notice (notice.id)}
      {const { id, recipients, withdrawn_at, reminded_at, from_committee } = $derived(notice)}
      {const unread = $derived(recipients.some((one) => !one.read_at))}
      <SentNotice
        {notice}
        sender={from_committee ? notice.issuer : notice.author}
        status={withdrawn_at ? t('withdrawn') : readCount(recipients)}
        onremind={!withdrawn_at && unread ? () => remind(id) : null}
        onwithdraw={withdrawn_at || from_committee ? null : () => withdraw(id)}
      >
        <Readers {recipients} files={notice.files.filter((file) => file.pages)} />
        {#each notice.files as file (file.id)}
          {#if file.pages}
            <LinkRows rows={[file]} href={() => `/tai-lieu/${file.id}?thong-bao=gui`}>
              {#snippet children({ name, finished, unopened })}
                <b>{name}</b>
                <span class="meta">{t('file.finished', { finished, n: recipients.length })}</span>
                {#if unopened.length}<span class="meta">
                    {t('file.unopened', { n: unopened.length })}
                  </span>{/if}
              {/snippet}
            </LinkRows>
          {:else}<UnreadyFile unreadable={file.unreadable} />{/if}
        {/each}
        {#if reminded_at}
          <p class="meta" role="status">
            {t('reminded', { time: clock(reminded_at), day: day(reminded_at) })}
          </p>
        {/if}
      </SentNotice>
    {:else}
      <p class="second">{t('none')}</p>
    {/each}
    {#if notices.length > most}<Button onclick={() => (most = Infinity)}>
        {t('earlier')}
      </Button>{/if}
  {/snippet}
</Loaded>
