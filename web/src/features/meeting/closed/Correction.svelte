<!-- A returned report: the reason, and the form for the addendum. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { correction } from '$texts/vi/correction';
  import { t as issuing } from '$features/documents/issuing/issued';
  import { joinSections, splitSections } from '$features/documents/issuing/sections';

  let { live, delivery }: { live: LiveSession; delivery: SessionView['delivery'] } = $props();
  const t = texts(correction);
  const version = $derived(delivery.corrections.length + 2);
  const review = $derived(delivery.review);
  let text = $state('');
  const asked = $derived(splitSections(review?.note ?? ''));
  let answers = $state<string[]>([]);
  const answered = $derived(
    asked.sections.map(({ name }, i) => ({ name, text: answers[i] ?? '' })),
  );
  const whole = $derived(joinSections(text, answered));
  const open = $derived(answered.find((one) => !one.text.trim()));
  const action = new Action();

  const send = () =>
    action.run(async () => {
      await live.give('correct-report', { text: whole, by_section: true });
      answers = [];
      text = '';
    });

  keepUnsent(
    () => `correction/${version}`,
    () => ({ text, answers }),
    (kept) => ({ text, answers } = kept),
  );
</script>

{#if review?.asks}
  <div class="returned">
    <Banner urgent title={t('returned')}>{t('reason', { note: review.note })}</Banner>
    {#if live.may('correct-report')}
      <p class="second">{t('explain', { version })}</p>
      <Unsaved when={() => !!whole && !action.busy} />
      {#each asked.sections as { name, text: reason }, i (i)}
        <Field
          label={issuing('section.answer', { section: name })}
          hint={reason}
          bind:value={() => answers[i] ?? '', (answer) => (answers[i] = answer)}
          rows={3}
        />
        <CharacterNotice text={answers[i]} />
      {/each}
      <Field label={t('label')} bind:value={text} rows={5} error={action.error} />
      <CharacterNotice {text} />
      <Button
        kind="primary"
        wide
        busy={action.busy}
        blocked={open
          ? issuing('section.unanswered', { section: open.name })
          : whole
            ? ''
            : t('missing')}
        onclick={() => void send()}
      >
        {t('send', { version })}
      </Button>
    {:else}
      <p class="second">{t('only')}</p>
    {/if}
  </div>
{:else if review?.state === 'accepted'}
  <p class="second">{t('accepted', { time: clock(review.at), day: day(review.at) })}</p>
{/if}
{#if delivery.corrections.length}
  <ol class="made">
    {#each delivery.corrections as one (one.version)}
      <li>
        <b>{t('version', { version: one.version })}</b>
        <span class="meta">{t('made', { by: one.by, time: clock(one.at), day: day(one.at) })}</span>
        <p>{one.text}</p>
      </li>
    {/each}
  </ol>
{/if}

<style>
  .returned {
    display: grid;
    gap: 12px;
  }
  .made {
    display: grid;
    gap: 12px;
    list-style: none;
  }
  .made li {
    display: grid;
  }
  .made p {
    white-space: pre-line;
  }
</style>
