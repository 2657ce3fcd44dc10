<!-- Requests for access to dossiers, with their state and the decision on them. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import type { Grant, Grants } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { access } from '$texts/vi/access';
  import StepUp from '../identity/StepUp.svelte';

  let { grants, ondecided }: { grants: Grants; ondecided: () => void } = $props();
  const t = texts(access);
  const action = new Action({ stepUp: true });
  let deciding = $state.raw<Grant | null>(null);
  let until = $state('');

  const isoDay = (daysOn: number) =>
    new Date(Date.now() + daysOn * 86_400_000).toLocaleDateString('sv-SE');
  const subject = (grant: Grant) =>
    grant.session_id
      ? t('grant.session', { cell: grant.cell_name, title: grant.title })
      : t('grant.cell', { cell: grant.cell_name });
  const asked = (grant: Grant) =>
    t('grant.by', {
      name: grant.from_body ? `${grant.name} (${grant.from_body})` : grant.name,
      day: day(grant.asked_at),
      purpose: grant.purpose,
    });
  const standing = (grant: Grant) =>
    grant.ended_at
      ? t('grant.cut', { day: day(grant.ended_at) })
      : t(`grant.state.${grant.state}`, {
          by: grant.decided_by,
          day: grant.until ? day(grant.until) : '',
        });

  function ask(grant: Grant) {
    action.error = '';
    until = isoDay(Math.min(7, grants.most_days));
    deciding = grant;
  }

  const decide = (last: string | null) =>
    action.run(async () => {
      await post(`/api/grants/${deciding?.id}/decision`, { until: last });
      deciding = null;
      ondecided();
    });
  const end = (grant: Grant) =>
    action.run(() => post(`/api/grants/${grant.id}/end`).then(ondecided));
</script>

<Rows>
  {#each grants.grants as grant (grant.id)}
    <li>
      <div>
        <b>{subject(grant)}</b>
        <span>{asked(grant)}</span>
        <span class="meta">{standing(grant)}</span>
      </div>
      {#if grant.to_decide}
        <Button small onclick={() => ask(grant)}>{t('grant.decide')}</Button>
      {:else if grant.to_end}
        <Button small busy={action.busy} onclick={() => end(grant)}>{t('grant.end')}</Button>
      {/if}
    </li>
  {/each}
</Rows>
{#if !deciding}<ErrorText text={action.error} />{/if}
{#if deciding && !action.awaitingStepUp}
  <Dialog
    title={subject(deciding)}
    onclose={() => (deciding = null)}
    onsubmit={() => decide(until)}
  >
    <p>{asked(deciding)}</p>
    <Field
      type="date"
      label={t('grant.until')}
      hint={t('grant.until.hint', { n: grants.most_days })}
      min={isoDay(0)}
      max={isoDay(grants.most_days)}
      bind:value={until}
      required
    />
    <ErrorText text={action.error} />
    {#snippet foot()}
      <Button busy={action.busy} onclick={() => decide(null)}>{t('grant.refuse')}</Button>
      <Button kind="primary" type="submit" busy={action.busy}>{t('grant.give')}</Button>
    {/snippet}
  </Dialog>
{/if}
<StepUp {action} />
