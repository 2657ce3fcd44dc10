<!-- The dated changes of a member's standing. A leader corrects their days. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { t } from '$texts/vi/record';
  import { t as roster } from '$texts/vi/roster';
  import type { MemberRecord } from '$lib/api/types';

  let { record, onchange }: { record: MemberRecord; onchange: () => Promise<unknown> } = $props();
  let editing = $state.raw<MemberRecord['history'][number]>();
  let value = $state('');
  let unreadable = $state(false);
  let refused = $state(false);

  async function save() {
    refused = unreadable;
    if (!editing || unreadable) return;
    const body = { field: editing.field, before: editing.day, day: value || null };
    await post(`/api/members/${record.standing.id}/record/history`, body);
    await onchange();
    editing = undefined;
  }
</script>

{#if record.may_change || record.history.some((change) => change.day)}
  <h3>{t('history')}</h3>
  <Rows>
    {#each record.history as change, n (n)}
      <li>
        <div>
          <span class="meta">{change.day ? day(change.day) : t('dayUnknown')}</span>
          <b>{change.title}</b>
        </div>
        {#if record.may_change}
          <Button
            small
            kind="quiet"
            onclick={() => ([editing, value, refused] = [change, change.day ?? '', false])}
          >
            {t('correctDay')}<span class="sr">: {change.title}</span>
          </Button>
        {/if}
      </li>
    {/each}
  </Rows>
{/if}

{#if editing}
  <FormDialog
    title={editing.title}
    act={t('save')}
    cancel={t('cancel')}
    onact={save}
    onclose={() => (editing = undefined)}
  >
    <DateField
      label={roster('effective_on')}
      hint={editing.previous ? t('dayUndo', { day: day(editing.previous) }) : t('dayFirst')}
      error={refused && unreadable ? roster('unreadable') : ''}
      bind:value
      bind:unreadable
    />
    <p class="second">{t('recounted')}</p>
  </FormDialog>
{/if}
