<!-- One face of a roll call or vote, with its ballot. A press makes it large. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Minus from '@lucide/svelte/icons/minus';
  import Vote from '@lucide/svelte/icons/vote';
  import X from '@lucide/svelte/icons/x';
  import type { TrackListed } from '$lib/api/types';
  import { initials } from '$lib/i18n/written';
  import { t } from '$texts/vi/player';
  import type { Standing } from './counts';
  import type { Player } from './player.svelte';
  import VideoTrack from './VideoTrack.svelte';

  interface Props {
    player: Player;
    key: string;
    name: string;
    label: string;
    track: TrackListed | null;
    standing?: Standing;
    isRoll?: boolean;
  }
  let { player, key, name, label, track, standing = 'waiting', isRoll = false }: Props = $props();
  const ICONS = { approve: Check, present: Check, disapprove: X, abstain: Minus, counted: Vote };
  const ballot = $derived.by(() => {
    if (standing === 'waiting' || standing === 'absent') return null;
    return isRoll ? 'present' : standing;
  });
  const Icon = $derived(ballot && ICONS[ballot]);
  const description = $derived(ballot ? `${name}: ${t(`face.${ballot}`)}` : name);
</script>

<button class="face" title={description} onclick={() => player.enlarge(key)}>
  {#if track}
    <VideoTrack {player} {track} {name} isOneOfMany />
  {:else}
    <span class="initials" aria-hidden="true">{initials(name)}</span>
  {/if}
  <span class="sr">{description}</span>
  {#if ballot === 'disapprove' || ballot === 'abstain'}
    <span class="choice" aria-hidden="true">{t(`face.${ballot}`)}</span>
  {/if}
  <span class={['foot', { cast: ballot }]} aria-hidden="true">
    <span class="name">{label}</span>
    {#if Icon}
      <Icon size={16} strokeWidth={ballot === 'counted' ? 2 : 3} />
    {/if}
  </span>
</button>

<style>
  button {
    position: relative;
    overflow: hidden;
    min-width: 0;
    min-height: 0;
    padding: 0;
    border: 0;
    border-radius: 6px;
    outline-offset: -3px;
    background: var(--stage-2);
    color: var(--on-stage);
    font-size: 0.875rem;
    line-height: 1.25;
  }
  .initials {
    position: absolute;
    inset: 0 0 1.25em;
    display: grid;
    place-items: center;
    color: var(--on-stage-2);
    font-weight: 600;
  }
  .foot {
    position: absolute;
    inset: auto 0 0;
    display: flex;
    align-items: center;
    padding: 0 4px;
    background: var(--veil);
  }
  .choice {
    position: absolute;
    inset: 0 0 auto;
  }
  .choice::first-letter {
    text-transform: uppercase;
  }
  .cast,
  .choice {
    background: var(--on-stage);
    color: var(--stage);
  }
  .name {
    flex: 1;
    overflow-wrap: anywhere;
    text-align: left;
  }
</style>
