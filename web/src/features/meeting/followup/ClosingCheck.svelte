<!-- What is still open before the minutes are read. It blocks nothing. -->
<script lang="ts">
  import { clock } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Panel from '$features/session/console/Panel.svelte';
  import TaskDialog from '$features/session/console/TaskDialog.svelte';
  import { isSecret, type Absence } from '$features/session/types';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { t as chair } from '$texts/vi/chair';
  import { t } from '$texts/vi/closing-check';
  import { t as course } from '$texts/vi/course';
  import PresentRow from '../texts/PresentRow.svelte';
  import AbsenceDialog from './AbsenceDialog.svelte';
  import CheckRow from './CheckRow.svelte';
  import NoteDialog from './NoteDialog.svelte';
  import ReviewDialog from './ReviewDialog.svelte';
  import { isUnexplained } from './unfinished';

  /** A recording that lacks more of the working time is marked. */
  const TOLERATED_SHARE = 0.1;

  let { controller }: { controller: ConsoleController } = $props();
  const { check, work, conclusion } = $derived(controller.view);
  const unreviewed = $derived(work.reviewed.filter((task) => !task.outcome));
  const items = $derived(
    check?.without_notes.flatMap((id) => controller.item(id)?.item ?? []) ?? [],
  );
  const turns = $derived(check?.unnoted_turns ?? []);
  const absences = $derived(
    [...(check?.absences ?? [])].sort((a, b) => +!a.choices.length - +!b.choices.length),
  );
  const scored = $derived(work.sheet.length > 0);

  const length = (seconds: number) =>
    seconds < 120 ? t('seconds', { n: seconds }) : t('minutes', { n: Math.floor(seconds / 60) });
  function titleOf(
    away: Pick<Absence, 'name' | 'since' | 'until'>,
    prefix: '' | 'site.' | 'quorum.' = '',
  ) {
    const [since, until] = [clock(away.since), away.until ? clock(away.until) : ''];
    const ended = since === until ? 'at' : 'between';
    return t(`${prefix}${until ? ended : 'since'}`, { name: away.name, since, until });
  }
</script>

