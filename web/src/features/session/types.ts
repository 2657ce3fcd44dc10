/** Types of tasks, petitions, the score and the calendar. */
import type { components } from '$lib/api/schema';
import type { SessionView } from '$lib/api/types';

type S = components['schemas'];

export type Work = S['WorkShown'];
export type Reviewed = S['ReviewFacts'];
export type Absence = S['AbsenceShown'];
export type CellCalendar = S['CellCalendar'];
export type Calendars = S['Calendars'];
export type ScoreLine = S['ScoreLine'];

/** Whether that item, or else the one at hand, is a state secret. */
export const isSecret = (view: SessionView, item = view.current_item): boolean =>
  view.items.some((one) => one.item.id === item && one.item.contents?.includes('state_secret'));
