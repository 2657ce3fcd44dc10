/** What the screen of a recess says about its time and about the step that follows it. */
import type { Recess, SessionView } from '$lib/api/types';
import { clock, duration } from '$lib/i18n/format';
import { t } from '$texts/vi/recess';

interface RecessTimes {
  /** Says what `time` is. */
  caption: string;
  time: string;
  /** Null for a recess without a planned length. */
  progress: { elapsedShare: number; left: string; length: string } | null;
}

function timeLeft(secondsLeft: number): string {
  if (secondsLeft > 0) return t('left', { time: duration(secondsLeft) });
  const minutesOver = Math.floor(-secondsLeft / 60);
  return minutesOver ? t('overrun', { n: minutesOver }) : t('due');
}

/** `now` is the server's clock in milliseconds. */
export function recessTimes({ began_at, planned_end }: Recess, now: number): RecessTimes {
  if (!planned_end) return { caption: t('beganAt'), time: clock(began_at), progress: null };
  const plannedSeconds = (Date.parse(planned_end) - Date.parse(began_at)) / 1000;
  const secondsLeft = Math.min(plannedSeconds, Math.ceil((Date.parse(planned_end) - now) / 1000));
  return {
    caption: t(secondsLeft > 0 ? 'resumesAt' : 'wasToResumeAt'),
    time: clock(planned_end),
    progress: {
      elapsedShare: Math.min(1, 1 - secondsLeft / plannedSeconds),
      left: timeLeft(secondsLeft),
      length: t('length', { n: Math.round(plannedSeconds / 60) }),
    },
  };
}

/** The title of the step after the recess, and its item's id if it is an agenda item. */
export function stepAfterRecess(view: SessionView): { title: string; itemId?: string } {
  const stage = view.recess?.resumes_to;
  if (stage === 'agenda') return { title: t('next.agenda') };
  if (stage === 'minutes' && view.minutes_agreed) return { title: t('next.closing') };
  if (stage === 'minutes' || stage === 'concluding') return { title: t('next.minutes') };
  const current = view.items.find(({ item }) => item.id === view.current_item);
  const next = current ?? view.items.find(({ state }) => state === 'waiting');
  if (!next) return { title: t('next.conclusion') };
  return { title: `${next.item.label}. ${next.item.title}`, itemId: next.item.id };
}