{#snippet button(label: string, subject: string, form: ConsoleController['form'])}
  {#if !isSecret(controller.view)}
    <Button small kind="quiet" onclick={() => (controller.form = form)}>
      {label}<span class="sr">: {subject}</span>
    </Button>
  {/if}
{/snippet}

{#if check}
  <Panel title={t('title')} note={t('private')}>
    {#if check.quorum_lost.length}
      <CheckRow title={t('quorum')} open>
        {#each check.quorum_lost as lost (lost.since)}
          <p>
            {titleOf({ ...lost, name: '' }, 'quorum.')}
            {#if lost.votes.length}{t('quorum.votes', { items: lost.votes.join(', ') })}{/if}
          </p>
        {/each}
      </CheckRow>
    {/if}
    {#if work.reviewed.length}
      <CheckRow title={t('tasks')} open={unreviewed.length > 0}>
        {#each unreviewed as task (task.id)}
          <div>
            <p><b>{task.text}</b><br />{task.name}</p>
            {@render button(course('earlier.review'), task.text, {
              Form: ReviewDialog,
              given: { task },
            })}
          </div>
        {:else}{t('tasks.done', { n: work.reviewed.length })}{/each}
      </CheckRow>
    {/if}
    {#if check.unpresented.length}
      <CheckRow title={t('unpresented')} open>
        {#each check.unpresented as item (item)}<PresentRow {controller} {item} />{/each}
      </CheckRow>
    {/if}
    <CheckRow title={t('notes')} open={items.length + turns.length > 0}>
      {#if items.length}
        <div>
          <p>{t('notes.open', { items: items.map(({ label }) => label).join(', ') })}</p>
          {@render button(t('notes.write'), t('notes'), { Form: NoteDialog, given: { items } })}
        </div>
      {:else if !turns.length}{t('notes.done')}{/if}
      {#each turns as { item: id, person, name } (`${id} ${person}`)}
        {const item = $derived(controller.item(id)?.item)}
        {#if item}
          <div>
            <p>{t('notes.turn', { name, item: item.label })}</p>
            {@render button(t('notes.write'), name, {
              Form: NoteDialog,
              given: { items: [item], person },
            })}
          </div>
        {/if}
      {/each}
    </CheckRow>
    {#if check.untracked.length}
      <CheckRow title={t('untracked')} open>
        {#each check.untracked as { text, person, due }, at (at)}
          {const begun = $derived({ text, person: person ?? '', due: due ?? '' })}
          <div>
            <p>{text}</p>
            {@render button(course('task.give'), text, { Form: TaskDialog, given: { begun } })}
          </div>
        {/each}
      </CheckRow>
    {/if}
    <CheckRow
      title={t(scored ? 'conclusion.scored' : 'conclusion')}
      open={!conclusion || (scored && !work.score?.agreed)}
    >
      {t(conclusion ? 'conclusion.done' : 'conclusion.open')}
      {#if scored}{work.score?.agreed ? t('score.done') : chair('closing.unscored')}{/if}
    </CheckRow>
    {#if check.recorded}
      {const { working, sound, picture } = $derived(check.recorded)}
      <CheckRow
        title={t('recording')}
        open={working - Math.min(sound, picture) > working * TOLERATED_SHARE}
      >
        {t('recorded', {
          working: length(working),
          sound: length(sound),
          picture: length(picture),
        })}
      </CheckRow>
    {/if}
    <!-- Last, because these lists can be long. -->
    {#if check.never_counted.length || check.excused_by_outage.length || check.not_yet_due.length}
      <CheckRow title={t('absent')} open={check.never_counted.length > 0}>
        {#if check.excused_by_outage.length}
          {const times = $derived(
            check.outages.map(({ since, until }) => `${clock(since)}–${clock(until)}`),
          )}
          <p>
            {t('absent.outage', {
              times: times.join(', '),
              names: check.excused_by_outage.join(', '),
            })}
          </p>
        {/if}
        {#if check.not_yet_due.length}
          <p>{t('absent.early', { names: check.not_yet_due.join(', ') })}</p>
        {/if}
        {#if check.hall_unseen}<p>{t('absent.hall')}</p>{/if}
        {#each check.never_counted as { person, name, waited, connected, unreached } (person)}
          {const wait = $derived(connected ? 'absent.connected' : 'absent.waited')}
          {const hindrance = $derived(unreached ? 'absent.unreached' : wait)}
          <div>
            <p><b>{name}</b><br />{t(waited ? hindrance : 'absent.unexcused')}</p>
            {#if !waited && controller.may('mark-absent')}
              <Button
                small
                kind="quiet"
                onclick={() => controller.do('mark-absent', { person, with_reason: true })}
              >
                {t('explain')}<span class="sr">: {name}</span>
              </Button>
            {/if}
          </div>
        {/each}
      </CheckRow>
    {/if}
    <CheckRow title={t('absences')} open={check.absences.some(isUnexplained)}>
      {#each check.cut_sites as site, at (at)}
        <p>
          <b>{titleOf(site, 'site.')}</b><br />
          {t('site.people', { names: site.names.join(', ') })}
        </p>
      {/each}
      {#each absences as away, at (at)}
        {const title = $derived(titleOf(away))}
        <div>
          <p>
            <b>{title}</b><br />
            {t(`cause.${away.cause}`)}{away.reason && `: “${away.reason}”`}.
            {#if away.missed.length}{t('missed', { items: away.missed.join(', ') })}{/if}
          </p>
          {#if away.choices.length}
            {@render button(isUnexplained(away) ? t('explain') : course('note.correct'), title, {
              Form: AbsenceDialog,
              given: { away, title },
            })}
          {/if}
        </div>
      {/each}
      {#if !absences.length && !check.cut_sites.length}{t('absences.none')}{/if}
    </CheckRow>
  </Panel>
{/if}
