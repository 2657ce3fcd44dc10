<!-- A person's tile on a stage: video, name and status. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Tile from '$lib/ui/Tile.svelte';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { givenName } from '$lib/i18n/written';
  import { roomStage } from '$texts/vi/room-stage';
  import { speaks, standing, type Spot } from './stage';

  interface Props {
    view: SessionView;
    spot: Spot;
    /** Large: the plate says why this picture is here. Full: a small one with the whole name. */
    as?: 'large' | 'full' | 'small';
    corner?: Snippet;
    pressed?: boolean;
    onpress?: () => void;
  }
  let { view, spot, as = 'small', corner, pressed = false, onpress }: Props = $props();
  const t = texts(roomStage);

  const name = $derived(spot.room ? t('roomPlate') : (spot.person?.name ?? spot.seat?.name ?? ''));
  const talks = $derived(speaks(view, spot));
  const holds = $derived(!!spot.person && view.floor?.person === spot.person.id);
  const role = $derived(
    spot.person?.id === view.chair
      ? t('chairRole')
      : spot.person?.id === view.secretary
        ? t('secretaryRole')
        : '',
  );
  /** The floor is theirs, and nothing comes from their microphone. */
  const unheard = $derived(holds && !!spot.seat && !spot.own && !spot.person?.microphone);
  const why = $derived(
    spot.screen
      ? t('sharing')
      : unheard
        ? t('unheard')
        : holds
          ? t('onFloor')
          : spot.seat?.speaking
            ? t('speaking')
            : t('onStage'),
  );
  const now = $derived(standing(view, spot));
</script>

{#if as === 'large'}
  <Tile
    {name}
    plate={why}
    plateBold={[name, role].filter(Boolean).join(', ')}
    picture={spot.screen ? spot.seat?.screen : spot.seat?.camera}
    paused={spot.seat?.paused}
    whole={spot.screen}
    own={spot.own && !spot.screen}
    room={spot.room}
    speaker
    speaking={talks}
    {corner}
    {pressed}
    act={t(pressed ? 'letGo' : 'keep', { name })}
    {onpress}
  />
{:else}
  <Tile
    {name}
    plate={spot.own ? t('me') : as === 'full' ? name : givenName(name)}
    note={now && t(now)}
    marked={now === 'notVoted'}
    picture={spot.screen ? spot.seat?.screen : spot.seat?.camera}
    paused={spot.seat?.paused}
    whole={spot.screen}
    own={spot.own}
    room={spot.room}
    speaking={talks}
    empty={!spot.room && !spot.seat && !spot.person?.connected}
    {pressed}
    act={t(pressed ? 'letGo' : 'keep', { name })}
    {onpress}
  />
{/if}
