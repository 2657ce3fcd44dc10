<!-- The form of a prepared score: the judged criteria, beside those that the log will measure. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { get, put } from '$lib/api/client';
  import type { SessionUrl } from '$lib/api/routes';
  import type { components } from '$lib/api/schema';
  import { Edit } from '$lib/state/edit.svelte';
  import { keepUnsentEdit } from '$lib/state/unsent.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { t as course } from '$texts/vi/course';
  import { fieldValue } from '$texts/vi/edit';
  import { t } from '$texts/vi/prepared-score';
  import ScoreAll from './ScoreAll.svelte';
  import ScoreInput from './ScoreInput.svelte';

  type Sheet = components['schemas']['PreparedScore'];

  let { url, sheet }: { url: `${SessionUrl}/score`; sheet: Sheet } = $props();
  const first = untrack(() => sheet);
  const open = first.lines.filter(({ how }) => how !== 'measured');
  const judged = first.lines.filter(({ how }) => how === 'judged');
  const measured = first.lines.filter(({ how }) => how !== 'judged');
  const edit = new Edit(first, {
    // The last session's points are no judgement of this one.
    formOf: ({ lines, source }): Record<string, number | null> =>
      Object.fromEntries(
        lines.map(({ key, points }) => [key, source === 'prepared' ? points : null]),
      ),
    reload: () => get(url),
    describe: ({ path: [key], after }) =>
      fieldValue(open.find((one) => one.key === key)?.label ?? '', after),
  });
  const action = new Action();
  let prepared = $state(first.source === 'prepared');
  const sum = (numbers: number[]) => numbers.reduce((a, b) => a + b, 0);
  const total = $derived(sum(judged.map(({ key }) => edit.form[key] ?? 0)));

  function save(event: SubmitEvent) {
    event.preventDefault();
    const unfit = open.find(({ key, most, how }) => {
      const points = edit.form[key] ?? (how === 'judged' ? -1 : 0);
      return !Number.isInteger(points) || points < 0 || points > most;
    });
    if (unfit) {
      action.error = course('score.missing', { label: unfit.label, most: unfit.most });
      return;
    }
    void action.run(async () => {
      await edit.save((form, { revision }) => {
        const given = Object.entries(form).filter((one): one is [string, number] => one[1] != null);
        return put(url, { points: Object.fromEntries(given), revision });
      });
      prepared = true;
    });
  }

  keepUnsentEdit('score', edit);
</script>

{#snippet list(lines: Sheet['lines'])}
  <ul>
    {#each lines as { key, label, most, how } (key)}
      <li>
        <div>
          {label}
          {#if key === 'papers' || key === 'tasks'}<p class="meta">{t(`if.${key}`)}</p>{/if}
        </div>
        {#if how === 'measured'}
          <span class="meta">{t('most', { most })}</span>
        {:else}
          <span><ScoreInput {label} {most} bind:value={edit.form[key]} /><i>/{most}</i></span>
        {/if}
      </li>
    {/each}
  </ul>
{/snippet}

<Unsaved when={() => edit.dirty} />
<p>{t('lead')}</p>
<form onsubmit={save} novalidate>
  <section class="judged">
    <h2>{t('judged')}</h2>
    <ScoreAll
      criteria={open}
      points={edit.form}
      onfill={(filled) => Object.assign(edit.form, filled)}
    />
    {@render list(judged)}
  </section>
  <section>
    <h2>{t('measured')}</h2>
    {@render list(measured)}
  </section>
  <section>
    <p><b>{t('sum', { total, most: sum(judged.map(({ most }) => most)) })}</b></p>
    <OthersChanges {edit} />
    <ErrorText text={action.error} />
    {#if prepared && !edit.dirty}
      <Banner kind="ok" title={t('saved')} />
      <Button wide href="/">{t('home')}</Button>
    {:else}
      <Button kind="primary" type="submit" wide busy={action.busy}>{t('save')}</Button>
    {/if}
  </section>
</form>

<style>
  form,
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 8px;
  }
  form {
    gap: 20px 48px;
  }
  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 16px;
    padding: 4px 0;
    border-bottom: 1px solid var(--line);
  }
  span {
    white-space: nowrap;
  }
  i {
    display: inline-block;
    width: 1.8em;
    font-style: normal;
  }
  @media (min-width: 60em) {
    form {
      grid-template: auto 1fr / repeat(2, minmax(0, 1fr));
    }
    .judged {
      grid-row: span 2;
    }
  }
</style>
