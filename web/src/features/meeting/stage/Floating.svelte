<!-- Picture-in-picture: the speaker in a window above other programs. When a vote, the roll call or
     the floor waits for the member, the window says so in place of the speaker, with a tone. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { card } from '$lib/media/card';
  import type { MediaParticipant } from '$lib/media/room.svelte';
  import type { Picture } from '$lib/ui/Tile.svelte';
  import { roomStage } from '$texts/vi/room-stage';
  import { callOf, ring } from './call';
  import { floatingVideo } from './floating-video';
  import { layout } from './layout';

  interface Props {
    view: SessionView;
    seats: readonly MediaParticipant[];
    pinned: string;
    /** The connection to the session is lost, so no call would come through. */
    lost: boolean;
    /** `refused`: the browser did not open the window. */
    onclose: (refused: boolean) => void;
  }
  let { view, seats, pinned, lost, onclose }: Props = $props();
  const t = texts(roomStage);

  const call = $derived(lost ? 'callLost' : callOf(view));
  const spot = $derived(layout(view, seats, 0, pinned).large);
  const name = $derived(spot?.person?.name ?? t(spot?.room ? 'roomPlate' : 'nobody'));
  const track = $derived.by(() => {
    const found = spot?.screen ? spot.seat?.screen : spot?.seat?.camera;
    return found && !spot?.seat?.paused.includes(found) ? found : null;
  });
  let floats = $state(false);
  // The window must open while the press still counts: it does so with words, which are there at once.
  const picture: Picture = $derived(
    call ? card(t(call), t('callBack'), true) : (floats && track) || card(name, '', false),
  );

  $effect(() => {
    if (call) ring();
  });

  const video = floatingVideo();

  // Svelte runs this in a microtask of the press, which WebKit counts as part of it.
  function float(parent: HTMLElement) {
    const open = () =>
      video.requestPictureInPicture().then(
        () => (floats = true),
        () => onclose(true),
      );
    const listening = new AbortController();
    const { signal } = listening;
    parent.append(video);
    if (video.readyState) void open();
    else video.addEventListener('loadedmetadata', open, { once: true, signal });
    video.addEventListener('leavepictureinpicture', () => onclose(false), { signal });
    // A paused window would hide the call.
    video.addEventListener('pause', () => void video.play().catch(() => {}), { signal });
    return () => {
      listening.abort();
      if (document.pictureInPictureElement === video) void document.exitPictureInPicture();
    };
  }

  $effect(() => {
    if (!floats && video.readyState) return;
    const shown = picture;
    // A track would otherwise be added to the stream of the words before it.
    video.srcObject = new MediaStream();
    shown.attach(video);
    return () => void shown.detach(video);
  });
</script>

<div class="sr" aria-hidden="true" {@attach float}></div>
