<!-- Present voters against the base, once as pips and once as words for each class of matter. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import QuorumMeter from './QuorumMeter.svelte';
  import { t } from '$texts/vi/chair';
  import { t as rehearsal } from '$texts/vi/rehearsal';
  import type { ConsoleController } from '$features/session/console/controller.svelte';

  let { controller }: { controller: ConsoleController } = $props();
  const quorum = $derived(controller.view.quorum);
  const ticks = $derived(
    [
      { at: quorum.needed_half, label: t('quorum.half', { n: quorum.needed_half }) },
      {
        at: quorum.needed_two_thirds,
        label: t('quorum.two_thirds', { n: quorum.needed_two_thirds }),
      },
      ...(quorum.attendance_floor
        ? [
            {
              at: quorum.attendance_floor,
              label: t('quorum.floor', { n: quorum.attendance_floor }),
            },
          ]
        : []),
    ].filter((tick, i, all) => tick.at > 0 && all.findIndex((other) => other.at === tick.at) === i),
  );
  const both = $derived(quorum.half_met && quorum.two_thirds_met && quorum.floor_met);
</script>

{#snippet line(met: boolean, text: string, needed: number)}
  <p class={met ? 'ok' : 'warn'}>
    {#if met}<Check size={22} />{:else}<TriangleAlert size={22} />{/if}
    <span><b>{text}</b>{t('quorum.needs', { n: needed })}</span>
  </p>
{/snippet}

<section aria-label={t('quorum.title')}>
  <header>
    <h2>{t('quorum.title')}</h2>
    <strong>{quorum.present}/{quorum.base}</strong>
  </header>
  <QuorumMeter
    present={quorum.present}
    base={quorum.base}
    {ticks}
    label={t('quorum.meter', { present: quorum.present, base: quorum.base })}
  />
  <div class="words" role="status" hidden={controller.stale}>
    {#if controller.view.kind === 'rehearsal'}
      <p>{rehearsal('no.quorum')}</p>
    {:else if both}
      <p class="ok"><Check size={22} /><b>{t('quorum.both')}</b></p>
    {:else if ['convened', 'waiting', 'open'].includes(controller.view.stage)}
      <p>{t('quorum.uncounted')}</p>
    {:else}
      {@render line(
        quorum.half_met,
        quorum.half_met
          ? t('quorum.half.enough')
          : t('quorum.half.short', { n: quorum.needed_half - quorum.present }),
        quorum.needed_half,
      )}
      {@render line(
        quorum.two_thirds_met,
        quorum.two_thirds_met
          ? t('quorum.two_thirds.enough')
          : t('quorum.two_thirds.short', { n: quorum.needed_two_thirds - quorum.present }),
        quorum.needed_two_thirds,
      )}
      {#if quorum.attendance_floor && !quorum.floor_met}
        <p class="warn">
          <TriangleAlert size={22} />
          <b>{t('quorum.floor.short', { n: quorum.attendance_floor })}</b>
        </p>
      {/if}
    {/if}
  </div>
</section>

<style>
  section {
    padding: 12px 20px 14px;
    background: var(--surface);
  }
  header {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: 12px;
    padding-bottom: 6px;
  }
  h2 {
    font-size: 1.0625rem;
  }
  strong {
    font-size: 1.5rem;
    font-weight: 700;
    line-height: 1.3;
  }
  .words:not([hidden]) {
    display: flex;
    flex-direction: column;
    gap: 6px;
    padding-top: 8px;
  }
  p {
    display: flex;
    gap: 10px;
    font-size: 1.0625rem;
    line-height: 1.35;
  }
  .ok {
    color: var(--ok);
  }
  .warn {
    color: var(--warn);
  }
</style>
