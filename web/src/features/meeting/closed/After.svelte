<!-- The page of a closed session: its documents, the delivery of its dossier, and the receipt. -->
<script lang="ts">
  import CalendarClock from '@lucide/svelte/icons/calendar-clock';
  import Check from '@lucide/svelte/icons/check';
  import CheckCheck from '@lucide/svelte/icons/check-check';
  import Circle from '@lucide/svelte/icons/circle';
  import CirclePlay from '@lucide/svelte/icons/circle-play';
  import Download from '@lucide/svelte/icons/download';
  import Lock from '@lucide/svelte/icons/lock';
  import ZoomIn from '@lucide/svelte/icons/zoom-in';
  import ZoomOut from '@lucide/svelte/icons/zoom-out';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { get } from '$lib/api/client';
  import { lookUp, texts } from '$lib/i18n';
  import { clock, clockSeconds, day } from '$lib/i18n/format';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import { t as issuing } from '$features/documents/issuing/issued';
  import PdfLinks from '$features/documents/issuing/PdfLinks.svelte';
  import KeyChange from '$features/session/KeyChange.svelte';
  import { acquireSession } from '$features/session/protocol/connections.svelte';
  import { undelivered } from '$features/session/undelivered';
  import { reactiveNow } from '$lib/state/clock.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import { shortHash } from '$lib/ui/fingerprint';
  import Technical from '$lib/ui/Technical.svelte';
  import DocumentView from '$lib/ui/DocumentView.svelte';
  import { desk } from '$texts/vi/desk';
  import Archive from '$features/archive/Archive.svelte';
  import Absentees from './Absentees.svelte';
  import AfterStep from './AfterStep.svelte';
  import Correction from './Correction.svelte';
  import { numbered, deliverySteps, symbols, timeLeft } from './delivery';
  import { t as course } from '$texts/vi/course';

  let { id, leads }: { id: string; leads: boolean } = $props();
  const t = texts(desk);
  // The page is made anew for another session.
  // svelte-ignore state_referenced_locally
  const session = id;
  const { live, leave } = acquireSession(session, self.me?.account_id ?? '');
  $effect(() => leave);

  const issued = resource(() => get(`/api/sessions/${session}/issued`));
  issued.poll(() => (issued.value?.sealing ? 2000 : 10_000));

  let chosen = $state('minutes');
  let large = $state(false);
  const view = $derived(live.view);
  const delivery = $derived(view?.delivery);
  const kinds = $derived(delivery?.documents ?? []);
  const shown = $derived(kinds.includes(chosen) ? chosen : (kinds[0] ?? ''));
  const versions = $derived(issued.value?.documents.find(({ name }) => name === shown)?.versions);
  const receipt = $derived(delivery?.receipt ?? null);
  const warning = $derived(view && undelivered(view));
  const left = $derived.by(() => {
    if (!delivery?.minutes_due_at || receipt) return null;
    reactiveNow();
    return timeLeft(Date.parse(delivery.minutes_due_at) - live.now());
  });
  const kindName = (kind: string) => lookUp(desk, `after.kind.${kind}`) ?? kind;
</script>

