<!-- The room's notice slot. Its code is loaded after that of the buttons. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { mediaCode } from '$lib/media/code.svelte';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import type { Action } from '$lib/state/action.svelte';
  import KeepAwake from '$features/session/KeepAwake.svelte';
  import { lateRefusals } from '$features/session/late-refusals';
  import NoticeSlot from '$features/session/NoticeSlot.svelte';
  import type { MaybeNotice } from '$features/session/notices';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { roomNotice } from '$texts/vi/room-notice';
  import { lineFacts, lineOf } from './line';
  import { lineNotice } from './line-notice';
  import { roomNotices, type Notice } from './notice';

  interface Props {
    live: LiveSession;
    view: SessionView;
    media: MediaRoom | null;
    /** What is wrong with this device's picture and sound, if anything. */
    device: Notice | null;
    /** Runs the member's commands. */
    action: Action;
  }
  let { live, view, media, device, action }: Props = $props();
  const line = $derived(lineOf(lineFacts(media, view.media_down, live.link === 'lost')));
  const t = texts(roomNotice);
  const dismiss = { label: t('dismiss'), press: () => (action.error = '') };
  const refusal: MaybeNotice = $derived(
    action.error && {
      priority: live.alarm ? 'session' : 'connection',
      title: action.error,
      actions: [dismiss],
    },
  );
  const late = $derived(lateRefusals(live.outbox));
  // A late refusal has its own notice.
  $effect(() => {
    if (action.error && late.some(({ title }) => title.endsWith(action.error))) action.error = '';
  });
  const loading: MaybeNotice = $derived(
    mediaCode.percent !== null && {
      priority: 'weak',
      title: t('loadingSound', { percent: mediaCode.percent }),
    },
  );
</script>

<KeepAwake />
<!-- A late refusal stays until it is dismissed, and must not hide an outage meanwhile. -->
<NoticeSlot
  notices={[refusal, loading, ...roomNotices(live, view, lineNotice(line, true), device), ...late]}
/>
