<!-- The room's footer: the main action of this moment, and the result of the last one. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { room } from '$texts/vi/room';
  import { vote } from '$texts/vi/vote';
  import { floorStep, floorTime, type FootStep } from './foot-step';
  import FootLine from './FootLine.svelte';
  import type { Moment } from './moment';

  interface Props {
    live: LiveSession;
    view: SessionView;
    now: Moment;
    busy: boolean;
    media: MediaRoom | null;
    here: boolean;
    oncheckin: () => void;
    oncode: () => void;
    onvote: () => void;
    onresult: () => void;
    ongive: (name: string) => void;
  }
  let { live, view, now, busy, media, here, oncheckin, oncode, onvote, onresult, ongive }: Props =
    $props();
  const t = texts(room);
  const v = texts(vote);
  const held = (name: string) => live.awaits(name);
  /** For a site's teller, the labels of the check-in there and of the one online. */
  const teller = $derived(view.next.others.find((act) => act.params.online)?.params);

  const shown = $derived.by((): FootStep => {
    switch (now.kind) {
      case 'check-in': {
        const sent = held('check-in');
        return {
          status: t(
            sent ? 'checkInSending' : view.stage === 'roll_call' ? 'checkInWhy' : 'checkInLate',
          ),
          tone: sent ? 'wait' : undefined,
          button: teller ? `${teller.site}` : t(here ? 'checkInHere' : 'checkIn'),
          primary: true,
          icon: 'check',
          waiting: sent,
          press: here || teller ? oncode : oncheckin,
        };
      }
      case 'vote':
        return held('cast-ballot')
          ? { status: t('checkInSending'), tone: 'wait', button: t('seeReceipt'), press: onvote }
          : { status: t('voteOpen'), button: t('goVote'), primary: true, press: onvote };
      case 'voted': {
        const choice = now.motion.my_choice;
        const status = choice ? `${v('recorded')}: ${v(choice)}` : v('recorded');
        return { status, tone: 'ok', button: t('seeReceipt'), press: onvote };
      }
      case 'result':
        return { status: t('voteClosed'), button: t('seeResult'), press: onresult };
      case 'floor':
        if (held('leave-floor'))
          return {
            status: t('finishing'),
            tone: 'wait',
            button: t('finishSpeaking'),
            waiting: true,
          };
        return floorStep(media, () => ongive('leave-floor'), here);
      case 'wait':
        if (view.stage === 'recess' && view.recess?.planned_end)
          return { status: t('resumePlanned', { time: clock(view.recess.planned_end) }) };
        if (now.text === 'fromServer') return { status: view.next.blocked?.reason ?? '' };
        return { status: t(now.text), tone: now.text === 'checkedIn' ? 'ok' : undefined };
      default:
        return { status: '' };
    }
  });
  /** Then another button is the red one. */
  const otherFirst = $derived(
    live.may('enter-count') ||
      view.next.act?.code === 'mark_slip' ||
      view.next.others.some((one) => one.command === 'take-chair'),
  );
</script>

<FootLine
  step={{ ...shown, primary: shown.primary && !otherFirst, waiting: busy || shown.waiting }}
  time={now.kind === 'floor' ? floorTime(live) : ''}
>
  {#if now.kind === 'check-in' && view.mode === 'hybrid' && !here}
    <Button kind="quiet" small wide onclick={teller ? oncheckin : oncode}>
      {teller?.online ?? t('checkInHere')}
    </Button>
  {/if}
</FootLine>
