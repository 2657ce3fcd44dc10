<!-- The changes of the roster that votes have proposed, and those that were answered. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import type { Member } from '$lib/api/types';
  import { day } from '$lib/i18n/format';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { t } from '$texts/vi/roster';
  import ConfirmChange from './ConfirmChange.svelte';
  import { titleOf, waitsFor, type Proposal } from './roster';

  let { cell, members, onchange }: { cell: string; members: Member[]; onchange: () => void } =
    $props();
  const changes = resource(() => get(`/api/cells/${cell}/roster-changes`));
  let confirming = $state.raw<Proposal | null>(null);
  let dismissing = $state.raw<Proposal | null>(null);
  let reason = $state('');
  let entered = $state('');

  async function confirmed() {
    const id = confirming?.id;
    confirming = null;
    onchange();
    await Promise.all([changes.reload(), self.load()]);
    entered = changes.value?.proposals.some((one) => one.id === id) ? '' : t('confirmed');
  }

  async function dismiss() {
    await post(`/api/cells/${cell}/roster-changes/${dismissing?.id}/dismiss`, { reason });
    [dismissing, reason, entered] = [null, '', ''];
    await changes.reload();
  }
</script>

<ErrorText text={changes.error} />
{#if entered}<Banner kind="ok" title={entered} />{/if}
{#if changes.value?.proposals.length}
  <section>
    <h2>{t('proposals')}</h2>
    <p class="second">{t('proposals.why')}</p>
    <Rows>
      {#each changes.value.proposals as one (one.id)}
        <li>
          <div>
            <b>{titleOf(one)}</b>
            {#if !one.name}<span>{one.text}</span>{/if}
            <span class="meta">{t('voted', { day: day(one.voted_on) })}</span>
            {#if one.waiting}<span>{t('waiting')}. {waitsFor(one.waiting)}</span>{/if}
          </div>
          {#if !one.waiting}
            <Button small onclick={() => (confirming = one)}>
              {t('confirm')}<span class="sr">: {titleOf(one)}</span>
            </Button>
          {/if}
          <Button small kind="quiet" onclick={() => (dismissing = one)}>
            {t('dismiss')}<span class="sr">: {titleOf(one)}</span>
          </Button>
        </li>
      {/each}
    </Rows>
  </section>
{/if}
{#if changes.value?.answered.length}
  <details>
    <summary>{t('answered')}</summary>
    <Rows>
      {#each changes.value.answered as one (one.id)}
        <li>
          <div>
            <b>{titleOf(one)}</b>
            <span>{one.document || t('answered.dismissed', { reason: one.reason })}</span>
            <span class="meta">
              {t('answered.by', { by: one.entered_by, day: day(one.entered_at) })}
            </span>
          </div>
        </li>
      {/each}
    </Rows>
  </details>
{/if}
{#if confirming}
  <ConfirmChange
    {cell}
    {members}
    proposal={confirming}
    issuer={changes.value?.issuer ?? ''}
    onclose={() => (confirming = null)}
    ondone={confirmed}
  />
{:else if dismissing}
  <FormDialog
    title={titleOf(dismissing)}
    act={t('dismiss')}
    cancel={t('cancel')}
    onact={dismiss}
    onclose={() => (dismissing = null)}
  >
    <Field
      label={t('dismiss.reason')}
      hint={t('dismiss.reason.hint')}
      bind:value={reason}
      maxlength={500}
    />
  </FormDialog>
{/if}

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  summary {
    padding-block: 12px;
    font-weight: 600;
    cursor: pointer;
  }
</style>
