/** Scenes of the member's room that are tight on a phone. */
import type { SessionView } from '../src/lib/api/types.ts';
import { baseView } from './session.ts';
import { votingView } from './stages.ts';

/** The result of a vote that p03 lost has just been announced. */
export function resultView(): SessionView {
  const view = votingView();
  const motion = {
    ...view.motion!,
    state: 'announced' as const,
    passed: true,
    my_choice: 'disapprove' as const,
    approve: 9,
    disapprove: 2,
    abstain: 1,
    not_voted: 0,
  };
  return { ...view, floor: null, queue: [], motion, motions: [motion] };
}

/** An open vote as p03 sees it, who is the teller of a site of three. Nobody there has voted. */
export function asTeller(view: SessionView): SessionView {
  const seated = ['p03', 'p04', 'p05'];
  const link = { devices: [], cut_off: false, cut_off_at: null, unreached: [] };
  return {
    ...view,
    me: 'p03',
    may: [...view.may, 'enter-hands'],
    motion: view.motion && { ...view.motion, ballots: [] },
    sites: [{ ...link, id: 's1', name: 'Điểm trường bản', people: seated, teller: 'p03' }],
    people: view.people.map((person) =>
      seated.includes(person.id) ? { ...person, attendance: 'present', place: 'in_room' } : person,
    ),
  };
}

/** The discussion goes on after it; p03 has been given a task, and waits for the floor. */
export function crowdedView(): SessionView {
  const view = resultView();
  const { queue } = baseView();
  const floor = { ...baseView().floor!, since: view.now };
  const { name } = view.people.find((person) => person.id === 'p03')!;
  const tasks = [{ id: 't1', name, text: 'Làm bể nước', due: '2027-03-30', item: 3 }];
  const recorder = { ...view.recorder, state: 'stopped' as const };
  return { ...view, floor, queue, recorder, chat_allowed: true, work: { ...view.work, tasks } };
}
