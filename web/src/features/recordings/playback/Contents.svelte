<!-- The panel beside the player: chapters, and for an open recording its transcript and speakers. -->
<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { tick, type Snippet } from 'svelte';
  import type { HandedRecording } from '$lib/api/types';
  import { router } from '$lib/browser/router.svelte';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Tabs from '$lib/ui/Tabs.svelte';
  import { t } from '$texts/vi/chapters';
  import { desk } from '$texts/vi/desk';
  import { handover } from '$texts/vi/handover';
  import Transcript from '../transcription/Transcript.svelte';
  import ChapterList from './ChapterList.svelte';
  import { asksForTranscript } from './link';
  import { openDeadline } from './points';
  import Timeline from './Timeline.svelte';
  import type { Viewing } from './viewing.svelte';

  interface Props {
    viewing: Viewing;
    unrecorded?: boolean;
    /** Stands above the chapters. */
    children?: Snippet;
  }
  let { viewing, unrecorded = false, children }: Props = $props();
  const TABS = ['chapters', 'transcript', 'people'] as const;
  const linked = $derived(!!viewing.player && asksForTranscript(router.search));
  let tab = $derived<(typeof TABS)[number]>(linked ? 'transcript' : 'chapters');
  let panel: HTMLElement | undefined;
  let incidentsShown = 0;
  const player = $derived(viewing.player);
  const tabs = $derived(
    TABS.slice(0, player ? undefined : 1).map((value) => ({ value, label: t(`tab.${value}`) })),
  );
  const incidents = $derived(viewing.points.filter(({ kind }) => kind === 'incident').length);
  const lateUntil = $derived(player && openDeadline(player.recording, Date.now()));
  const handed = $derived<Partial<HandedRecording> | undefined>(player?.recording);

  // The tabs share one scrolling panel.
  $effect.pre(() => {
    void tab;
    panel?.scrollTo(0, 0);
  });

  async function showNextIncident() {
    tab = 'chapters';
    await tick();
    const row = panel?.querySelectorAll('.incident')[incidentsShown++ % incidents];
    row?.scrollIntoView({ block: 'center' });
    row?.querySelector('button')?.focus();
  }
</script>

<div class="contents">
  <div class="head">
    <Tabs label={t('contents')} {tabs} bind:value={tab} panel="contents" />
    {#if incidents}
      <button onclick={showNextIncident}>
        <TriangleAlert size={18} />{t('count.incident', { n: incidents })}
      </button>
    {/if}
  </div>
  {#if handed?.elsewhere?.length}
    <div class="late missing" role="status">
      <p>{texts(handover)('elsewhere.count', { n: handed.elsewhere.length })}</p>
      <Button small kind="quiet" onclick={viewing.load}>{t('reload')}</Button>
    </div>
  {/if}
  <div
    id="contents-{tab}"
    role="tabpanel"
    tabindex="0"
    aria-labelledby="contents-tab-{tab}"
    bind:this={panel}
  >
    {#if player && tab === 'transcript'}
      <Transcript base={viewing.base()} {player} />
    {:else if player && tab === 'people'}
      <Timeline {player} />
    {:else}
      {@render children?.()}
      {#if lateUntil}
        <div class="late">
          <p>{texts(desk)('dossier.points.late', { time: clock(lateUntil) })}</p>
          <Button small kind="quiet" onclick={viewing.load}>{t('reload')}</Button>
        </div>
      {/if}
      {#if player}<ErrorText text={viewing.opening.error} />{/if}
      <ChapterList {viewing} {unrecorded} />
    {/if}
  </div>
</div>

<style>
  .contents {
    display: flex;
    flex-direction: column;
    height: 100%;
  }
  .head,
  .late {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    padding: 0 4px;
    border-bottom: 1px solid var(--line);
    font-size: 1rem;
  }
  .head :global([role='tablist']) {
    flex-wrap: wrap;
    border: 0;
  }
  .head :global([role='tab']) {
    padding-inline: 8px;
    min-height: 44px;
    font-size: 1rem;
  }
  .late {
    padding: 4px 16px;
  }
  .missing {
    gap: 8px;
    background: var(--warn-tint);
  }
  .missing p {
    flex: 1 1 10rem;
  }
  button {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 44px;
    padding: 0 12px;
    border: 0;
    background: none;
    color: var(--warn);
    font-weight: 600;
    outline-offset: -3px;
  }
  [role='tabpanel'] {
    position: relative;
    overflow-y: auto;
    outline-offset: -3px;
  }
</style>
