<!-- The dialog that scores the criteria which the session judges itself. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { get } from '$lib/api/client';
  import { Edit } from '$lib/state/edit.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import { t } from '$texts/vi/course';
  import { fieldValue } from '$texts/vi/edit';
  import { t as beforehand } from '$texts/vi/prepared-score';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import ActDialog from '$features/session/console/ActDialog.svelte';
  import ScoreAll from './ScoreAll.svelte';
  import ScoreInput from './ScoreInput.svelte';
  import ScoreLines from './ScoreLines.svelte';

  let { controller }: { controller: ConsoleController } = $props();
  const onclose = () => (controller.asking = null);
  const stored = () => ({ ...controller.view.work, revision: controller.view.work.score_revision });
  const edit = new Edit(stored(), {
    // Nothing begins at full marks: each criterion is somebody's choice.
    formOf: ({ score }): Record<string, number | null> =>
      Object.fromEntries(
        score?.lines.filter((one) => !one.whole).map((one) => [one.key, one.points]) ?? [],
      ),
    reload: stored,
    describe: ({ path: [key], after }) =>
      fieldValue(controller.view.work.sheet.find((one) => one.key === key)?.label ?? '', after),
  });
  const points = $derived(edit.form);
  const lines = $derived(
    controller.view.work.sheet.map((one) =>
      one.whole ? one : { ...one, points: points[one.key] ?? 0 },
    ),
  );

  // The first claim starts from the prepared points, in the fields where nothing is typed yet.
  const first = untrack(() => (controller.view.work.score ? '' : controller.view.id));
  const loaded = resource(() => (first ? get(`/api/sessions/${first}/score`) : null));
  const prepared = $derived(loaded.value?.source === 'prepared' ? loaded.value.lines : []);
  $effect(() => {
    for (const { key, points: given } of prepared)
      untrack(() => {
        const judged = lines.some((one) => one.key === key && !one.whole);
        if (judged && given !== null) points[key] ??= given;
      });
  });

  function body() {
    const judged = lines.filter((one) => !one.whole);
    const open = judged.find((one) => !Number.isInteger(points[one.key]));
    if (open) return t('score.missing', { label: open.label, most: open.most });
    return { points: Object.fromEntries(judged.map((one) => [one.key, one.points])) };
  }
</script>

<ActDialog {controller} title={t('score.claim')} command="claim-score" {body} {edit} {onclose}>
  <p class="second">{t('score.help')} {prepared.length ? beforehand('filled') : ''}</p>
  <ScoreAll
    criteria={lines.filter((one) => !one.whole)}
    {points}
    onfill={(filled) => Object.assign(points, filled)}
  />
  <ScoreLines {lines}>
    {#snippet judged({ key, label, most })}
      <ScoreInput {label} {most} bind:value={points[key]} />
    {/snippet}
  </ScoreLines>
</ActDialog>
