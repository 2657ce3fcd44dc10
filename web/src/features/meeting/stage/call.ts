/** What the session wants of somebody who has left the page for the floating window. */
import type { SessionView } from '$lib/api/types';
import { moment } from '../room/moment';

type Call = 'callVote' | 'callRoll' | 'callChair' | 'callFloor';

export function callOf(view: SessionView): Call | null {
  const { kind } = moment(view);
  if (view.chair_asked_until && view.chair === view.me) return 'callChair';
  if (kind === 'vote') return 'callVote';
  if (kind === 'check-in') return 'callRoll';
  const me = view.people.find((one) => one.id === view.me);
  return kind === 'floor' && !me?.microphone ? 'callFloor' : null;
}

/** A short tone and a vibration, for eyes that are on another program. */
export function ring() {
  navigator.vibrate?.(400);
  const sound = new AudioContext();
  const tone = new OscillatorNode(sound, { frequency: 880 });
  const volume = new GainNode(sound, { gain: 0.2 });
  volume.gain.exponentialRampToValueAtTime(0.001, 0.6);
  tone.connect(volume).connect(sound.destination);
  tone.onended = () => void sound.close();
  tone.start();
  tone.stop(0.6);
}
