<!-- A leader's list of a session's invitations. -->
<script lang="ts">
  import { del, get, post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import { guestHosting } from '$texts/vi/guest-hosting';
  import GuestRow from './GuestRow.svelte';
  import InviteDialog from './InviteDialog.svelte';
  import LinkDialog from './LinkDialog.svelte';

  interface Change {
    act: 'newLink' | 'withdraw';
    id: string;
    name: string;
  }
  interface Props {
    session: string;
    startsAt: string;
    /** The form for a new guest is open. */
    adding?: boolean;
  }
  let { session, startsAt, adding = $bindable(false) }: Props = $props();
  const t = texts(guestHosting);
  // A change of the time ends the links, so it loads the list again.
  const list = resource(() => (startsAt ? get(`/api/sessions/${session}/guests`) : null));
  let asked = $state<Change | null>(null);
  let made = $state({ name: '', link: '' });

  function changed(name: string, link = '') {
    [adding, asked, made] = [false, null, { name, link }];
    void list.reload();
  }

  async function change({ act, id, name }: Change) {
    if (act === 'newLink') {
      changed(name, (await post(`/api/sessions/${session}/guests/${id}/link`)).link);
    } else {
      await del(`/api/sessions/${session}/guests/${id}`);
      changed(name);
    }
  }
</script>

<ErrorText text={list.outage} />
{#if list.value?.may_invite}
  <section aria-label={t('title')}>
    <h2>{t('title')}</h2>
    {#each list.value.guests as { id, name, organisation, kind, place, items, has_link } (id)}
      {const part = $derived(items.length ? t('some', { labels: items.join(', ') }) : t('all'))}
      {const lapsed = $derived(place === 'remote' && !has_link ? t('noLink') : '')}
      <GuestRow {name} details="{t(kind)}, {organisation}. {t(place)}. {part}. {lapsed}">
        {#if place === 'remote'}
          <Button small kind="quiet" onclick={() => (asked = { act: 'newLink', id, name })}>
            {t('newLink')}
          </Button>
        {/if}
        <Button small kind="quiet" onclick={() => (asked = { act: 'withdraw', id, name })}>
          {t('withdraw')}
        </Button>
      </GuestRow>
    {:else}
      <p class="meta">{t('rights')}</p>
    {/each}
    <Button small onclick={() => (adding = true)}>{t('add')}</Button>
  </section>
  {#if adding}
    <InviteDialog
      {session}
      choices={list.value}
      oninvited={changed}
      onclose={() => (adding = false)}
    />
  {/if}
{/if}
{#if asked}
  {const wanted = $derived(asked)}
  <FormDialog
    title={t(wanted.act)}
    act={t(wanted.act)}
    cancel={t('cancel')}
    onact={() => change(wanted)}
    onclose={() => (asked = null)}
  >
    <p>{t(`${wanted.act}Why`, { name: wanted.name })}</p>
  </FormDialog>
{:else if made.link}
  <LinkDialog name={made.name} link={made.link} onclose={() => (made.link = '')} />
{/if}

<style>
  section {
    display: grid;
    gap: 12px;
    justify-items: start;
  }
</style>
