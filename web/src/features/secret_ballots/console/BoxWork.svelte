<!-- What chair and secretary must know or do at each stage of a secret ballot on devices. -->
<script lang="ts">
  import type { Motion } from '$lib/api/types';
  import Banner from '$lib/ui/Banner.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import { t } from '$texts/vi/box';
  import { t as chair } from '$texts/vi/chair';
  import { hindrance, tooFewToOpen, yetToVote } from '../box';
  import BoxAwaited from './BoxAwaited.svelte';
  import type { ConsoleController } from '$features/session/console/controller.svelte';

  /** The people panel has them all. */
  const MOST_NAMES = 8;

  let { controller, motion }: { controller: ConsoleController; motion: Motion } = $props();
  const { box, state } = $derived(motion);
  const name = (person: string) => controller.name(person);
  const names = (people: string[]) => people.map(name).join(', ');
  /** A deputy at a console is not told who has voted. */
  const late = $derived(
    box?.voters.length === box?.voted ? yetToVote(controller.view, motion) : [],
  );
  const lateNames = $derived(
    late
      .slice(0, MOST_NAMES)
      .map(({ id }) => (box?.marking.includes(id) ? t('marking', { name: name(id) }) : name(id)))
      .join(', '),
  );
  /** After the close the board's own list says it, and while the key is made `BoxAwaited`. */
  const hindered = $derived(
    box && (state === 'open' || (state === 'proposed' && box.stage === 'ready'))
      ? box.board.filter((one) => hindrance(box, one))
      : [],
  );
  const atServers = $derived(
    state === 'proposed' || state === 'open' || (state === 'closed' && box?.stage !== 'counted'),
  );
</script>

{#if box}
  {#if state === 'proposed'}
    <p role="status">
      {#if box.stage === 'keying'}
        <Chip>{t('keying')}</Chip>
        {#if box.opens_when_ready}{t('keying.opens')}{/if}
      {:else}
        <Chip kind="ok">{t('ready')}</Chip>
      {/if}
    </p>
  {:else if state === 'open'}
    {#if late.length}
      <p>
        <b>{t('late', { n: late.length })}</b>
        {lateNames}{late.length > MOST_NAMES
          ? chair('vote.late.more', { n: late.length - MOST_NAMES })
          : ''}.
      </p>
    {/if}
    {#if motion.disconnected.length}
      <p class="warn">{t('disconnected', { names: names(motion.disconnected) })}</p>
    {/if}
  {:else if state === 'closed' && controller.chairs && box.stage !== 'counted'}
    <Banner kind="quiet" title={t('ask')}>{t('ask.help')}</Banner>
  {/if}
  {#if hindered.length}
    <p class="warn" role="status">
      {#each hindered as person (person)}
        <b>{t(`hindered.${hindrance(box, person)!}`, { name: name(person) })}</b>{' '}
      {/each}
      {t(
        !tooFewToOpen(box)
          ? 'hindered.enough'
          : state === 'open'
            ? 'hindered.repeat'
            : 'hindered.rekey',
      )}
    </p>
  {/if}
  {#if atServers}{#key `${box.id} ${box.stage}`}<BoxAwaited
        {controller}
        {motion}
        {box}
      />{/key}{/if}
  {#if box.without_device.length && (state === 'proposed' || state === 'open')}
    <p class="warn">
      <b>{t('no_device', { names: names(box.without_device) })}</b>
      {t('no_device.help')}
    </p>
  {/if}
  {#if box.exposure_warning && state !== 'announced'}
    <p class="warn" role="status"><b>{box.exposure_warning}</b></p>
  {/if}
{/if}

<style>
  .warn {
    color: var(--warn);
  }
</style>
