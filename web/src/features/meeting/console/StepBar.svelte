<!-- The next step as the server names it, or why it must wait. -->
<script lang="ts">
  import type { Act } from '$lib/api/types';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import Button from '$lib/ui/Button.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import { t } from '$texts/vi/chair';
  import { isUnderWay, type Bar } from './bar';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { labelsOf } from './labels';
  import { unfinished } from '../followup/unfinished';

  interface Choice {
    button: string;
    press?: () => void;
    href?: string;
    /** It is the session's lawful step, whatever is due before it. */
    step?: boolean;
  }

  interface Props {
    controller: ConsoleController;
    media: MediaRoom | null;
    bar: Bar;
  }
  let { controller, media, bar }: Props = $props();
  const offer = $derived(controller.offer);
  const blocked = $derived(offer ? null : bar.blocked);
  const words = $derived(offer ?? (bar.main && labelsOf(controller, bar.main)));
  const busy = $derived(!!controller.sending || controller.settling);
  let pressedTooSoon = $state(false);
  $effect(() => {
    if (!busy) pressedTooSoon = false;
  });
  function ignorePress() {
    pressedTooSoon = true;
    controller.ignorePress();
  }

  const choiceOf = (act: Act): Choice => ({
    button: labelsOf(controller, act).button,
    press: () => controller.press(act),
    step: act === controller.view.next.act,
  });
  const main = $derived<Choice | null>(offer ?? (bar.main && choiceOf(bar.main)));

  /** What lifts the block from this page. */
  const remedies = $derived.by((): Choice[] => {
    if (blocked?.code === 'roster_changed')
      return [{ button: t('step.prepare'), href: `/phien/${controller.view.id}` }];
    const silent = media && ['on', 'lost'].includes(media.state) && !media.publisher.microphone;
    if (controller.chairs && silent && /recorder|voice/.test(blocked?.code ?? ''))
      return [{ button: t('step.sound'), press: () => void media?.publisher.setMicrophone(true) }];
    const speaks = (controller.view.floor?.person ?? controller.view.chair) === controller.view.me;
    if (media && speaks && blocked?.code === 'voice_not_recorded')
      return [{ button: t('step.sound_again'), press: () => void restartMicrophone() }];
    return [];
  });
  async function restartMicrophone() {
    await media?.publisher.setMicrophone(false);
    await media?.publisher.setMicrophone(true);
  }
  const alternatives = $derived.by((): (Choice | undefined)[] => {
    // While names wait to be recorded, ending the roll or the vote is no alternative.
    if (offer) return [undefined, offer.other];
    const [back, onward] = bar.places.map((act) => act && choiceOf(act));
    return [back, remedies[0] ?? onward];
  });
  const detail = $derived.by(() => {
    if (blocked) return [blocked.arithmetic, blocked.remedy].filter(Boolean).join(' ');
    if (controller.sending) return t('step.sending');
    if (pressedTooSoon) return t('step.too_soon');
    const closes = !offer && bar.main?.command === 'close';
    const warnings = closes ? unfinished(controller.view, controller.now) : [];
    return offer?.blocked || [...warnings, words?.line].join(' ');
  });
</script>

{#snippet others()}
  {#each alternatives as other, place (place)}
    {#if other}
      <Button
        kind="quiet"
        class={other.step ? 'other step' : 'other'}
        href={other.href}
        {busy}
        onignored={ignorePress}
        onclick={other.press}
      >
        {other.button}
      </Button>
    {:else if alternatives[0]}<span class="other"></span>{/if}
  {/each}
{/snippet}

{#snippet step()}
  {#if main}
    <Button
      kind={!offer && bar.main?.code.startsWith('change_') ? 'quiet' : 'primary'}
      class={main.step ? 'main step' : 'main'}
      blocked={offer?.blocked ?? blocked?.reason ?? ''}
      quietReason
      {busy}
      onignored={ignorePress}
      onclick={() => main.press?.()}
    >
      {main.button}
    </Button>
  {/if}
{/snippet}

{#if controller.refused && !controller.asking}
  <p class="refused" role="alert">{controller.refused}</p>
{/if}
<!-- Where nothing can be pressed yet, nothing was refused. -->
<NextStepBar
  title={blocked?.reason ?? words?.head ?? t('step.following')}
  {detail}
  refused={!!blocked && !!main && !isUnderWay(blocked)}
  {others}
  {step}
/>

<style>
  .refused {
    padding: 12px 24px;
    background: var(--warn-tint);
    border-top: 1px solid var(--warn);
    color: var(--warn);
    font-weight: 600;
  }
</style>
