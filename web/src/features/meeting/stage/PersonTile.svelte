<!-- A person's tile on the stage: video, name and status. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Hand from '@lucide/svelte/icons/hand';
  import MicOff from '@lucide/svelte/icons/mic-off';
  import Phone from '@lucide/svelte/icons/phone';
  import type { Snippet } from 'svelte';
  import Tile from '$lib/ui/Tile.svelte';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { roomStage } from '$texts/vi/room-stage';
  import EndTurn from './EndTurn.svelte';
  import {
    floorHolder,
    hallCount,
    isGuestSpot,
    shortSiteName,
    siteOfSeat,
    speaks,
    standing,
    type Spot,
  } from './layout';
  import { lostVoice } from './lost-voice.svelte';
  import type { TileActions } from './tile-actions';

  interface Props {
    view: SessionView;
    spot: Spot;
    /** Large: the plate says why this picture is here. Full: a small one with the whole name. */
    as?: 'large' | 'full' | 'small' | 'tiny';
    corner?: Snippet;
    /** How long the speaker has had the floor. */
    time?: string;
    pressed?: boolean;
    actions?: TileActions;
  }
  let { view, spot, as = 'small', corner, time = '', pressed = false, actions }: Props = $props();
  const t = texts(roomStage);

  const large = $derived(as === 'large');
  const holder = $derived(spot.screen ? undefined : floorHolder(view, spot));
  const site = $derived(spot.cutSite ?? (spot.room ? siteOfSeat(view, spot.seat) : undefined));
  const name = $derived(
    spot.room ? (site?.name ?? t('roomPlate')) : (spot.person?.name ?? spot.seat?.name ?? ''),
  );
  const shortName = $derived(spot.person?.short_name ?? name);
  const role = $derived(
    spot.person?.id === view.chair
      ? t('chairRole')
      : spot.person?.id === view.secretary
        ? t('secretaryRole')
        : (view.guest_people?.find(({ id }) => id === spot.person?.id)?.title ?? ''),
  );
  const why = $derived.by(() => {
    if (spot.screen) return t('sharing');
    if (holder?.attendance === 'dropped' && !spot.own) return t('unheard');
    // The floor is theirs, and nothing comes from their microphone.
    const hasOwnMicrophone = !!spot.seat || (holder?.place === 'remote' && !call);
    if (spot.own && holder?.place === 'remote' && !call && !spot.seat?.microphone) return '';
    const sendsSound = holder?.microphone || spot.seat?.speaking;
    const isSilent = hasOwnMicrophone && !spot.own && !spot.room && !sendsSound;
    if (holder && (isSilent || lostVoice.person === holder.id)) return t('unheard');
    return holder ? t('onFloor') : spot.seat?.speaking ? t('speaking') : '';
  });
  const called = $derived.by(() => {
    const count = spot.cutSite ? 0 : hallCount(view, spot.seat);
    if (site) {
      const siteName = as === 'small' || as === 'tiny' ? shortSiteName(name) : name;
      return count && as !== 'tiny' ? `${siteName} (${count})` : siteName;
    }
    if (spot.room) return count && as !== 'tiny' ? t('roomCount', { count }) : name;
    if (large) return [name, role].filter(Boolean).join(', ');
    if (spot.screen) return `${t('sharing')} ${shortName}`;
    if (spot.own) return t('me');
    const shownName = as === 'full' ? name : shortName;
    return isGuestSpot(view, spot) ? t('guestPlate', { name: shownName }) : shownName;
  });
  const call = $derived(view.telephones?.calls.find(({ person }) => person === spot.key));
  const place = $derived(view.queue.indexOf(spot.key) + 1);
  const now = $derived(large ? '' : standing(view, spot));
  const onRoll = $derived(now === 'checkedIn' || now === 'notCheckedIn');
  const act = $derived.by(() => {
    if (actions?.opensActions && spot.person) return t('actionsFor', { name });
    return t(pressed ? 'letGo' : 'keep', { name });
  });
</script>

{#snippet rollMark()}
  {#if now === 'checkedIn'}
    <span class="tick"><Check size={18} /><span class="sr">{t('checkedIn')}</span></span>
  {:else}
    <span class="not-yet">{t('notCheckedIn')}</span>
  {/if}
{/snippet}

{#snippet endTurn()}
  {#if holder && actions?.endTurn}<EndTurn person={holder.id} onend={actions.endTurn} />{/if}
{/snippet}

<Tile
  {name}
  plate={large ? why : called}
  plateBold={large ? (spot.room && holder ? holder.name : called) : ''}
  note={call?.stage === 'held' ? t('held') : now && !onRoll ? t(now) : ''}
  marked={now === 'notVoted'}
  picture={spot.screen ? spot.seat?.screen : spot.seat?.camera}
  paused={spot.seat?.paused}
  whole={spot.screen}
  own={spot.own && !spot.screen}
  room={spot.room}
  speaker={large}
  speaking={!spot.screen && speaks(view, spot)}
  empty={!!spot.cutSite || spot.person?.attendance === 'dropped'}
  corner={onRoll ? rollMark : corner}
  button={holder ? endTurn : undefined}
  {pressed}
  {act}
  onpress={actions && (() => actions.press(spot))}
>
  {#snippet end()}
    {#if call && call.stage !== 'waiting'}<Phone size={16} /><span class="sr">
        {t('telephone')}
      </span>{/if}
    {#if holder && time}{time}
    {:else if place}<Hand size={16} /><span class="sr">{t('queue')}</span>{place}
    {:else if as !== 'tiny' && !onRoll && spot.seat && !spot.screen && !spot.seat.microphone}
      <MicOff size={16} /><span class="sr">{t('silent')}</span>
    {/if}
  {/snippet}
</Tile>

<style>
  .tick {
    display: grid;
    place-items: center;
    width: 28px;
    height: 28px;
    border-radius: 50%;
    background: var(--ok-on-stage);
    color: var(--stage);
  }
  .not-yet {
    display: inline-block;
    padding: 2px 8px;
    border-radius: 1em;
    background: var(--stage);
    font-size: min(0.9375rem, 19px);
    font-weight: 600;
  }
</style>
