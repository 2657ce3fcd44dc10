/** Pauses camera, microphone and screen sharing while a slip is open, and tells the log. */
import { untrack } from 'svelte';
import { loadJoinOptions } from '$lib/media/join-options';
import type { MediaRoom } from '$lib/media/room.svelte';
import type { Voter } from './voter.svelte';

/** Call it while a component is being made. */
export function pauseForSlip(voter: Voter, room: () => MediaRoom | null) {
  const { live } = voter;
  const motion = voter.motion.id;
  /** In the meeting room a phone sends no picture, and the room's camera goes on. */
  const inRoom = !!loadJoinOptions(live.session)?.here;
  /** The log entry that this device's last command made; the view may not show it yet. */
  let told = $state(0);
  const tell = (name: string) =>
    void live.give(name, { motion }).then(
      ({ seq }) => (told = seq),
      () => {},
    );

  const marking = $derived(voter.marking);
  $effect(() => {
    if (!marking || inRoom) return;
    untrack(() => tell('show-slip'));
    return () => untrack(() => tell('hide-slip'));
  });

  // The member's other devices pause too: one of them may look at this screen, or share it.
  const logged = $derived(voter.motion.state === 'open' && !!voter.motion.box.my_slip_shown);
  const paused = $derived(marking || logged);
  const media = $derived(room());
  let held = $state.raw<MediaRoom | null>(null);
  $effect(() => {
    const own = media;
    if (!paused || !own) return;
    let current = true;
    void untrack(() => own.publisher.hold(true)).then(() => current && (held = own));
    return () => {
      current = false;
      held = null;
      void untrack(() => own.publisher.hold(false));
    };
  });

  return {
    inRoom,
    /** Nothing on this screen reaches the others. */
    get unwatched() {
      return held === media;
    },
    get elsewhere() {
      const behind = live.outbox.has('hide-slip') || told > (live.view?.head.seq ?? 0);
      return logged && !marking && !inRoom && !behind;
    },
    resume: () => tell('hide-slip'),
  };
}
