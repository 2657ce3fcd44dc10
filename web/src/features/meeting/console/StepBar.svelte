<!-- The next step as the server names it, or why it must wait. -->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import type { Act } from '$lib/api/types';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import Button from '$lib/ui/Button.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import { t } from '$texts/vi/chair';
  import { barOf, isUnderWay } from './bar';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { labelsOf } from './labels';

  interface Choice {
    button: string;
    press?: () => void;
    href?: string;
    /** It is the session's lawful step, whatever is due before it. */
    step?: boolean;
  }

  let { controller, media }: { controller: ConsoleController; media: MediaRoom | null } = $props();
  const phone = new MediaQuery('max-width: 599px');
  const bar = $derived(barOf(controller.view));
  const offer = $derived(controller.offer);
  const blocked = $derived(offer ? null : bar.blocked);
  const words = $derived(offer ?? (bar.main && labelsOf(controller, bar.main)));
  const busy = $derived(!!controller.sending || controller.settling);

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
    if (controller.chairs && silent && /recorde|voice/.test(blocked?.code ?? ''))
      return [{ button: t('step.sound'), press: () => void media?.publisher.setMicrophone(true) }];
    return [];
  });
  const alternatives = $derived.by((): Choice[] => {
    // While names wait to be recorded, ending the roll or the vote is no alternative.
    const all = offer ? [offer.other ?? []].flat() : [...remedies, ...bar.others.map(choiceOf)];
    return all.slice(0, phone.current ? 1 : 2);
  });
  const detail = $derived.by(() => {
    if (blocked) return [blocked.arithmetic, blocked.remedy].filter(Boolean).join(' ');
    return controller.sending ? t('step.sending') : offer?.blocked || words?.line;
  });
</script>

{#snippet others()}
  {#each alternatives as other, place (place)}
    <Button
      kind="quiet"
      class={other.step ? 'step' : ''}
      href={other.href}
      {busy}
      onclick={other.press}
    >
      {other.button}
    </Button>
  {/each}
{/snippet}

{#snippet step()}
  {#if main}
    <Button
      kind={!offer && bar.main?.code.startsWith('change_') ? 'quiet' : 'primary'}
      class={main.step ? 'step' : ''}
      blocked={offer?.blocked ?? blocked?.reason ?? ''}
      quietReason
      {busy}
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
