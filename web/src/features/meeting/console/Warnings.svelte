<!-- What is wrong with the session or its server, in the console's notice slot. -->
<script lang="ts">
  import { clock } from '$lib/i18n/format';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import { lateRefusals } from '$features/session/late-refusals';
  import NoticeSlot from '$features/session/NoticeSlot.svelte';
  import type { MaybeNotice, Notice } from '$features/session/notices';
  import { t } from '$texts/vi/chair';
  import { t as course } from '$texts/vi/course';
  import { t as recess } from '$texts/vi/recess';
  import { t as sites } from '$texts/vi/sites';
  import { isSecret } from '$features/session/types';
  import { isOver } from '$features/session/sessions';
  import { minutesLeft } from '$features/recordings/retention/disk-space';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { stageNotice } from '../room/media-notice';
  import { fromMedia } from '../room/notice';
  import { watchMutedHalls } from '../recess/muted-halls.svelte';
  import { shortfall } from './quorum';

  interface Props {
    controller: ConsoleController;
    live: LiveSession;
    media: MediaRoom | null;
  }
  let { controller, live, media }: Props = $props();
  const view = $derived(controller.view);
  const ended = $derived(isOver(view));
  const away = $derived(view.chair_away_since);
  const asked = $derived(view.chair_asked_until);
  const minutes = $derived(
    minutesLeft(view.recorder.disk_free, view.people.filter((one) => one.connected).length),
  );

  const notice = (priority: Notice['priority'], title: string, text?: string): Notice => ({
    priority,
    title,
    text,
  });

  function aboutServer(): MaybeNotice {
    const { state, reason } = view.recorder;
    if (live.alarm) return notice('connection', live.alarm.titleDesk, live.alarm.whyDesk);
    if (live.link === 'lost') return notice('connection', t('console.lost'));
    if (view.trouble) return notice('session', t('banner.trouble'), view.trouble);
    if (state === 'stopped') {
      const title = t('banner.recorder', { reason: reason || t('banner.recorder.unknown') });
      return notice('session', title, t('banner.recorder.more'));
    }
    if (minutes !== null && state === 'recording')
      return notice('session', t('banner.disk', { minutes }), t('banner.disk.more'));
    const reports = !ended && view.opened_at && view.kind !== 'rehearsal';
    if (reports && view.needs_pairing) {
      return notice('info', t('banner.offline'), t('banner.unpaired.more'));
    }
    return (
      reports &&
      !view.upper_committee_connected &&
      notice('info', t('banner.offline'), t('banner.offline.more'))
    );
  }

  function aboutChair(): MaybeNotice {
    if (view.leaderless) {
      const title = away
        ? t('console.leaderless.since', { time: clock(away) })
        : t('console.leaderless');
      return notice('session', title, view.leaderless);
    }
    if (away)
      return notice('session', t('console.away', { time: clock(away) }), t('console.away.more'));
    return (
      asked &&
      !controller.chairs &&
      notice('session', t('console.asked'), t('console.asked.more', { time: clock(asked) }))
    );
  }

  function aboutQuorum(): MaybeNotice {
    const n = shortfall(controller);
    if (!n || ended || view.stage === 'roll_call' || view.stage === 'recess') return null;
    const { present, base, needed_now: needed } = view.quorum;
    return notice(
      'session',
      t('banner.quorum', { n }),
      t('banner.quorum.more', { present, base, needed }),
    );
  }

  function aboutSites(): MaybeNotice {
    const lost = (view.sites ?? []).filter((site) => site.cut_off && site.cut_off_at);
    if (!lost.length || view.stage === 'recess') return null;
    const missed = view.people.filter(
      (one) =>
        (one.attendance === 'dropped' && one.place === 'in_room') ||
        lost.some((site) => site.unreached.includes(one.id)),
    );
    const title = sites('lost.title', { sites: lost.map((site) => site.name).join(', ') });
    const names = missed.map((one) => one.name).join(', ');
    const uncounted = names && sites('lost.people', { names });
    return notice('session', title, `${uncounted} ${sites('lost.remedy')}`.trim());
  }

  function aboutHall(): MaybeNotice {
    if (!view.recorder.hall_cut_off || ended || view.stage === 'recess') return null;
    return notice('session', t('unrecorded.hall'), t('unrecorded.hall.more'));
  }

  const mutedHalls = watchMutedHalls(
    () => view,
    () => media?.seats ?? [],
  );
  function aboutMutedHalls(): MaybeNotice {
    const names = mutedHalls().join(', ');
    return (
      !ended && names && notice('news', recess('stillMuted', { names }), recess('stillMutedWhy'))
    );
  }

  const device = $derived(media && stageNotice(media, view.media_down));
  const secret = $derived(
    isSecret(view) && !ended && notice('weak', course('secret.title'), course('secret.help')),
  );
</script>

<NoticeSlot
  notices={[
    ...lateRefusals(live.outbox),
    aboutChair(),
    aboutServer(),
    aboutSites(),
    aboutQuorum(),
    aboutHall(),
    aboutMutedHalls(),
    device && fromMedia(device, view.media_down),
    secret,
  ]}
/>
