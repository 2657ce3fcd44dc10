<!-- The permits that the committee sent to a cell, and the dialog that revokes one. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import { cellPath } from '../desk/measures';
  import { t, when, type CellRegister, type RegisterPermit } from './register';

  interface Props {
    register: CellRegister;
    onchange: (register: CellRegister) => void;
  }
  let { register, onchange }: Props = $props();
  const action = new Action({ stepUp: true });
  let chosen = $state<RegisterPermit | null>(null);
  let reason = $state('');

  async function revoke() {
    if (!chosen) return;
    const cell = cellPath(register.cell);
    onchange(await post(`/api/officer/cells/${cell}/permits/${chosen.id}/revocation`, { reason }));
    chosen = null;
    reason = '';
  }
</script>

<h2>{t('permits')}</h2>
{#if register.permits.length}
  <Rows>
    {#each register.permits as permit (permit.id)}
      <li>
        <div>
          <b>{t('permit', { number: permit.number, day: day(permit.issued_at) })}</b>
          {#if permit.from_above}<p class="second">{permit.issuer}</p>{/if}
          {#if permit.revoked_at}
            {const { revoked_by: by, reason } = $derived(permit)}
            <p>{t('permit.revoked', { by, when: when(permit.revoked_at), reason })}</p>
            {#if permit.told_at}
              <p class="second">{t('permit.told', { when: when(permit.told_at) })}</p>
            {:else}
              <p class="untold">{t('permit.waiting')}</p>
            {/if}
          {:else if permit.until}
            <p class="second">
              {t(permit.expired ? 'permit.expired' : 'permit.until', { day: day(permit.until) })}
            </p>
          {/if}
        </div>
        {#if register.can_revoke && !permit.revoked_at && !permit.expired && !permit.from_above}
          <Button small onclick={() => (chosen = permit)}>{t('revoke')}</Button>
        {/if}
      </li>
    {/each}
  </Rows>
{:else}
  <p class="second">{t('permits.none')}</p>
{/if}

{#if chosen && !action.awaitingStepUp}
  <FormDialog
    title={t('revoke.title', { number: chosen.number })}
    act={t('revoke')}
    cancel={t('cancel')}
    {action}
    onact={revoke}
    onclose={() => (chosen = null)}
  >
    <p>{t('revoke.effect')}</p>
    <Field label={t('revoke.reason')} rows={3} maxlength={500} required bind:value={reason} />
  </FormDialog>
{/if}
<StepUp {action} />

<style>
  .untold {
    color: var(--warn);
  }
</style>
