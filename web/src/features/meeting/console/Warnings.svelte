<!-- What is wrong with the session or its server, above the console's body. -->
<script lang="ts">
  import WifiOff from '@lucide/svelte/icons/wifi-off';
  import { clock } from '$lib/i18n/format';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import { t } from '$texts/vi/chair';
  import { t as course } from '$texts/vi/course';
  import { isSecret } from '$features/session/types';
  import { isOver } from '$features/session/sessions';
  import { minutesLeft } from '$features/recordings/retention/disk-space';
  import type { ConsoleController } from '$features/session/console/controller.svelte';

  let { controller, live }: { controller: ConsoleController; live: LiveSession } = $props();
  const view = $derived(controller.view);
  const ended = $derived(isOver(view));
  const away = $derived(view.chair_away_since);
  const asked = $derived(view.chair_asked_until);
  const minutes = $derived(
    minutesLeft(view.recorder.disk_free, view.people.filter((one) => one.connected).length),
  );
</script>

<div>
  {#if live.alarm}
    <Banner urgent title={live.alarm.titleDesk}>{live.alarm.whyDesk}</Banner>
  {:else if live.link === 'lost'}
    <Banner urgent title={t('console.lost')}>
      {#snippet icon()}<WifiOff size={22} />{/snippet}
    </Banner>
  {:else if view.trouble}
    <Banner urgent title={t('banner.trouble')}>{view.trouble}</Banner>
  {:else if view.recorder.state === 'stopped'}
    <Banner
      urgent
      title={t('banner.recorder', {
        reason: view.recorder.reason || t('banner.recorder.unknown'),
      })}
    >
      {t('banner.recorder.more')}
    </Banner>
  {:else if minutes !== null && view.recorder.state === 'recording'}
    <Banner title={t('banner.disk', { minutes })}>{t('banner.disk.more')}</Banner>
  {:else if !away && !view.upper_committee_connected && !ended && view.opened_at && view.kind !== 'rehearsal'}
    <Banner kind="quiet" title={t('banner.offline')}>{t('banner.offline.more')}</Banner>
  {/if}
  {#if isSecret(view) && !ended}
    <Banner title={course('secret.title')}>{course('secret.help')}</Banner>{/if}
  <!-- Who may take the chair must read this whatever else is wrong. -->
  {#if view.leaderless}
    <Banner
      title={away ? t('console.leaderless.since', { time: clock(away) }) : t('console.leaderless')}
    >
      {view.leaderless}
    </Banner>
  {:else if away}
    <Banner title={t('console.away', { time: clock(away) })}>{t('console.away.more')}</Banner>
  {:else if asked && !controller.chairs}
    <Banner title={t('console.asked')}>{t('console.asked.more', { time: clock(asked) })}</Banner>
  {/if}
</div>

<style>
  div > :global(.banner) {
    padding-block: 8px;
    font-size: 1rem;
    line-height: 1.35;
  }
  div > :global(.banner + .banner) {
    border-top: 1px solid var(--warn);
  }
</style>
