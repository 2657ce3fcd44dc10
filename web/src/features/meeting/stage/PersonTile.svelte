<!-- A person's tile on the stage: video, name and status. -->
<script lang="ts">
  import Hand from '@lucide/svelte/icons/hand';
  import MicOff from '@lucide/svelte/icons/mic-off';
  import Phone from '@lucide/svelte/icons/phone';
  import type { Snippet } from 'svelte';
  import Tile from '$lib/ui/Tile.svelte';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { givenName } from '$lib/i18n/written';
  import { roomStage } from '$texts/vi/room-stage';
  import { floorHolder, hallCount, speaks, standing, type Spot } from './layout';

  interface Props {
    view: SessionView;
    spot: Spot;
    /** Large: the plate says why this picture is here. Full: a small one with the whole name. */
    as?: 'large' | 'full' | 'small' | 'tiny';
    corner?: Snippet;
    /** How long the speaker has had the floor. */
    time?: string;
    pressed?: boolean;
    onpress?: () => void;
  }
  let { view, spot, as = 'small', corner, time = '', pressed = false, onpress }: Props = $props();
  const t = texts(roomStage);

  const large = $derived(as === 'large');
  const holder = $derived(floorHolder(view, spot));
  const name = $derived(spot.room ? t('roomPlate') : (spot.person?.name ?? spot.seat?.name ?? ''));
  const role = $derived(
    spot.person?.id === view.chair
      ? t('chairRole')
      : spot.person?.id === view.secretary
        ? t('secretaryRole')
        : (view.guest_people?.find(({ id }) => id === spot.person?.id)?.title ?? ''),
  );
  const why = $derived.by(() => {
    if (spot.screen) return t('sharing');
    // The floor is theirs, and nothing comes from their microphone.
    if (holder && spot.seat && !spot.own && !spot.room && !holder.microphone) return t('unheard');
    return holder ? t('onFloor') : spot.seat?.speaking ? t('speaking') : '';
  });
  const called = $derived.by(() => {
    const count = hallCount(view);
    if (spot.room) return count && as !== 'tiny' ? t('roomCount', { count }) : name;
    if (large) return [name, role].filter(Boolean).join(', ');
    return spot.own ? t('me') : as === 'full' ? name : givenName(name);
  });
  const call = $derived(view.telephones?.calls.find(({ person }) => person === spot.key));
  const place = $derived(view.queue.indexOf(spot.key) + 1);
  const now = $derived(large ? '' : standing(view, spot));
</script>

<Tile
  {name}
  plate={large ? why : called}
  plateBold={large ? (spot.room && holder ? holder.name : called) : ''}
  note={call?.stage === 'held' ? t('held') : now && t(now)}
  marked={now === 'notVoted'}
  picture={spot.screen ? spot.seat?.screen : spot.seat?.camera}
  paused={spot.seat?.paused}
  whole={spot.screen}
  own={spot.own && !spot.screen}
  room={spot.room}
  speaker={large}
  speaking={speaks(view, spot)}
  empty={spot.person?.attendance === 'dropped'}
  {corner}
  {pressed}
  act={t(pressed ? 'letGo' : 'keep', { name })}
  {onpress}
>
  {#snippet end()}
    {#if call && call.stage !== 'waiting'}<Phone size={16} /><span class="sr">{t('telephone')}</span
      >{/if}
    {#if holder && time}{time}
    {:else if place}<Hand size={16} /><span class="sr">{t('queue')}</span>{place}
    {:else if as !== 'tiny' && spot.seat && !spot.screen && !spot.seat.microphone}
      <MicOff size={16} /><span class="sr">{t('silent')}</span>
    {/if}
  {/snippet}
</Tile>
