/** A session with one member on the telephone, and another whose voice is being recognised. */
import type { SessionView } from '../src/lib/api/types.ts';
import { baseView } from './session.ts';

export function telephoneView(): SessionView {
  const view = baseView();
  const speaker = view.floor!.person;
  const caller = view.people.find((person) => person.attendance !== 'present')!;
  const body = { person: caller.id, call: 'c2' };
  const act = { body, params: { name: caller.name }, then: [] };
  return {
    ...view,
    may: [...view.may, 'vouch', 'end-call', 'hold-telephones'],
    next: {
      ...view.next,
      first: { ...act, code: 'vouch_call', command: 'vouch' },
      others: [{ ...act, code: 'end_call', command: 'end-call' }],
    },
    telephones: {
      calls: [
        { person: speaker, call: 'c1', stage: 'attending', vouched_by: ['p01', 'p02'] },
        { ...body, stage: 'identifying', vouched_by: [] },
      ],
      hold: '',
      barred_items: [],
      present_on_hold: 15,
    },
  };
}
