<!-- Explains the current step of a tour, and names and rings the button to press. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import type { DemoTour, SessionView } from '$lib/api/types';
  import { resource } from '$lib/state/resource.svelte';
  import { router } from '$lib/browser/router.svelte';
  import { ALTER_PAGE, GUEST_PAGE, START_PAGE } from './current-tour';
  import { alterStep, auditStep, watchStep } from './officer-steps';
  import Outcome from './Outcome.svelte';
  import { LEAD_MS, skipPause } from './playback';
  import { Routine } from './routine.svelte';
  import { everyRefresh, findVisible, liveSession, shows } from './screen.svelte';
  import { linesOf, quotedLines, script } from './script';
  import { chairStep, memberStep, signingStep } from './session-steps';
  import { factorStep, factsOf, STEP_COUNT, type Step } from './steps';
  import { entryLink, language, pageOf, ROLES, t } from './tour';

  const MINUTES_STEPS = ['minutes', 'agree_minutes', 'paper'];

  let { tour, onend }: { tour: DemoTour; onend: () => void } = $props();
  let step = $state.raw<Step>({ name: 'loading', number: 0 });
  let sentence = $state('');
  let button = $state.raw<HTMLElement>();
  let firstQuote = $state.raw<HTMLElement>();
  let label = $state('');
  let height = $state(0);
  let strip: HTMLElement;
  let hasOpenedMinutes = false;

  const name = $derived(step.name);
  const total = $derived(STEP_COUNT[tour.role]);
  const headingEnd = $derived(sentence.indexOf(':') + 1);
  const demo = resource(() => get('/api/demo/people'));
  const showsAnswers = $derived(name === 'verdict' || name === 'ownVerdict');
  /** Where the screen has no button for the next step, the strip has a link. */
  const link = $derived.by(() => {
    if (name === 'checked') return { to: ALTER_PAGE, text: t('alter.title') };
    if (name === 'watched') {
      const officer = demo.value?.people.find((person) => person.tour === 'officer');
      return officer && { to: `${entryLink(officer, 'officer')}&watched`, text: t('audit') };
    }
    if (!showsAnswers) return undefined;
    const start = quotedLines(tour.session_id)[0]?.starts_at ?? tour.vote_at;
    const moment = start ? `&luc=${Date.parse(start) - LEAD_MS}&nghe` : '';
    return { to: `${pageOf(tour)}?phan=ban-ghi${moment}`, text: t('hear') };
  });

  const pressKey = $derived(`${name} ${label}`);
  const routine = new Routine(() =>
    step.isRoutine && button && label ? { key: pressKey, button } : undefined,
  );
  const demoPresses = $derived(!!step.isRoutine && !routine.isLeftToVisitor(pressKey));

  function officerStep(): Step {
    if (tour.watch_url)
      return router.path === GUEST_PAGE ? watchStep() : { name: 'away', number: 0 };
    if (router.path === ALTER_PAGE) return alterStep();
    if (router.path !== pageOf(tour)) return { name: 'away', number: 0 };
    return auditStep({ isOwn: !!tour.own, lines: linesOf(tour.session_id), hasOpenedMinutes });
  }

  function currentStep(view?: SessionView | null): Step {
    if (tour.role === 'officer') return officerStep();
    if (router.path === `/phien/${tour.session_id}/ky`) return signingStep();
    if (router.path !== pageOf(tour)) return { name: 'away', number: 0 };
    if (!view) return { name: 'loading', number: 0 };
    if (['abandoned', 'adjourned'].includes(view.stage)) return { name: 'stopped', number: 0 };
    const isSpeaking = !!script.value?.speaking_soon;
    return tour.role === 'chair' ? chairStep(view, isSpeaking) : memberStep(view, isSpeaking);
  }

  function findFirstQuote(): HTMLElement | undefined {
    const lines = quotedLines(tour.session_id);
    const paragraphs = [...document.querySelectorAll<HTMLElement>('p:not([data-subtitles] p)')];
    return paragraphs.find(({ textContent }) => lines.some(({ vi }) => textContent.includes(vi)));
  }

  everyRefresh(() => {
    if (shows('.bar .busy')) return; // one press can give several commands
    const view = liveSession(tour.session_id)?.view;
    step = factorStep() ?? currentStep(view);
    sentence = t(`step.${step.name}`, view ? factsOf(view) : {});
    button = step.button ? findVisible(step.button) : undefined;
    label = button && !button.ariaDisabled ? button.innerText.trim().replace(/\n.*/s, '') : '';
    if (step.name === 'paper') hasOpenedMinutes = true;
    firstQuote = MINUTES_STEPS.includes(step.name) ? findFirstQuote() : undefined;
    if (step.isSpoken) skipPause(linesOf(tour.session_id));
  });

  $effect(() => {
    const ringed = button;
    ringed?.setAttribute('data-tour-target', '');
    return () => ringed?.removeAttribute('data-tour-target');
  });

  $effect(() => {
    if (name === 'playingDebate') findVisible('.player')?.scrollIntoView({ block: 'center' });
    // A button further away stays where it is, because what the step explains is above it.
    else if (button && button.getBoundingClientRect().top < 1.25 * innerHeight)
      button.scrollIntoView({ block: 'nearest' });
  });

  // The minutes begin with formalities, so the tour goes to the first speech that they quote.
  $effect(() => firstQuote?.scrollIntoView());

  $effect(() => {
    const root = document.documentElement;
    root.classList.add('touring');
    root.style.setProperty('--tour-height', `${height}px`);
    return () => root.classList.remove('touring');
  });

  /** A modal dialog makes the strip inert, so a press on it reaches only the page's root. */
  function pressBehindDialog({ target, clientX: x, clientY: y }: MouseEvent) {
    if (target !== document.documentElement) return;
    for (const control of strip.querySelectorAll<HTMLElement>('a, button')) {
      const { left, right, top, bottom } = control.getBoundingClientRect();
      if (left <= x && x < right && top <= y && y < bottom) control.click();
    }
  }
