<!-- On the account page: the privacy notice, the download of own data, and how to correct it. -->
<script lang="ts">
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import { get, post } from '$lib/api/client';
  import { saveFile } from '$lib/api/files';
  import { day } from '$lib/i18n/format';
  import { Action } from '$lib/state/action.svelte';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { t } from '$texts/vi/privacy';
  import NoticeCard from './NoticeCard.svelte';

  const loaded = resource(() => get('/api/me/privacy'));
  const notices = $derived(loaded.value?.notices ?? []);
  let open = $state(false);
  const led = $derived(self.me?.roles.find((held) => /^(secretary|deputy)$/.test(held.role)));
  const others = resource(() =>
    open && led?.cell_id ? get(`/api/cells/${led.cell_id}/privacy/not-shown`) : null,
  );
  const action = new Action({ stepUp: true });
  let saved = $state(false);

  const download = () =>
    action.run(async () => {
      saved = false;
      await saveFile('/api/me/data', 'du-lieu-cua-toi.html');
      saved = true;
    });
</script>

<section>
  <h2>{t('title')}</h2>
  {#if notices.length}
    <details ontoggle={(event) => (open = event.currentTarget.open)}>
      <summary>{t('read')}</summary>
      {#each open ? notices : [] as notice (notice.cell_id)}
        <NoticeCard
          {notice}
          cellName={notices.length > 1 ? notice.cell_name : ''}
          onshown={(version) => post('/api/me/privacy/shown', { version }).then(others.reload)}
        >
          {#if notice.shown_at}<p class="meta">{t('shown', { day: day(notice.shown_at) })}</p>{/if}
          {#if notice.cell_id === led?.cell_id && others.value?.names.length}
            <p class="meta">{t('notShown', { names: others.value.names.join(', ') })}</p>
          {/if}
        </NoticeCard>
      {/each}
    </details>
  {/if}
  <Button wide busy={action.busy} onclick={download}>{t('download')}</Button>
  {#if saved}<p class="second" role="status">{t('downloaded')}</p>{/if}
  <ErrorText text={action.error || loaded.outage || others.outage} />
  {#if notices.length}<Button kind="quiet" wide href="/ho-so-cua-toi">{t('correct')}</Button>{/if}
</section>
<StepUp {action} />

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 12px;
    padding-top: 8px;
  }
  summary {
    padding: 12px 0;
    font-weight: 600;
    cursor: pointer;
  }
</style>
