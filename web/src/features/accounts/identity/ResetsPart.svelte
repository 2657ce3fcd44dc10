<!-- The recoveries and resets that an administrator may approve. A reset gives them its link. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import type { Reset } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { admin } from '$texts/vi/admin';
  import StepUp from './StepUp.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { Recoveries } from '../recovery/recoveries.svelte';
  import RecoveryRequests from '../recovery/RecoveryRequests.svelte';
  import SignedInSince from '../recovery/SignedInSince.svelte';

  const t = texts(admin);
  const recoveries = new Recoveries();
  const resets = resource(() => get('/api/admin/resets'));
  let done = $state.raw<Reset | null>(null);
  let copied = $state(false);
  const action = new Action({ stepUp: true });

  const approve = (reset: Reset) =>
    action.run(async () => {
      copied = false;
      done = await post(`/api/admin/resets/${reset.id}/approve`);
      void resets.reload();
    }, reset.id);

  async function copy(link: string) {
    await navigator.clipboard.writeText(link).then(
      () => (copied = true),
      () => (copied = false),
    );
  }
</script>

<RecoveryRequests {recoveries} />
{#if done?.link}
  {const link = $derived(done.link)}
  <Card ok>
    <p>{t('resets.link', { name: done.name })}</p>
    <p class="link">{link}</p>
    <Button small onclick={() => copy(link)}>{t('resets.copy')}</Button>
    <span role="status">{copied ? t('resets.copied') : ''}</span>
  </Card>
{/if}
<ErrorText text={action.error} />
<Loaded of={resets}>
  {#snippet children(value)}
    {#if value.resets.length}
      <Rows>
        {#each value.resets as reset (reset.id)}
          <li>
            <div>
              <b>{reset.name}</b>
              <span class="meta">
                {t('resets.asked', {
                  time: clock(reset.requested_at),
                  day: day(reset.requested_at),
                  reason: reset.reason,
                })}
              </span>
              {#if reset.requested_by}
                <span class="meta">{t('resets.by', { name: reset.requested_by })}</span>
              {/if}
              {#if reset.agreed_by}
                <span class="meta">{t('resets.agreed', { name: reset.agreed_by })}</span>
              {/if}
              {#if reset.approved_by_administrator}
                <span class="meta">
                  {t('resets.approved', { name: reset.approved_by_administrator })}
                </span>
              {/if}
              <SignedInSince at={reset.signed_in_at} />
            </div>
            {#if !reset.approved_by_administrator}
              <Button small busy={action.running === reset.id} onclick={() => approve(reset)}>
                {t('resets.approve')}<span class="sr"> {reset.name}</span>
              </Button>
            {/if}
          </li>
        {/each}
      </Rows>
    {:else if !recoveries.waiting.length}
      <p class="second">{t('resets.none')}</p>
    {/if}
  {/snippet}
</Loaded>
<StepUp {action} />

<style>
  .link {
    padding: 8px 0;
    font-weight: 600;
    overflow-wrap: anywhere;
  }
</style>
