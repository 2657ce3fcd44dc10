<!-- The room's control row: microphone, camera, documents, chat, people. -->
<script lang="ts">
  import FileText from '@lucide/svelte/icons/file-text';
  import MessageSquare from '@lucide/svelte/icons/message-square-text';
  import Mic from '@lucide/svelte/icons/mic';
  import MicOff from '@lucide/svelte/icons/mic-off';
  import Users from '@lucide/svelte/icons/users-round';
  import Video from '@lucide/svelte/icons/video';
  import VideoOff from '@lucide/svelte/icons/video-off';
  import { loadWithRetry } from '$lib/lazy-load';
  import Button from '$lib/ui/Button.svelte';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import DeviceChoice from '$lib/media/DeviceChoice.svelte';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import { roomStage } from '$texts/vi/room-stage';
  import CaptionsControl from '../../transcription/CaptionsControl.svelte';
  import { availability } from '../../transcription/availability.svelte';
  import Control from './Control.svelte';

  interface Props {
    view: SessionView;
    media: MediaRoom | null;
    /** In the meeting room: this device has no media of its own. */
    here: boolean;
    onopen: (sheet: 'documents' | 'chat' | 'people') => void;
  }
  let { view, media, here, onopen }: Props = $props();
  const t = texts(roomStage);

  const waiting = $derived(
    media?.state === 'elsewhere' || media?.state === 'unable' ? t('noneState') : t('waitState'),
  );

  // A turn that is over leaves no microphone open, whoever ended it.
  let spoke = false;
  $effect(() => {
    const speaks = !!view.me && view.floor?.person === view.me;
    if (spoke && !speaks) void media?.setMicrophone(false);
    spoke = speaks;
  });
  /** As the list that it opens counts them; before the roll call, who has come in. */
  const people = $derived.by(() => {
    const present = view.people.filter((one) => one.attendance === 'present').length;
    if (present) return t('presentCount', { count: present });
    return t('enteredCount', { count: view.people.filter((one) => one.connected).length });
  });
  /** More than the four that fit into one row of a phone. */
  const many = $derived(!here && (view.chat_allowed || availability.of(view.id)?.captions));
</script>

<nav class={{ many }}>
  {#if !here}
    <Control
      label={t('microphone')}
      state={media?.state !== 'on' ? waiting : media.microphone ? t('on') : t('off')}
      pressed={media?.microphone ?? false}
      onclick={() => media?.setMicrophone(!media.microphone)}
    >
      {#snippet icon()}{#if media?.microphone}<Mic size={26} />{:else}<MicOff
            size={26}
          />{/if}{/snippet}
    </Control>
    <Control
      label={t('camera')}
      state={media?.state !== 'on'
        ? waiting
        : media.camera
          ? t('on')
          : media.paused && media.wantsCamera
            ? t('pausedState')
            : t('off')}
      pressed={media?.camera ?? false}
      onclick={() => media?.setCamera(!media.camera)}
    >
      {#snippet icon()}{#if media?.camera}<Video size={26} />{:else}<VideoOff
            size={26}
          />{/if}{/snippet}
    </Control>
  {/if}
  <Control
    label={t('documents')}
    state={t('documentCount', { count: view.documents.length })}
    onclick={() => onopen('documents')}
  >
    {#snippet icon()}<FileText size={26} />{/snippet}
  </Control>
  {#if view.chat_allowed}
    <Control
      label={t('chat')}
      state={t('chatCount', { count: view.chat.length })}
      onclick={() => onopen('chat')}
    >
      {#snippet icon()}<MessageSquare size={26} />{/snippet}
    </Control>
  {/if}
  <Control label={t('people')} state={people} onclick={() => onopen('people')}>
    {#snippet icon()}<Users size={26} />{/snippet}
  </Control>
  <CaptionsControl id={view.id} />
</nav>
{#if matchMedia('(min-width: 1100px)').matches}
  {#await loadWithRetry(() => import('./AgendaList.svelte')) then { default: AgendaList }}
    <div class="wide"><AgendaList {view} /></div>
  {/await}
{/if}
{#if media}
  <div class="devices">
    <DeviceChoice onchoose={(kind, id) => void media?.use(kind, id)} />
  </div>
{/if}
{#if media?.state === 'on' && 'getDisplayMedia' in (navigator.mediaDevices ?? {})}
  <div class="share">
    <Button kind="quiet" small wide onclick={() => media?.share(!media.sharing)}>
      {media.sharing ? t('shareStop') : t('share')}
    </Button>
  </div>
{/if}

<style>
  nav {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    margin: 0 -12px;
    padding-top: 8px;
  }
  .many {
    padding-top: 4px;
  }
  .share,
  .wide {
    display: none;
  }
  /* On small phones the stage needs the room; there the device check has the same choice. */
  @media (max-height: 759px) and (max-width: 1099px) {
    .devices {
      display: none;
    }
    /* Two low rows in the height that the room keeps free for one. */
    .many {
      margin-bottom: -9px;
    }
  }
  @media (min-width: 1100px) {
    .devices {
      padding-top: 12px;
    }
    .share,
    .wide {
      display: block;
      padding-top: 12px;
    }
  }
</style>
