<!-- The chair's next lawful step as the server names it, or why it must wait. -->
<script lang="ts">
  import ChevronUp from '@lucide/svelte/icons/chevron-up';
  import { MediaQuery } from 'svelte/reactivity';
  import Mic from '@lucide/svelte/icons/mic';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import Button from '$lib/ui/Button.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import { t } from '$texts/vi/chair';
  import { elsewhere } from './acts';
  import type { ConsoleController } from './controller.svelte';
  import { labelsOf } from './labels';
  import { unfinished } from '../course/unfinished';

  let { controller, media }: { controller: ConsoleController; media: MediaRoom | null } = $props();
  const narrow = new MediaQuery('max-width: 1099px');
  const proposed = $derived(controller.view.next);
  /** Without a chair nothing goes on: taking it comes before all but being counted oneself. */
  const vacant = $derived(
    proposed.act?.command === 'check-in'
      ? undefined
      : proposed.others.find((act) => act.command === 'take-chair'),
  );
  const next = $derived(
    vacant
      ? {
          act: vacant,
          blocked: null,
          others: [
            ...(proposed.act ? [proposed.act] : []),
            ...proposed.others.filter((act) => act !== vacant),
          ],
        }
      : proposed,
  );
  const words = $derived(next.act ? labelsOf(controller, next.act) : null);
  const blocked = $derived(next.blocked);
  const alternatives = $derived(next.others.filter((act) => !elsewhere(act, controller.view)));
  /** The recorder waits for a voice, and this device gives none. */
  const mute = $derived(
    controller.chairs &&
      !!media &&
      ['on', 'lost'].includes(media.state) &&
      !media.microphone &&
      /recorde|voice/.test(blocked?.code ?? ''),
  );
  /** On a narrow screen more than one alternative waits behind a press. */
  const folds = $derived(narrow.current && alternatives.length > 1);
  let unfolded = $state(false);
  /** What is entered after the reading has the minutes read again. */
  const owed = $derived(
    controller.chairs && controller.view.stage === 'concluding'
      ? unfinished(controller.view.work, controller.now).at(-1)
      : '',
  );
  const detail = $derived(
    blocked
      ? [blocked.arithmetic, blocked.remedy].filter(Boolean).join(' ')
      : owed || (words?.line ?? ''),
  );
</script>

{#snippet each(small: boolean)}
  {#each alternatives as other (other.command + JSON.stringify(other.body))}
    <!-- When the step is refused its lawful alternative takes the second place, never the first. -->
    <Button {small} kind={blocked ? 'second' : 'quiet'} onclick={() => controller.press(other)}>
      {labelsOf(controller, other).button}
    </Button>
  {/each}
{/snippet}

{#snippet others()}
  {#if blocked?.code === 'roster_changed'}
    <Button small={narrow.current} href="/phien/{controller.view.id}/chuan-bi"
      >{t('step.prepare')}</Button
    >
  {/if}
  {#if mute}
    <Button small={narrow.current} onclick={() => void media?.setMicrophone(true)}>
      {#snippet icon()}<Mic size={22} />{/snippet}
      {t('step.sound')}
    </Button>
  {/if}
  {#if folds}
    {#if unfolded}<div class="list">{@render each(true)}</div>{/if}
    <button class="fold" aria-expanded={unfolded} onclick={() => (unfolded = !unfolded)}>
      {t('step.others')}<ChevronUp size={20} />
    </button>
  {:else}
    {@render each(narrow.current)}
  {/if}
{/snippet}

{#snippet step()}
  {#if next.act && words}
    {@const act = next.act}
    <Button
      kind={act.code === 'change_ballot' ? 'quiet' : 'primary'}
      blocked={blocked?.reason ?? ''}
      quietReason
      busy={!!controller.sending}
      onclick={() => controller.press(act)}
    >
      {words.button}
    </Button>
  {/if}
{/snippet}

{#if controller.refused && !controller.asking}
  <p class="refused" role="alert">{controller.refused}</p>
{/if}
{#if blocked}
  <!-- Where nothing can be pressed yet, nothing was refused. -->
  <NextStepBar title={blocked.reason} {detail} refused={!!next.act} {others} {step} />
{:else if words}
  <NextStepBar
    title={words.head}
    detail={controller.sending ? t('step.sending') : detail}
    {others}
    {step}
  />
{:else}
  <NextStepBar title={t('step.nothing')} {others} />
{/if}

<style>
  .fold {
    display: inline-flex;
    align-items: center;
    justify-content: center;
    gap: 6px;
    min-height: 48px;
    padding: 6px 10px;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--r-control);
    background: var(--surface);
    font-size: 1.0625rem;
    font-weight: 600;
    line-height: 1.25;
  }
  .fold :global(svg) {
    transition: rotate var(--fade);
  }
  .list {
    flex: 1 0 100%;
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  .fold[aria-expanded='true'] :global(svg) {
    rotate: 180deg;
  }
  .refused {
    padding: 12px 24px;
    background: var(--warn-tint);
    border-top: 1px solid var(--warn);
    color: var(--warn);
    font-weight: 600;
  }
</style>