{#if live.refused}
  <main class="page"><Banner urgent title={live.refused} /></main>
{:else if !view || !delivery}
  <main class="page" aria-busy="true"><p>{t('after.loading')}</p></main>
{:else}
  <div class="desk">
    {#if live.alarm}<Banner urgent title={live.alarm.title}>{live.alarm.why}</Banner>{/if}
    <KeyChange {live} />
    <main>
      <section class="side" aria-labelledby="documents-title">
        <div class="chips">
          {#if view.closed_at}
            <Chip kind="ok">
              {#snippet icon()}<Lock size={18} />{/snippet}
              {t('after.closed', { time: clock(view.closed_at) })}
            </Chip>
            {#if view.mode === 'in_room'}<Chip>{course('room.unrecorded')}</Chip>{/if}
          {:else}
            <Chip kind="warn">{t('after.not_over')}</Chip>
          {/if}
        </div>
        <h2 id="documents-title">{t('after.documents')}</h2>
        {#if kinds.length}
          <ul>
            {#each kinds as kind (kind)}
              <li>
                <button
                  class={['document', { chosen: kind === shown }]}
                  aria-pressed={kind === shown}
                  onclick={() => (chosen = kind)}
                >
                  <b>
                    {kindName(kind)}
                    {#if symbols[kind] && delivery.numbers[kind]}
                      {numbered(delivery.numbers[kind] ?? 0, symbols[kind] ?? '')}
                    {/if}
                  </b>
                  {#if kind === 'report' && receipt}
                    <Chip kind="ok">
                      {#snippet icon()}<CheckCheck size={18} />{/snippet}
                      {t('after.received', { time: clock(receipt.received_at) })}
                    </Chip>
                  {:else}
                    <span class="meta">{t('after.sealed')}</span>
                  {/if}
                </button>
              </li>
            {/each}
          </ul>
        {:else}
          <p class="second">{t('after.none')}</p>
        {/if}
        {#if delivery.minutes_due_at && !receipt}
          <p class="due">
            <CalendarClock size={22} />
            <span>
              <b>
                {t('after.due', {
                  time: clock(delivery.minutes_due_at),
                  day: day(delivery.minutes_due_at),
                })}
              </b>,
              {#if left}
                {t(left.over ? 'after.overdue' : 'after.left', {
                  left: left.days
                    ? t('after.days', { days: left.days, hours: left.hours })
                    : t('after.hours', { hours: left.hours, minutes: left.minutes }),
                })}.
              {/if}
            </span>
          </p>
        {/if}
        {#if leads}
          <div class="links">
            {#if view.mode !== 'in_room'}
              <Button small kind="quiet" href="/phien/{id}/ban-ghi">
                {#snippet icon()}<CirclePlay size={20} />{/snippet}
                {t('after.recording')}
              </Button>
            {/if}
            <Button small kind="quiet" href="/api/sessions/{id}/export" download="">
              {#snippet icon()}<Download size={20} />{/snippet}
              {t('after.export')}
            </Button>
            <Archive base="/api/sessions/{id}" cell recording={view.mode !== 'in_room'} />
          </div>
          <Absentees {id} />
        {/if}
      </section>
      <!-- Paper scrolls by keyboard. -->
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <section
        class="sheet"
        tabindex="0"
        aria-label={shown ? kindName(shown) : t('after.documents')}
      >
        {#if shown}
          <header>
            <h2>{kindName(shown)}</h2>
            <div class="tools">
              <Button small kind="quiet" onclick={() => (large = !large)}>
                {#snippet icon()}{#if large}<ZoomOut size={20} />{:else}<ZoomIn
                      size={20}
                    />{/if}{/snippet}
                {large ? t('after.smaller') : t('after.zoom')}
              </Button>
              {#if versions?.length}
                <PdfLinks {versions} />
              {:else if issued.value || issued.error}
                <Button
                  small
                  kind="quiet"
                  href="/api/sessions/{id}/reports/{shown}.pdf"
                  download=""
                >
                  {issuing('pdf.unsigned')}
                </Button>
              {/if}
            </div>
          </header>
          <DocumentView
            url="/api/sessions/{id}/reports/{shown}.html"
            label={kindName(shown)}
            {large}
          />
        {/if}
      </section>
      <section class="side right" aria-labelledby="path-title">
        <h2 id="path-title">{t('after.path')}</h2>
        <ol class="path">
          {#each deliverySteps(view) as step (step.key)}
            <li class={step.state}>
              {#if step.state === 'done'}<Check size={22} />
              {:else if step.state === 'failed'}<TriangleAlert size={22} />
              {:else}<Circle size={22} />{/if}
              <span>{t(`after.path.${step.key}`)}</span>
              {#if step.at}<span class="meta">{clock(step.at)}</span>{/if}
            </li>
          {/each}
        </ol>
        <hr class="rule" />
        <Correction {live} {delivery} />
        <h2>{t('after.receipt')}</h2>
        {#if receipt}
          <div class="receipt">
            <p class="by">
              <CheckCheck size={22} />{t('after.receipt.by', { committee: receipt.committee })}
            </p>
            <dl>
              <dt>{t('after.receipt.at')}</dt>
              <dd>{clockSeconds(receipt.received_at)}, {day(receipt.received_at)}</dd>
              <dt>{t('after.receipt.number')}</dt>
              <dd>{receipt.number}</dd>
            </dl>
          </div>
          <Technical>
            <p>{t('after.receipt.seal', { hash: shortHash(receipt.sha256) })}</p>
          </Technical>
        {:else}
          {#if warning}
            <p class="warn">{warning.detail}</p>
          {:else}
            <p class="second">{t('after.receipt.none')}</p>
          {/if}
          {#if delivery.attempts}
            <p>
              {t('after.attempts', { n: delivery.attempts })}
              {#if delivery.next_try_at}
                {t('after.next_try', { time: clock(delivery.next_try_at) })}
              {/if}
            </p>
          {/if}
        {/if}
      </section>
    </main>
    <AfterStep {id} {view} issued={issued.value} />
  </div>
{/if}

<style>
  .desk {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-width: 0;
  }
  main {
    flex: 1;
    min-height: 0;
    border-top: 1px solid var(--line);
    display: grid;
    grid-template-columns: 388px minmax(0, 1fr) 388px;
  }
  .side {
    display: flex;
    flex-direction: column;
    gap: 12px;
    padding: 12px 20px 20px;
    background: var(--surface);
    border-right: 1px solid var(--line);
    overflow-y: auto;
  }
  .right {
    border-right: 0;
    border-left: 1px solid var(--line);
  }
  .chips {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  header,
  .tools {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 12px;
  }
  h2 {
    font-size: 1.0625rem;
  }
  ul {
    display: flex;
    flex-direction: column;
    gap: 10px;
  }
  .document {
    display: flex;
    flex-direction: column;
    align-items: flex-start;
    gap: 8px;
    width: 100%;
    padding: 14px 16px;
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--surface);
    text-align: left;
  }
  .document.chosen {
    padding: 12px 14px;
    border: 3px solid var(--ink);
  }
  .due {
    display: flex;
    gap: 12px;
    padding: 14px 16px;
    border-radius: var(--r-control);
    background: var(--sunken);
    font-size: 1.0625rem;
  }
  .links {
    display: flex;
    flex-direction: column;
    gap: 8px;
    padding-top: 12px;
  }
  .sheet {
    display: flex;
    flex-direction: column;
    gap: 12px;
    padding: 12px 24px 24px;
    background: var(--sunken);
    overflow-y: auto;
  }
  .sheet header {
    width: 100%;
    max-width: 640px;
    margin: 0 auto;
  }
  .sheet:focus-visible {
    outline-offset: -3px;
  }
  .path {
    display: flex;
    flex-direction: column;
    gap: 10px;
  }
  .path li {
    display: flex;
    gap: 14px;
  }
  .path li span:first-of-type {
    flex: 1;
  }
  .done :global(svg) {
    color: var(--ok);
  }
  .ahead {
    color: var(--ink-3);
  }
  .failed,
  .warn {
    color: var(--warn);
  }
  .receipt {
    border: 1.5px solid var(--ok);
    border-radius: var(--r-control);
    overflow: hidden;
  }
  .by {
    display: flex;
    gap: 12px;
    padding: 9px 14px;
    background: var(--ok-tint);
    color: var(--ok);
    font-weight: 600;
  }
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 8px;
    padding: 12px 14px;
    font-size: 1rem;
  }
  dt {
    color: var(--ink-3);
  }
  dd {
    text-align: right;
    font-weight: 600;
  }
  @media (max-width: 1099px) {
    main {
      display: flex;
      flex-direction: column;
    }
    .side,
    .right {
      border: 0;
      border-bottom: 1px solid var(--line);
    }
    .sheet {
      padding: 12px 12px 24px;
    }
  }
</style>
