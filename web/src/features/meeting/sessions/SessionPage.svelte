<!-- The one page of a session: its present stage for this reader, or another section of it. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { get } from '$lib/api/client';
  import type { SessionDetail } from '$lib/api/types';
  import { cell } from '$lib/state/cell.svelte';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import { go, router } from '$lib/browser/router.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Sections from '$lib/ui/Sections.svelte';
  import WorkHeader from '$lib/ui/WorkHeader.svelte';
  import { sessionPage } from '$texts/vi/session-page';
  import { stages } from '$texts/vi/stages';
  import { ANSWERED } from '$features/session/confirming';
  import { markOf } from '$features/session/current-action';
  import { markFollowed } from '$features/session/followed.svelte';
  import { date } from '$features/session/hour';
  import Session from '../summons/Session.svelte';
  import { isOver } from '$features/session/sessions';
  import { SECTIONS, sectionAt, sectionsOf, type Section } from './sections';

  let { id, name = '' }: { id: string; name?: string } = $props();
  const t = texts(sessionPage);
  const address = $derived(`/phien/${id}`);
  const detail = resource(() => get(`/api/sessions/${id}`));
  const session = $derived(detail.value);
  const offered: Section[] = $derived(session ? sectionsOf(session) : []);
  const chairs = $derived(!!session?.i_chair);
  /** The bar below the summons leads the chair in, unless it asks to amend the list first. */
  const barLeadsIn = $derived(chairs && !session?.to_amend?.length);

  // The page is made anew for each address.
  const path = router.path;
  const asked = sectionAt(path);
  /** These ask the server for themselves: a former member signs, but reads no summons. */
  const standsAlone = asked === 'documents' || asked === 'recording' || asked === 'readers';
  /** Decided once, so that a change of stage takes nothing away from under the reader's hands. */
  let shown = $state<Section | undefined>(standsAlone ? asked : undefined);

  $effect(() => {
    if (!session || router.path !== path) return;
    untrack(() => cell.choose(session.cell_id));
    if (shown) return;
    // The chair and the minute-taker of a session need not be leaders.
    const there = asked && (offered.includes(asked) || (asked === 'after' && isOver(session)));
    if (!asked) shown = offered[0];
    else if (there && asked !== offered[0]) shown = asked;
    else go(address + location.search + location.hash, { replace: true });
  });

  // The committee's page leads back here, whichever section the reader then sees.
  onMount(() => {
    if (location.hash !== ANSWERED) return;
    markFollowed(markOf('confirm', id));
    markFollowed(markOf('answered', id));
    history.replaceState(history.state, '', location.pathname + location.search);
  });

  function label(section: Section, of: SessionDetail): string {
    if (section !== 'own') return t(section);
    if (of.cancelled || of.stage === 'convened') return t('own.before');
    return t(isOver(of) ? 'own.over' : 'own.running');
  }

  const sections = $derived(
    (shown && !offered.includes(shown) ? [...offered, shown] : offered).map((one, at) => ({
      href: at ? `${address}/${SECTIONS[one]}` : address,
      label: session ? label(one, session) : '',
      current: one === shown,
    })),
  );
  const onload = (newer: SessionDetail) => (detail.value = newer);
  /** A member came for the document, whose text must begin on a phone's first screen. */
  const reading = $derived(!!name && !session?.i_lead);
</script>

<svelte:head><title>{session?.title ?? t('title')}</title></svelte:head>

<WorkHeader
  title={session?.title ?? t('title')}
  detail={session && !reading
    ? `${date(session.meets_at)}. ${texts(stages)(session.cancelled ? 'cancelled' : session.stage)}`
    : ''}
  narrow={!session?.i_lead && !name && (!shown || shown === 'own' || shown === 'documents')}
>
  {#snippet end()}
    <!-- A leader moves a convened session below its summons. -->
    {#if session?.may_choose_time && !(session.i_lead && session.stage === 'convened' && shown !== 'own')}
      <Lazy
        of={() => import('../convening/GroupTime.svelte')}
        given={{ session, onchange: detail.reload }}
      />
    {/if}
    {#if session && shown === 'summons' && session.stage !== 'draft' && !isOver(session) && !barLeadsIn}
      <Button small href="{address}/chu-tri">{t('chair')}</Button>
    {/if}
  {/snippet}
  {#if session?.sittings?.length && !reading}
    <Lazy
      of={() => import('$features/session/Sittings.svelte')}
      given={{ sittings: session.sittings, current: id, base: '/phien' }}
    />
  {/if}
  {#if !reading}<Sections label={t('sections')} {sections} />{/if}
</WorkHeader>
{#if shown === 'documents'}
  <Lazy of={() => import('$features/documents/issuing/Issued.svelte')} given={{ id, name }} />
{:else if shown === 'recording'}
  <Lazy of={() => import('../closed/RecordingPage.svelte')} given={{ id }} />
{:else if shown === 'attendance'}
  <Lazy
    of={() => import('../closed/AttendancePage.svelte')}
    given={{ id, unrecorded: session?.mode === 'in_room' }}
  />
{:else if shown === 'readers'}
  <Lazy of={() => import('$features/accounts/access/AccessLogPage.svelte')} given={{ id }} />
{:else if shown === 'summons'}
  <Lazy of={() => import('../convening/Draft.svelte')} given={{ id, chairs, onload }} />
{:else if shown === 'after'}
  <Lazy of={() => import('../closed/After.svelte')} given={{ id, leads: !!session?.i_lead }} />
{:else if shown === 'assessment'}
  <main class="page">
    <Lazy of={() => import('../closed/Assessment.svelte')} given={{ id }} />
  </main>
{:else if shown === 'round'}
  <main class="page">
    <Lazy of={() => import('$features/oversight/dossier/RoundSummary.svelte')} given={{ id }} />
  </main>
{:else if shown === 'own'}
  <Session {id} {detail} />
{:else}
  <main class="page"><Loaded of={detail}>{#snippet children()}{/snippet}</Loaded></main>
{/if}
