<!-- The next step as the server names it, or why it must wait. -->
<script lang="ts">
  import type { MediaRoom } from '$lib/media/room.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import { t } from '$texts/vi/chair';
  import { isUnderWay, type Bar } from './bar';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { choicesOf, type Choice } from './choices';
  import { labelsOf, speakerLabels } from './labels';
  import StepButton from './StepButton.svelte';
  import MoreWarnings from '../followup/MoreWarnings.svelte';
  import { foldWarnings, unfinished } from '../followup/unfinished';

  interface Props {
    controller: ConsoleController;
    media: MediaRoom | null;
    bar: Bar;
  }
  let { controller, media, bar }: Props = $props();
  const offer = $derived(controller.offer);
  const blocked = $derived(offer ? null : bar.blocked);
  const words = $derived(
    offer ?? (bar.main ? labelsOf(controller, bar.main) : speakerLabels(controller)),
  );
  const [left, middle, right] = $derived(choicesOf(controller, bar, media));
  const situation = $derived(
    JSON.stringify([left, middle, right].map((choice) => [choice?.meaning, choice?.blocked])),
  );
  /** Why the last press did nothing. It is shown until the next press, or until a button changes. */
  let whyIgnored = $derived.by(() => {
    void situation;
    return '';
  });

  function onpress(choice: Choice) {
    whyIgnored = '';
    choice.press();
  }

  function onignored(choice: Choice) {
    // The bar already says why its main button is blocked.
    const reason = choice.isRed ? '' : choice.blocked;
    whyIgnored = choice.blocked ? (reason ?? '') : t('step.too_soon');
  }

  const warnings = $derived.by(() => {
    const skipsConclusion = bar.main?.then?.[0]?.code === 'skip_conclusion';
    const closes = !offer && !blocked && (bar.main?.command === 'close' || skipsConclusion);
    return foldWarnings(closes ? unfinished(controller.view, controller.now) : []);
  });
  const detail = $derived.by(() => {
    if (blocked) return [blocked.arithmetic, blocked.remedy].filter(Boolean).join(' ');
    if (controller.sending) return t('step.sending');
    return offer?.blocked || [whyIgnored, ...warnings.shown, words?.line].filter(Boolean).join(' ');
  });
  const sending = $derived(!!controller.sending);
</script>

{#snippet others()}
  <StepButton choice={left} class="other" {sending} {onpress} {onignored} />
  {#if left && !middle}<span class="other"></span>{/if}
  <StepButton choice={middle} class="other" {sending} {onpress} {onignored} />
{/snippet}

{#snippet step()}
  <StepButton choice={right} class="main" {sending} {onpress} {onignored} />
{/snippet}

{#if controller.refused && !controller.asking}
  <p class="refused" role="alert">{controller.refused}</p>
{/if}
<!-- Where nothing can be pressed yet, nothing was refused. -->
<NextStepBar
  title={blocked?.reason ?? words?.head ?? t('step.following')}
  {detail}
  refused={!!blocked && !!bar.main && !isUnderWay(blocked)}
  {others}
  {step}
>
  {#if warnings.folded.length}<MoreWarnings lines={warnings.folded} />{/if}
</NextStepBar>

<style>
  .refused {
    padding: 12px 24px;
    background: var(--warn-tint);
    border-top: 1px solid var(--warn);
    color: var(--warn);
    font-weight: 600;
  }
</style>
