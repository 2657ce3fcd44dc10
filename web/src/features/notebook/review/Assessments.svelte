<!-- For leaders: the deadline of the self-assessments, and who has handed theirs in. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { get, post, put } from '$lib/api/client';
  import { day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import SpacedCard from '$lib/ui/SpacedCard.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/review';
  import { localTime } from '$lib/ui/date-input';
  import AssessmentText from './AssessmentText.svelte';
  import type { ReviewUrl, YearReview } from './review';

  const USUAL_MS = 14 * 24 * 3600_000;

  interface Props {
    url: ReviewUrl;
    review: YearReview;
    onchange: (review: YearReview) => void;
  }
  let { url, review, onchange }: Props = $props();
  const action = new Action({ concurrent: true });
  let due = $state(localTime(new Date(Date.now() + USUAL_MS)).slice(0, 10));
  let moving = $state(false);
  let reading = $state.raw<YearReview['people'][number] | null>(null);
  const read = resource(() => reading && get(`${url}/assessments/${reading.member_id}`));
  const count = $derived(review.people.filter((one) => one.on_paper || one.handed_at).length);

  async function saveDeadline() {
    onchange(await put(url, { due_on: due, revision: review.revision }));
    moving = false;
  }

  async function mark(member_id: string, box: HTMLInputElement) {
    const received = box.checked;
    const send = async () => onchange(await post(`${url}/papers`, { member_id, received }));
    if (!(await action.run(send))) box.checked = !received;
  }
</script>

<SpacedCard>
  <h2>{t('assessments')}</h2>
  {#if review.barred}<p class="second">{t('barred.leader')}</p>{/if}
  {#if !review.due_on}
    {#if !review.session?.closed}
      <DateField label={t('due')} hint={t('open.help')} bind:value={due} />
      <Button kind="primary" busy={action.busy} onclick={() => action.run(saveDeadline)}>
        {t('open')}
      </Button>
    {/if}
  {:else}
    <p>
      <b>{t('handed', { count, all: review.people.length })}</b>
      {t('due.on', { day: day(review.due_on) })}
    </p>
    {#if !review.barred}<p class="meta">{t('paper')}</p>{/if}
    <ul>
      {#each review.people as one (one.member_id)}
        <li>
          <label>
            <input
              type="checkbox"
              checked={one.on_paper}
              aria-label={t('paper.of', { name: one.name })}
              onchange={(event) => mark(one.member_id, event.currentTarget)}
            />
            {one.name}
          </label>
          {#if one.handed_at && review.barred}<Chip kind="ok">{t('typed')}</Chip>
          {:else if one.handed_at}
            <Button small onclick={() => (reading = one)}>
              {t('read')}<span class="sr"> {t('read.of', { name: one.name })}</span>
            </Button>
          {/if}
        </li>
      {/each}
    </ul>
    <div class="more">
      {#if !review.session?.closed}
        <Button small onclick={() => ((due = review.due_on ?? due), (moving = true))}>
          {t('due.change')}
        </Button>
      {/if}
      {#if !review.barred}<Button small href="/tu-kiem-diem">{t('own')}</Button>{/if}
    </div>
  {/if}
  <ErrorText text={action.error} />
</SpacedCard>

{#if moving}
  <FormDialog
    title={t('due.change')}
    act={t('save')}
    cancel={t('cancel')}
    onact={saveDeadline}
    onclose={() => (moving = false)}
  >
    <DateField label={t('due')} bind:value={due} />
  </FormDialog>
{/if}
{#if reading}
  <Dialog title={reading.name} wide onclose={() => (reading = null)}>
    <Loaded of={read}>
      {#snippet children(handed)}
        {#if handed.name === reading?.name}
          <p class="meta">{t('read.logged', { day: day(handed.handed_at) })}</p>
          <AssessmentText text={handed.text} />
        {/if}
      {/snippet}
    </Loaded>
    {#snippet foot()}<Button onclick={() => (reading = null)}>{t('cancel')}</Button>{/snippet}
  </Dialog>
{/if}

<style>
  li,
  label,
  .more {
    display: flex;
    align-items: center;
    gap: 12px;
  }
  li {
    border-top: 1px solid var(--line);
  }
  label {
    flex: 1;
    min-height: 48px;
  }
  input {
    flex: none;
    width: 24px;
    height: 24px;
    accent-color: var(--ok);
  }
  .more {
    flex-wrap: wrap;
  }
</style>
