<!-- The room's footer: the main action of this moment, and the result of the last one. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Clock from '@lucide/svelte/icons/clock';
  import Mic from '@lucide/svelte/icons/mic';
  import Button from '$lib/ui/Button.svelte';
  import Digits from '$lib/ui/Digits.svelte';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { duration } from '$lib/i18n/format';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { reactiveNow } from '$lib/state/clock.svelte';
  import { room } from '$texts/vi/room';
  import { vote } from '$texts/vi/vote';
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
  const held = (name: string) => !!live.outbox.has(name);

  interface Shown {
    status: string;
    tone?: 'ok' | 'wait' | 'warn';
    button?: string;
    /** One red button at a time: what the member does now. */
    primary?: boolean;
    icon?: 'check' | 'mic';
    waiting?: boolean;
    press?: () => void;
  }

  const shown = $derived.by((): Shown => {
    switch (now.kind) {
      case 'check-in': {
        const sent = held('check-in');
        return {
          status: t(
            sent ? 'checkInSending' : view.stage === 'roll_call' ? 'checkInWhy' : 'checkInLate',
          ),
          tone: sent ? 'wait' : undefined,
          button: t(here ? 'checkInHere' : 'checkIn'),
          primary: true,
          icon: 'check',
          waiting: sent,
          press: here ? oncode : oncheckin,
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
        return {
          status: t(media?.cutOff ? 'cutOff' : 'yourFloor'),
          tone: media?.cutOff ? 'warn' : 'ok',
          primary: true,
          ...(media?.state === 'on' && !media.publisher.microphone
            ? {
                button: t('turnOnMicrophone'),
                icon: 'mic' as const,
                press: () => media.publisher.setMicrophone(true),
              }
            : { button: t('finishSpeaking'), press: () => ongive('leave-floor') }),
        };
      case 'wait':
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
  const spent = $derived.by(() => {
    if (!view.floor) return 0;
    reactiveNow();
    return (live.now() - new Date(view.floor.since).getTime()) / 1000;
  });
</script>

{#if shown.status}<div class="foot">
    <p class={['status', shown.tone]} role="status" data-focus>
      {#if shown.tone === 'ok'}<Check size={24} />{:else if shown.tone}<Clock size={22} />{/if}
      <span class="words">{shown.status}</span>
      {#if now.kind === 'floor'}
        <span class="time">
          <Digits
            text={t('floorTime', {
              spent: duration(spent),
              limit: duration(view.floor?.limit_seconds ?? 0),
            })}
          />
        </span>
      {/if}
    </p>
    <div class="acts">
      {#if shown.button}
        <Button
          kind={shown.primary && !otherFirst ? 'primary' : 'second'}
          wide
          busy={busy || shown.waiting}
          onclick={shown.press}
        >
          {#snippet icon()}
            {#if shown.icon === 'check'}<Check size={26} />
            {:else if shown.icon}<Mic size={26} />{/if}
          {/snippet}
          {shown.button}
        </Button>
      {/if}
      {#if now.kind === 'check-in' && view.mode === 'hybrid' && !here}
        <Button kind="quiet" small wide onclick={oncode}>{t('inRoomCode')}</Button>
      {/if}
    </div>
  </div>{/if}

<style>
  .foot {
    display: flex;
    flex-direction: column;
    gap: 6px;
    padding: 8px 14px;
    background: var(--paper);
  }
  .acts {
    display: flex;
    gap: 10px;
  }
  .acts > :global(.primary) {
    flex: 1 0 auto;
    width: auto;
    max-width: 100%;
  }
  .status {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 10px;
    font-size: 1.0625rem;
    line-height: 1.25;
    font-weight: 600;
  }
  .words {
    flex: 1 7em;
  }
  .warn {
    color: var(--warn);
  }
  .ok {
    color: var(--ok);
  }
  .wait {
    color: var(--ink-2);
  }
  .time {
    margin-left: auto;
    color: var(--ink);
  }
  @media (min-width: 35em) {
    .foot {
      flex-direction: row;
      align-items: center;
      gap: 24px;
    }
    .words {
      flex: auto;
    }
    .status {
      flex-wrap: nowrap;
    }
    .acts {
      margin-left: auto;
      white-space: nowrap;
    }
  }
</style>
