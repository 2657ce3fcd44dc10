<!-- The verdict's first two answers as the officer reads them, and the leaders' explanations. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { assessment } from '$texts/vi/assessment';
  import Write from '$features/oversight/dispatches/Write.svelte';
  import AnswerCard from '$features/verify/AnswerCard.svelte';

  let { id }: { id: string } = $props();
  const t = texts(assessment);
  /** The committee checks a report soon after its arrival. Checking here reads the whole recording. */
  const ATTEMPTS = 3;
  let attempts = $state(0);
  const answers = resource(() => get(`/api/sessions/${id}/answers`).finally(() => attempts++));
  const explanations = resource(() => get(`/api/sessions/${id}/explanations`));
  answers.poll(() => !answers.value?.from_committee && attempts < ATTEMPTS && 20_000);
  let write: Write;

  const explain = () =>
    write.open({
      draft: id,
      title: t('explain'),
      about: t('explain.about'),
      send: async (text) =>
        (explanations.value = await post(`/api/sessions/${id}/explanations`, { text })),
    });
</script>

<section aria-labelledby="assessment-title">
  <h2 id="assessment-title">{t('title')}</h2>
  <Loaded of={answers}>
    {#snippet children({ lawful, intact, from_committee })}
      <AnswerCard question="lawful" answer={lawful} />
      <AnswerCard question="intact" answer={intact} />
      <p class="meta">{t(from_committee ? 'there' : 'here')}</p>
    {/snippet}
  </Loaded>
  <ErrorText text={explanations.error} />
  {#each explanations.value?.threads ?? [] as { dispatch: one } (one.id)}
    <div>
      <p class="meta">{t('by', { by: one.by, time: clock(one.at), day: day(one.at) })}</p>
      <p class="text">{one.text}</p>
    </div>
  {/each}
  <Button small onclick={explain}>{t('explain')}</Button>
</section>
<Write bind:this={write} />

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
  }
  h2 {
    font-size: 1.125rem;
  }
  .text {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