</script>

<svelte:window onclick={pressBehindDialog} />

<aside
  bind:this={strip}
  aria-label="Demo"
  lang={language}
  data-step={name}
  data-routine={demoPresses || undefined}
  bind:offsetHeight={height}
>
  <a class="demo" href={START_PAGE} title={t('startPage')}>Demo</a>
  <p role="status">
    <b>
      {#if step.number}{t('progress', { step: step.number, total })} ·{/if}
      {sentence.slice(0, headingEnd)}
    </b>
    {sentence.slice(headingEnd)}
    {#if step.isSpoken}
      <b>{t('listen')}</b>
    {:else if link}
      {t(demoPresses ? 'demoPresses' : 'press')} <a class="named" href={link.to}>{link.text}</a>.
    {:else if label}
      {t(demoPresses ? 'demoPresses' : 'press')}
      <button class="named" onclick={() => button?.click()}>{label}</button>.
    {:else if name === 'away'}
      <a href={pageOf(tour)}>{t('return')}</a>
    {/if}
    {#if showsAnswers}<Outcome sessionId={tour.session_id} />{/if}
  </p>
  <nav aria-label={t('tours')}>
    {#each ROLES as role (role)}
      {const person = $derived(demo.value?.people.find((person) => person.tour === role))}
      {#if person}
        <a href={entryLink(person, role)} aria-current={role === tour.role} data-tour-role={role}>
          {t(role)}
        </a>
      {/if}
    {/each}
  </nav>
  <button onclick={onend}>{t('hide')}</button>
</aside>

<style>
  aside {
    position: sticky;
    top: 0;
    z-index: 20;
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 2px 16px;
    min-height: 44px;
    padding: 4px var(--side);
    border-bottom: 2px solid var(--gold);
    background: var(--sunken);
    font-size: 0.9375rem;
    line-height: 1.25;
  }
  p {
    flex: 1;
  }
  .demo {
    color: var(--gold-ink);
    font-weight: 600;
  }
  button {
    padding: 0;
    border: 0;
    background: none;
    color: var(--ink-2);
    font: inherit;
    cursor: pointer;
  }
  .named {
    color: var(--red-ink);
    text-decoration: underline;
    font-weight: 600;
  }
  p a.named {
    padding-inline: 6px;
    outline-offset: -2px;
  }
  nav {
    display: flex;
    padding: 2px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-small);
    background: var(--surface);
  }
  nav a {
    padding: 5px 10px;
    border-radius: var(--r-chip);
    color: var(--ink-2);
    text-decoration: none;
  }
  nav a[aria-current='true'] {
    background: var(--ink);
    color: var(--surface);
  }
  @media (max-width: 799px) {
    aside {
      flex-wrap: wrap;
      column-gap: 4px;
      padding: 4px 10px;
      font-size: 0.875rem;
    }
    nav a {
      padding-inline: 6px;
    }
    /* Room for three lines, so that the screen below does not move with each step. */
    p {
      order: 1;
      flex-basis: 100%;
      min-height: 3.75em;
    }
  }
  :global(.touring [data-tour-target]) {
    outline: 3px solid var(--gold);
    outline-offset: 3px;
    scroll-margin: 110px; /* clear of the strip and of the bottom bar */
  }
  /* A modal dialog is drawn above everything, so it has to leave the strip's place free. */
  :global(.touring #app dialog),
  :global(.touring #app dialog::backdrop) {
    top: var(--tour-height);
    max-height: calc(100% - var(--tour-height));
  }
</style>
