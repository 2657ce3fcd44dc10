<!-- The attendance chart for screen readers. -->
<script lang="ts">
  import { t } from '$texts/vi/attendance';
  import { absenceText, eventsOf, lowestKey, momentAt, nameOf, timeAt, type Chart } from './chart';

  let { chart }: { chart: Chart } = $props();
  const members = $derived(
    chart.members.map((member) => [
      nameOf(member),
      `${member.minutes}`,
      member.absences.map((absence) => absenceText(chart, member, absence)).join('. ') || t('none'),
    ]),
  );
  const events = $derived(
    eventsOf(chart).map(({ start_ms, end_ms, text }) => [
      [...new Set([timeAt(chart, start_ms), timeAt(chart, end_ms)])].join('–'),
      text,
      momentAt(chart, start_ms).count,
    ]),
  );
</script>

{#snippet table(caption: string, heads: string[], rows: string[][])}
  <table>
    <caption>{caption}</caption>
    <thead>
      <tr>
        {#each heads as head (head)}<th scope="col">{head}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each rows as row (row)}
        <tr><th scope="row">{row[0]}</th><td>{row[1]}</td><td>{row[2]}</td></tr>
      {/each}
    </tbody>
  </table>
{/snippet}

<div class="sr">
  {#if chart.lowest}<p>{t('voters')}: {t(lowestKey(chart), chart.lowest)}</p>{/if}
  {@render table(
    t('table.members', { minutes: chart.minutes }),
    [t('name'), t('minutes'), t('absences')],
    members,
  )}
  {@render table(t('table.events'), [t('time'), t('event'), t('votersAtStart')], events)}
</div>
