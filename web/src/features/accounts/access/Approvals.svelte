<!-- Roles and access that wait for a second person: the reader's decision, or their own request. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { approvals } from '$texts/vi/approvals';
  import StepUp from '../identity/StepUp.svelte';
  import EntryPage from '../identity/EntryPage.svelte';
  import { Recoveries } from '../recovery/recoveries.svelte';
  import RecoveryRequests from '../recovery/RecoveryRequests.svelte';

  const t = texts(approvals);
  const recoveries = new Recoveries();
  const waiting = resource(() => get('/api/me/approvals'));
  const action = new Action({ stepUp: true });
  let decided = $state('');

  const decide = (id: string, approve: boolean) =>
    action.run(async () => {
      waiting.value = await post(`/api/me/approvals/${id}`, { approve });
      decided = t(approve ? 'approved' : 'refused');
    });
</script>

<EntryPage>
  <h1>{t('title')}</h1>
  {#if decided}<Banner kind="ok" title={decided} />{/if}
  <ErrorText text={action.error} />
  <RecoveryRequests {recoveries} />
  <Loaded of={waiting}>
    {#snippet children(value)}
      {#each value.approvals as one (one.id)}
        <section>
          <h2>{one.subject}</h2>
          <p class="meta">
            {t('asked', { by: one.asked_by, time: clock(one.asked_at), day: day(one.asked_at) })}
          </p>
          {#if one.may_decide}
            {#if one.is_reset}
              <p>{t('forReset')}</p>
            {:else}
              <p>
                {t(
                  one.account_step ??
                    (one.for_self ? 'forSelf' : one.from_list ? 'fromList' : 'forOther'),
                )}
              </p>
            {/if}
            <Button wide busy={action.busy} onclick={() => decide(one.id, true)}>
              {t('approve')}
            </Button>
            <Button wide busy={action.busy} onclick={() => decide(one.id, false)}>
              {t('refuse')}
            </Button>
          {:else}
            <p>{t('waitsFor', { names: one.deciders.join(', ') })}</p>
          {/if}
        </section>
      {:else}
        {#if !recoveries.waiting.length}<p>{t('none')}</p>{/if}
      {/each}
    {/snippet}
  </Loaded>
  <Button kind="quiet" href="/">{t('home')}</Button>
</EntryPage>
<StepUp {action} />

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 10px;
    padding: 16px;
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--surface);
  }
  h2 {
    font-size: 1.25rem;
  }
</style>
