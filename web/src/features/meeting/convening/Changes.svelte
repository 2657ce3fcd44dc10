<!-- Rescheduling, amending and cancelling of a convened session, with the changes made so far. -->
<script lang="ts">
  import CalendarClock from '@lucide/svelte/icons/calendar-clock';
  import CalendarX from '@lucide/svelte/icons/calendar-x';
  import Copy from '@lucide/svelte/icons/copy';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { untrack } from 'svelte';
  import { get, post } from '$lib/api/client';
  import type { SessionDetail } from '$lib/api/types';
  import { Edit } from '$lib/state/edit.svelte';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import { convene } from '$texts/vi/convene';
  import { fieldValue } from '$texts/vi/edit';
  import { inWords, localTime, toIso } from '$lib/ui/date-input';
  import { monthOf, retitled } from '$features/session/agenda';
  import CopyDialog from './CopyDialog.svelte';
  import MonthSelect from './MonthSelect.svelte';
  import { monthInWords } from './months';
  import ReasonDialog from './ReasonDialog.svelte';

  interface Props {
    session: SessionDetail;
    onchange: (session: SessionDetail) => void;
  }
  let { session, onchange }: Props = $props();
  const t = texts(convene);
  let asking = $state<'move' | 'amend' | 'cancel' | 'copy' | null>(null);
  const startOf = (one: SessionDetail) => localTime(new Date(one.starts_at));
  const edit = new Edit(
    untrack(() => session),
    {
      formOf: (stored) => ({
        starts: startOf(stored),
        place: stored.place,
        month: monthOf(stored),
        title: stored.title,
      }),
      async reload() {
        const newer = await get(`/api/sessions/${session.id}`);
        onchange(newer);
        return newer;
      },
      describe: ({ path: [field] }, theirs) =>
        field === 'starts'
          ? fieldValue(t('draft.starts'), inWords(theirs.starts))
          : field === 'month'
            ? fieldValue(t('draft.month'), monthInWords(theirs.month))
            : field === 'title'
              ? fieldValue(t('draft.name'), theirs.title)
              : fieldValue(t('draft.place'), theirs.place),
    },
  );

  const ahead = $derived(session.stage === 'convened' || session.stage === 'waiting');
  const keepsTime = $derived(edit.form.starts === startOf(session));
  const amended = $derived(session.amended ?? []);
  const toAmend = $derived((session.to_amend ?? []).join('; '));

  export const askToAmend = () => (asking = 'amend');

  async function amend(reason: string) {
    onchange(await post(`/api/sessions/${session.id}/amend`, { reason }));
    asking = null;
  }

  function askMove() {
    edit.follow(session);
    asking = 'move';
  }

  function countFor(month: string) {
    edit.form.title = retitled(edit.form.title, edit.form.month, month);
    edit.form.month = month;
  }

  async function reschedule(reason: string) {
    await edit.save(async ({ starts, place, month, title }, read) => {
      const moved = await post(`/api/sessions/${read.id}/reschedule`, {
        // The field has no seconds, so an untouched one must not count as another time.
        starts_at: starts === startOf(read) ? read.starts_at : toIso(starts),
        place: place.trim(),
        ...(starts !== startOf(read) && { month, title: title.trim() }),
        reason,
        revision: read.revision,
      });
      onchange(moved);
      return moved;
    });
    asking = null;
  }

  async function cancel(reason: string) {
    onchange(await post(`/api/sessions/${session.id}/cancel`, { reason }));
    asking = null;
  }
  const isContinued = $derived((session.sittings?.at(-1)?.session_id ?? session.id) !== session.id);
  const awaitsSitting = $derived(session.stage === 'adjourned' && !isContinued);
</script>

{#if session.cancelled}
  <Banner title={t('change.cancelled')}>{t('change.why', { reason: session.end_reason })}</Banner>
{/if}
{#if (session.cancelled || awaitsSitting) && !session.in_round}
  <div class="acts">
    <Button small onclick={() => (asking = 'copy')}>
      {#snippet icon()}<Copy size={20} />{/snippet}
      {t('copy.act')}
    </Button>
  </div>
{/if}
{#if session.rescheduled.length || amended.length || ahead}
  <section aria-labelledby="changes-title">
    <h2 id="changes-title">{t('change.title')}</h2>
    {#each session.rescheduled as moved (moved.at)}
      <p class="meta">
        {t(moved.time_changed ? 'change.moved' : 'change.relocated', {
          time: clock(moved.starts_at),
          day: day(moved.starts_at),
          place: moved.place,
          by: moved.by,
          reason: moved.reason,
        })}
        {#if moved.rule_version}{t('change.moved.rules', { version: moved.rule_version })}{/if}
      </p>
    {/each}
    {#each amended as sentence, n (n)}<p class="meta">{sentence}</p>{/each}
    {#if toAmend}
      <p class="warn">
        <TriangleAlert size={20} />
        <span>{t('change.roster', { changes: toAmend })} {session.amend_obstacle}</span>
      </p>
    {/if}
    {#if ahead}
      <div class="acts">
        {#if session.stage === 'convened'}
          <Button small onclick={askMove}>
            {#snippet icon()}<CalendarClock size={20} />{/snippet}
            {t('change.move')}
          </Button>
        {/if}
        <Button small kind="quiet" onclick={() => (asking = 'cancel')}>
          {#snippet icon()}<CalendarX size={20} />{/snippet}
          {t('change.cancel')}
        </Button>
      </div>
    {/if}
  </section>
{/if}
{#if asking === 'move'}
  <ReasonDialog
    title={t('change.move.title')}
    line={t(keepsTime ? 'change.place.line' : 'change.move.line')}
    act={t(keepsTime ? 'change.place.act' : 'change.move.act')}
    onact={reschedule}
    onclose={() => (asking = null)}
  >
    <div class="when">
      <DateField
        label={t('draft.starts')}
        hint={inWords(edit.form.starts)}
        hour
        bind:value={edit.form.starts}
        required
      />
      {#if !keepsTime}
        <MonthSelect starts={edit.form.starts} bind:value={() => edit.form.month, countFor} />
      {/if}
    </div>
    <Field label={t('draft.place')} bind:value={edit.form.place} maxlength={200} required />
    <CharacterNotice text={edit.form.place} />
    {#if !keepsTime}
      <Field label={t('draft.name')} bind:value={edit.form.title} maxlength={200} required />
      <CharacterNotice text={edit.form.title} />
    {/if}
    <OthersChanges {edit} />
  </ReasonDialog>
{:else if asking === 'amend'}
  <ReasonDialog
    title={t('amend.act')}
    line="{t('amend.changes', { changes: toAmend })} {t('amend.line')}"
    act={t('amend.act')}
    onact={amend}
    onclose={() => (asking = null)}
  />
{:else if asking === 'copy'}
  <CopyDialog {session} onclose={() => (asking = null)} />
{:else if asking === 'cancel'}
  <ReasonDialog
    title={t('change.cancel.title')}
    line={t('change.cancel.line')}
    act={t('change.cancel')}
    onact={cancel}
    onclose={() => (asking = null)}
  />
{/if}

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  .when {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(14rem, 100%), 1fr));
    align-items: end;
    gap: 12px;
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 10px;
  }
  .warn {
    display: flex;
    gap: 12px;
    font-weight: 600;
    color: var(--warn);
  }
</style>
