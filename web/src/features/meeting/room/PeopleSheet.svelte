<!-- The list of the session's people. -->
<script lang="ts">
  import MapPin from '@lucide/svelte/icons/map-pin';
  import type { Snippet } from 'svelte';
  import Button from '$lib/ui/Button.svelte';
  import { inGroups } from '$lib/ui/fingerprint';
  import ConnectionQuality from '$lib/ui/ConnectionQuality.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import PersonRow from './PersonRow.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import type { Person, SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import { roomStage } from '$texts/vi/room-stage';
  import { roomSheets } from '$texts/vi/room-sheets';
  import { ledCell } from '../recovery/helping.svelte';
  import { callStatus } from '../telephone/calls';

  interface Props {
    view: SessionView;
    above: Snippet;
    onclose: () => void;
    ongive: (name: string) => void;
  }
  let { view, above, onclose, ongive }: Props = $props();
  const t = texts(roomStage);
  const s = texts(roomSheets);
  const mine = $derived(view.people.find((person) => person.id === view.me));
  const of = (...kinds: Person['attendance'][]) =>
    view.people.filter((person) => kinds.includes(person.attendance));
  const sections = $derived([
    { title: 'peopleDropped', rows: of('dropped') },
    { title: 'peoplePresent', rows: of('present') },
    { title: 'peopleExpected', rows: of('expected') },
    { title: 'peopleLeft', rows: of('left') },
    { title: 'peopleAbsent', rows: of('absent', 'absent_reason') },
    { title: 'peopleRemoved', rows: of('removed') },
  ] as const);

  function detail(person: Person): string {
    const call = callStatus(view, person.id);
    const parts = [person.title, call];
    if (!person.official) parts.push(s('probationary'));
    if (person.attendance === 'dropped' && person.since && !call) {
      parts.push(s('lostAt', { time: clock(person.since) }));
    }
    if (person.reason) parts.push(person.reason);
    return parts
      .filter(Boolean)
      .map((part, i) => (i ? part.charAt(0).toLowerCase() + part.slice(1) : part))
      .join(', ');
  }
</script>

<Sheet label={t('people')} title {above} {onclose}>
  {#if view.may.includes('ask-chair')}
    <Button kind="quiet" small wide onclick={() => (onclose(), ongive('ask-chair'))}>
      {s('askChair')}
    </Button>
  {/if}
  {#if ledCell(view)}
    <Lazy of={() => import('../recovery/HelpButton.svelte')} given={{ onopen: onclose }} />
  {/if}
  {#each sections as section (section.title)}
    {#if section.rows.length}
      <h3>{s(section.title, { count: section.rows.length })}</h3>
      <div class="rows">
        {#each section.rows as person (person.id)}
          <PersonRow name={person.name} detail={detail(person)} honour={person.honour}>
            {#snippet end()}
              {#if person.place === 'in_room'}
                <span class="place"><MapPin size={18} />{s('inRoom')}</span>
              {:else if person.connected}
                <ConnectionQuality line={person.line} />
              {/if}
            {/snippet}
          </PersonRow>
        {/each}
      </div>
    {/if}
  {/each}
  {#if mine?.key_id}
    <p class="key">{s('keyTitle', { key: inGroups(mine.key_id) })}</p>
    <p class="meta">{s('keyWhy')}</p>
  {/if}
</Sheet>

<style>
  h3 {
    padding: 16px 0 8px;
  }
  .rows {
    border: 1px solid var(--line);
    border-bottom: 0;
    border-radius: var(--r-card);
    overflow: hidden;
  }
  .place {
    display: inline-flex;
    align-items: center;
    gap: 8px;
  }
  .key {
    padding-top: 20px;
    font-weight: 600;
  }
</style>
